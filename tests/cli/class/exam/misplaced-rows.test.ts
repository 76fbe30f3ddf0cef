import { expect, test } from 'vitest'
import { deriveStream } from '@peerlab/engine'
import { findMisfits } from '../../../../cli/class/exam/misplaced-rows.ts'
import { range } from '../../support/class-data.ts'

/** Each student knows 30% to 100% of the answers, and guesses the rest. */
function honestClass(size: number, seed: number): { keys: string[][]; rows: string[][] } {
  const random = deriveStream(seed, 'exam')
  const keys = range(size).map(() => range(6).map(() => random.pick([...'ABCDE'])))
  const rows = keys.map((key) => {
    const known = 0.3 + 0.7 * random.next()
    return key.map((answer) => (random.next() < known ? answer : random.pick([...'ABCDE'])))
  })
  return { keys, rows }
}

/** Returns each listed row, with the row whose key it fits. */
function misfitsOf({ keys, rows }: ReturnType<typeof honestClass>): [number, number][] {
  const answers = keys.map((key, row) => key.map((expected, i) => ({ expected, given: rows[row]![i] })))
  return findMisfits(answers).flatMap((misfit, row) => (misfit ? [[row, misfit.owner]] : []))
}

test('lists at most 2 of 100 honest classes of 200 students', () => {
  expect(range(100).filter((seed) => misfitsOf(honestClass(200, seed)).length > 0).length).toBeLessThanOrEqual(2)
})

test.each([
  ['adjacent rows with a mistake each', 11, 1],
  ['distant perfect rows', 150, 0],
])('finds a swap of %s among 200', (_, other, mistakes) => {
  const { keys, rows } = honestClass(200, 1)
  rows[10] = keys[other]!.toSpliced(0, mistakes, ...'X'.repeat(mistakes))
  rows[other] = keys[10]!.toSpliced(0, mistakes, ...'X'.repeat(mistakes))
  expect(misfitsOf({ keys, rows })).toEqual([
    [10, other],
    [other, 10],
  ])
})

test('finds a shift of the whole class by one row', () => {
  const { keys } = honestClass(200, 1)
  const found = misfitsOf({ keys, rows: [...keys.slice(1), []] })
  expect(found.filter(([row, owner]) => owner === row + 1).length).toBeGreaterThan(180)
})

test("lists one row with a distant student's answers in a class of 10, but not of 200", () => {
  const listed = [10, 200].map((size) => {
    const { keys, rows } = honestClass(size, 1)
    return misfitsOf({ keys, rows: rows.with(0, keys[5]!) })
  })
  expect(listed).toEqual([[[0, 5]], []])
})
