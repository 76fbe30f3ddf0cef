import { writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Grader, type GraderOptions } from '../../grading/grader.ts'
import type { LabReport } from '../../grading/report.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { howToRepair } from '../../shared/project.ts'
import type { Finding } from '../../shared/finding.ts'
import { inOwnFolder } from '../../shared/in-own-folder.ts'

const check = 'judging'

/** A file that passes the warm-up. */
const solved = `export class Hello {
  constructor(host) { this.host = host }
  onMessage(from, { type }) { if (type === 'hello') this.host.send(from, { type: 'welcome' }) }
}
`

/** Judges the warm-up with these options of the sandbox. */
export type JudgeWarmUp = (options: GraderOptions) => Promise<Pick<LabReport, 'tasks' | 'isolation'>>

/** Judges a small lab file as `peerlab lab check` does: with its processes, its pipes and the limits of this system. */
export async function checkJudging(workspace: string, judge: JudgeWarmUp = judgeIn(workspace)): Promise<Finding> {
  const first = await tryOut(judge, {})
  if (first.trouble === undefined) {
    const without = first.missing.length === 0 ? '' : ` Not in force here: ${first.missing.join('; ')}.`
    return { check, message: `A lab file was judged in its sandbox.${without}` }
  }
  if ((await tryOut(judge, { by: 'bridge' })).trouble === undefined) {
    return {
      check,
      message: `The sandbox cannot make its pipes in ${tmpdir()}: ${first.trouble}`,
      fix: 'Set TMPDIR to a folder on a disk of this computer.',
    }
  }
  return { check, message: `No lab file can be judged here: ${first.trouble}`, fix: howToRepair }
}

async function tryOut(judge: JudgeWarmUp, options: GraderOptions) {
  try {
    const { tasks, isolation } = await judge(options)
    const wrong = tasks.find(({ status }) => status !== 'passed')
    return { trouble: wrong && (wrong.message ?? wrong.status), missing: isolation.missing }
  } catch (error) {
    return { trouble: error instanceof Error ? error.message.split('\n', 1)[0]! : String(error), missing: [] }
  }
}

function judgeIn(workspace: string): JudgeWarmUp {
  return async (options) =>
    await inOwnFolder(workspace, async (folder) => {
      const [warmUp] = readPackagedManifests()
      writeFileSync(join(folder, warmUp!.files[0]!), solved)
      const grader = new Grader(options)
      try {
        return await grader.grade(warmUp!, { folder })
      } finally {
        await grader.close()
      }
    })
}
