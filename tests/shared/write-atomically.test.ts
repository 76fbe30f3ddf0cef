import { chmodSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { createTempDir } from '../support/temp-dir.ts'

test.skipIf(process.platform === 'win32').each([
  ['keeps a private mode', 0o600, {}, 0o600],
  ['keeps the bits that the umask removes', 0o666, {}, 0o666],
  ['applies an explicit mode', 0o644, { mode: 0o600 }, 0o600],
])('replacing a file %s', (_name, before, options, after) => {
  const path = join(createTempDir(), 'grades.csv')
  writeAtomically(path, 'old')
  chmodSync(path, before)
  writeAtomically(path, 'new', options)
  expect(statSync(path).mode & 0o777).toBe(after)
})
