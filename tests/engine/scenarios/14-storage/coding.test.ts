/** Tests the `coding` scenario, which compares replication and erasure coding at equal storage cost. */
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'coding'

test('erasure coding beats replication with 25% of disks offline but loses with 60% offline', () => {
  const lost = (away: number): readonly number[] => {
    const run = finished(id, 2, { away, duration: 12_000 })
    expect(Math.abs(measured(run, 'pieces') - measured(run, 'expectedPieces'))).toBeLessThan(0.15)
    return [measured(run, 'pieces'), measured(run, 'copies')]
  }
  const rarely = lost(0.25)
  const often = lost(0.6)
  expect(rarely[0]).toBeLessThan(rarely[1]!)
  expect(often[0]).toBeGreaterThan(often[1]!)
})

test('a read succeeds with exactly the required number of disks online and fails with one fewer', () => {
  const singleFile = { size: 7, files: 1, needed: 3, total: 5, copies: 5, away: 0, duration: 2000 }
  // The round starts at 1,100 ms with all disks online, and these disks crash before the keeper's poll reaches them.
  const failed = (...gone: readonly number[]): number => {
    const actions = gone.map((node) => act(1101, 'crash', { node }))
    return measured(sharedRun(id, 1, singleFile, actions), 'pieces')
  }
  expect(failed(2, 3)).toBe(0)
  expect(failed(2, 3, 4)).toBe(1)
})
