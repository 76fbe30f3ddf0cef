/** What the views of searches draw: rings around whoever searches, trails, and the work of each node. */
import { expect, test } from 'vitest'
import { walkFrom } from '../../../slides/09-search/views/rings.ts'
import { loadsAt, questionsOf, trailsAt } from '../../../slides/09-search/views/trails.ts'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'

const recorded = (way: string): Recording =>
  new Recording(record({ scenario: 'search', seed: 7, parameters: { way, searches: 2 } }))

test('a ring has the nodes that are as many hops away; where there are no links all others are in one', () => {
  const links = Int32Array.of(0, 1, 1, 2, 0, 3, 3, 4, 2, 4)
  expect(walkFrom(0, { size: 5, links }).hops).toEqual([0, 1, 2, 1, 2])
  expect(walkFrom(1, { size: 3, links: new Int32Array(0) })).toEqual({ order: [1, 0, 2], hops: [1, 0, 1] })
})

test('a flood leaves a trail to everybody, and duplicates beside it', () => {
  const recording = recorded('flooding')
  const [first, second] = questionsOf(recording)
  const trails = trailsAt(recording, first!.began, second!.began - 1)
  const of = (kind: string): number => trails.find((trail) => trail.kind === kind)!.hops.length
  expect(of('asked')).toBe(59)
  expect(of('asked') + of('again')).toBe(2 * 120 - 59)
  expect(trailsAt(recording, second!.began, second!.began).flatMap(({ hops }) => hops)).toEqual([])
})

test('the busiest node has as much to do for others as the run says', () => {
  for (const way of ['index', 'supernodes', 'flooding']) {
    const recording = recorded(way)
    const [busiest] = loadsAt(recording, questionsOf(recording), Infinity)
    expect(busiest, way).toBeCloseTo(recording.measureAt('busiest', Infinity)!, 12)
  }
})
