import type { Context } from '../../shared/context.ts'
import { exitCodes } from '../../shared/failure.ts'
import { namedLab } from '../asked-lab.ts'
import { readManifests } from '../../grading/lab/manifest.ts'
import { indented, mark } from '../show-task.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { checkCourse } from './check-course.ts'
import { findDependencyProblem } from './check-dependencies.ts'

/** `peerlab course check`: a line for each check, as it is made. Without a name, of all labs. */
export async function showCourseCheck({ out, plain }: Context, asked?: string): Promise<void> {
  let passed = 0
  let failed = 0
  let lab = ''
  for await (const finding of findings(asked)) {
    if (finding.lab !== lab) out.line(out.bold((lab = finding.lab)))
    const isWell = finding.problem === undefined
    if (isWell) passed++
    else failed++
    out.line(`${mark({ status: isWell ? 'passed' : 'failed' }, out, plain)} ${finding.check}`)
    if (finding.problem !== undefined) out.line(indented(finding.problem))
  }
  out.line(`${passed} passed, ${failed} failed`)
  if (failed > 0) process.exitCode = exitCodes.checksFailed
}

async function* findings(asked: string | undefined): ReturnType<typeof checkCourse> {
  yield* checkCourse(asked === undefined ? readManifests() : [namedLab(asked)])
  const problem = findDependencyProblem(workspaceRoot)
  if (problem !== undefined) yield { lab: 'package.json', check: 'The module installs on every system', problem }
}
