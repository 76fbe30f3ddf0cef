import { expect, test } from 'vitest'
import { findDifferences } from '../../../course/failures/differences.ts'

const mark = (expected: string, actual: string): string[] =>
  Object.values(findDifferences({ expected, actual })).map((spans) =>
    spans.map(({ text, isDifferent }) => (isDifferent ? `<${text}>` : text)).join(''),
  )

test.each([
  ['two separate fields', '{ time: <3>, key: 1, by: <10> }', '{ time: <2>, key: 1, by: <11> }'],
  ['a missing item', '[1, <2, >3]', '[1, 3]'],
  ['adjacent bytes', 'ff <80 01>', 'ff <02 81>'],
  ['the changed digits of a hash', `${'ab'.repeat(14)}<0001>`, `${'ab'.repeat(14)}<0002>`],
  ['all of two values with different types', '<[{ at: 1 }]>', '<{ at: 2 }>'],
  ['nothing in equal values', 'null', 'null'],
])('marks %s', (_title, ...marked) => {
  const [expected, actual] = marked.map((text) => text.replaceAll(/[<>]/g, ''))
  expect(mark(expected, actual)).toEqual(marked)
})

test('shortens the equal parts of long values, and keeps the difference', () => {
  const zeros = '00 '.repeat(100)
  const kept = `${'00 '.repeat(6)} … ${'00 '.repeat(6)}`
  expect(mark(`${zeros}01`, `${zeros}02`)).toEqual([`${kept}<01>`, `${kept}<02>`])
})
