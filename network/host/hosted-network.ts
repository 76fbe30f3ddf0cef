import type { Address, Host, Message, Millis, Protocol } from '@peerlab/engine'
import {
  ChainBootnode,
  ChainValidator,
  createChainAttacker,
  FullNode,
  genesisId,
  NetworkView,
  type Blockchain,
} from '@peerlab/engine/protocols'
import { readBoard } from '../node/board.ts'
import {
  maxHiddenPosts,
  tickIntervalMs,
  type DirectoryFrame,
  type JoinFrame,
  type WelcomeFrame,
} from '../wire/frames.ts'
import { builtInProgram, LiveNode, NodeStore } from '../node/live-node.ts'
import { contain, reportFailure } from '../../shared/contain.ts'
import type { DropReason, Link, LinkHandler } from '../wire/link.ts'
import type {
  Network,
  NetworkFaults,
  NetworkModeration,
  NetworkNode,
  NetworkSnapshot,
  SessionState,
} from './network.ts'
import { tolerableLag } from '../node/lag.ts'
import type { AttackRound } from './attack-round.ts'
import { Finale, type Participant } from './finale.ts'
import { NetworkClock, type ClockReading } from './network-clock.ts'
import { NetworkStorage } from './network-storage.ts'
import { yielding } from './local-program.ts'
import type { Recovery } from './recovery.ts'
import { Registry, removal } from './registry.ts'
import { bootnodeAccount, residents } from './residents.ts'
import { Switch, type Drop } from './switch.ts'

/** A node that has left stays in the snapshot for this long, so that the audience can see what happened. */
const offlineDisplayMs = 60_000

export interface HostOptions extends SessionState {
  /** `name` is undefined if the node hadn't joined yet. */
  readonly onDrop?: (name: string | undefined, drop: Drop) => void
  /** Reports trouble with the saved files. Default: `console.error`. */
  readonly onWarning?: (text: string) => void
}

/**
 * Starts a switch with its validators, bootnode, and relays.
 *
 * @param dir Holds the keys and the validators' chains, and a network that's saved there resumes. If it's undefined,
 * the network lives in memory.
 * @throws UnreadableStore if the saved network can't be resumed
 */
export function startNetwork(dir: string | undefined, options: HostOptions = {}): Network {
  const network = new HostedNetwork(new NetworkStorage(dir, options.onWarning ?? console.error), options)
  network.start()
  return network
}

class HostedNetwork implements Network {
  readonly #registry: Registry
  readonly #stores: readonly (NodeStore | undefined)[]
  readonly #options: HostOptions
  readonly #storage: NetworkStorage
  readonly #clockStore: NodeStore
  readonly #clock: NetworkClock
  readonly #chainId: string
  readonly #view: NetworkView
  readonly #switch: Switch
  readonly #finale: Finale
  readonly #bots = new Set<Address>()
  readonly #running = new Map<Address, LiveNode>()
  readonly #validators = new Map<number, ChainValidator>()
  readonly #accounts = new Map<Address, number>()
  readonly #departures = new Map<Address, { readonly at: Millis; readonly reason: DropReason | null }>()
  #faults: NetworkFaults = {}
  #moderation: NetworkModeration = {}
  /** The round that the running attackers were started for. */
  #attack: AttackRound | undefined
  #lastDirectory = ''
  /** Cached until the next tick, because any number of windows may poll it. */
  #snapshot: NetworkSnapshot | undefined
  #ticker: NodeJS.Timeout | undefined

  constructor(storage: NetworkStorage, options: HostOptions) {
    const { chain = 0, recoveries = new Map<string, Recovery>() } = options
    const registry = Registry.open(storage.openRegistry(), chain)
    this.#registry = registry
    this.#storage = storage
    this.#options = options
    this.#stores = residents.map(({ role }, account) =>
      role === 'attacker' ? undefined : storage.open(`${role}-${account}${chain === 0 ? '' : `.chain-${chain}`}`),
    )
    this.#clockStore = storage.open('clock')
    const reading = this.#clockStore.values.get('reading') as ClockReading | undefined
    this.#clock = new NetworkClock(reading ?? { time: 0, unixMs: registry.startedAt })
    this.#chainId = genesisId(registry.genesis)
    this.#view = new NetworkView(this.#chainId)
    this.#finale = new Finale(
      {
        now: () => this.#now(),
        height: () => this.#bestChain()?.height ?? 0,
        commonHeight: () => commonHeight(Array.from(this.#validators.values(), ({ chain }) => chain)),
        participants: () => this.#participants(),
        isAttacker: (address) => this.#isAttacker(address),
        arePeers: (a, b) => this.#view.peersOf(a, this.#now()).includes(b),
      },
      recoveries,
    )
    this.#switch = new Switch({
      now: () => this.#now(),
      admit: (frame, source) => this.#admit(frame, source),
      onJoin: (address) => this.#switch.send(address, this.#directory()),
      onPacket: (from, to, message) => this.#route(from, to, message),
      onLeave: (address, drop) => this.#onLeave(address, drop),
    })
  }

  start(): void {
    this.#updateResidents()
    this.#ticker = setInterval(
      contain('update the network', () => this.#tick()),
      tickIntervalMs,
    )
  }

  stop(): void {
    clearInterval(this.#ticker)
    this.#switch.stop()
    for (const node of this.#running.values()) node.stop()
    this.#storage.flush()
  }

  accept(link: Link, source: string): LinkHandler {
    return this.#switch.accept(link, source)
  }

  control(faults: NetworkFaults, moderation: NetworkModeration): void {
    this.#faults = faults
    this.#moderation = moderation
    this.#snapshot = undefined
    for (const address of moderation.removed ?? []) this.#switch.drop(address as Address, removal())
    this.#finale.control(faults)
    this.#updateResidents()
  }

  snapshot(): NetworkSnapshot {
    return (this.#snapshot ??= this.#takeSnapshot())
  }

  #now(): Millis {
    return this.#clock.now()
  }

  #tick(): void {
    this.#snapshot = undefined
    this.#finale.update()
    this.#updateResidents()
    const directory = this.#directory()
    const json = JSON.stringify(directory)
    if (json !== this.#lastDirectory) this.#switch.broadcast(directory)
    this.#lastDirectory = json
    this.#switch.tick(this.#bestChain()?.height ?? 0, (address) => this.#finale.standing(address))
    this.#clockStore.write([['reading', this.#clock.read()]])
    this.#storage.flush()
  }

  /** An address is only ever looked up in these tables, so a false one can't reach another machine. */
  #route(from: Address, to: Address, message: Message): void {
    this.#finale.onSend(from, to, message)
    if (!this.#isOnline(to)) return
    if (this.#faults.isPartitioned && sideOf(this.#accounts.get(from)!) !== sideOf(this.#accounts.get(to)!)) return
    if (this.#attack?.blocks(from, to, message, this.#now()) && !this.#isAttacker(from) && !this.#isAttacker(to)) return
    this.#view.observe(this.#now(), from, to, message)
    this.#finale.onDeliver(from, to, message)
    this.#running.get(to)?.receive(from, message)
    this.#switch.send(to, { type: 'packet', peer: from, message })
  }

  #isAttacker(address: Address): boolean {
    return residents[this.#accounts.get(address)!]?.role === 'attacker'
  }

  #isOnline(address: Address): boolean {
    return this.#running.has(address) || this.#switch.has(address)
  }

  #admit(frame: JoinFrame, source: string): WelcomeFrame {
    const registry = this.#registry
    const account = registry.admit(frame, source, this.#moderation)
    const address = registry.addressOf(account)
    this.#accounts.set(address, account)
    if (frame.isBot) this.#bots.add(address)
    return {
      type: 'welcome',
      address,
      time: this.#now(),
      bootnodes: [registry.addressOf(bootnodeAccount)],
      genesis: registry.genesis,
      account,
      secretKey: registry.secretKey('account', account),
    }
  }

  #onLeave(address: Address | undefined, drop: Drop | undefined): void {
    const account = address === undefined ? undefined : this.#accounts.get(address)
    if (drop !== undefined)
      this.#options.onDrop?.(this.#registry.members.find((each) => each.account === account)?.name, drop)
    if (address === undefined) return
    this.#view.forget(address)
    this.#departures.set(address, { at: this.#now(), reason: drop?.reason ?? null })
  }

  /** Starts and stops residents to match the faults. This also restarts one that has crashed. */
  #updateResidents(): void {
    const { isBootnodeDown = false } = this.#faults
    const isNewRound = this.#attack !== this.#finale.attack
    this.#attack = this.#finale.attack
    for (const [account, { role }] of residents.entries()) {
      const address = this.#registry.addressOf(account)
      const shouldRun = role === 'attacker' ? this.#attack !== undefined : !(role === 'bootnode' && isBootnodeDown)
      if (!shouldRun || (role === 'attacker' && isNewRound)) this.#stopResident(address)
      if (shouldRun && !this.#running.has(address)) this.#startResident(account, address)
    }
  }

  #startResident(account: number, address: Address): void {
    const node = new LiveNode({
      program: yielding(builtInProgram((host) => this.#createResident(host, account))),
      address,
      neighbors: account === bootnodeAccount ? [] : [this.#registry.addressOf(bootnodeAccount)],
      store: this.#stores[account] ?? new NodeStore(),
      now: () => this.#now(),
      onSend: (to, message) => this.#route(address, to, message),
      onFailure: (error) => {
        reportFailure(`run ${residents[account]!.name}`, error)
        this.#stopResident(address)
      },
    })
    this.#accounts.set(address, account)
    this.#running.set(address, node)
    node.start()
  }

  #stopResident(address: Address): void {
    this.#running.get(address)?.stop()
    if (this.#running.delete(address)) this.#view.forget(address)
  }

  #createResident(host: Host, account: number): Protocol {
    const registry = this.#registry
    const { role, attack } = residents[account]!
    const options = {
      genesis: registry.genesis,
      account,
      secretKey: registry.secretKey('account', account),
      clockOffset: 0,
    }
    if (attack !== undefined) {
      const team = [...residents.keys()].filter((other) => residents[other]!.attack === attack)
      const accomplices = team.map((other) => registry.addressOf(other))
      const targets = this.#attack!.targetsOf(attack, team.indexOf(account))
      return createChainAttacker(attack, host, { ...options, accomplices, targets })
    }
    if (role === 'bootnode') return new ChainBootnode(host)
    if (role === 'relay') return new FullNode(host, options)
    const validator = new ChainValidator(host, { ...options, validatorKey: registry.secretKey('validator', account) })
    this.#validators.set(account, validator)
    return validator
  }

  #directory(): DirectoryFrame {
    const { removed = [], hidden = [] } = this.#moderation
    const everyone = [...residents, ...this.#registry.members]
    const addresses = everyone.map((_, account) => this.#registry.addressOf(account))
    const names = everyone.map(({ name }, account) =>
      residents[account]?.role === 'attacker' || removed.includes(addresses[account]!) ? null : name,
    )
    return { type: 'directory', names, addresses, hidden: hidden.slice(-maxHiddenPosts) }
  }

  #bestChain(): Blockchain | undefined {
    return Array.from(this.#validators.values(), ({ chain }) => chain).sort((a, b) => b.height - a.height)[0]
  }

  #participants(): Participant[] {
    const chain = this.#bestChain()
    return this.#registry.members.flatMap(({ account, name }) => {
      const address = this.#registry.addressOf(account)
      if (!this.#switch.has(address)) return []
      // We look up the block, so that announcing a false height achieves nothing.
      const head = this.#view.headOf(address)?.head
      const isAtHead = head !== undefined && chain?.isOnBest(head) === true && chain.missingFrom(head) <= tolerableLag
      return { address, name, isBot: this.#bots.has(address), isAtHead }
    })
  }

  #takeSnapshot(): NetworkSnapshot {
    const directory = this.#directory()
    const chain = this.#bestChain()
    const posts = chain === undefined ? [] : readBoard(chain, directory)
    return {
      time: this.#now(),
      faults: this.#faults,
      isSaved: this.#storage.isSaved,
      head: { id: chain?.head ?? this.#chainId, height: chain?.height ?? 0 },
      nodes: directory.names.flatMap(
        (name, account) => this.#describe(account, residents[account]?.name ?? name, chain) ?? [],
      ),
      finale: this.#finale.snapshot(this.#moderation.removed ?? []),
      connections: this.#view.links(this.#now()),
      posts: posts.map(({ account, ...post }) => ({ ...post, author: directory.addresses[account]! })),
    }
  }

  #describe(account: number, name: string | null, chain: Blockchain | undefined): NetworkNode | undefined {
    const address = this.#registry.addressOf(account)
    const role = residents[account]?.role ?? 'participant'
    const isOnline = this.#isOnline(address)
    const departure = isOnline ? undefined : this.#departures.get(address)
    const hasJustLeft = departure !== undefined && this.#now() - departure.at < offlineDisplayMs
    if (name === null || !(isOnline || hasJustLeft || role === 'bootnode')) return undefined
    const claim = this.#view.headOf(address)
    const head = claim === undefined ? null : { id: claim.head, height: claim.height }
    return {
      address,
      name,
      role,
      isBot: this.#bots.has(address),
      isOnline,
      side: sideOf(account),
      head,
      isOnBestChain: head !== null && chain?.isOnBest(head.id) === true,
      isJammed: this.#attack?.isJammed(address, this.#now()) ?? false,
      dropped: departure?.reason ?? null,
    }
  }
}

function commonHeight([first, ...others]: readonly Blockchain[]): number {
  if (first === undefined) return 0
  let id = first.head
  while (!others.every((chain) => chain.isOnBest(id))) id = first.get(id)!.parent
  return first.get(id)?.height ?? 0
}

/** Side 0 gets two validators and side 1 gets one, so both chains grow, and side 0's wins after the partition. */
function sideOf(account: number): 0 | 1 {
  return account % 2 === 0 ? 0 : 1
}
