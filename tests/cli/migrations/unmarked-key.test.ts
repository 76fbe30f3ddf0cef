import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readKey } from '../../../cli/grading/key.ts'
import { protectUserFiles } from '../../../cli/shared/protect-files.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const path = join(createTempDir(), 'secret')
const digits = '0123456789abcdef'.repeat(4)

test.each([
  ['little-endian', Buffer.from(`${digits}\r\n`, 'utf16le')],
  ['big-endian', Buffer.from(`${digits}\r\n`, 'utf16le').swap16()],
])('a key in %s UTF-16 without a byte order mark is read, and never overwritten', (_, bytes) => {
  writeFileSync(path, bytes)
  expect(Buffer.from(readKey(path).bytes).toString()).toBe(digits)
  expect(() => protectUserFiles('--out', path)).toThrow('a grading key')
})

test('a binary key is read as UTF-8, with its invalid bytes replaced', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 40, maxLength: 64 }), (bytes) => {
      fc.pre(bytes[0]! < 0xef)
      writeFileSync(path, bytes)
      expect(Buffer.from(readKey(path).bytes)).toEqual(Buffer.from(readFileSync(path, 'utf8').trim()))
    }),
    cases(100),
  )
})
