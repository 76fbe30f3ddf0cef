import { vi } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport, TaskVerdict } from '../../../cli/grading/report.ts'
import type { Manifest } from '../../../cli/grading/lab/manifest.ts'
import { reportOf } from './class.ts'

/** What a fake grader finds. Each task without a verdict passes. */
export interface Found extends Partial<Pick<LabReport, 'output' | 'measured' | 'questions'>> {
  readonly verdicts?: readonly TaskVerdict[]
  /** Why the file cannot be judged at all. */
  readonly problem?: string
}

/** Until mocks are restored, no grader runs any code. Returns its methods as spies. */
export function fakeGrader(judge: (submission: Submission, lab: Manifest) => Found | Promise<Found> = () => ({})) {
  const grade = vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (lab, submission) => {
    const { verdicts = [], problem, ...more } = await judge(submission, lab)
    const all = lab.tasks.map(({ id: task }): TaskVerdict => {
      if (problem !== undefined) return { task, status: 'crashed', message: problem }
      return verdicts.find((verdict) => verdict.task === task) ?? { task, status: 'passed' }
    })
    if (problem === undefined) for (const verdict of all) submission.onVerdict?.(verdict)
    return { ...reportOf(lab, all), ...more }
  })
  const measured = [{ name: 'Packets', value: 3, limit: 5 }]
  return {
    grade,
    reference: vi.spyOn(Grader.prototype, 'reference').mockResolvedValue({ measured, hasFuzzer: true }),
    getReady: vi.spyOn(Grader.prototype, 'getReady').mockResolvedValue(),
    close: vi.spyOn(Grader.prototype, 'close').mockResolvedValue(),
  }
}
