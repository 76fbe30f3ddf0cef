import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { fakeGrader } from '../support/fake-grader.ts'
import { replace, restoreAfterEach } from '../support/fakes.ts'
import { beginWithLabs, progress, runCli, workspace } from '../support/workspace.ts'

restoreAfterEach()
beginWithLabs('03-gossip')

async function predict(input: string): Promise<string> {
  fakeGrader(() => ({ outcomes: { 'fanout-1': 95, 'fanout-2': 23 } }))
  replace(process, { stdin: Readable.from([input]) })
  return (await runCli('lab predict gossip')).out
}

test('asks again after an invalid guess, and keeps an earlier guess on Enter', async () => {
  expect(await predict('lots\n50\n10\n')).toContain('Enter a number from 0 to 100')
  await predict('\n20\n')
  expect(progress.of('03-gossip').guesses).toEqual({ 'fanout-1': 50, 'fanout-2': 20 })
})

test('settles the guesses only once the core tasks pass', async () => {
  expect(await predict('50\n10\n')).not.toContain('95%')
  appendFileSync(join(workspace, 'labs', '03-gossip', 'gossip.ts'), 'export const edited = true\n')
  const core = findManifest('03-gossip').tasks.filter(({ tier }) => tier === 'core')
  progress.update('03-gossip', (before) => ({ ...before, passed: core.map(({ id }) => id) }))
  expect(await predict('')).toMatch(/guess +50%\n.*code +95%[^]*guess +10%\n.*code +23%/)
})
