import type { Address, Message, Millis } from '@peerlab/engine'
import { peeringTtlMs } from '@peerlab/engine/protocols'
import { AttackRound } from './attack-round.ts'
import { DefenseDetector } from './defense-detector.ts'
import type { FinaleSnapshot, NetworkFaults, Racer } from './network.ts'
import { recoveryLimitSeconds, type Contestant, type Outcome, type Recovery } from './recovery.ts'
import type { Standing } from '../wire/standing.ts'

export interface Participant extends Contestant {
  readonly address: Address
  readonly isAtHead: boolean
}

/** What the finale needs to know about its network. */
export interface FinaleHost {
  readonly now: () => Millis
  /** The height of the validators' longest chain. */
  readonly height: () => number
  /** The height of the last block that all validators agree on. */
  readonly commonHeight: () => number
  /** Those who are connected, in the order of their accounts. */
  readonly participants: () => readonly Participant[]
  readonly isAttacker: (address: Address) => boolean
  readonly arePeers: (a: Address, b: Address) => boolean
}

interface Victim {
  /** The node as it was when the round began. */
  readonly participant: Participant
  readonly answeredAt: { honest: Millis; attackers: Millis }
  seconds: number | null
}

interface Round {
  readonly number: number
  readonly attack: AttackRound
  readonly cutOffHeight: number
  readonly victims: ReadonlyMap<Address, Victim>
}

interface Partition {
  /** Measured when the partition heals. */
  forkHeight: number
  readonly inSyncBefore: ReadonlySet<Address>
  healedAt?: Millis
  waiting: readonly Participant[]
}

/** After a restart, every node redials within this time, so the first one back doesn't get a round to itself. */
const settleMs = 4000
/** A longer gap between updates means that the host was asleep, so no node had a chance to recover. */
const maxGapMs = 10_000
/** By this time into a jam, a victim's connections have timed out, so any request is a search for new peers. */
const searchAfterMs = 15_000

/** Gives every participant one round under attack, and times their way back to the head after each fault. */
export class Finale {
  readonly #host: FinaleHost
  readonly #recoveries: Map<string, Recovery>
  readonly #detectors = new Map<Address, DefenseDetector>()
  #onlineSince = new Map<Address, Millis>()
  #hasAttackers = false
  #round: Round | undefined
  #partition: Partition | undefined
  #updatedAt = Infinity

  /** @param recoveries the results by address. An interrupted attack resumes from them. */
  constructor(host: FinaleHost, recoveries: Map<string, Recovery>) {
    this.#host = host
    this.#recoveries = recoveries
  }

  /** Undefined while no participant is due for a round. */
  get attack(): AttackRound | undefined {
    return this.#round?.attack
  }

  control({ isPartitioned = false, hasAttackers = false }: NetworkFaults): void {
    const wasPartitioned = this.#partition !== undefined && this.#partition.healedAt === undefined
    if (isPartitioned && !wasPartitioned) this.#startPartition()
    if (!isPartitioned && wasPartitioned) this.#heal(this.#partition!)
    if (hasAttackers) this.#partition = undefined
    else this.#stopAttack()
    this.#hasAttackers = hasAttackers
    this.update()
  }

  /** Call this every second. */
  update(): void {
    const now = this.#host.now()
    const online = new Map(this.#host.participants().map((each) => [each.address, each]))
    if (now - this.#updatedAt > maxGapMs) this.#skipSleep(now - this.#updatedAt)
    this.#updatedAt = now
    this.#onlineSince = new Map(
      Array.from(online.keys(), (address) => [address, this.#onlineSince.get(address) ?? now]),
    )
    if (this.#partition !== undefined) this.#timeHealing(this.#partition, online)
    if (this.#round !== undefined) this.#timeRound(this.#round, online)
    if (this.#hasAttackers) this.#round ??= this.#drawRound()
  }

  /** Records a packet, whether or not it arrives. */
  onSend(from: Address, to: Address, message: Message): void {
    const { type } = message
    const round = this.#round
    if (round === undefined || !this.#isSearching(from) || this.#host.now() < round.attack.startedAt + searchAfterMs)
      return
    // Discovery still connects to attackers, and every node greets those.
    const isRequest = type === 'sync/get-status' || (type.startsWith('sync/') && !this.#host.isAttacker(to))
    const isReply = type === 'sync/status' || type === 'sync/busy' || 'blocks' in message
    if (isRequest && !isReply && !this.#host.arePeers(from, to)) this.#detectorOf(from).onRequest(to, this.#host.now())
  }

  onDeliver(from: Address, to: Address, message: Message): void {
    const sender = this.#host.isAttacker(from) ? 'attackers' : 'honest'
    const victim = this.#round?.victims.get(to)
    if (victim !== undefined && message.type === 'sync/status') victim.answeredAt[sender] = this.#host.now()
    // The node that rescues a victim must not look like an anchor in hindsight.
    const isCutOff = victim?.seconds === null
    if (sender === 'honest' && !isCutOff && this.#onlineSince.has(to)) this.#detectorOf(to).onReceive(from, message)
  }

  /** @param removed the addresses to leave out */
  snapshot(removed: readonly number[]): FinaleSnapshot {
    const now = this.#host.now()
    const round = this.#round
    const partition = this.#partition
    const isShown = ({ address }: Contestant): boolean => !removed.includes(address)
    return {
      recoveries: [...this.#recoveries.values()].filter(isShown),
      healing:
        partition?.healedAt === undefined
          ? null
          : { forkHeight: partition.forkHeight, elapsedMs: now - partition.healedAt },
      round:
        round === undefined
          ? null
          : {
              number: round.number,
              cutOffHeight: round.cutOffHeight,
              ...round.attack.countdown(now),
              racers: Array.from(round.victims.values(), (victim) => toRacer(victim, now)).filter(isShown),
            },
      isAttackComplete:
        this.#lastRound() > 0 && this.#onlineSince.size > 0 && round === undefined && this.#waiting().length === 0,
    }
  }

  /** Returns undefined while the node faces no fault and has no result. */
  standing(address: Address): Standing | undefined {
    const phase = this.#phase(address)
    const { partition = null, attack = null, defense = null } = this.#recoveries.get(String(address)) ?? {}
    return phase && { phase, partition, attack, defense }
  }

  #phase(address: Address): Standing['phase'] | undefined {
    const recovery = this.#recoveries.get(String(address))
    if (this.#round?.victims.get(address)?.seconds === null)
      return this.#round.attack.isJammed(address, this.#host.now()) ? 'jammed' : 'recovering'
    if (this.#partition !== undefined) {
      if (this.#partition.healedAt === undefined) return 'partitioned'
      if (this.#partition.waiting.some((each) => each.address === address)) return 'healing'
      return recovery?.partition === undefined ? undefined : 'healed'
    }
    // A node that's waiting for its round may still have a result from an earlier attack.
    const isWaiting = this.#hasAttackers && recovery?.round === undefined && !this.#round?.victims.has(address)
    return isWaiting || recovery?.attack === undefined ? undefined : 'finished'
  }

  #skipSleep(sleptMs: Millis): void {
    this.#round = undefined
    this.#onlineSince.clear()
    if (this.#partition?.healedAt !== undefined)
      this.#partition.healedAt = Math.min(this.#host.now(), this.#partition.healedAt + sleptMs)
  }

  #startPartition(): void {
    const inSync = this.#host.participants().flatMap(({ address, isAtHead }) => (isAtHead ? address : []))
    this.#partition = { forkHeight: 0, inSyncBefore: new Set(inSync), waiting: [] }
  }

  #heal(partition: Partition): void {
    const participants = this.#host.participants()
    partition.healedAt = this.#host.now()
    partition.forkHeight = this.#host.commonHeight()
    partition.waiting = participants.filter(({ isAtHead }) => !isAtHead)
    // If the host restarted during the partition, we don't know who was in sync before it.
    const { inSyncBefore } = partition
    for (const each of participants) {
      const wasBehind = inSyncBefore.size > 0 && !inSyncBefore.has(each.address)
      this.#record(each, { partition: each.isAtHead ? 0 : wasBehind ? 'behind' : 'not-yet' })
    }
  }

  #timeHealing(partition: Partition, online: ReadonlyMap<Address, Participant>): void {
    const back = partition.waiting.filter(({ address }) => online.get(address)?.isAtHead)
    for (const each of back) this.#record(each, { partition: this.#secondsSince(partition.healedAt!) })
    partition.waiting = partition.waiting.filter((each) => !back.includes(each))
  }

  #timeRound({ attack, victims, number }: Round, online: ReadonlyMap<Address, Participant>): void {
    const now = this.#host.now()
    for (const [address, victim] of victims) {
      if (victim.seconds !== null || now < attack.liftsAt || !online.get(address)?.isAtHead) continue
      victim.seconds = Math.min(recoveryLimitSeconds, this.#secondsSince(attack.liftsAt))
      this.#recordAttack(victim, victim.seconds)
    }
    if (attack.isOver(now)) {
      for (const [address, victim] of victims) {
        const setback = !online.has(address) ? 'left' : victim.participant.isAtHead ? 'not-yet' : 'behind'
        if (victim.seconds === null) this.#recordAttack(victim, setback)
        this.#record(victim.participant, { round: number })
      }
    }
    if (attack.isOver(now) || ![...victims.keys()].some((address) => online.has(address))) this.#round = undefined
  }

  #drawRound(): Round | undefined {
    const now = this.#host.now()
    const waiting = this.#waiting()
    if (!waiting.some(({ address }) => now - this.#onlineSince.get(address)! >= settleMs)) return undefined
    const number = this.#lastRound() + 1
    const victims = new Map<Address, Victim>()
    for (const participant of number === 1 ? firstHalf(waiting) : waiting) {
      victims.set(participant.address, {
        participant,
        seconds: null,
        answeredAt: { honest: -Infinity, attackers: -Infinity },
      })
      this.#detectorOf(participant.address).forgetRequests()
    }
    return { number, victims, cutOffHeight: this.#host.height(), attack: new AttackRound([...victims.keys()], now) }
  }

  #stopAttack(): void {
    // Stepping back into the attack by accident must not erase a result.
    if (this.#round !== undefined && this.#host.now() >= this.#round.attack.liftsAt) {
      for (const [address, victim] of this.#round.victims)
        if (this.#recoveries.get(String(address))?.attack === undefined) this.#recordAttack(victim, 'cut-short')
    }
    this.#round = undefined
    for (const each of this.#recoveries.values()) if (each.round !== undefined) this.#record(each, { round: undefined })
  }

  /** Those who haven't had their round. An audience never has to sit through a round of only bots. */
  #waiting(): readonly Participant[] {
    const everyone = this.#host.participants()
    const waiting = everyone.filter(({ address }) => this.#recoveries.get(String(address))?.round === undefined)
    return waiting.some(({ isBot }) => !isBot) || everyone.every(({ isBot }) => isBot) ? waiting : []
  }

  #lastRound(): number {
    return Math.max(0, ...Array.from(this.#recoveries.values(), ({ round = 0 }) => round))
  }

  #isSearching(address: Address): boolean {
    return this.#round?.victims.get(address)?.answeredAt.honest === -Infinity
  }

  #detectorOf(address: Address): DefenseDetector {
    if (!this.#detectors.has(address)) this.#detectors.set(address, new DefenseDetector())
    return this.#detectors.get(address)!
  }

  /** At least 1, because 0 means that the node never left the head. */
  #secondsSince(time: Millis): number {
    return Math.max(1, Math.round((this.#host.now() - time) / 1000))
  }

  #recordAttack({ participant }: Victim, attack: Outcome): void {
    const defense = attack === 'left' ? undefined : this.#detectorOf(participant.address).defense
    this.#record(participant, { attack, defense })
  }

  #record({ address, name, isBot }: Contestant, changes: Partial<Recovery>): void {
    this.#recoveries.set(String(address), {
      ...this.#recoveries.get(String(address)),
      address,
      name,
      isBot,
      ...changes,
    })
  }
}

/** Half of the people and half of the bots. Nodes that are still catching up go last, which gives them more time. */
function firstHalf(participants: readonly Participant[]): Participant[] {
  return [false, true].flatMap((isBot) => {
    const group = participants.filter((each) => each.isBot === isBot)
    return group.sort((a, b) => Number(b.isAtHead) - Number(a.isAtHead)).slice(0, Math.ceil(group.length / 2))
  })
}

function toRacer({ participant: { address, name, isBot }, answeredAt, seconds }: Victim, now: Millis): Racer {
  const answeredBy = (['honest', 'attackers'] as const).find((sender) => now - answeredAt[sender] < peeringTtlMs)
  return { address, name, isBot, seconds, answeredBy: answeredBy ?? 'nobody' }
}
