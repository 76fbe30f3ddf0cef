import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { digestOfDirectory } from '../../../../course/labs/lab-directory.ts'
import { beginWithLabs, progress, runCli, workspace } from '../../support/workspace.ts'

beginWithLabs('03-gossip')
beforeEach(() =>
  copyFileSync(join(projectRoot, 'solutions/03-gossip/gossip.ts'), join(workspace, 'labs/03-gossip/gossip.ts')),
)

const tasks = findManifest('03-gossip').tasks.map(({ id }) => id)

/** With a fanout of 1 and no repair, the message dies out. */
async function readNote(passed, options) {
  progress.record('03-gossip', passed, digestOfDirectory(join(workspace, 'labs/03-gossip'), findManifest('03-gossip')))
  const { out } = await runCli(`run gossip --seed 1 --set fanout=1 ${options}`, { plain: true })
  expect(out).toContain('time to 95%: not reached')
  return out.split('\n\n').find((block) => block.includes('lab check'))
}

const withLab = '--lab 03-gossip --set repairRounds=0'

test("says that a missed milestone may not be the code's fault while a task remains", async () => {
  expect(await readNote(tasks.slice(0, -1), withLab)).toMatchInlineSnapshot(`
    "Some runs never reach "time to 50%", even with a complete solution.
    If you expected a value, see whether any tasks remain: npx peerlab lab check 03-gossip"
  `)
})

test.each([
  ['every task has passed', tasks, withLab],
  ['--until ended the run', [], `${withLab} --until 1`],
  ['the run uses the built-in protocol', [], '--set size=60'],
])("doesn't point to the student's code if %s", async (_, passed, options) => {
  expect(await readNote(passed, options)).toBeUndefined()
})
