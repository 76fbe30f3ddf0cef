import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { complete } from '../../core/topologies.ts'
import { fragmentAvailability } from '../../measures/formulas.ts'
import { SecretSum, type SecretSumMessage } from '../../protocols/secret-sum/index.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 100, default: 6, label: 'members', unit: 'nodes' },
  needed: {
    type: 'choice',
    options: ['all', 'two-thirds'],
    default: 'all',
    names: { all: 'all members', 'two-thirds': 'two thirds' },
    label: 'threshold',
  },
  dropout: { type: 'number', min: 0, max: 1, default: 0.08, label: 'dropout rate per round' },
  rounds: { type: 'integer', min: 1, max: 1_000_000, default: 8, label: 'rounds' },
  period: { type: 'number', min: 1, max: 60_000, default: 1250, label: 'round length', unit: 'ms' },
} as const

/**
 * A prime that exceeds the total of 100 salaries of up to 100 (thousand), but is small enough to check sums by hand.
 */
const modulus = 10_007
/** Shares aren't recorded for larger groups, because the view has no room for them. */
const maxDisplayedMembers = 12

/** Each member's salary and the values received in this round. Null means that a value hasn't arrived yet. */
export type SecretSumOverview = {
  readonly secrets: readonly number[]
  /** Indexed by sender, then by recipient. */
  readonly shares: readonly (readonly (number | null)[])[]
  /** Each member's partial sum, which is the total of its column. */
  readonly sums: readonly (number | null)[]
  readonly sum: number | null
}

/**
 * In each round, the members compute their total salary without revealing their own. If a member's battery dies after
 * the shares are distributed, the round fails unless the threshold is lower than the group size.
 */
export const secretSum = defineScenario({
  id: 'secret-sum',
  title: 'Secure aggregation',
  summary: 'Members use secret sharing to add up their salaries without revealing them. What if one of them drops out?',
  parameters,
  states: [
    { id: 'waiting', label: 'waiting for the sum', tone: 'idle' },
    { id: 'knows', label: 'has the sum', tone: 'good' },
    { id: 'lost', label: 'no sum this round', tone: 'bad' },
    { id: 'down', label: 'down (dead battery)', tone: 'dead' },
  ],
  measures: [
    { name: 'lost', unit: 'share', of: 'rounds', label: 'rounds without a sum' },
    { name: 'expected', unit: 'share', of: 'rounds', label: 'expected', expects: 'lost' },
    { name: 'sum', unit: 'thousand', label: 'latest sum' },
    { name: 'rounds', unit: 'rounds', label: 'rounds' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['sum', 'expected', 'messages'],
    controls: ['dropout', 'needed'],
    messages: [
      { type: 'share', label: 'secret share', tone: 'special' },
      { type: 'partial-sum', label: 'partial sum', tone: 'good' },
    ],
    marks: [
      { report: 'no-sum', label: 'no sum', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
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

    /** The members that have reconstructed this round's sum. */
    const membersWithSum = new Set<number>()
    const count = { rounds: 0, lost: 0 }
    let sum: number | null = null
    const displayedMembers = size <= maxDisplayedMembers ? size : 0
    let shares: (number | null)[][] = []
    let sums: (number | null)[] = []
    /** Cached until something changes, so that consumers can skip a deep comparison. */
    let overview: SecretSumOverview | undefined = undefined
    const setCell = (row: (number | null)[] | undefined, at: number, value: number): void => {
      if (row === undefined || at >= row.length) return
      row[at] = value
      overview = undefined
    }
    simulation.observe({
      onEvent(_number, _time, kind, node, peer, subject) {
        if (kind === 'message' && (subject as Message).type === 'share')
          setCell(shares[peer], node, (subject as SecretSumMessage).value)
      },
      onSend(_time, from, _to, message) {
        if (message.type === 'partial-sum') setCell(sums, from, (message as SecretSumMessage).value)
      },
    })

    const batteries = deriveStream(seed, 'batteries')
    const startRound = (): void => {
      const start = count.rounds * period
      membersWithSum.clear()
      shares = Array.from({ length: displayedMembers }, () => new Array<null>(displayedMembers).fill(null))
      sums = new Array<null>(displayedMembers).fill(null)
      overview = undefined
      const dropouts = members.filter(() => batteries.chance(dropout))
      // Crash after all shares have arrived, but before any partial sum is sent.
      simulation.schedule(start + 0.4 * period, 'empty', () => dropouts.forEach((node) => simulation.crash(node)))
      simulation.schedule(start + 0.95 * period, 'charged', () => {
        for (const node of dropouts) simulation.restart(node)
        count.rounds++
        if (membersWithSum.size === 0) count.lost++
        startRound()
      })
    }
    startRound()

    return worldOf(simulation, 'rounds without a sum', {
      on: {
        kept: (node, { value }: { readonly value: number }) => setCell(shares[node], node, value),
        sum(node, detail: { readonly sum: number }) {
          membersWithSum.add(node)
          sum = detail.sum
          overview = undefined
        },
      },
      measures: {
        lost: () => ratio(count.lost, count.rounds),
        /** The probability that so many members drop out that fewer than `needed` remain. */
        expected: () => fragmentAvailability(size - needed + 1, size, dropout),
        sum: () => sum,
        rounds: () => count.rounds,
        messages: () => simulation.packets.sent,
      },
      state(node) {
        if (membersWithSum.has(node)) return 'knows'
        // All partial sums have arrived by this point in the round.
        return simulation.now >= (count.rounds + 0.8) * period ? 'lost' : 'waiting'
      },
      inspect: (node) => ({ secret: secrets[node]! }),
      overview: () =>
        (overview ??= {
          secrets: [...secrets],
          shares: shares.map((row) => [...row]),
          sums: [...sums],
          sum: membersWithSum.size > 0 ? sum : null,
        }),
      isOver: () => count.rounds >= rounds,
    })
  },
})
