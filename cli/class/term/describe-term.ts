/** Describes a term in the terminal. */
import { mean, sum } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import { formatDuration, formatPercent, measureLateness } from '../grades/lateness.ts'
import { findOwnership } from '../grades/ownership.ts'
import { studentDeadline, displayName, listStudents, type Student } from '../roster/student.ts'
import { formatLateRule } from '../grades/late-rule.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { Assignment, LabAssignment, StoredTerm } from './assignment.ts'
import { describeTime, formatTime, formatTimes } from './format-time.ts'
import { countLetters, type AssignmentGrade, type TermResults } from './term-results.ts'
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
export function describeResults(term: TermResults, now = Infinity): string[] {
  const { assignments, students, timeZone } = term
  const totals = ruleTotals(term)
  const rows = assignments.map(({ name, weight }, i) => {
    const percents = students.flatMap((grade) => grade.assignments[i]!.percent ?? [])
    const average = percents.length === 0 ? '-' : `${formatNumber(mean(percents), 1)}%`
    const counts = totals.map(([, count]) => formatNumber(sum(students.map((grade) => count(grade.assignments[i]!)))))
    return [name, formatNumber(weight), `${percents.length} of ${students.length}`, average, ...counts]
  })
  const pendingLines = assignments.flatMap(({ name, isGraded }, i) => {
    const pending = students.filter((grade) => grade.assignments[i]!.status === 'pending')
    if (!isGraded || pending.length === 0) return []
    const names = pending.map(({ student, assignments: own }) => {
      const deadline = own[i]!.deadline ?? 0
      return `${displayName(student)}${deadline > now ? ` until ${formatTime(deadline, timeZone)}` : ''}`
    })
    return `${name}: No grade yet for ${formatNames(names)}, so their weighted grade leaves it out.`
  })
  const header = ['assignment', 'weight', 'graded', 'mean', ...totals.map(([title]) => title)]
  const letters = countLetters(term).map(([letter, count]) => `${letter} (${formatNumber(count)})`)
  const letterLines = letters.length === 0 ? [] : [`Students with each letter: ${letters.join(', ')}.`]
  return [...columns([header, ...rows]), ...letterLines, ...pendingLines]
}

/** A column that adds up a number over all students. */
type Total = readonly [title: string, count: (grade: AssignmentGrade) => number]

function ruleTotals({ rules }: TermResults): Total[] {
  const dropped: Total = ['dropped', ({ isDropped }) => Number(isDropped)]
  const days: Total = ['late days', ({ lateDays }) => lateDays]
  return [...(rules.dropLowest.length === 0 ? [] : [dropped]), ...(rules.freeDays === 0 ? [] : [days])]
}
