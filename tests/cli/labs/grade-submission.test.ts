import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Grader } from '../../../cli/grading/grader.ts'
import { gradeFiles, withChallenge } from '../../../cli/labs/grade-submission.ts'
import { gossip, reportOf, writeFiles } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test("a report on Rust code uses Rust's terms", async () => {
  const report = reportOf(gossip, [{ task: 'deliver', status: 'timed-out', message: 'infinite loop in onTimer' }])
  const grader = { grade: async () => ({ ...report, language: 'rust' }) } as unknown as Grader
  expect((await gradeFiles(grader, gossip, [])).tasks[0]!.message).toBe('infinite loop in on_timer')
})

/** Grades a directory with two versions of the challenge. Each passes the task that its last line names. */
async function gradeTwoVersions({ hasKey }) {
  const runs = []
  const graderNamed = (name) => ({
    async grade(manifest, { folder }) {
      const task = readFileSync(join(folder, 'broadcast.ts'), 'utf8').split("'").at(-2)
      runs.push(`${name} ${task}`)
      return reportOf(manifest, task === 'bronze' ? [{ task, status: 'passed', measured: [] }] : [])
    },
  })
  const dir = createTempDir()
  const version = (task) => `export class Broadcast {}\nexport const passes = '${task}'`
  writeFiles(dir, { 'a/broadcast.ts': version('nothing'), 'b/broadcast.ts': version('bronze') })
  const publicGrader = graderNamed('public')
  const graders = { grader: hasKey ? graderNamed('hidden') : publicGrader, publicGrader }
  const { challenge } = await withChallenge(reportOf(gossip, []), graders, dir, gossip)
  return { medal: challenge.medal, runs }
}

test('grades each version of a challenge once if there is no key', async () => {
  expect(await gradeTwoVersions({ hasKey: false })).toEqual({
    medal: 'bronze',
    runs: ['public nothing', 'public bronze'],
  })
})

test('runs the hidden tests on only the best version of a challenge', async () => {
  const { runs } = await gradeTwoVersions({ hasKey: true })
  expect(runs).toEqual(['public nothing', 'public bronze', 'hidden bronze'])
})
