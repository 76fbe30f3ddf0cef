import { writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Grader, type GraderOptions } from '../../grading/grader.ts'
import type { LabReport } from '../../grading/report.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { requireNode } from '../../shared/failure.ts'
import { reinstallHint } from '../../shared/project.ts'
import type { DoctorResult } from '../../shared/doctor-result.ts'
import { withWorkspaceTempDir } from '../../shared/workspace-temp-dir.ts'

const check = 'judging'

/** A solution to the warm-up lab. */
const warmUpSolution = `export class Hello {
  constructor(host) { this.host = host }
  onMessage(from, { type }) { if (type === 'hello') this.host.send(from, { type: 'welcome' }) }
}
`

/** Grades the warm-up lab with the given sandbox options. */
export type GradeWarmUp = (options: GraderOptions) => Promise<Pick<LabReport, 'tasks' | 'isolation'>>

/**
 * Grades a small lab as `peerlab lab check` would, which exercises the sandbox's processes, pipes, and resource limits.
 */
export async function checkGrading(
  workspace: string,
  grade: GradeWarmUp = warmUpGrader(workspace),
): Promise<DoctorResult> {
  requireNode('The grader')
  const first = await tryGrading(grade, {})
  if (first.problem === undefined)
    return { check, message: `The grader can run lab code in its sandbox.${caveatFor(first.missing)}` }
  if ((await tryGrading(grade, { transport: 'bridge' })).problem === undefined) {
    return {
      check,
      message: `The sandbox can't create its pipes in ${tmpdir()}: ${first.problem}`,
      fix: 'Set TMPDIR to a directory on a local disk.',
    }
  }
  return { check, message: `The grader can't run lab code on this machine: ${first.problem}`, fix: reinstallHint }
}

/** Returns a sentence to append, or nothing if no protection is missing. */
export function caveatFor(missing: readonly string[]): string {
  return missing.length === 0 ? '' : ` These protections aren't available here: ${missing.join('; ')}.`
}

async function tryGrading(grade: GradeWarmUp, options: GraderOptions) {
  try {
    const { tasks, isolation } = await grade(options)
    const failedTask = tasks.find(({ status }) => status !== 'passed')
    return { problem: failedTask && (failedTask.message ?? failedTask.status), missing: isolation.missing }
  } catch (error) {
    return { problem: error instanceof Error ? error.message.split('\n', 1)[0]! : String(error), missing: [] }
  }
}

/** A student repository may not have the warm-up lab, so `manifest` can be any lab. */
export function warmUpGrader(workspace: string, manifest?: Manifest): GradeWarmUp {
  return async (options) =>
    await withWorkspaceTempDir(workspace, async (folder) => {
      const lab = manifest ?? readPackagedManifests()[0]!
      writeFileSync(join(folder, lab.files[0]!), lab.id === '00-hello' ? warmUpSolution : probeSource(lab))
      const grader = new Grader(options)
      try {
        const { tasks, isolation } = await grader.grade({ ...lab, tasks: lab.tasks.slice(0, 1) }, { folder })
        return { tasks: tasks.filter(({ message }) => !message?.includes(probeMessage)), isolation }
      } finally {
        await grader.close()
      }
    })
}

/** We can't solve an arbitrary lab, but if the report quotes this error, the sandbox ran our code. */
const probeMessage = 'peerlab-doctor-probe'

function probeSource({ exports }: Manifest): string {
  return exports.map((name) => `export function ${name}() { throw new Error('${probeMessage}') }\n`).join('')
}
