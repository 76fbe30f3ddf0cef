/** A line that begins with ( or [ goes on with the line before it, and what is thrown then names neither. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { withMissingSemicolon } from '../../../cli/grading/missing-semicolon.ts'

const folder = mkdtempSync(join(tmpdir(), 'peerlab semicolon '))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const explain = (source: string, error: string): string => {
  writeFileSync(join(folder, 'gossip.ts'), source)
  return withMissingSemicolon(`happened  it threw TypeError: ${error}, at gossip.ts:1\nwhy`, folder)
}

test.each([
  ['const known = rumors // all\n(known ?? []).pop()', 'rumors is not a function', '('],
  ['let first = last\n[first, last] = [last, first]', "Cannot set properties of undefined (setting '3')", '['],
  ['a = b\n[a, b] = [b, a]', "Cannot create property '7' on number '7'", '['],
  ['let a = this.#size\n  [1, 2].map(String)', "Cannot read properties of undefined (reading 'map')", '['],
])('%j: the message says where a semicolon is missing', (source, error, sign) => {
  const hint = `Line 2 begins with ${sign} and so belongs to the line before it: put a ; in front of the ${sign}`
  expect(explain(source, error)).toBe(`happened  it threw TypeError: ${error}, at gossip.ts:1. ${hint}\nwhy`)
})

test('a line is named by its whole number', () => {
  writeFileSync(join(folder, 'gossip.ts'), `${'\n'.repeat(10)}a = b\n(c).d()`)
  const message = withMissingSemicolon('TypeError: b is not a function, at gossip.ts:11', folder)
  expect(message).toContain('gossip.ts:11. Line 12 begins with (')
})

test.each([
  ['peers.filter((peer) => peer)\nnext()', 'peers.filter is not a function'],
  ['call(\n  [1, 2].map(each),\n)', 'each is not a function'],
  ['call();\n[1, 2].map(each)', 'each is not a function'],
])('%j: nothing is said of a semicolon', (source, error) => {
  expect(explain(source, error)).not.toContain('Line')
})

test.each([
  ['a = b  // why\r\n \r\n\r\n(c).d()', 4, true],
  ['a = b\n(c).d()', 2, true],
  ['a = b; // why\n(c).d()', 2, false],
  ['a = b\nc(d)', 2, false],
  ['(c).d()', 1, false],
])('%j throws in line %i, and only the code before that line decides', (source, line, hasHint) => {
  writeFileSync(join(folder, 'gossip.ts'), source)
  const message = `TypeError: b is not a function, at gossip.ts:${line}`
  const once = withMissingSemicolon(message, folder)
  expect(once !== message).toBe(hasHint)
  expect(withMissingSemicolon(once, folder)).toBe(once)
})

test('a message stays as it is if it is about a different error, or if the file is gone', () => {
  writeFileSync(join(folder, 'gossip.ts'), 'a = b\n(c).d()')
  for (const message of ['RangeError: too far, at gossip.ts:1', 'TypeError: b is not a function, at other.ts:1'])
    expect(withMissingSemicolon(message, folder)).toBe(message)
})
