import { expect, it } from 'vitest'
import { quoteStudentId } from '../../../cli/class/shell-quote.ts'

it.each([
  ['ann.ash@example.org', 'ann.ash@example.org'],
  ["O'Brien, Zoë (2)", `"O'Brien, Zoë (2)"`],
  ['@ann', '"@ann"'],
  ['Gal·la – ジョン・スミス', '"Gal·la – ジョン・スミス"'],
])('keeps every character of the ID %s', (id, expected) => {
  expect(quoteStudentId(id)).toBe(expected)
})

it.each([
  'bob!',
  'b$ob',
  'b`ob',
  'b"ob',
  'b”ob',
  'bob\\',
  '%OS%',
  'a&b',
  'a|b',
  'a>b',
  'b^ob',
  '--out=x',
  '–out',
  '~/x',
  'a  b',
  'a\nb',
  'bob\u202e',
])('replaces the ID %j with a placeholder, because some shell would change or run it', (id) => {
  expect([quoteStudentId(id), quoteStudentId(id, 'week:')]).toEqual(['<student-id>', 'week:<student-id>'])
})
