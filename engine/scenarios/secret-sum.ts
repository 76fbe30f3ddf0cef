import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { complete } from '../core/topologies.ts'
import { fragmentAvailability } from '../measures/formulas.ts'
import { History } from '../measures/history.ts'
import { SecretSum, type SecretSumMessage } from '../protocols/secret-sum/index.ts'
import { defineScenario } from './define-scenario.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 100, default: 6, label: 'members', unit: 'nodes' },
  needed: {
    type: 'choice',
    options: ['all', 'two-thirds'],
    default: 'all',
    names: { all: 'all members', 'two-thirds': 'two of three' },
    label: 'the sum needs',
  },
  dropout: { type: 'number', min: 0, max: 1, default: 0.08, label: 'batteries that run out per round' },
  rounds: { type: 'integer', min: 1, max: 1_000_000, default: 8, label: 'rounds' },
  period: { type: 'number', min: 1, max: 60_000, default: 1250, label: 'time from one sum to the next', unit: 'ms' },
} as const

/** A prime over a hundred salaries of a hundred thousand: so small that people can add up what the picture shows. */
const modulus = 10_007
/** Numbers of larger groups are not kept for the picture, which has no room for them. */
const largestPicture = 12

/** What each member earns, and what has arrived in this round; null is still to come. */
export type SecretSumOverview = {
  readonly secrets: readonly number[]
  /** The share that each member gave to each. */
  readonly shares: readonly (readonly (number | null)[])[]
  /** What each member made of its column. */
  readonly sums: readonly (number | null)[]
  readonly sum: number | null
}

/**
 * What do we earn together? Each round the members add up their numbers without telling them. A member whose battery is empty
 * after the shares were given takes the sum along, unless fewer partial sums than members are needed.
 */
export const secretSum = defineScenario({
  id: 'secret-sum',
  title: 'Sum over secrets',
  summary: 'Members add up their salaries, and nobody reveals their own. What if one of them drops out?',
  parameters,
  states: [
    { id: 'waiting', label: 'does not know the sum yet', tone: 'idle' },
    { id: 'knows', label: 'knows the sum', tone: 'a' },
    { id: 'lost', label: 'has no sum in this round', tone: 'b' },
    { id: 'down', label: 'is down: empty battery', tone: 'dead' },
  ],
  measures: [
    { name: 'lost', unit: 'share', of: 'rounds', label: 'rounds without a sum' },
    { name: 'expected', unit: 'share', of: 'rounds', label: 'expected', expects: 'lost' },
    { name: 'sum', unit: 'thousand', label: 'the latest sum' },
    { name: 'rounds', unit: 'rounds', label: 'rounds' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['sum', 'expected', 'messages'],
    controls: ['dropout', 'needed'],
    messages: [
      { type: 'share', label: 'a share of my number', tone: 'd' },
      { type: 'partial-sum', label: 'the sum of my shares', tone: 'a' },
    ],
    marks: [
      { report: 'no-sum', label: 'no sum', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create({ parameters: { size, needed: share, dropout, rounds, period }, seed, simulate }) {
    const needed = share === 'all' ? size : Math.ceil((2 * size) / 3)
    const salaries = deriveStream(seed, 'salaries')
    const secrets = Array.from({ length: size }, () => 20 + salaries.integer(81))
    const members = Array.from({ length: size }, (_, node) => node as Address)
    const simulation = simulate({
      topology: complete(size),
      latency: uniformLatency(0.1 * period, 0.3 * period),
      protocol: (host, node) => new SecretSum(host, { members, needed, modulus, secret: secrets[node]!, period }),
    })

    /** Who knows the sum of this round. */
    const informed = new Set<number>()
    const count = { rounds: 0, lost: 0 }
    const lostShare = new History()
    let sum: number | null = null
    const seen = size <= largestPicture ? size : 0
    let shares: (number | null)[][] = []
    let sums: (number | null)[] = []
    /** The same object as long as nothing changes: nobody has to compare it then. */
    let overview: SecretSumOverview | undefined = undefined
    const note = (row: (number | null)[] | undefined, at: number, value: number): void => {
      if (row === undefined || at >= row.length) return
      row[at] = value
      overview = undefined
    }
    simulation.observe({
      onEvent(_number, _time, kind, node, peer, subject) {
        if (kind === 'message' && (subject as Message).type === 'share')
          note(shares[peer], node, (subject as SecretSumMessage).value)
      },
      onSend(_time, from, _to, message) {
        if (message.type === 'partial-sum') note(sums, from, (message as SecretSumMessage).value)
      },
    })

    const batteries = deriveStream(seed, 'batteries')
    const begin = (): void => {
      const start = count.rounds * period
      informed.clear()
      shares = Array.from({ length: seen }, () => new Array<null>(seen).fill(null))
      sums = new Array<null>(seen).fill(null)
      overview = undefined
      const empty = members.filter(() => batteries.chance(dropout))
      // After all shares have come, and before anybody adds them up.
      simulation.schedule(start + 0.4 * period, 'empty', () => empty.forEach((node) => simulation.crash(node)))
      simulation.schedule(start + 0.95 * period, 'charged', () => {
        for (const node of empty) simulation.restart(node)
        count.rounds++
        if (informed.size === 0) count.lost++
        lostShare.note(simulation.now, count.lost / count.rounds)
        begin()
      })
    }
    begin()

    return worldOf(simulation, 'rounds without a sum', {
      on: {
        kept: (node, { value }: { readonly value: number }) => note(shares[node], node, value),
        sum(node, detail: { readonly sum: number }) {
          informed.add(node)
          sum = detail.sum
          overview = undefined
        },
      },
      measures: {
        lost: () => ratio(count.lost, count.rounds),
        /** So many members out of reach that the others are fewer than needed. */
        expected: () => fragmentAvailability(size - needed + 1, size, dropout),
        sum: () => sum,
        rounds: () => count.rounds,
        messages: () => simulation.packets.sent,
      },
      measured: (points) => lostShare.points(points, simulation.now),
      state(node) {
        if (informed.has(node)) return 'knows'
        // Partial sums have arrived by then.
        return simulation.now >= (count.rounds + 0.8) * period ? 'lost' : 'waiting'
      },
      inspect: (node) => ({ secret: secrets[node]! }),
      overview: () =>
        (overview ??= {
          secrets: [...secrets],
          shares: shares.map((row) => [...row]),
          sums: [...sums],
          sum: informed.size > 0 ? sum : null,
        }),
      isOver: () => count.rounds >= rounds,
    })
  },
})
