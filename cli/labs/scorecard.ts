/** What `peerlab grade` prints if no lab is named. */
import { describeMedal } from '../../course/labs/challenges.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import type { LabReport } from '../grading/report.ts'
import type { Context } from '../shared/context.ts'
import type { MissingWork } from './grade-submission.ts'
import { showReport } from './show-report.ts'

export interface LabResult {
  readonly manifest: Manifest
  readonly missing?: MissingWork | undefined
  /** Undefined if the lab couldn't be graded, or didn't have to be. */
  readonly report?: LabReport
  /** How to get back the deleted files, if the student's code doesn't load. */
  readonly recovery?: string | undefined
  readonly error?: Error
}

/** An author's starter may earn a few points, which count toward the total. */
function isStarted({ missing, report }: LabResult): boolean {
  return missing === undefined || (report !== undefined && report.score > 0)
}

/** Prints a started lab's first failure, and anything else that its line on the scorecard has no room for. */
export function showFirstFailure(context: Context, result: LabResult): void {
  const { report } = result
  if (report === undefined || !isStarted(result)) return
  const failures = report.tasks.filter(({ status }) => status !== 'passed')
  const note = report.languageNote ?? report.challenge?.message ?? report.questions?.[0]
  if (failures.length === 0 && note === undefined) return
  showReport(context, { ...report, tasks: failures.slice(0, 1) })
  if (failures.length > 1)
    context.out.line(`${failures.length} tasks fail. To see them all, add ${report.lab} to this command.\n`)
}

/** Prints a line for each lab. The started ones come last, so that even a short terminal shows them. */
export function showScorecard({ out }: Context, results: readonly LabResult[]): void {
  const width = Math.max(...results.map(({ manifest }) => manifest.id.length))
  out.line()
  for (const { manifest, missing } of results.filter((result) => !isStarted(result))) {
    const status = missing === 'absent' ? `${manifest.files[0]} is missing` : 'not started'
    out.line(out.dim(`${manifest.id.padEnd(width)}  ${status}`))
  }
  for (const { manifest, report } of results.filter(isStarted))
    out.line(`${out.bold(manifest.id.padEnd(width))}  ${report === undefined ? 'not graded' : describeScore(report)}`)
}

function describeScore({ score, max, tasks, challenge }: LabReport): string {
  const points = `${score} of ${max} points`
  if (tasks.every(({ status }) => status === 'crashed')) return `${points} (the code doesn't run, see above)`
  return challenge === undefined ? points : `${points} (challenge: ${describeMedal(challenge.medal)})`
}
