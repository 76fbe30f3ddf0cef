import { vi } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport, TaskVerdict } from '../../../cli/grading/report.ts'
import type { Manifest } from '../../../cli/grading/lab/manifest.ts'
import { reportOf } from './class.ts'

/** The results for a fake grader to report. A task without a verdict passes. */
export interface FakeResult extends Partial<
  Pick<LabReport, 'output' | 'measured' | 'questions' | 'outcomes' | 'isolation'>
> {
  readonly verdicts?: readonly TaskVerdict[]
  /** An error that prevents the file from being graded at all. */
  readonly problem?: string
}

/** Stubs out `Grader` so that it runs no code until mocks are restored. Returns the spies. */
export function fakeGrader(
  resultFor: (submission: Submission, lab: Manifest) => FakeResult | Promise<FakeResult> = () => ({}),
) {
  const grade = vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (lab, submission) => {
    const { verdicts = [], problem, ...reportFields } = await resultFor(submission, lab)
    const all = lab.tasks.map(({ id: task }): TaskVerdict => {
      if (problem !== undefined) return { task, status: 'crashed', message: problem }
      return verdicts.find((verdict) => verdict.task === task) ?? { task, status: 'passed' }
    })
    if (problem === undefined) for (const verdict of all) submission.onVerdict?.(verdict)
    return { ...reportOf(lab, all), ...reportFields }
  })
  const measured = [{ name: 'Packets', value: 3, limit: 5 }]
  return {
    grade,
    reference: vi
      .spyOn(Grader.prototype, 'reference')
      .mockImplementation(async ({ graded }) => ({ measured, hasFuzzer: true, hasQuiz: graded })),
    hasFuzzer: vi.spyOn(Grader.prototype, 'hasFuzzer').mockResolvedValue(true),
    warmUp: vi.spyOn(Grader.prototype, 'warmUp').mockResolvedValue(),
    close: vi.spyOn(Grader.prototype, 'close').mockResolvedValue(),
  }
}
