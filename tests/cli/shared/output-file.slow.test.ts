import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { hasDirectorySuffix } from '../../../cli/shared/output-file.ts'
import { dirWith } from '../support/class.ts'
import { expectCommands } from '../support/commands.ts'

test('refuses a directory path for a file to create, and writes nothing', async () => {
  const dir = dirWith({ 'notes/config.json': '', old: 'short' })
  await expectCommands(import.meta.dirname, 'output-file.txt', dir)
  expect(readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort()).toEqual([
    'notes',
    join('notes', 'config.json'),
    'old',
  ])
})

test.each([
  ['linux', ['a/']],
  ['win32', ['a/', 'a\\', 'a\\.']],
] as const)('on %s, the directory paths are %j', (platform, expected) => {
  const paths = ['a', 'a.', 'a/.b', 'a/', 'a\\', 'a\\.']
  expect(paths.filter((path) => hasDirectorySuffix(path, platform))).toEqual(expected)
})
