/** Follows the leader election in engine/README.md, with Vitest in a project of its own. */
import { spawnSync } from 'node:child_process'
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../cli/shared/project.ts'
import { blockUnder, codeSpansIn, commandsIn } from './support/manual.ts'
import { createTempDir } from '../support/temp-dir.ts'
import { releaseTest } from '../support/sample.ts'

const page = 'engine/README.md'
const protocol = blockUnder(page, 'Write a protocol', 'ts')
const diff = blockUnder(page, 'Test a protocol', 'diff')
const buggyProtocol = protocol.replace(diff.replace(/^./gm, ''), diff.replace(/^-.*\n|^./gm, ''))
const [runAll, runOneSeed] = codeSpansIn(page).filter((code) => code.startsWith('npx vitest'))

function runVitest(command: string, source: string): string {
  const cwd = createTempDir()
  symlinkSync(join(projectRoot, 'node_modules'), join(cwd, 'node_modules'), 'junction')
  writeFileSync(join(cwd, 'election.ts'), source)
  writeFileSync(join(cwd, 'election.test.ts'), blockUnder(page, 'Test a protocol', 'ts'))
  const args = [join('node_modules', 'vitest', 'vitest.mjs'), ...commandsIn(command)[0]!.slice(2), '--no-cache']
  const env = { ...process.env, NO_COLOR: '1' }
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' })
  return stdout + stderr
}

test('the election passes with all 200 seeds', () => {
  const output = runVitest(runAll!, protocol)
  expect(output).toContain('Tests  200 passed (200)')
  expect(output).not.toContain('Warning: At')
})

releaseTest('its bug fails as many seeds as the README says, and draws three', () => {
  const [, failures] = /(\d+) of the 200 seeds fail/.exec(readFileSync(join(projectRoot, page), 'utf8'))!
  const output = runVitest(runAll!, buggyProtocol)
  expect(output.match(/^Seed \d+:/gm)).toHaveLength(3)
  expect(new Set(output.match(/^Seed \d+/gm)).size).toBe(Number(failures))
  expect(output).toContain(`Tests  ${failures} failed |`)
})

releaseTest("rerunning one seed prints the README's error, and points at the test's invariant", () => {
  const output = runVitest(runOneSeed!, buggyProtocol)
  expect(output).toContain('Tests  1 failed | 199 skipped (200)')
  expect(output).toContain(`${blockUnder(page, 'Test a protocol', 'text')}\n ❯ election.test.ts:10:11`)
})
