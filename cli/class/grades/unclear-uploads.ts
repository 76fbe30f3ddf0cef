/** Asks about the work that a lab's grade may leave out. */
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { ask, type Message, type Topic } from '../messages/message.ts'
import { contentHash, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { timeOf } from '../submissions/upload.ts'
import { describeTime } from '../term/format-time.ts'
import type { CountedWork, StudentInputs } from './counted-work.ts'

/** `anyway` skips all of these. */
export const topics = {
  untimed: {
    kind: 'untimed',
    text: 'An upload could raise the grade, but it has no time of its own.',
    fix: 'Give it a time as described.',
    keep: 'To leave that upload out',
  },
  files: {
    kind: 'files',
    text: "Some of the work may be in a file that Peerlab didn't grade.",
    fix: 'Fix the files in the download, or name one in the roster\'s "submission" column, as in ann/notes.ts, and grade again.',
    keep: 'To count only the work that Peerlab found, if any',
  },
  unmatched: {
    kind: 'unmatched',
    text: "Peerlab can't tell whose work this is.",
    fix: 'Put the submission\'s name in its student\'s "submission" column in the roster, and grade again.',
    keep: "To count it as nobody's",
  },
  missing: {
    kind: 'missing',
    text: "The roster has a submission that the download doesn't.",
    fix: 'Download the submissions again, or correct the roster, and grade.',
    keep: 'To count it as not submitted',
  },
} satisfies Record<string, Topic>

/**
 * @param inputs its `labSubmissions` include the earlier versions
 * @param isFull whether the work that counts has every point, before any late penalty
 */
export function askAboutUploads(
  work: CountedWork,
  inputs: StudentInputs,
  isFull: boolean,
  timeZone?: string,
): Message[] {
  const { student } = inputs
  const about = { student, grades: [work.lab] }
  const untimed = inputs.untimed
    .filter(({ lab }) => lab === work.lab)
    .map((each) => ask(topics.untimed, { ...about, facts: uploadId(each), details: describeUntimed(each, timeZone) }))
  if (isFull) return untimed
  const files = inputs.labSubmissions
    .filter((each) => each.lab === work.lab && (each === work.labSubmission || each.supersededBy === undefined))
    .flatMap((each) => {
      const reasons = listUngraded(each, inputs)
      const details = reasons.map((reason) => `${work.lab}, in "${uploadName(each)}": ${reason}`)
      return reasons.length === 0 ? [] : ask(topics.files, { ...about, facts: [contentHash(each), reasons], details })
    })
  const unmatched = inputs.unmatched
    .filter(({ candidates }) => (candidates.length === 0 ? !work.isWork : candidates.includes(student)))
    .map(({ name }) => ask(topics.unmatched, { ...about, facts: name }))
  const absence = describeAbsence(inputs)
  const missing =
    absence === undefined
      ? []
      : [ask(topics.missing, { ...about, facts: [student.submission, student.status], details: [absence] })]
  return [...untimed, ...files, ...unmatched, ...missing]
}

/** It's normal for just some of the labs to be missing from a submission, but not all of them, unless it has a challenge. */
function listUngraded(
  { submission, missing, trouble = '', skipped = [] }: LabSubmission,
  { work, labSubmissions }: StudentInputs,
): readonly string[] {
  const own = labSubmissions.filter((each) => each.submission === submission)
  const isRecognized = own.some((each) => each.missing === 'untouched' || (each.challenge && !each.challenge.trouble))
  const isEmpty = missing === 'absent' && (skipped.length > 0 || !(isRecognized || work.some(({ isWork }) => isWork)))
  return missing === 'unclear' || isEmpty ? [trouble, ...skipped] : skipped
}

function describeAbsence({
  student: { submission, status },
  labSubmissions,
  untimed,
}: StudentInputs): string | undefined {
  if (labSubmissions.length + untimed.length > 0) return undefined
  if (submission !== '') return `the roster lists the submission "${submission}"`
  if (status === 'submitted') return 'the roster says that this student submitted'
  return status === 'reopened'
    ? "the submission was reopened, and the download doesn't have the earlier attempt"
    : undefined
}

/** Tells the instructor which upload needs a time, and then how to give it one. */
function describeUntimed(upload: LabSubmission, timeZone: string | undefined): string[] {
  const name = `"${uploadName(upload)}"`
  const { at, latest = 0 } = timeOf(upload)
  if (upload.isArchived) {
    return [
      `the version of ${name} that Peerlab read at ${describeTime(latest, timeZone)} was overwritten before its time was known`,
      `to count it, grade again with ${setTimeOption(upload)}`,
    ]
  }
  const option = setTimeOption(upload, at ?? undefined, timeZone)
  return [
    `${name} has changed, but its time is still an earlier upload's, so update the time in the assignment's roster`,
    `if that time is right, as when you repaired the file, accepting it can raise the grade: grade again with ${option}`,
  ]
}
