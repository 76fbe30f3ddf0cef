import { fullLine } from '../../../shared/safe-text.ts'
import { setTimeOption } from '../history/upload-ids.ts'
import type { Student } from '../roster/student.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { timeOf } from '../submissions/upload.ts'
import { describeTime } from '../term/format-time.ts'
import type { ClassSettings } from './class-settings.ts'
import type { CountedWork } from './counted-work.ts'
import { haveSameProgram, mayHaveGainedHelper } from './lab-program.ts'
import type { UploadOrder } from './upload-times.ts'

export const missingSubmissionQuestion =
  "the roster says that this student submitted, but the download doesn't contain their submission"

/** Asks about an untimed upload if there's no earlier work to grade in the meantime. */
export function timeQuestion(work: readonly CountedWork[], untimed: readonly LabSubmission[]): string | undefined {
  const upload = untimed.find((each) => work.some(({ lab, isWork }) => lab === each.lab && !isWork))
  return upload && `${upload.lab}: the code is new, but its time in the roster is still an earlier upload's`
}

/** Tells the instructor which upload needs a time, and then how to give it one. */
export function describeUntimed(
  upload: LabSubmission,
  work: readonly CountedWork[],
  { timeZone, anyway }: Pick<ClassSettings, 'timeZone' | 'anyway'>,
): string[] {
  const name = `"${fullLine(uploadName(upload))}"`
  const { at, latest = 0 } = timeOf(upload)
  if (upload.isArchived) {
    return [
      `the version of ${name} that Peerlab read at ${describeTime(latest, timeZone)} was overwritten before its time was known`,
      anyway
        ? `that version is left out, but could raise the grade; to count it, grade again with ${setTimeOption(upload)}`
        : `grade again with ${setTimeOption(upload)}, or leave that version out with --anyway`,
    ]
  }
  const option = setTimeOption(upload, at ?? undefined, timeZone)
  const { versions = [] } = work.find(({ lab }) => lab === upload.lab) ?? {}
  const mayBeKnown = mayHaveGainedHelper(upload) || versions.some((each) => haveSameProgram(each, upload))
  return [
    `${name} ${mayBeKnown ? 'may or may not have' : 'has'} new code, but its time is still an earlier upload's, so update the time in the assignment's roster`,
    `if that time is right, as when you repaired the file, accepting it can raise the grade: grade again with ${option}`,
  ]
}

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
  if (status === 'submitted') return missingSubmissionQuestion
  return status === 'reopened'
    ? "the submission was reopened, and the download doesn't have the earlier attempt"
    : undefined
}
