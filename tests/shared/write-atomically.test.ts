import { chmodSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { removeAbandonedWrites, temporaryPathFor, writeAtomically } from '../../shared/write-atomically.ts'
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

test('removes only the temporary files of the named files, whichever process left them', () => {
  const directory = createTempDir()
  const kept = ['.a.csv.part', '.b.csv.7.part', 'a.csv', 'a.csv.7.part']
  for (const name of [...kept, '.a.csv.7.part']) writeFileSync(join(directory, name), '')
  writeFileSync(temporaryPathFor(join(directory, 'a.csv')), '')
  removeAbandonedWrites(directory, ['a.csv'])
  expect(readdirSync(directory).sort()).toEqual(kept)
})
