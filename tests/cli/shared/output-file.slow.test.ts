import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { hasDirectorySuffix } from '../../../cli/shared/output-file.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { normalizePaths } from '../../support/transcript.ts'
import { writeFiles } from '../support/class.ts'
import { expectCommands } from '../support/commands.ts'
import { call } from '../support/peerlab.ts'

test('refuses a directory path for a file to create, and writes nothing', async () => {
  const dir = createTempDir()
  writeFiles(dir, { 'notes/config.json': '', old: 'short' })
  await expectCommands(import.meta.dirname, 'output-file.txt', dir)
  expect(readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort()).toEqual([
    'notes',
    join('notes', 'config.json'),
    'old',
  ])
})

test('a sweep still opens the file that an earlier release created for a trailing slash', async () => {
  const dir = createTempDir()
  writeFiles(dir, { old: '' })
  const { stdout } = await call(['sweep', 'hello', '--seeds', '1', '--out', 'old/'], { cwd: dir })
  expect(normalizePaths(stdout, { dir })).toBe(
    'Saved 1 run to <dir>/old.\nTo see the results, run: npx peerlab sweep merge "<dir>/old"\n',
  )
})

test.each([
  ['linux', ['a/']],
  ['win32', ['a/', 'a\\', 'a\\.']],
] as const)('on %s, the directory paths are %j', (platform, expected) => {
  const paths = ['a', 'a.', 'a/.b', 'a/', 'a\\', 'a\\.']
  expect(paths.filter((path) => hasDirectorySuffix(path, platform))).toEqual(expected)
})
