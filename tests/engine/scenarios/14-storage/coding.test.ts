/** Tests the `coding` scenario, which compares replication and erasure coding at equal storage cost. */
import { expect, test } from 'vitest'
import { act, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'coding'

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
