/** The numbers of the deck about address translation are those of its runs, and so is its matrix of pairs. */
import type { RunSpec } from '@peerlab/engine'
import type { NatPacket } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { knock, visitors } from '../../../slides/07-nat/plans.ts'
import { besideSymmetric, bothCall, halfOfPairs } from '../../../slides/07-nat/predictions.ts'
import { isDirect, natKinds } from '../../../slides/07-nat/components/pairs.ts'
import { callsAt } from '../../../slides/07-nat/views/nat-moment.ts'
import { describeNumbers, measureOf, runOf, type Sentence } from '../../support/deck-numbers.ts'

const punch = { stun: false, connectAt: 200, ports: 'random' }
const natRun = (parameters: RunSpec['parameters'], seed = 7): RunSpec => ({
  scenario: 'nat-traversal',
  seed,
  parameters: { ...punch, ...parameters },
})

const main = natRun({ duration: 1000, jitter: 0.5 })
const moved = natRun({ duration: 1200, bob: 'APD-APD' })
const servers: RunSpec = {
  scenario: 'nat-traversal',
  seed: 7,
  parameters: { alice: 'APD-APD', connectAt: 60_000, duration: 500, ports: 'random' },
}
/** Bob has no NAT, Alice has one, and a stranger calls both. */
const few = (alice: string): RunSpec => ({
  ...natRun({ alice, bob: 'none', connectAt: 60_000, duration: 600 }),
  actions: visitors,
})
const odds = (pairs: number, seed = 7): RunSpec => ({ scenario: 'punching-odds', seed, parameters: { pairs } })

interface Peer {
  readonly table: readonly { readonly outside: string; readonly madeBy: { readonly target: string } }[]
  readonly packets: readonly NatPacket[]
  readonly probes: number
}

const inspected = (spec: RunSpec, node: number): Peer => runOf(spec).world.inspect(node) as unknown as Peer
const [alice, bob] = [1, 2]
/** The ports of a NAT, in the order in which they were opened. */
const portsOf = (spec: RunSpec, node: number): string[] =>
  inspected(spec, node).table.map(({ outside }) => outside.split(':')[1]!)

const sentences: readonly Sentence[] = [
  [
    'Only a packet from inside',
    () => {
      const spec = { ...natRun({ connectAt: 60_000, duration: 1000 }), actions: knock }
      expect(measureOf(spec, 'refused')).toBe(1)
      expect(measureOf(spec, 'knocks')).toBe(0)
      return `Two doors appear: ${portsOf(spec, alice)[0]} and ${portsOf(spec, bob)[0]}.`
    },
  ],
  [
    'Ask two STUN servers',
    () => {
      const [, one, other] = portsOf(servers, alice)
      return `STUN 1 sees port ${one}, STUN 2 sees port ${other}. Bob has one door, ${portsOf(servers, bob)[0]}, and both`
    },
  ],
  ['Your own outgoing', () => `sees them: ports ${portsOf(main, alice)[0]} and ${portsOf(main, bob)[0]}.`],
  [
    'Your own outgoing',
    () => {
      const [time, refused, carried] = ['time', 'refused', 'carried'].map((name) => measureOf(main, name))
      return `after ${Math.round(time!)} ms. ${refused} packet was refused, and the relay carried ${carried}.`
    },
  ],
  [
    'Your own outgoing',
    () => {
      const direct = Array.from({ length: 12 }, (_, i) =>
        measureOf(natRun({ duration: 4000, jitter: 0.5 }, i + 1), 'direct'),
      )
      return direct.every((share) => share === 1) ? 'With seeds 1 to 12 all find a direct way.' : 'not all do'
    },
  ],
  [
    'Your own outgoing',
    () => {
      const spec = natRun({ duration: 1200, bobWaits: true })
      return `packets end at Bob's wall, ${measureOf(spec, 'refused')} of them`
    },
  ],
  ['A symmetric NAT', () => `The relay sees Bob at port ${portsOf(moved, bob)[0]}, and tells Alice.`],
  ['A symmetric NAT', () => `opens a new door: ${portsOf(moved, bob)[1]}. It lets in Alice`],
  ['A symmetric NAT', () => `${measureOf(moved, 'refused')} crosses in one second`],
  [
    'A symmetric NAT',
    () => `direct way after ${measureOf(natRun({ duration: 1200, alice: 'EI-AD', bob: 'APD-APD' }), 'time')} ms.`,
  ],
  [
    'A symmetric NAT',
    () => `${measureOf(natRun({ duration: 20_000, bob: 'APD-APD' }), 'refused')} refused packets, and the relay`,
  ],
  ['After 167 guesses', () => `guess number ${inspected(odds(20), 1).probes}, for the pair that is drawn`],
  [
    'After 167 guesses',
    () => {
      const [one, two, three] = [1, 2, 3].map((seed) => measureOf(odds(20, seed), 'half'))
      return `half of the pairs have met after ${one}, ${two} and ${three} guesses`
    },
  ],
  ['Three beliefs', () => `It told port ${portsOf(moved, bob)[0]}. The door was **${portsOf(moved, bob)[1]}.**`],
  [
    'Both nodes look healthy',
    () => {
      const [refused, came] = ['refused', 'knocks'].map((name) => measureOf(few('EI-APD'), name))
      return `Alice has ${visitors.length / 2 - refused!} incoming ones, Bob has ${came}.`
    },
  ],
  [
    'Both nodes look healthy',
    () => `and the ${measureOf(few('EI-EI'), 'knocks') - visitors.length / 2} calls come in.`,
  ],
  ['Three beliefs', () => `**${measureOf(few('EI-APD'), 'refused')} refused calls,** and no trace of them.`],
]

describeNumbers('07-nat', sentences)

describe('the matrix of pairs', () => {
  const pairs = natKinds.flatMap((one, row) => natKinds.map((other, column) => ({ one, other, row, column })))

  test.each(pairs)('has what a run of $one.name and $other.name ends with', ({ one, other, row, column }) => {
    const spec = natRun({ alice: one.kind, bob: other.kind, duration: 5000 })
    expect(measureOf(spec, 'direct')).toBe(isDirect[row]![column] ? 1 : 0)
  })
})

test('a refused call leaves no trace in the status of a node', () => {
  const calls = [alice, bob].map((node) => callsAt(inspected(few('EI-APD'), node).packets, node, 600))
  expect(calls).toEqual([
    { out: 1, in: 0 },
    { out: 1, in: visitors.length / 2 },
  ])
})

test('the right answers of the predictions are what the runs did', () => {
  expect(measureOf(main, 'refused')).toBe(1)
  expect(measureOf(main, 'direct')).toBe(1)
  expect(bothCall.answer).toBe(1)
  const symmetric = natKinds.findIndex(({ name }) => name === 'symmetric')
  expect(besideSymmetric.answer).toBe(isDirect[symmetric]!.indexOf(false))
  expect(halfOfPairs.options[halfOfPairs.answer]).toBe(
    `about ${10 * Math.round(measureOf(odds(20), 'half') / 10)} guesses`,
  )
})
