import type { ClassSettings } from './class-settings.ts'
import { formatCount, formatNumber } from '../../shared/format.ts'
import { addDays } from '../roster/time-zones.ts'
import { dayMs } from '../roster/timestamps.ts'
import { latePenalty, type LateRule } from './late-rule.ts'
import { studentDeadline, type Student } from '../roster/student.ts'
import type { SubmissionTime } from '../submissions/lab-submission.ts'
import { describeTimes } from '../term/format-time.ts'

/** How late one lab is, along with the deadline and submission time used in the calculation. */
export interface LabLateness {
  /** Includes the student's extension and late days. In ms since 1970, or null if there's no deadline. */
  readonly deadline: number | null
  readonly rule: LateRule | null
  readonly time: SubmissionTime
  /** How long after the student's own deadline the work was submitted, in ms. 0 if it was on time. */
  readonly late: number
  /** The fraction of the points that is deducted, from 0 to 1. */
  readonly penalty: number
}

/** The free late days that one student spends on one assignment. */
export interface LateDayUse {
  readonly days: number
  /** Why it gets no more of them, if more would raise its score. Has no final period. */
  readonly remark?: string
}

export type DeadlineSettings = Pick<ClassSettings, 'due' | 'late' | 'timeZone'>

/**
 * Work counts as on time if there's no deadline, or if we don't know when it was submitted.
 *
 * @param lateDays the free late days that move the deadline, after any extension
 */
export function measureLateness(
  student: Student,
  time: SubmissionTime,
  settings: DeadlineSettings,
  lateDays = 0,
): LabLateness {
  const due = studentDeadline(student, settings.due, settings.timeZone)
  const deadline = due === null ? null : addDays(due, lateDays, settings.timeZone)
  const late = time.at === null || deadline === null ? 0 : countLateMs(deadline, time.at, settings)
  return { deadline, rule: settings.late, time, late, penalty: latePenalty(late, settings.late ?? undefined) }
}

/** With a daily rate, the extra hour of the day on which the clocks go back doesn't start another late day. */
function countLateMs(deadline: number, submittedAt: number, { late, timeZone }: DeadlineSettings): number {
  const elapsed = Math.max(0, submittedAt - deadline)
  const days = Math.floor(elapsed / dayMs)
  const isSameDay = late?.unit === dayMs && submittedAt <= addDays(deadline, days, timeZone)
  return isSameDay ? days * dayMs : elapsed
}

/** Explains a late penalty to the student, without a final period. */
export function describeLatePenalty(
  { late, penalty, time, deadline, rule }: LabLateness,
  points: number,
  timeZone?: string,
): string {
  const [due, at] = describeTimes(deadline ?? 0, time.at ?? 0, timeZone)
  const source = time.from === 'files' ? ', based on file dates' : ''
  const capNote = rule !== null && penalty === rule.most ? ' (the maximum penalty)' : ''
  return (
    `submitted ${formatDuration(late)} late (at ${at}${source}; due ${due}): ` +
    `${formatPercent(penalty)} of ${formatNumber(points)} points deducted${capNote}`
  )
}

/** Formats a duration, rounding up to match the way that late penalties are calculated. */
export function formatDuration(durationMs: number): string {
  const minutes = Math.ceil(durationMs / 60_000)
  if (minutes < 60) return formatCount(minutes, 'minutes')
  const hours = Math.ceil(minutes / 60)
  return hours < 48 ? formatCount(hours, 'hours') : formatCount(Math.ceil(durationMs / dayMs), 'days')
}

export function formatPercent(fraction: number): string {
  return `${Math.round(fraction * 1000) / 10}%`
}
