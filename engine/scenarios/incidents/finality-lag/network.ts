import type { Message } from '../../../core/data.ts'
import { cutLink } from '../../../core/rules.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import type { MachineOptions } from '../../../layers/machine-options.ts'
import { messages, whole } from '../../../layers/message-schema.ts'
import { ratio } from '../../shared/ratio.ts'
import { addRedHerrings, between } from '../background.ts'
import { decoys } from '../decoys.ts'
import type { IncidentContext, IncidentNetwork } from '../incident.ts'

export const durationMs = 120_000
export const blockIntervalMs = 2000
const voteCostMs = 150
const quorum = 3
const fleet = ['validator-1', 'validator-2', 'validator-3', 'validator-4']
export const parachains = ['assets', 'bridge', 'games', 'identity', 'swaps']
const pairs = fleet.flatMap((_, b) => fleet.slice(0, b).map((_name, a) => [a, b] as const))

export const wire = messages({ block: { height: whole(1) }, vote: { height: whole(1), finalized: whole() } })

const isBlock = wire.only('block')

/** What one validator has really processed, whatever its code claims. */
class Ledger {
  readonly checked = new Set<number>()
  readonly #voters = new Map<number, Set<string>>()
  finalized = 0

  count(voter: string, height: number): void {
    const voters = this.#voters.get(height) ?? new Set()
    this.#voters.set(height, voters.add(voter))
    while ((this.#voters.get(this.finalized + 1)?.size ?? 0) >= quorum) this.finalized++
  }
}

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, nameOf, addressOf } = context
  const [heavyChain, busyChain] = random.shuffle(parachains) as [string, string]
  const firstHeavy = conditions === 'drill-1' ? 8 : between(random, 18, 26)
  const heavyCount = { normal: 0, variant: 0, 'drill-1': 9 }[conditions] ?? 5
  const onset = (firstHeavy - 1) * blockIntervalMs
  const blocks = Array.from({ length: durationMs / blockIntervalMs }, (_, i) => {
    const isHeavy = i + 1 >= firstHeavy && i + 1 < firstHeavy + heavyCount
    const costOf = (chain: string): Millis => {
      if (chain === heavyChain && isHeavy) return between(random, 2900, 3300)
      // A second parachain gets busier at about the same time and stays so, but it's too cheap to matter.
      return chain === busyChain && i > firstHeavy - 4 ? between(random, 80, 110) : between(random, 20, 50)
    }
    return { time: i * blockIntervalMs + 200, costs: new Map(parachains.map((chain) => [chain, costOf(chain)])) }
  })
  const isolated = random.integer(fleet.length)
  const reachable = fleet.filter((_, i) => conditions !== 'variant' || i !== isolated)
  const blipAt = between(random, 3, 5) * blockIntervalMs
  addRedHerrings(context, { fleet, durationMs, onset, decoys: decoys['finality-lag'] })

  /** Votes that are sent during an outage are lost for good, which is why nodes have to send some of them again. */
  function cut(simulation: Simulation, side: readonly number[], from: Millis, to: Millis): void {
    for (const [a, b] of pairs.filter((pair) => side.includes(pair[0]) !== side.includes(pair[1]))) {
      simulation.schedule(from, 'disconnect', () => {
        const restore = simulation.addRule(cutLink(a, b))
        monitor.log(fleet[a]!, 'warn', `connection to ${fleet[b]!} lost for ${(to - from) / 1000} s`)
        simulation.schedule(to, 'reconnect', restore)
      })
    }
  }

  const ledgers = new Map(fleet.map((node) => [node, new Ledger()]))
  const lags: number[] = []
  let voteCount = 0
  const blockOf = (message: Message) => (isBlock(message) ? blocks[message.height - 1] : undefined)
  const cpuTimeOf = (message: Message): Millis =>
    [...(blockOf(message)?.costs.values() ?? [voteCostMs])].reduce((sum, cost) => sum + cost)

  const createMachine = (node: string, ledger: Ledger): MachineOptions => ({
    baseMemory: 220e6,
    cost: cpuTimeOf,
    onReceive(from, message) {
      if (nameOf(from) !== 'relay-chain' || node !== fleet[0]) return
      for (const [series, cost] of blockOf(message)?.costs ?? []) monitor.record('block-cost', cost, { series })
    },
    onHandle(from, message) {
      if (!wire.has(message)) return
      const sender = nameOf(from)
      const height = message.height
      const before = ledger.finalized
      if (sender === 'relay-chain' && blockOf(message) !== undefined) {
        ledger.checked.add(height)
        ledger.count(node, height)
        monitor.log(node, 'info', `checked block ${height} in ${cpuTimeOf(message)} ms`)
      } else if (message.type === 'vote' && ledgers.get(sender)?.checked.has(height) === true) {
        monitor.record('votes-processed', 1, { node, series: sender })
        ledger.count(sender, height)
      }
      if (ledger.finalized > before) monitor.log(node, 'info', `finalized block ${ledger.finalized}`)
    },
    onSend(to, message) {
      if (!wire.has(message)) return
      voteCount++
      monitor.record('votes-sent', 1, { node, series: nameOf(to) })
    },
  })

  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: 'approval checker',
        options: () => ({ validators: fleet.filter((other) => other !== name).map(addressOf) }),
        machine: () => createMachine(name, ledgers.get(name)!),
      })),
      {
        name: 'relay-chain',
        script: blocks.flatMap(({ time }, i) =>
          fleet.map((to) => ({ time, to, message: { type: 'block', height: i + 1 } as Message })),
        ),
      },
    ],
    links: [
      ...pairs.map(([a, b]) => [fleet[a]!, fleet[b]!] as const),
      ...fleet.map((node) => [node, 'relay-chain'] as const),
    ],
    start(simulation) {
      if (conditions === 'drill-2') cut(simulation, [isolated, (isolated + 1) % fleet.length], 10_000, 22_000)
      // No timer suits both outages: the short one needs a prompt repair, and the long one makes full repairs costly.
      if (conditions === 'variant') {
        cut(simulation, [isolated], 0, durationMs)
        cut(simulation, [(isolated + 1) % fleet.length], 0, blockIntervalMs)
      }
      // The blips of a normal day are unevenly spaced, so that a slow repair timer can't be lucky with all of them.
      for (const offset of { incident: [0], normal: [0, 11, 23, 34, 47] }[conditions] ?? []) {
        const from = blipAt + offset * blockIntervalMs
        cut(simulation, [(isolated + offset) % fleet.length], from, from + blockIntervalMs)
      }
    },
    sample() {
      const lagOf = (node: string): number => now() / blockIntervalMs - ledgers.get(node)!.finalized
      for (const node of reachable) monitor.record('finality-lag', lagOf(node), { node })
      lags.push(Math.max(...reachable.map(lagOf)))
    },
    measures: () => ({
      recentLag: lags.length === 0 ? null : Math.max(...lags.slice(-10)),
      worstLag: lags.length === 0 ? null : Math.max(...lags),
      votes: ratio(voteCount, lags.length),
    }),
    answers: () => ({ parachain: heavyChain, firstBlock: firstHeavy, cause: 'resend-storm', work: 'vote' }),
  }
}
