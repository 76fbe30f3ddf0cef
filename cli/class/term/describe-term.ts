/** Describes a term in the terminal. */
import { mean } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import type { ClassTerms } from '../grades/class-terms.ts'
import { formatDuration, formatPercent, measureLateness } from '../grades/lateness.ts'
import { findOwnership } from '../grades/ownership.ts'
import { studentDeadline, displayName, listStudents, type Student } from '../roster/student.ts'
import { formatLateRule } from '../grades/late-rule.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { Assignment, LabAssignment, StoredTerm } from './assignment.ts'
import { describeTime, formatTime } from './format-time.ts'
import type { TermResults } from './term-results.ts'

/** For a dry run, lists each assignment's deadline, extensions, and late uploads. */
export function describeSchedule(term: StoredTerm): string[] {
  return term.assignments.flatMap((assignment) => {
    const { kind, excused = [] } = assignment
    const excusedLines = excused.length === 0 ? [] : [`  Excused: ${formatNames(excused, excused.length)}`]
    if (kind !== 'labs') return ['', heading(assignment), ...excusedLines]
    if (assignment.isOmitted === true) return []
    return ['', heading(assignment), ...deadlineLines(assignment, term), ...excusedLines]
  })
}

function heading(assignment: Assignment): string {
  const { name, kind, labs, weight } = assignment
  if (weight === undefined) return labs.join(', ')
  if (kind === 'imported') return `${name}: grades out of ${assignment.max}, weight ${weight}`
  return `${name}: ${kind === 'exam' ? 'exam on ' : ''}${labs.join(', ')}, weight ${weight}`
}

function deadlineLines({ terms }: LabAssignment, { terms: { timeZone }, labSubmissions }: StoredTerm): string[] {
  const students = listStudents(terms)
  const { owned } = findOwnership(terms, terms.submissions, students)
  const work = labSubmissions.filter(({ lab, missing }) => missing === undefined && terms.labs.includes(lab))
  const rows = students.flatMap((student) => {
    const name = safeLine(displayName(student), 60)
    const deadline = studentDeadline(student, terms.due)
    const own = work.filter((each) => owned.get(student.id)?.includes(uploadName(each)))
    const extension = deadline === terms.due ? [] : [`extension until ${formatTime(deadline!, timeZone)}`]
    return [...extension, ...describeLateUploads(student, own, { ...terms, timeZone })].map((text) => [name, text])
  })
  const rule = terms.late && formatLateRule(terms.late)
  const penalty = rule === null ? 'no late penalty' : `late penalty ${rule.rate} up to ${rule.max}`
  return [
    terms.due === null ? '  No deadline' : `  Due ${describeTime(terms.due, timeZone)}, ${penalty}`,
    ...(rows.length === 0 ? [] : columns(rows)),
  ]
}

function describeLateUploads(
  student: Student,
  work: readonly LabSubmission[],
  terms: Pick<ClassTerms, 'due' | 'late' | 'timeZone'>,
): string[] {
  const uploads = work.map(({ lab, firstSubmitted }) => ({
    lab,
    at: firstSubmitted!.at ?? 0,
    from: firstSubmitted!.from,
  }))
  const lines = new Set<string>()
  for (const { lab, at, from } of uploads) {
    const { late, penalty } = measureLateness(student, { at, from }, terms)
    if (late === 0) continue
    const verb = uploads.some((other) => other.lab === lab && other.at < at) ? 'resubmitted' : 'submitted'
    const when = `${formatTime(at, terms.timeZone)}${from === 'files' ? ' (file date)' : ''}`
    lines.add(`${verb} ${when}, ${formatDuration(late)} late, ${formatPercent(penalty)} penalty`)
  }
  return [...lines]
}

/**
 * Summarizes each assignment, and names the students whose weighted grade still leaves one out.
 *
 * @param now in ms since 1970
 */
export function describeResults({ assignments, students, timeZone }: TermResults, now = Infinity): string[] {
  const rows = assignments.map(({ name, weight }, i) => {
    const percents = students.flatMap((grade) => grade.assignments[i]!.percent ?? [])
    const average = percents.length === 0 ? '-' : `${formatNumber(mean(percents), 1)}%`
    return [name, formatNumber(weight), `${percents.length} of ${students.length}`, average]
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
  return [...columns([['assignment', 'weight', 'graded', 'mean'], ...rows]), ...pendingLines]
}
