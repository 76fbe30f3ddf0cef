import { describe, expect, test } from 'vitest'
import { describeOutcome, headlineOf, labelOf } from '../../../ui/drawing/describe.ts'
import { addNode, toggleCrash, toggleLink } from '../../../ui/drawing/edits.ts'
import { blank, fromPaths, presets, ringOf, twoCities } from '../../../ui/drawing/presets.ts'
import { simulate } from './simulate.ts'

const split = toggleCrash(twoCities, 'd').run
const repaired = toggleLink(split, ['f', 'm']).run

test.for([
  [twoCities, 'The rumor reaches all 14 nodes, with 18 duplicates.'],
  [split, 'With d down, the rumor reaches 6 of 13 nodes, with 4 duplicates.'],
  [repaired, 'With d down, the rumor reaches all 13 nodes, with 12 duplicates.'],
  [toggleCrash(twoCities, 'a').run, 'With the publisher down, the rumor reaches 0 of 13 nodes, with 0 duplicates.'],
] as const)('describes a run as $1', ([run, sentence]) => {
  expect(describeOutcome(simulate(run))).toBe(sentence)
})

test.for([
  ['reaches more nodes', split, 'One more link, and it reaches'],
  ['changes nothing', twoCities, 'The rumor reaches'],
] as const)('the headline after a new link that %s', ([, before, lead]) => {
  const after = toggleLink(before, ['f', 'm']).run
  expect(headlineOf(simulate(after), { previous: simulate(before) }).lead).toBe(lead)
})

test('the headline can report the hops to the farthest node', () => {
  expect(headlineOf(simulate(ringOf(16)), { showsHops: true }).result).toBe('all 16 nodes in 8 hops')
})

describe.for(['flooding', 'gossip', 'gossipsub'] as const)('with %s', (protocol) => {
  test("counts the same duplicates as the scenario's metric", () => {
    const { duplicates, recording } = simulate({ ...repaired, protocol })
    expect(duplicates).toBe(recording.measureAt('duplicates', Infinity))
  })

  test('traces the first copies down a chain, and stops at a crashed node', () => {
    const chain = fromPaths(Array(5).fill([0, 0]), 'abcde')
    const { deliveries } = simulate({ ...chain, protocol, publisher: 'b', crashed: ['e'] })
    const paths = [...deliveries].map(([name, { from, hops }]) => `${from} ${name} ${hops}`)
    expect(paths).toEqual(['undefined b 0', 'b a 1', 'b c 1', 'c d 2'])
  })
})

test('floods all the way around a broken ring of 100 nodes', () => {
  expect(simulate({ ...ringOf(100), crashed: ['b'] }).deliveries.size).toBe(99)
})

test.for(['ring', 'star', 'grid'] as const)('the %s is connected', (name) => {
  const { deliveries, live } = simulate(presets[name]())
  expect(deliveries.size).toBe(live)
})

test('refuses to add node 101 or link 501', () => {
  const full = { ...ringOf(100), links: Array(500).fill(['a', 'b']) }
  expect(addNode(full, { x: 0, y: 0 })).toEqual({ run: full, note: 'A drawing can have at most 100 nodes.' })
  expect(toggleLink(full, ['a', 'c'])).toEqual({ run: full, note: 'A drawing can have at most 500 links.' })
})

test.for([
  [twoCities, twoCities, 'As drawn'],
  [repaired, twoCities, '+ f–m, d down'],
  [
    { ...toggleLink(twoCities, ['h', 'd']).run, publisher: 'k', protocol: 'gossip' },
    twoCities,
    '− d–h, from k, fanout 2',
  ],
  [twoCities, blank, '14 nodes, 22 links'],
] as const)('labels a try as $2', ([run, start, label]) => {
  expect(labelOf(run, start)).toBe(label)
})
