/** Describes a term in the terminal. */
import { mean } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import { formatDuration, formatPercent, measureLateness } from '../grades/lateness.ts'
import { findOwnership } from '../grades/ownership.ts'
import { note, type Message } from '../messages/message.ts'
import { studentDeadline, displayName, listStudents, type Student } from '../roster/student.ts'
import { formatLateRule } from '../grades/late-rule.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { Assignment, LabAssignment, StoredTerm } from './assignment.ts'
import { describeTime, formatTime, formatTimes } from './format-time.ts'
import { countLetters, type TermResults } from './term-results.ts'
import { describeRules, noRules } from './term-rules.ts'

/** For a dry run, lists the class's rules, and each assignment's deadline, extensions, and late uploads. */
export function describeSchedule(term: StoredTerm): string[] {
  const rules = describeRules(term.settings.rules ?? noRules)
  const assignments = term.assignments.flatMap((assignment) => {
    const { kind, excused = [] } = assignment
    const excusedLines = excused.length === 0 ? [] : [`  Excused: ${formatNames(excused, excused.length)}`]
    if (kind !== 'labs') return ['', heading(assignment), ...excusedLines]
    if (assignment.isOmitted === true) return []
    return ['', heading(assignment), ...deadlineLines(assignment, term), ...excusedLines]
  })
  return rules.length === 0 ? assignments : [...assignments, '', ...rules]
}

function heading(assignment: Assignment): string {
  const { name, kind, labs, weight } = assignment
  if (weight === undefined) return labs.join(', ')
  if (kind === 'imported') return `${name}: grades out of ${assignment.max}, weight ${weight}`
  return `${name}: ${kind === 'exam' ? 'exam on ' : ''}${labs.join(', ')}, weight ${weight}`
}

function deadlineLines(
  { settings }: LabAssignment,
  { settings: { timeZone, rules }, labSubmissions }: StoredTerm,
): string[] {
  const { owned } = findOwnership(settings)
  const work = labSubmissions.filter(({ lab, missing }) => missing === undefined && settings.labs.includes(lab))
  const rows = listStudents(settings).flatMap((student) => {
    const name = safeLine(displayName(student), 60)
    const deadline = studentDeadline(student, settings.due, timeZone)
    const own = work.filter((each) => owned.get(student.id)?.includes(uploadName(each)))
    const extension = deadline === settings.due ? [] : [`extension until ${formatTime(deadline!, timeZone)}`]
    const uploads = describeLateUploads(student, own, { ...settings, timeZone, rules })
    return [...extension, ...uploads].map((text) => [name, text])
  })
  const rule = settings.late && formatLateRule(settings.late)
  const penalty = rule === null ? 'no late penalty' : `late penalty ${rule.rate} up to ${rule.max}`
  return [
    settings.due === null ? '  No deadline' : `  Due ${describeTime(settings.due, timeZone)}, ${penalty}`,
    ...columns(rows),
  ]
}

function describeLateUploads(
  student: Student,
  work: readonly LabSubmission[],
  settings: Pick<ClassSettings, 'due' | 'late' | 'timeZone' | 'rules'>,
): string[] {
  const uploads = work.map(({ lab, firstSubmitted }) => ({ ...firstSubmitted!, lab, at: firstSubmitted!.at ?? 0 }))
  const lines = new Set<string>()
  for (const { lab, at, from } of uploads) {
    const { late, penalty, deadline } = measureLateness(student, { at, from }, settings)
    if (late === 0) continue
    const hasEarlier = uploads.some((other) => other.lab === lab && other.at < at)
    const when = `${formatTimes(deadline!, at, settings.timeZone)[1]}${from === 'files' ? ' (file date)' : ''}`
    const condition = penalty > 0 && (settings.rules?.freeDays ?? 0) > 0 ? ' before late days' : ''
    const facts = `${when}, ${formatDuration(late)} late, ${formatPercent(penalty)} penalty${condition}`
    lines.add(hasEarlier ? `resubmitted ${facts} (on this upload only, and the best one counts)` : `submitted ${facts}`)
  }
  return [...lines]
}

/**
 * Summarizes each assignment, and names the students whose weighted grade still leaves one out.
 *
 * @param now in ms since 1970
 */
export function describeResults(term: TermResults, now = Infinity): Message[] {
  const { assignments, students, timeZone } = term
  return assignments.flatMap(({ name: subject, isGraded }, i) => {
    const percents = students.flatMap((grade) => grade.assignments[i]!.percent ?? [])
    if (!isGraded || percents.length === 0) return []
    const pending = students.filter(({ grade, assignments: own }) => grade !== null && own[i]!.status === 'pending')
    const names = pending.map(({ student, assignments: own }) => {
      const deadline = own[i]!.deadline ?? 0
      return `${displayName(student)}${deadline > now ? ` until ${formatTime(deadline, timeZone)}` : ''}`
    })
    const graded = `${percents.length} of ${students.length} have a grade, with a mean of ${formatNumber(mean(percents), 1)}%.`
    const gap = names.length === 0 ? '' : ` The weighted grade leaves it out for ${formatNames(names)}.`
    return note(graded + gap, { subject })
  })
}

export function summarizeTerm(term: TermResults): string | undefined {
  const grades = term.students.flatMap(({ grade }) => grade ?? [])
  if (!term.hasTermGrade || grades.length === 0) return undefined
  const letters = countLetters(term).map(([letter, count]) => `${letter} (${formatNumber(count)})`)
  return `Term grade: ${[`a mean of ${formatNumber(mean(grades), 1)}%`, ...letters].join(', ')}.`
}
