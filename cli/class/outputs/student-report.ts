import { safeLine, safeText, truncateText } from '../../../shared/safe-text.ts'
import { toPublishedReport, type LabReport, type TaskReport } from '../../grading/report.ts'
import type { ExamReview, QuestionReview } from '../exam/exam-review.ts'
import { formatDuration } from '../grades/lateness.ts'
import { roundScore, roundToHundredths } from '../grades/points.ts'
import { describePoints, isSkipped, type LabGrade, type StudentGrade } from '../grades/student-grade.ts'
import { displayName, type Student } from '../roster/student.ts'
import { describeTime } from '../term/format-time.ts'
import { findTermGrade, formatTermGrade, type TermResults } from '../term/term-results.ts'
import { explainRules } from './term-explanation.ts'
import { formatAssignmentGrade } from './term-section.ts'
import { describeMedal } from '../../../course/labs/challenges.ts'
import { markdown, type TextFormat } from '../../shared/text-formats.ts'

/**
 * The length limit for a failure message, in UTF-16 code units. A message can quote arbitrary output from the student's
 * code.
 */
export const maxMessageLength = 10_000
/** Long enough for any directory name, since file systems allow at most 255 bytes. */
export const maxNameLength = 300

/** Renders a student's report on their labs. All text that the student controls is escaped. */
export function studentReport(grade: StudentGrade, timeZone = 'UTC', format = markdown): string {
  const { student, labs, parts } = grade
  if (grade.isExcused) return joinReport(format, student, 'excused', [])
  return joinReport(format, student, describePoints(grade) ?? 'no grade yet', [
    list(submissionDetails(format, grade, timeZone)),
    ...parts.flatMap((part, i) => (isSkipped(part) ? [] : labBlocks(format, part, labs[i] ?? null))),
    ...isolationBlocks(format, labs),
  ])
}

/** Renders a student's report on an exam or an imported assignment. */
export function scoredReport(grade: StudentGrade, term: TermResults, assignment: string, format: TextFormat): string {
  const own = findTermGrade(term, grade.student).assignments.find(({ name }) => name === assignment)!
  return joinReport(format, grade.student, `${grade.score} of ${grade.max} points for ${assignment}`, [
    list(own.remarks.map((remark) => format.line(remark))),
    ...examBlocks(format, assignment, own.review),
  ])
}

/** Like {@link studentReport}, but starts with the weighted grade and every assignment of a class file. */
export function termReport({ student, labs, parts }: StudentGrade, term: TermResults, format: TextFormat): string {
  const { assignments, timeZone } = term
  const own = findTermGrade(term, student)
  const rows = own.assignments.map((result, i) => {
    const points = result.score === null ? '' : `${roundToHundredths(result.score)} of ${result.max}`
    return [format.line(result.name), String(assignments[i]!.weight), points, formatAssignmentGrade(result)]
  })
  const details = own.assignments.flatMap(({ name, submittedAt, remarks }) => {
    const times = submittedAt === null ? [] : [`submitted at ${describeTime(submittedAt, timeZone)}`]
    return [...times, ...remarks.map((remark) => format.line(remark))].map((text) => `${format.line(name)}: ${text}`)
  })
  const excusedLabs = assignments.flatMap((each, i) =>
    each.kind === 'labs' && own.assignments[i]!.status === 'excused' ? each.labs : [],
  )
  return joinReport(format, student, formatTermGrade(own) ?? 'no grade yet', [
    'Your grade is the weighted mean of the assignments that have been graded so far.',
    format.table(['assignment', 'weight', 'points', 'grade'], rows),
    ...explainRules(own, term).map((paragraph) => format.line(paragraph, maxMessageLength)),
    list(details),
    ...parts.flatMap((part, i) => (excusedLabs.includes(part.lab) ? [] : labBlocks(format, part, labs[i] ?? null))),
    ...own.assignments.flatMap(({ name, review }) => examBlocks(format, name, review)),
    ...isolationBlocks(format, labs),
  ])
}

/**
 * Renders a student's report as JSON. Names come from untrusted input, so each is reduced to a single line.
 *
 * @param term adds the weighted grade and the assignments. Without it, the report covers only the labs.
 */
export function studentJson({ student, labs, ...grade }: StudentGrade, term?: TermResults): string {
  const { id, name, group } = student
  const handedIn = grade.handedIn === null ? null : new Date(grade.handedIn).toISOString()
  const clean = (text: string): string => safeLine(text, maxNameLength)
  const all = {
    student: { id: clean(id), name: clean(name), group: clean(group) },
    ...(term && weightedFields(term, student)),
    ...grade,
    submission: grade.submission && clean(grade.submission),
    sources: grade.sources.map(clean),
    handedIn,
    labs: labs.map((lab) => lab && toPublishedReport(lab)),
  }
  const sanitize = (_: string, value: unknown): unknown => (typeof value === 'string' ? safeText(value) : value)
  return `${JSON.stringify(all, sanitize, 2)}\n`
}

function weightedFields(term: TermResults, student: Student): object {
  const { grade, letter, gradedWeight, dropSets, lateDaysLeft, assignments } = findTermGrade(term, student)
  const results = assignments.map(({ name, status, score, max, percent, isDropped, lateDays, remarks, review }, i) => {
    const { kind, labs, weight } = term.assignments[i]!
    const result = { status, score: roundScore(score), max, percent: roundScore(percent), isDropped, lateDays }
    return { name, kind, labs, weight, ...result, remarks, review }
  })
  return { grade, letter, gradedWeight, dropSets, lateDaysLeft, assignments: results }
}

/** @param blocks headings, paragraphs, lists, and tables. Empty ones are left out. */
function joinReport(format: TextFormat, student: Student, result: string, blocks: readonly string[]): string {
  const title = format.heading(1, `${format.line(displayName(student))}: ${format.line(result)}`)
  return `${[title, ...blocks].filter((block) => block !== '').join('\n\n')}\n`
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n')
}

function submissionDetails(format: TextFormat, grade: StudentGrade, timeZone: string): string[] {
  const { student, submission, handedIn, late, penalty, remarks } = grade
  return [
    ...(submission === null || submission === student.id ? [] : [`Submitted as ${format.line(submission)}`]),
    ...(student.group === '' ? [] : [`Group ${format.line(student.group)} (one submission counts for every member)`]),
    ...(handedIn === null ? [] : [`Submitted at ${describeTime(handedIn, timeZone)}`]),
    ...(late === 0 || penalty > 0 ? [] : [`Up to ${formatDuration(late)} late, with no penalty`]),
    ...remarks.map((remark) => format.line(remark)),
  ]
}

function labBlocks(format: TextFormat, part: LabGrade, report: LabReport | null): string[] {
  const { lab, points, max, isGraded, byHand } = part
  const heading = format.heading(2, report === null ? lab : `${lab}: ${format.line(report.title)}`)
  if (points === 0 && !isGraded && report === null) return [heading, 'We found no work for this lab.']
  const results = report === null ? [] : [...resultBlocks(format, report), ...challengeBlocks(format, report)]
  if (byHand === undefined) return report === null ? [] : [heading, ...results]
  const manual = `${format.strong(`${byHand.points} of ${max} points`)} (manual grade): ${format.line(byHand.why)}`
  return [heading, manual, report === null ? '' : 'Autograder result:', ...results]
}

function examBlocks(format: TextFormat, name: string, review: ExamReview | undefined): string[] {
  if (review === undefined) return []
  const { notes, questions, why } = review
  const whyBlocks = why && [
    format.heading(3, `Oral question: ${why.points} of ${why.max}`),
    `${format.line(why.prompt, maxMessageLength)} Model answer: ${format.line(why.modelAnswer, maxMessageLength)}`,
  ]
  return [
    format.heading(2, format.line(name)),
    ...notes.map((note) => format.line(note, maxMessageLength)),
    ...questions.flatMap((question, i) => questionBlocks(format, question, i)),
    ...(whyBlocks ?? []),
  ]
}

function questionBlocks(format: TextFormat, question: QuestionReview, index: number): string[] {
  const { isCorrect, prompt, setting, given, givenOption, expected, expectedOption, steps } = question
  const escape = (text: string): string => format.line(text, maxMessageLength)
  const answer = (text: string, option: string): string => escape(option === '' ? text : `${text} – ${option}`)
  const opening = [format.heading(3, `Question ${index + 1}: ${isCorrect ? 'right' : 'wrong'}`), escape(prompt)]
  const own = `Your answer: ${answer(given || 'none', givenOption)}`
  if (isCorrect) return [...opening, list([own])]
  const answers = list([own, `Right answer: ${answer(expected, expectedOption)}`])
  const rows = steps.map(({ event, reaction }, i) => [String(i + 1), escape(event), escape(reaction)])
  return [...opening, answers, escape(setting), format.table(['step', 'event', 'what the node does'], rows)]
}

function challengeBlocks(format: TextFormat, { challenge }: LabReport): string[] {
  if (challenge === undefined) return []
  const { lab, medal, message } = challenge
  const reason = message === undefined ? '' : format.code(truncateText(message, maxMessageLength))
  return [format.heading(3, `${lab}: ${describeMedal(medal)}`), "Challenges don't affect your score.", reason]
}

function resultBlocks(format: TextFormat, { score, max, tasks, measured, terms, output }: LabReport): string[] {
  const rows = tasks.map((task) => [format.line(task.title), task.status, `${task.score} of ${task.max}`])
  return [
    `${score} of ${max} points (${terms.seeds} tests, grader version ${format.line(terms.grader)}).`,
    format.table(['task', 'result', 'points'], rows),
    ...measured.map(({ name, value, limit }) => `${format.line(name)}: ${Number(value.toFixed(2))} (limit: ${limit})`),
    ...failureBlocks(format, tasks),
    ...(output === '' ? [] : ['Output from your code:', format.code(truncateText(output, maxMessageLength))]),
  ]
}

/** Groups tasks by message, because a file that doesn't load fails every task with the same error. */
function failureBlocks(format: TextFormat, tasks: readonly TaskReport[]): string[] {
  const failed = tasks.filter(({ status, message }) => status !== 'passed' && message !== undefined)
  return [...Map.groupBy(failed, ({ message }) => message!)].flatMap(([message, group]) => {
    const isAll = group.length === tasks.length && group.length > 1
    const titles = isAll ? 'All tasks' : group.map(({ title }) => format.line(title)).join('; ')
    return [format.heading(3, titles), format.code(truncateText(message, maxMessageLength))]
  })
}

function isolationBlocks(format: TextFormat, reports: StudentGrade['labs']): string[] {
  const items = listIsolation(reports).map(
    ([title, texts]) => `${title}: ${texts.map((text) => format.line(text)).join('; ')}`,
  )
  return items.length === 0 ? [] : [format.heading(2, 'Grading environment'), list(items)]
}

/** Returns what the reports say about the sandbox, without repeats or empty lists. */
export function listIsolation(reports: StudentGrade['labs']): [title: string, texts: string[]][] {
  const isolations = reports.flatMap((report) => report?.isolation ?? [])
  const parts = [
    ['Active sandbox protections', isolations.flatMap(({ inForce }) => inForce)],
    ['Unavailable on this system', isolations.flatMap(({ missing }) => missing)],
    ['Not protected against', isolations.flatMap(({ doesNotHold }) => doesNotHold)],
  ] as const
  return parts.filter(([, texts]) => texts.length > 0).map(([title, texts]) => [title, [...new Set(texts)]])
}
