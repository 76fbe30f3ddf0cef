import { exitCodes } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import { formatNames } from '../shared/format-names.ts'
import { fullLine, safeLine } from '../../shared/safe-text.ts'
import type { Output } from '../shared/output.ts'
import { listWork } from './history/history-notes.ts'
import type { ClassGrades } from './grades/compute-grades.ts'
import { describeUnmatched } from './grades/ownership.ts'
import { hasLostScale } from './grades/student-grade.ts'
import { missingSubmissionQuestion } from './grades/unclear-uploads.ts'
import { platformDoubtLines } from './outputs/platform-doubts.ts'
import {
  describeReview,
  describeUngraded,
  isResubmission,
  mayBeWrongEitherWay,
  needsResubmissionAdvice,
  needsTimeAdvice,
  offersSetCommand,
  resubmissionAdvice,
  reviewAdvice,
  setCommand,
  timeAdvice,
  type ReviewItem,
} from './outputs/review-list.ts'
import { renameQuestions } from './history/rename-questions.ts'
import { displayName } from './roster/student.ts'
import { scoredAssignments } from './term/assignment.ts'
import type { BuiltTerm } from './term/build-term.ts'
import { markSkipped } from './term/doubts.ts'

/** The length of each list in the terminal. The summary page has them in full. */
const maxListed = 30

/**
 * Prints the grades that the instructor should review and the questions that they must answer. A question sets the exit
 * code to 1, unless an earlier error has already set one. With `anyway`, that's only true of renames and
 * conflicting rows, which have no safe default.
 */
export function printQuestions(output: Output, grades: ClassGrades, term: QuestionedTerm, folder: string): void {
  // Over a term, nearly every student loses some points.
  const lowGrades = term.settings.hasTermGrade ? [] : otherLowGrades(grades)
  const lists = [lowGrades, resubmissionLines(grades, folder), reviewLines(grades, folder), timeLines(grades, folder)]
  const platformLines = platformDoubtLines(grades.platformDoubts ?? [], grades.all.length)
  for (const line of [...lists.flat(), ...platformLines]) output.line(line)
  if (!term.settings.anyway && grades.reviews.some(({ isQuestion }) => isQuestion))
    process.exitCode ??= exitCodes.checksFailed
  printOpenQuestions(output, grades, term, folder)
}

/** Like {@link printQuestions}, but without the grades to review. */
export function printOpenQuestions(output: Output, grades: ClassGrades, term: QuestionedTerm, folder: string): void {
  const { anyway } = term.settings
  const ofTerm = termQuestions(term)
  const doubts = [
    ...(grades.doubts ?? []).map(({ assignment, text }) => `${assignment}: ${text}`),
    ...(anyway ? ofTerm.map(([problem]) => markSkipped(problem)) : []),
  ]
  if (doubts.length > 0) output.line('Peerlab needs you to check what it assumed:')
  for (const line of doubts) output.line(`  ${line}`)
  const skippable = anyway ? [] : [...gradeQuestions(grades, folder), ...ofTerm.flat()]
  // An exam reports its own rows when it's graded.
  const conflicts = scoredAssignments(term)
    .filter(({ kind }) => kind === 'imported')
    .flatMap(({ name, conflicts: own = [] }) => own.map(({ message }) => `${name}: ${message}`))
  const questions = [
    ...skippable,
    ...renameQuestions(term, folder),
    ...scaleQuestions(term, folder),
    ...new Set(conflicts),
  ]
  for (const line of questions) output.line(line)
  if (questions.length > 0) process.exitCode ??= exitCodes.checksFailed
}

type QuestionedTerm = Omit<BuiltTerm, 'renamed' | 'departed'>

function otherLowGrades({ all, reviews }: ClassGrades): string[] {
  const reviewed = new Set(reviews.flatMap(({ student, grade }) => (grade === undefined ? [] : student.id)))
  const names = all
    .filter(({ student, score, max }) => score !== null && score < max && !reviewed.has(student.id))
    .sort((a, b) => a.score! - b.score!)
    .map(({ student, score, max }) => `${student.id} (${formatNumber(score!)} of ${formatNumber(max)})`)
  return names.length === 0
    ? []
    : [`Below full points because of failed, missing, or late work: ${formatNames(names, maxListed)}.`]
}

function resubmissionLines({ reviews }: ClassGrades, folder: string): string[] {
  if (!needsResubmissionAdvice(reviews)) return []
  const items = reviews.filter(isResubmission).map((review) => itemLines(describeReview(review, folder)))
  const heading = items.length === 0 ? [] : [`A resubmission would explain ${formatCount(items.length, 'grades')}:`]
  return [...resubmissionAdvice, ...heading, ...listLines(items)]
}

function reviewLines({ reviews }: ClassGrades, folder: string): string[] {
  const low = reviews.filter((each) => !mayBeWrongEitherWay(each))
  if (low.length === 0) return []
  return [
    `Peerlab needs you to review ${formatCount(low.length, 'grades')} that may be too low:`,
    ...listLines(low.map((review) => itemLines(describeReview(review, folder)))),
    reviewAdvice(low.some(({ isAboutFiles }) => isAboutFiles)),
  ]
}

function timeLines({ reviews, earlierReviews = [] }: ClassGrades, folder: string): string[] {
  const times = reviews.filter((each) => mayBeWrongEitherWay(each) && !isResubmission(each))
  const names = formatNames([...new Set(earlierReviews.map(({ student }) => displayName(student)))], maxListed)
  const earlier = names === '' ? [] : [`Listed for review earlier, and unchanged (see index.html): ${names}.`]
  if (times.length === 0) return earlier
  const isAboutFiles = times.some((each) => each.isAboutFiles)
  const advice = times.some(offersSetCommand) ? reviewAdvice(isAboutFiles) : 'A grade stands unless you change it.'
  return [
    `Peerlab needs you to review ${formatCount(times.length, 'grades')} that may be wrong:`,
    ...listLines(times.map((review) => itemLines(describeReview(review, folder)))),
    times.some(needsTimeAdvice) ? `${advice} "Stored uploads" in index.html lists every upload. ${timeAdvice}` : advice,
    ...earlier,
  ]
}

function scaleQuestions({ manualGrades, assignments }: QuestionedTerm, folder: string): string[] {
  const lost = manualGrades.filter((grade) => hasLostScale(grade) && assignments.some(({ name }) => name === grade.lab))
  return lost.flatMap(({ student, lab, points, outOf }) => [
    `${lab}: The manual grade of ${points} points for ${safeLine(student)} is above the maximum of ${outOf}, so it doesn't count. Set it again:`,
    `  ${setCommand({ id: student }, lab, folder)}`,
  ])
}

function termQuestions({ settings, kept }: QuestionedTerm): [problem: string, fix: string][] {
  const questions: [string, string][] = []
  const unclear = kept.filter(({ reason }) => reason === 'unclear')
  if (unclear.length > 0) {
    questions.push([
      `Keeping earlier work because it isn't clear which file to grade in this download: ${listWork(unclear)}.`,
      'Name the file in the roster\'s "submission" column, or use --anyway to keep the earlier grade.',
    ])
  }
  if (settings.sheet?.usesScale === true) {
    questions.push([
      "This Moodle assignment uses a scale and can't take points, so there's no gradebook-moodle.csv to import.",
      'Set its grade type to "Point" and download the worksheet again, or use --anyway and enter the grades from gradebook.csv.',
    ])
  }
  return questions
}

/**
 * Returns lines that describe each ambiguity and how to resolve it. Until then, the affected students get no grade
 * rather than a zero.
 *
 * @param folder the results directory, which the suggested commands refer to
 */
function gradeQuestions({ all, unmatched }: ClassGrades, folder: string): string[] {
  const pending = all.filter(({ question }) => question !== undefined)
  if (unmatched.length === 0 && pending.length === 0) return []
  // Skip students who are only waiting on an unmatched submission, because that submission gets its own line.
  const unresolved = pending.filter(
    ({ submission, student, unclearLabs }) =>
      unmatched.length === 0 ||
      submission !== null ||
      unclearLabs !== undefined ||
      student.submission !== '' ||
      student.status !== undefined,
  )
  const items = [
    ...unmatched.map((each) => [describeUnmatched(each)]),
    ...unresolved.map((grade) => itemLines(describeUngraded(grade, folder))),
  ]
  const assignHint = `To assign a submission, put its name in the student's "submission" column in the roster, such as: ${fullLine(unmatched[0]?.name ?? '')}`
  const fileHint =
    `Instead of setting the points, you can choose a code file in the roster's "submission" column, ` +
    `such as ${fullLine(unresolved.find((grade) => !grade.timeAdvice)?.submission ?? 'folder')}/file.ts.`
  const isMissing = unresolved.some(({ question }) => question === missingSubmissionQuestion)
  const purpose = `to grade ${pending.length} ${pending.length === 1 ? 'student' : 'students'}`
  return [
    `Peerlab needs your input${pending.length === 0 ? '' : ` ${purpose}`}:`,
    ...listLines(items),
    ...(unmatched.length === 0 ? [] : [assignHint]),
    ...(isMissing ? ['If a student submitted after you made the download, download the submissions again.'] : []),
    ...(unresolved.every((grade) => grade.timeAdvice !== undefined) ? [] : [fileHint]),
    'Then run the same command again. To treat this work as not submitted instead, use --anyway.',
  ]
}

function itemLines({ student, status, reasons, commands }: ReviewItem): string[] {
  return [`${safeLine(displayName(student), 100)}, ${status}`, ...[...reasons, ...commands].map((line) => `  ${line}`)]
}

function listLines(items: readonly (readonly string[])[]): string[] {
  const rest = items.length > maxListed ? [`and ${items.length - maxListed} more (see index.html)`] : []
  return [...items.slice(0, maxListed).flat(), ...rest].map((line) => `  ${line}`)
}
