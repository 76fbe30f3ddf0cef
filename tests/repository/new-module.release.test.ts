/**
 * Verifies the claim in CONTRIBUTING.md that adding a module takes only new files and `npm run generate`. We add
 * tests/new-module to a copy of the project and run the same checks that apply to every other module.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, test } from 'vitest'
import { copyDirectory } from '../../shared/copy-directory.ts'
import { copyProject } from '../support/copy-project.ts'
import { createTempDir } from '../support/temp-dir.ts'

const root = join(import.meta.dirname, '..', '..')
const copy = createTempDir()
let warning: string
let generated: string

beforeAll(() => {
  copyProject(copy)
  copyDirectory(join(root, 'tests', 'new-module'), copy)
  const options = { cwd: copy, encoding: 'utf8' } as const
  warning = spawnSync(process.execPath, ['cli/bin/peerlab.js', '--version'], options).stderr
  generated = execFileSync(process.execPath, ['tools/generate.ts'], options)
})

async function run(...args: readonly string[]): Promise<string> {
  const result = promisify(execFile)(process.execPath, args, {
    cwd: copy,
    env: { ...process.env, NO_COLOR: '1', PEERLAB_WORKSPACE: undefined },
  })
  return await result.then(
    ({ stdout }) => stdout,
    ({ stdout, stderr }: { readonly stdout: string; readonly stderr: string }) => `FAILED\n${stdout}${stderr}`,
  )
}

test.concurrent('a new module’s protocol, deck, and lists pass the course-wide tests', async () => {
  const files = ['highest-ticket', 'course-lists', 'deck-rules', 'workshops.test']
  const output = await run('node_modules/vitest/vitest.mjs', 'run', '--project', 'quick', ...files)
  expect(output).not.toContain('FAILED')
  expect(output).toContain(`${files.length} passed`)
})

test.concurrent('a new module’s lab passes peerlab module check', async () => {
  const output = await run('cli/bin/peerlab.js', 'module', 'check', '18-election', '--plain')
  expect(output).not.toContain('FAILED')
  expect(output).toContain('18-election')
})

test.concurrent('a new module’s lab runs in Vitest, where its starter fails', async () => {
  const output = await run('node_modules/vitest/vitest.mjs', 'run', 'labs/18-election')
  expect(output.match(/(?<=× ).*(?= \d+ms)/g)).toEqual(['18-election/pass-on: Forward a higher ticket'])
})

test('the CLI warns about an outdated list, and leaves it for npm run generate to write', () => {
  expect(warning).toMatch(/out of date: .*engine\/scenarios\/registry\.ts.*\n.*run generate/)
  expect(generated).toContain('Wrote engine/scenarios/registry.ts')
})

test('npm run generate adds a new module’s scenario to the reference', () => {
  expect(readFileSync(join(copy, 'docs', 'scenario-reference.md'), 'utf8')).toContain('\n## election\n')
})

test('a lab with its hints in the manifest, and no tasks.md or test file, still passes peerlab module check', async () => {
  const lab = join(copy, 'labs', '18-election')
  for (const file of ['tasks.md', 'ticket.test.ts', 'vitest.config.mts']) rmSync(join(lab, file))
  copyDirectory(join(import.meta.dirname, 'lab-without-tasks'), lab)
  expect(await run('cli/bin/peerlab.js', 'module', 'check', '18-election', '--plain')).not.toContain('FAILED')
  expect(await run('cli/bin/peerlab.js', 'lab', 'hint', '18-election')).toContain('Compare message.ticket with')
})
