import { studentDeadline, type Student } from '../roster/student.ts'
import type { Owner } from '../submissions/lab-submission.ts'
import type { ClassSettings } from './class-settings.ts'
import type { StudentInputs } from './counted-work.ts'
import { describeTime } from '../term/format-time.ts'

export const unidentifiedRemark = 'no grade yet: the instructor has to confirm a change to the roster or the uploads'

/**
 * Returns a remark if the student's deadline hasn't passed. During an extension, even submitted work gets no grade,
 * because the report would tell the student what to fix.
 */
export function describePendingDeadline(
  { work, student }: StudentInputs,
  { due, timeZone, asOf }: Pick<ClassSettings, 'due' | 'timeZone' | 'asOf'>,
): string | undefined {
  const deadline = studentDeadline(student, due, timeZone)
  if (asOf === undefined || deadline === null || deadline <= asOf) return undefined
  if (deadline === due && work.some(({ isWork }) => isWork)) return undefined
  return `no grade yet: the deadline is ${describeTime(deadline, timeZone)}`
}

/** Returns the IDs of the students whose identity or work is in question, and of their teammates. */
export function listUnidentified(roster: readonly Student[] | null, disputed: readonly Owner[]): string[] {
  const unclear =
    roster?.filter(({ id, mightBe }) => mightBe !== undefined || disputed.some((owner) => owner.id === id)) ?? []
  const isAffected = (student: Student): boolean =>
    unclear.some((each) => each === student || (each.group !== '' && each.group === student.group))
  return roster?.filter(isAffected).map(({ id }) => id) ?? []
}
