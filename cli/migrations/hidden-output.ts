import type { ClassSettings } from '../class/grades/class-settings.ts'
import { graderDigest } from '../class/submission-grader.ts'
import { hiddenFailure } from '../grading/hidden-failure.ts'
import type { LabReport, TaskReport } from '../grading/report.ts'

const withheld = 'the details are withheld until this work is graded again, because they may come from a hidden test'

/**
 * In class state 1 to 3, another grader's result may quote the hidden tests in its console output and its failures.
 * `class grade` replaces those results, but commands such as `class set` write the students' reports from them.
 */
export function withoutHiddenOutput(
  report: LabReport | undefined,
  { gradedWith }: Pick<ClassSettings, 'gradedWith'>,
): LabReport | undefined {
  if (report === undefined || gradedWith.key === null || gradedWith.grader === graderDigest()) return report
  const { lab, tasks, challenge } = report
  return {
    ...report,
    output: '',
    tasks: tasks.map((task) => withoutHiddenValues(lab, task)),
    ...(challenge?.message !== undefined && {
      challenge: { ...challenge, message: withheld, ...(challenge.notRun !== undefined && { notRun: withheld }) },
    }),
  }
}

function withoutHiddenValues(lab: string, task: TaskReport): TaskReport {
  const { details, diagram: _, ...rest } = task
  const { id, status, seed, isHidden } = task
  if (isHidden === true) return { ...rest, message: hiddenFailure(lab, id, status, { rule: details?.rule }).message }
  // An infinite loop or an error in the checks wasn't marked as hidden. Other public failures have a seed.
  return seed === undefined && (status === 'failed' || status === 'timed-out') ? { ...rest, message: withheld } : task
}
