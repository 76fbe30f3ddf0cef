/** Describes a term in the terminal. */
import { mean } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import { formatDuration, formatPercent, latenessOf } from '../grades/lateness.ts'
import { ownershipOf } from '../grades/ownership.ts'
import { deadlineOf, displayName, studentsOf } from '../roster/student.ts'
import { formatLateRule } from '../roster/timestamps.ts'
import { uploadName } from '../submissions/lab-submission.ts'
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
  const students = studentsOf(terms)
  const { owned } = ownershipOf(terms, terms.submissions, students)
  const work = labSubmissions.filter(({ lab, missing }) => missing === undefined && terms.labs.includes(lab))
  const rows = students.flatMap((student) => {
    const name = safeLine(displayName(student), 60)
    const deadline = deadlineOf(student, terms.due)
    const own = work.filter((each) => owned.get(student.id)?.includes(uploadName(each)))
    const lateUploads = own.flatMap(({ lab, firstSubmitted: time }) => {
      const { late, penalty } = latenessOf(student, time!, terms)
      if (late === 0) return []
      const isResubmission = own.some((other) => other.lab === lab && other.firstSubmitted!.at! < time!.at!)
      const when = `${formatTime(time!.at!, timeZone)}${time!.from === 'files' ? ' (file date)' : ''}`
      return `${isResubmission ? 'resubmitted' : 'submitted'} ${when}, ${formatDuration(late)} late, ${formatPercent(penalty)} penalty`
    })
    const extension = deadline === terms.due ? [] : [`extension until ${formatTime(deadline!, timeZone)}`]
    return [...extension, ...new Set(lateUploads)].map((text) => [name, text])
  })
  const rule = terms.late && formatLateRule(terms.late)
  const penalty = rule === null ? 'no late penalty' : `late penalty ${rule.rate} up to ${rule.max}`
  return [
    terms.due === null ? '  No deadline' : `  Due ${describeTime(terms.due, timeZone)}, ${penalty}`,
    ...(rows.length === 0 ? [] : columns(rows)),
  ]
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
