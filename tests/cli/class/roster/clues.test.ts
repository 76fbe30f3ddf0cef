/** A cell in a column that nobody explained may name a submission, if it is short and only one student has it. */
import { expect, it } from 'vitest'
import { cluesIn } from '../../../../cli/class/roster/clues.ts'

/** The first column is explained. */
const cluesOf = (...rows: string[][]) => [
  ...cluesIn(new Map(rows.map((cells, line) => [String(line), { line, cells }])), (column) => column > 0).values(),
]

it('words of 4 to 80 characters and numbers of five digits are clues; dates, times and points are not', () => {
  const clues = ['anna', 'a1234b', 'a123b', 'x'.repeat(80), '12345', 'lab:12', 'ab1:x2', 'ab1:2x']
  const others = ['ann', 'a123', 'x'.repeat(81), '1234', '-----', 'due 2026-11-30', 'due 3/4/5', 'at 5:58']
  expect(cluesOf(['explained', ...clues, ...others, '#00777'])).toEqual([[...clues, '00777']])
})

it('a clue that two students have in any spelling belongs to neither, but one student may have it twice', () => {
  expect(cluesOf(['', 'Monday', 'anna', 'Anna'], ['anna', 'monday', 'bobby'])).toEqual([['anna', 'Anna'], ['bobby']])
})
