/** Decides how a platform returns each report to its student, and to nobody else. */
import type { ClassSettings } from '../grades/class-settings.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { trailingNumber } from '../roster/cells.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { formatOf } from '../roster/platform-sheets.ts'
import type { Student } from '../roster/student.ts'
import type { GradedAssignment } from '../term/lab-grades.ts'
import { studentFileName } from './file-names.ts'
import { hasReport, type ReturnPaths } from './pack-reports.ts'

export interface ReturnRoute {
  readonly returns: ReturnPaths
  /** The lab assignment to upload the archive to. Undefined if it needs none, or if there's none that fits. */
  readonly via?: string
  /** The IDs of the students who have a report, but no submission of their own to return it through. */
  readonly unreachable: readonly string[]
}

/**
 * Returns each report under the path that the student's submission had in the download. A report is personal, so it
 * never goes to a submission that teammates can see.
 */
export function findOwnRoute(
  grades: readonly StudentGrade[],
  { sheet, returns, owners }: Pick<ClassSettings, 'sheet' | 'returns' | 'owners'>,
): ReturnRoute {
  const paths = new Map(returns)
  const ownerIds = new Map(owners)
  const pathOf = ({ submission }: StudentGrade): string | undefined => paths.get(submission ?? '')
  const byPath = Map.groupBy(grades, pathOf)
  const byGroup = Map.groupBy(grades, ({ student }) => student.group)
  const isShared = (grade: StudentGrade): boolean =>
    byPath.get(pathOf(grade))!.length > 1 ||
    (ownerIds.get(grade.submission ?? '')?.length ?? 0) > 1 ||
    (grade.student.group !== '' && byGroup.get(grade.student.group)!.length > 1)
  const own: [string, string][] = []
  const unreachable: string[] = []
  for (const grade of grades) {
    const path = (sheet && formatOf(sheet).feedbackDir?.(grade.student)) ?? (isShared(grade) ? null : pathOf(grade))
    if (typeof path === 'string') own.push([grade.student.id, path])
    else if (pathOf(grade) !== undefined && hasReport(grade)) unreachable.push(grade.student.id)
  }
  return { returns: own, unreachable }
}

/** Returns a lab assignment's reports through its own submissions, or through another's if groups share those. */
export function findLabRoute({ assignment, grades }: GradedAssignment, labs: readonly GradedAssignment[]): ReturnRoute {
  const own = findOwnRoute(grades.all, assignment.settings)
  if (own.unreachable.length === 0) return own
  const other = findReturnRoute(undefined, grades.all, labs, assignment.name)
  return other.via === undefined ? own : other
}

/**
 * Routes the reports that have no download of their own, such as an exam's or the term's.
 *
 * Moodle's worksheet identifies each student's feedback. Other platforms only accept files that are named after a
 * submission, so the reports go through the last lab assignment that students submitted alone. A group's would show each
 * student's grades to their teammates.
 *
 * @param label tells the reports apart from that assignment's own, except on Canvas, which renames them
 */
export function findReturnRoute(
  sheet: ImportSheet | undefined,
  recipients: readonly StudentGrade[],
  labs: readonly GradedAssignment[],
  label: string,
): ReturnRoute {
  const own = sheet === undefined ? [] : recipients.flatMap(({ student }) => worksheetReturn(sheet, student))
  if (own.length > 0) return { returns: own, unreachable: [] }
  for (const { assignment, grades } of labs.toReversed()) {
    const route = findOwnRoute(grades.all, assignment.settings)
    const isShared = route.unreachable.length > 0
    const fromPlatform = route.returns.filter(([id, prefix]) => prefix !== `${studentFileName(id)}/`)
    if (isShared || fromPlatform.length === 0 || grades.all.some(({ student }) => student.group !== '')) continue
    const returns = new Map(fromPlatform.map(([id, prefix]) => [id, `${prefix}${label}-`]))
    const ids = recipients.filter(hasReport).map(({ student }) => student.id)
    return { returns: [...returns], via: assignment.name, unreachable: ids.filter((id) => !returns.has(id)) }
  }
  return { returns: [], unreachable: [] }
}

/** Moodle numbers the participants anew in each assignment, so the class's roster has the wrong numbers. */
function worksheetReturn(sheet: ImportSheet, student: Student): ReturnPaths {
  const format = formatOf(sheet)
  const identifier = sheet.rows.find(([id]) => id === student.id)?.[1][format.findIdColumn?.(sheet.header) ?? -1]
  const directory = identifier && format.feedbackDir?.({ ...student, ...trailingNumber(identifier) })
  return directory ? [[student.id, directory]] : []
}
