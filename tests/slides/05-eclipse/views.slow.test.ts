/** Tests the data and layout behind the eclipse picture. */
import type { EclipseHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { placeAddresses } from '../../../slides/05-eclipse/components/buckets.ts'
import { inboundDialsOf } from '../../../slides/05-eclipse/views/inbound-dials.ts'
import { slotOriginsAt } from '../../../slides/05-eclipse/views/slot-origins.ts'
import { capturedOf, pictureOf, victimAt, type Victim } from '../../../slides/05-eclipse/views/victim.ts'

const recording = new Recording(record({ scenario: 'eclipse', seed: 1 }))
const eclipsed = victimAt(recording, recording.data.end)

test("the slots leave out the attacker's inbound connections before the restart", () => {
  expect(capturedOf(pictureOf(victimAt(recording, 19 * 60_000), true).peers)).toBe('0 of 8')
})

test("the true view shows the attacker's addresses and connections", () => {
  const { tried, peers } = pictureOf(eclipsed, true)
  expect(capturedOf(tried.flat())).toBe('47 of 52')
  expect(capturedOf(peers)).toBe('8 of 8')
})

test("the victim's view reveals neither the attacker nor dead addresses", () => {
  const { newTable, tried, peers } = pictureOf(eclipsed, false)
  expect(new Set([newTable, tried, peers].flat(2))).toEqual(new Set(['idle', 'good']))
})

test("a recording stores an entry of the tried table only once as long as the entry doesn't change", () => {
  const snapshots = recording.data.inspections[0]!.data as unknown as readonly Victim[]
  expect(snapshots.length).toBeLessThan(1300)
  const entries = new Set(snapshots.flatMap(({ tried = [] }) => tried))
  expect(entries.size).toBeLessThanOrEqual(recording.data.size)
})

test('every address of a full bucket gets its own position inside that bucket', () => {
  const marks = placeAddresses([[], [], [], Array(64).fill('bad')], 2, { width: 40, height: 40 })
  expect(new Set(marks.map(({ x, y }) => `${x} ${y}`)).size).toBe(64)
  expect(marks.filter(({ x, y }) => Math.min(x, y) < 40 || Math.max(x, y) > 80)).toEqual([])
})

const shortRun = (parameters: object): Recording =>
  new Recording(record({ scenario: 'eclipse', seed: 1, parameters: { duration: 135_000, ...parameters } }))

test.each([
  [{}, 8, 8],
  [{ perGroup: 72 }, 1, 3],
  [{ release: 'today' }, 8, 0],
])('with %o, the first eight dials come from %i netgroups and enter %i buckets', (parameters, netgroups, buckets) => {
  const dials = inboundDialsOf(shortRun(parameters))
  expect(dials).toHaveLength(8)
  expect(new Set(dials.map(({ netgroup }) => netgroup)).size).toBe(netgroups)
  expect(new Set(dials.flatMap(({ bucket }) => bucket ?? [])).size).toBe(buckets)
})

test('slots are traced to the anchors or the table only after the restart', () => {
  const strike = 50_000
  const run = shortRun({ anchors: true, strike, start: 200_000 })
  const originsAt = (time: number): string[] =>
    slotOriginsAt(run, time, strike).map(({ isAnchor, bucket }) =>
      isAnchor ? 'anchor' : bucket === undefined ? 'none' : 'table',
    )
  expect(originsAt(strike - 1)).toEqual(Array(10).fill('none'))
  // A later connection can evict a peer's entry, which leaves nothing to trace.
  const traced = originsAt(run.data.end).filter((origin) => origin !== 'none')
  expect(traced.slice(0, 3)).toEqual(['anchor', 'anchor', 'table'])
})

test("before the restart, the attacker's addresses are fresh and likely to be accepted, unlike the honest ones", () => {
  const { tried } = (recording.data.history as EclipseHistory).findLast(({ time }) => time < 20 * 60_000)!
  expect(tried).toHaveLength(52)
  for (const { isAttacker, age, chance } of tried) {
    expect([age < 3 * 60_000, chance > 0.5]).toEqual([isAttacker, isAttacker])
  }
})
