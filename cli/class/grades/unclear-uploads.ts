import { fullLine } from '../../../shared/safe-text.ts'
import type { Student } from '../roster/student.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { CountedWork } from './counted-work.ts'
import type { UploadOrder } from './upload-times.ts'

/** Asks the instructor about a second upload that is unreadable and might be newer. */
export function uploadOrderQuestion(
  work: readonly CountedWork[],
  labSubmissions: readonly LabSubmission[],
  order: UploadOrder,
): string | undefined {
  for (const { lab, labSubmission: counted } of work) {
    if (counted === undefined || counted.trouble !== undefined) continue
    const rival = labSubmissions.find(
      (other) => other.lab === lab && other.missing === 'unclear' && order(uploadName(counted), other.submission) <= 0,
    )
    if (rival === undefined) continue
    const first = fullLine(uploadName(counted))
    const second = fullLine(rival.submission)
    return `${lab}: "${second}" may be newer than "${first}", but it can't be graded: ${rival.trouble}`
  }
  return undefined
}

/**
 * Asks the instructor instead of giving a zero if the platform lists a submission that the download doesn't contain.
 */
export function statusQuestion({ status }: Student, labSubmissions: readonly LabSubmission[]): string | undefined {
  if (labSubmissions.length > 0) return undefined
  if (status === 'submitted')
    return "the roster says that this student submitted, but the download doesn't contain their submission"
  return status === 'reopened'
    ? "the submission was reopened, and the download doesn't have the earlier attempt"
    : undefined
}
