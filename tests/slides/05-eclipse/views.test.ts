/** What the pictures of an eclipse draw: tables as the node sees them and as they are, and connections over time. */
import { expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { alike, marksOf, newPlaces, triedPlaces } from '../../../slides/05-eclipse/views/tables.ts'
import { outgoingStays, restartsOf, victimAt, type Victim } from '../../../slides/05-eclipse/views/victim.ts'

const strike = 20 * 60_000

const recording = new Recording(record({ scenario: 'eclipse', seed: 1 }))

test('each slot is taken by one peer at a time, and all begin anew with the restart', () => {
  const stays = outgoingStays(recording)
  expect(restartsOf(recording)).toEqual([strike])
  for (let slot = 0; slot < 8; slot++) {
    const own = stays.filter((stay) => stay.slot === slot).sort((a, b) => a.from - b.from)
    own.reduce((before, next) => {
      expect(next.from).toBeGreaterThanOrEqual(before.to)
      return next
    })
    expect(own.some(({ from, to }) => from < strike && to > strike)).toBe(false)
  }
  const last = stays.filter(({ to }) => to === Infinity)
  expect(last.map(({ is }) => is)).toEqual(Array(8).fill('attacker'))
})

test('what stays the same between two looks is kept once', () => {
  const looks = recording.data.inspections[0]!.data as unknown as readonly Victim[]
  expect(looks.length).toBeLessThan(1300)
  const entries = new Set(looks.flatMap(({ tried = [] }) => tried))
  expect(entries.size).toBeLessThanOrEqual(recording.data.size)
})

test('both pictures have the same marks at the same places, and only one tells who is who', () => {
  const places = triedPlaces(victimAt(recording, strike)!, 48)
  const told = marksOf(places, 0, 0)
  const untold = marksOf(alike(places), 0, 0)
  const count = (path: string): number => path.split('M').length - 1
  expect(count(told.honest) + count(told.attacker)).toBe(places.length)
  expect(count(untold.honest)).toBe(places.length)
  expect(untold.attacker).toBe('')
  expect(alike(places).map(({ x, y }) => [x, y])).toEqual(places.map(({ x, y }) => [x, y]))
})

test('a table of any size fits into 64 boxes and 256 marks', () => {
  const tried = Array.from({ length: 256 }, (_, bucket) => ({ bucket, endpoint: '', is: 'honest' as const }))
  const large: Victim = { links: [], tried, triedBuckets: 256, bucketSize: 1, newBuckets: 'na-h'.repeat(256) }
  const places = triedPlaces(large, 40)
  expect(new Set(places.map(({ x, y }) => `${x} ${y}`)).size).toBe(256)
  for (const { x, y } of places) expect(Math.max(x, y)).toBeLessThan(320)
  expect(newPlaces(large, 10).length).toBe(256)
  // More than fit into a box are left out, and none stands on another.
  const full = tried.map((each) => ({ ...each, bucket: 5 }))
  expect(triedPlaces({ ...large, triedBuckets: 64, bucketSize: 64, tried: full }, 40).length).toBe(9)
})
