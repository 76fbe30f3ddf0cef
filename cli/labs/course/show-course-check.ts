import type { FoundModule } from '../../../course/modules/find-modules.ts'
import type { Context } from '../../shared/context.ts'
import { courseContents } from '../../shared/course-contents.ts'
import { CliError, exitCodes } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { requireLab } from '../resolve-lab.ts'
import { readManifests } from '../../grading/lab/manifest.ts'
import { matchLabs, matchModules, readModules } from '../../grading/lab/match-names.ts'
import { indented, statusSymbol } from '../show-task.ts'
import { checkCourse } from './check-course.ts'

export type DeckCheck = readonly [
  check: string,
  findProblems: (module: FoundModule) => readonly string[] | Promise<readonly string[]>,
]

/**
 * Implements `peerlab module check`, which prints each result as it arrives. Checks all labs unless one is specified.
 */
export async function showCourseCheck(
  { out, plain }: Context,
  labName?: string,
  deckChecks: readonly DeckCheck[] = [],
): Promise<void> {
  let passed = 0
  let failed = 0
  let warnings = 0
  let lab = ''
  for await (const finding of findings(labName, deckChecks)) {
    if (finding.lab !== lab) out.line(out.bold(finding.lab))
    lab = finding.lab
    if (finding.warning !== undefined) {
      warnings++
      out.line(`${plain ? 'warning:' : out.yellow('!')} ${finding.check}\n${indented(finding.warning)}`)
      continue
    }
    const hasPassed = finding.problem === undefined
    if (hasPassed) passed++
    else failed++
    out.line(`${statusSymbol({ status: hasPassed ? 'passed' : 'failed' }, out, plain)} ${finding.check}`)
    if (finding.problem !== undefined) out.line(indented(finding.problem))
  }
  out.line(`${passed} passed, ${failed} failed${warnings === 0 ? '' : `, ${formatCount(warnings, 'warnings')}`}`)
  if (failed > 0) process.exitCode = exitCodes.checksFailed
}

/** Returns a module's ID if the name asks for its slides rather than for a lab. */
function findSlides(name: string): string | undefined {
  const [module, other] = matchModules(readModules(), name, () => [])
  if (other !== undefined || courseContents().labs.some(({ id }) => id.startsWith(name))) return undefined
  return module?.id === name || matchLabs(readManifests(), name).length === 0 ? module?.id : undefined
}

async function* findings(
  labName: string | undefined,
  deckChecks: readonly DeckCheck[],
): ReturnType<typeof checkCourse> {
  const { modules } = courseContents()
  const slides = labName === undefined ? undefined : findSlides(labName)
  const hasOnlySlides = slides !== undefined
  const manifests = labName === undefined ? readManifests() : hasOnlySlides ? [] : [requireLab(labName)]
  yield* checkCourse(manifests)
  for (const module of modules) {
    if (labName !== undefined && ![labName, slides, manifests[0]?.module].includes(module.id)) continue
    const lab = `slides/${module.id}`
    for (const [check, findProblems] of deckChecks) {
      try {
        const problems = await findProblems(module)
        if (problems.length > 0 || hasOnlySlides) yield { lab, check, problem: problems.join('\n') || undefined }
      } catch (error) {
        if (!(error instanceof CliError)) throw error
        yield { lab, check, problem: error.message }
      }
    }
  }
}
