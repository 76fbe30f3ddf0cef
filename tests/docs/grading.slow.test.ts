/** Runs the command in docs/grading.md that creates a key. */
import { spawnSync } from 'node:child_process'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readKey } from '../../cli/grading/key.ts'
import { createTempDir } from '../support/temp-dir.ts'
import { blockUnder } from './support/manual.ts'

/** Returns the key's path. */
function createKey(home: string): string {
  const command = blockUnder('docs/grading.md', 'Add hidden tests', 'sh').trim()
  spawnSync(command, { shell: true, cwd: home, env: { ...process.env, HOME: home, USERPROFILE: home } })
  return join(home, 'peerlab.key')
}

it('the command creates a key that Peerlab accepts', () => {
  expect(readKey(createKey(createTempDir())).bytes).toHaveLength(64)
})

it.skipIf(process.platform === 'win32')('only its owner can read the new key', () => {
  expect(statSync(createKey(createTempDir())).mode & 0o777).toBe(0o600)
})

it('the command leaves an existing key alone', () => {
  const home = createTempDir()
  writeFileSync(join(home, 'peerlab.key'), 'the key of this course')
  expect(readFileSync(createKey(home), 'utf8')).toBe('the key of this course')
})
