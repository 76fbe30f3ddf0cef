/**
 * A module as CONTRIBUTING.md says that one is added: the new files of tests/new-module, and no edit. The same checks that hold
 * the other modules hold it, in a copy of the project.
 */
import { execFile } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { copyProject } from '../support/copy-project.ts'

const root = join(import.meta.dirname, '..', '..')
const copy = mkdtempSync(join(tmpdir(), 'peerlab-module-'))

beforeAll(() => {
  copyProject(copy)
  cpSync(join(root, 'tests', 'new-module'), copy, { recursive: true })
})

afterAll(() => rmSync(copy, { recursive: true, force: true }))

async function run(...args: readonly string[]): Promise<string> {
  const ended = promisify(execFile)(process.execPath, args, { cwd: copy, env: { ...process.env, NO_COLOR: '1' } })
  return await ended.then(
    ({ stdout }) => stdout,
    ({ stdout, stderr }: { readonly stdout: string; readonly stderr: string }) => `FAILED\n${stdout}${stderr}`,
  )
}

test.concurrent('its protocol, deck and lists pass the tests that hold all modules', async () => {
  const files = ['highest-ticket', 'course-lists', 'deck-rules', 'workshops.test']
  const said = await run(
    'node_modules/vitest/vitest.mjs',
    'run',
    '--project',
    'engine',
    '--project',
    'repository',
    ...files,
  )
  expect(said).not.toContain('FAILED')
  expect(said).toContain(`${files.length} passed`)
})

test.concurrent('its lab passes the check for authors', async () => {
  const said = await run('cli/bin/peerlab.js', 'course', 'check', '16-election', '--plain')
  expect(said).not.toContain('FAILED')
  expect(said).toContain('16-election')
})

test.concurrent('npm run docs:reference adds its scenario to the reference', async () => {
  expect(await run('tools/reference/write-reference.ts')).not.toContain('FAILED')
  expect(readFileSync(join(copy, 'docs', 'scenario-reference.md'), 'utf8')).toContain('\n## election\n')
})
