import { formatNames } from '../../shared/format-names.ts'
import { matchRosters } from '../history/match-rosters.ts'
import type { ImportSheet } from './import-sheet.ts'
import { formatOf } from './platform-sheets.ts'
import type { Roster } from './roster.ts'
import { studentDeadline, displayName, type Student } from './student.ts'

/** Combines a student's identity with the group, extension, and submission in their row for one assignment. */
export function withAssignmentRow({ id, name, email, also = [], number }: Student, row: Student | undefined): Student {
  const identifiers = [...also, ...(row === undefined ? [] : [row.id, ...(row.also ?? [])])]
  return {
    group: '',
    submission: '',
    ...(number !== undefined && { number }),
    ...row,
    id,
    name,
    email,
    also: [...new Set(identifiers)].filter((identifier) => identifier !== id),
  }
}

/** Returns a platform's gradebook if several assignments can share it. None of them may claim an unrelated column. */
export function classWideSheet(sheet: ImportSheet | undefined): ImportSheet | undefined {
  if (sheet === undefined || formatOf(sheet).isForOneAssignment === true) return undefined
  return { ...sheet, marks: sheet.marks.map((column) => ({ ...column, isUsed: true })) }
}

/**
 * Applies a download's own roster, such as Moodle's worksheet, to the class's students, who keep their IDs. A student
 * with an extension in both rosters gets the longer one.
 */
export function overlayRoster(classRoster: Roster, own: Roster, due: number | null): Roster {
  const rows = matchRosters(classRoster.students, own.students)
  const classIds = new Map([...rows].map(([student, row]) => [row.id, student.id]))
  const rekey = <Value>(entries: Iterable<readonly [string, Value]>): [string, Value][] =>
    [...entries].flatMap(([id, value]) => (classIds.has(id) ? [[classIds.get(id)!, value]] : []))
  const unknown = own.students.filter(({ id }) => !classIds.has(id)).map(displayName)
  const unknownNote = `Ignoring rows for students who aren't in the class's roster: ${formatNames(unknown)}.`
  const hasGroups = own.students.some(({ group }) => group !== '')
  const aliases = new Map(rekey(own.aliases))
  const { sheet } = own
  return {
    ...own,
    students: classRoster.students.map((student) => {
      const { handedIn: _handedIn, ...base } = student
      if (!rows.has(student)) return base
      const row = withAssignmentRow(student, rows.get(student))
      const { extension } = (studentDeadline(base, due) ?? 0) > (studentDeadline(row, due) ?? 0) ? base : row
      const group = hasGroups ? row.group : base.group
      return { ...row, group, submission: row.submission || base.submission, ...(extension && { extension }) }
    }),
    others: [...classRoster.others, ...own.others],
    aliases: new Map([...classRoster.aliases].map(([id, names]) => [id, [...names, ...(aliases.get(id) ?? [])]])),
    remarks: unknown.length === 0 ? own.remarks : [...own.remarks, unknownNote],
    timeProblems: own.timeProblems.map((problem) => {
      const student = classIds.get(problem.student ?? '')
      return student === undefined ? problem : { ...problem, student }
    }),
    sheet: sheet ? { ...sheet, rows: rekey(sheet.rows), entries: rekey(sheet.entries ?? []) } : classRoster.sheet,
  }
}
