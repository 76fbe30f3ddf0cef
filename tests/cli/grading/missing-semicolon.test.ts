/** A line that starts with ( or [ continues the previous statement, and the resulting error doesn't mention that. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findSemicolonHint } from '../../../cli/grading/missing-semicolon.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const dir = createTempDir()

function explain(source: string, message: string, { line = 1, file = 'gossip.ts', errorName = 'TypeError' } = {}) {
  writeFileSync(join(dir, 'gossip.ts'), source)
  return findSemicolonHint({ errorName, thrown: { message, file, line }, explanation: {} }, dir)
}

test.each([
  ['const known = rumors // all\n(known ?? []).pop()', 'rumors is not a function', '('],
  ['let first = last\n[first, last] = [last, first]', "Cannot set properties of undefined (setting '3')", '['],
  ['a = b\n[a, b] = [b, a]', "Cannot create property '7' on number '7'", '['],
  ['let a = this.#size\n  [1, 2].map(String)', "Cannot read properties of undefined (reading 'map')", '['],
])('points out the missing semicolon in %j', (source, error, bracket) => {
  const hint = `Line 2 starts with ${bracket} and continues the previous statement, so add a semicolon before the ${bracket}`
  expect(explain(source, error)).toBe(hint)
})

test.each([
  ['peers.filter((peer) => peer)\nnext()', 'peers.filter is not a function'],
  ['call(\n  [1, 2].map(each),\n)', 'each is not a function'],
  ['call();\n[1, 2].map(each)', 'each is not a function'],
])('adds no hint for %j', (source, error) => {
  expect(explain(source, error)).toBeUndefined()
})

test.each([
  ['a = b  // why\r\n \r\n\r\n(c).d()', 4, true],
  ['a = b\n(c).d()', 2, true],
  ['a = b; // why\n(c).d()', 2, false],
  ['a = b\nc(d)', 2, false],
  ['(c).d()', 1, false],
])(
  'for the source %j with an error on line %i, the semicolon hint depends on the preceding line',
  (source, line, hasHint) => {
    expect(explain(source, 'b is not a function', { line }) !== undefined).toBe(hasHint)
  },
)

test.each([{ errorName: 'RangeError' }, { file: 'other.ts' }])('adds no hint for an error with %j', (error) => {
  expect(explain('a = b\n(c).d()', 'b is not a function', error)).toBeUndefined()
})
