import type { ClassSettings } from '../class/grades/class-settings.ts'
import { graderDigest } from '../class/submission-grader.ts'
import type { LabReport } from '../grading/report.ts'

/**
 * In class state 1 to 3, another grader's result may include the console output of the hidden tests. `class grade`
 * replaces those results, but commands such as `class set` write the students' reports from them.
 */
export function withoutHiddenOutput(
  report: LabReport | undefined,
  { gradedWith }: Pick<ClassSettings, 'gradedWith'>,
): LabReport | undefined {
  if (report === undefined || report.output === '' || gradedWith.key === null) return report
  return gradedWith.grader === graderDigest() ? report : { ...report, output: '' }
}
