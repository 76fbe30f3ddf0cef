/** Describes the grades that need the instructor's attention, for both the terminal and the summary page. */
import { html, type Markup } from '../../../shared/html.ts'
import { fullLine } from '../../../shared/safe-text.ts'
import { formatArgument, formatNumber } from '../../shared/format.ts'
import type { ClassGrades } from '../grades/compute-grades.ts'
import type { Review } from '../grades/reviews.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { displayName, type Student } from '../roster/student.ts'
import { quoteStudentId } from '../shell-quote.ts'
import { studentFileName } from './file-names.ts'
import { collapsed } from './lab-section.ts'

export interface ReviewItem {
  readonly student: Student
  /** The lab and its current grade. */
  readonly status: string
  readonly reasons: readonly string[]
  /** The commands that settle it. */
  readonly commands: readonly string[]
  /** Set if it probably needs no action. */
  readonly isRoutine?: boolean
}

const resetAdvice =
  'If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good.'

export const timeAdvice = `An earlier TIME can raise a grade, and a later one can lower it. Put quotes around one that has spaces. ${resetAdvice}`

/** Comes once, before the entries that a resubmission would explain. */
export const resubmissionAdvice = [
  "A resubmission needs no action: a student's best upload counts, even if today's files no longer have it.",
  'Withdraw an upload only if you graded the wrong file. That deletes its code after making a backup, and can lower the grade.',
  'If only its time is wrong, grade again with --set-time ID="TIME". A later time can lower the grade.',
  resetAdvice,
]

/** Whether an entry needs no action if the student resubmitted. */
export function isResubmission({ resubmissionExplains }: Review): boolean {
  return resubmissionExplains === 'all'
}

export function needsResubmissionAdvice(reviews: readonly Review[]): boolean {
  return reviews.some(({ resubmissionExplains }) => resubmissionExplains !== undefined)
}

export function needsTimeAdvice({ timeKey, mayBeTooHigh }: Review): boolean {
  return timeKey !== undefined || mayBeTooHigh === true
}

export function mayBeWrongEitherWay(review: Review): boolean {
  return needsTimeAdvice(review) || review.isExcused === true
}

export function offersSetCommand({ timeKey, mayBeTooLow = false, isExcused }: Review): boolean {
  return isExcused !== true && (timeKey === undefined || mayBeTooLow)
}

/** @param isAboutFiles whether a change to the download could raise one of the grades */
export function reviewAdvice(isAboutFiles: boolean): string {
  const advice =
    'A grade stands unless you change it. To set it yourself, run the "class set" command under it, with the points that you decide on.'
  if (!isAboutFiles) return advice
  return `${advice} To have Peerlab grade work that it skipped or couldn't run, fix the files in the download and grade again.`
}

/** @param folder the results directory, as the commands should refer to it */
export function describeReview(review: Review, folder: string): ReviewItem {
  const { student, lab, grade, withdraw } = review
  const reasons = review.reasons.map((reason) => fullLine(reason))
  if (grade === undefined) return { student, reasons, status: `${lab}: affects only the medal`, commands: [] }
  const isRoutine = isResubmission(review)
  const commands: string[] = []
  if (withdraw !== undefined) {
    if (!isRoutine)
      reasons.push(
        `keep upload ${withdraw} if it's the student's own work, and withdraw it only if it's the wrong file, because that can lower the grade`,
      )
    commands.push(withdrawCommand(student, lab, withdraw, folder))
  }
  if (offersSetCommand(review)) commands.push(setCommand(student, lab, folder))
  const score = grade.score === null ? 'no grade yet' : `${formatNumber(grade.score)} of ${grade.max} points`
  return { student, reasons, status: `${lab}: ${review.isExcused ? 'excused' : score}`, commands, isRoutine }
}

/** Describes a student who has no grade, because of a question or because this machine couldn't grade their work. */
export function describeUngraded(grade: StudentGrade, folder: string): ReviewItem {
  const { student, parts, question, unclearLabs } = grade
  const isQuestioned = (lab: string): boolean => grade.questionedLabs?.includes(lab) ?? question !== undefined
  const ungraded = parts.filter(({ lab, points, isGraded }) => points === null && (isGraded || isQuestioned(lab)))
  const named = ungraded.filter(({ lab }) => question?.startsWith(`${lab}: `))
  const others = ungraded.filter((part) => unclearLabs?.includes(part.lab) && !named.includes(part))
  return {
    student,
    status: 'no grade yet',
    reasons: grade.timeAdvice ?? [
      fullLine(question ?? "the work couldn't be graded on this machine"),
      ...(others.length === 0
        ? []
        : [`the ungraded files may also hold work for ${others.map(({ lab }) => lab).join(', ')}`]),
    ],
    commands: (named.length > 0 ? [...named, ...others] : ungraded).map(({ lab }) => setCommand(student, lab, folder)),
  }
}

/** Is empty if no grade needs attention. */
export function reviewSection({ all, reviews, earlierReviews = [] }: ClassGrades, folder: string): Markup {
  const renderPanel = (entries: readonly Review[]): Markup | null =>
    entries.length === 0
      ? null
      : html`<div class="panel">${entries.map((review) => renderItem(describeReview(review, folder)))}</div>`
  const advice = html`<p class="soft">${resubmissionAdvice.join(' ')} Run the commands in Peerlab’s directory.</p>`
  const resubmissions = needsResubmissionAdvice(reviews)
    ? html`<h2 id="resubmissions">Resubmissions</h2>
        ${advice} ${renderPanel(reviews.filter(isResubmission))}`
    : null
  const earlierAdvice = resubmissions === null && needsResubmissionAdvice(earlierReviews) ? advice : null
  const folded =
    earlierReviews.length === 0
      ? null
      : collapsed(
          `Listed for review earlier, and unchanged (${earlierReviews.length})`,
          html`${earlierAdvice}${renderPanel(earlierReviews)}`,
        )
  const others = reviews.filter((each) => !isResubmission(each))
  return html`${resubmissions}${renderGradesToReview(all, others, folder)}${folded}`
}

export function doubtSection({ doubts = [] }: ClassGrades): Markup | null {
  if (doubts.length === 0) return null
  const items = Array.from(
    Map.groupBy(doubts, ({ assignment }) => assignment),
    ([assignment, own]) =>
      html`<div class="review">
        <div class="warn">${assignment}</div>
        <div>${own.map(({ text }) => html`<div>${text}</div>`)}</div>
      </div>`,
  )
  return html`<h2 id="assumptions">Assumptions to check</h2>
    <div class="panel">${items}</div>`
}

function renderGradesToReview(all: ClassGrades['all'], reviews: readonly Review[], folder: string): Markup | null {
  const ungraded = all.map((grade) => describeUngraded(grade, folder)).filter(({ commands }) => commands.length > 0)
  const items = [...ungraded, ...reviews.map((review) => describeReview(review, folder))]
  if (items.length === 0) return null
  const isAboutFiles = ungraded.length > 0 || reviews.some((each) => each.isAboutFiles)
  const hasSetCommand = ungraded.length > 0 || reviews.some(offersSetCommand)
  const advice = hasSetCommand ? reviewAdvice(isAboutFiles) : 'A grade stands unless you change it.'
  const doubt = reviews.some(mayBeWrongEitherWay)
    ? 'These grades may be wrong.'
    : 'These students may have done better than their grades show.'
  const finding = reviews.some(needsTimeAdvice)
    ? html`These grades may be wrong, so check the <a href="#history">stored uploads</a>. ${timeAdvice}`
    : doubt
  return html`<h2 id="review">Grades to review (${items.length})</h2>
    <p class="soft">${finding} ${advice} Run the commands in Peerlab’s directory.</p>
    <div class="panel">${items.map(renderItem)}</div>`
}

function renderItem({ student, status, reasons, commands, isRoutine }: ReviewItem): Markup {
  return html`<div class="review">
    <div>
      <a href="reports/${studentFileName(student.id)}.html">${displayName(student)}</a>
      <div class="${isRoutine ? 'soft' : 'warn'}">${status}</div>
    </div>
    <div>
      ${reasons.map((reason) => html`<div>${reason}</div>`)} ${commands.map((command) => html`<code>${command}</code>`)}
    </div>
  </div>`
}

/** The points are a placeholder, so that pasting the command can't confirm a zero by accident. */
export function setCommand({ id }: Pick<Student, 'id'>, lab: string, folder: string): string {
  return `npx peerlab class set ${quoteStudentId(id)} ${formatArgument(lab)} POINTS --why "reviewed" --out ${formatArgument(folder)}`
}

export function withdrawCommand({ id }: Pick<Student, 'id'>, lab: string, upload: string, folder: string): string {
  return `npx peerlab class withdraw ${quoteStudentId(id)} ${formatArgument(lab)} --upload ${upload} --out ${formatArgument(folder)}`
}
