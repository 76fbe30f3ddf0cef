/** The scenario `coding`: the same bytes as whole copies and as pieces. */
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../support/scenario-runs.ts'

const id = 'coding'

test('pieces lose fewer files than copies where disks are mostly there, and more where they are mostly away', () => {
  const lost = (away: number): readonly number[] => {
    const run = finished(id, 2, { away, duration: 12_000 })
    expect(Math.abs(measured(run, 'pieces') - measured(run, 'expectedPieces'))).toBeLessThan(0.15)
    return [measured(run, 'pieces'), measured(run, 'copies')]
  }
  const [rarely, often] = [lost(0.25), lost(0.6)]
  expect(rarely[0]).toBeLessThan(rarely[1]!)
  expect(often[0]).toBeGreaterThan(often[1]!)
})

test('a file is read while just enough disks are there, and not with one less', () => {
  const one = { size: 7, files: 1, needed: 3, total: 5, copies: 5, away: 0, duration: 2000 }
  // A round begins at 1100 ms with all disks: these leave before its first question has come.
  const failed = (...gone: readonly number[]): number => {
    const actions = gone.map((node) => act(1101, 'crash', { node }))
    return measured(sharedRun(id, 1, one, actions), 'pieces')
  }
  expect(failed(2, 3)).toBe(0)
  expect(failed(2, 3, 4)).toBe(1)
})
