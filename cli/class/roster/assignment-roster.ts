import { isDeepStrictEqual } from 'node:util'
import { matchRosters } from '../history/match-rosters.ts'
import { formerRows, withPastOf } from './identity.ts'
import { findSame, headersOf, type ImportSheet } from './import-sheet.ts'
import { isSameAssignment } from './moodle-worksheet.ts'
import type { ChosenColumns } from './named-columns.ts'
import { isWorksheet } from './platform-sheets.ts'
import type { TimeOptions } from './roster-times.ts'
import type { Roster } from './roster.ts'
import { studentDeadline, type Student } from './student.ts'

/** Combines a student's identity with the group, extension, and submission in their row for one assignment. */
export function withAssignmentRow(student: Student, row: Student | undefined): Student {
  const { id, name, email, also = [], number, seeds } = student
  const identifiers = [...also, ...(row === undefined ? [] : [row.id, ...(row.also ?? [])])]
  return withPastOf(student, {
    group: '',
    submission: '',
    ...(number !== undefined && { number }),
    ...(seeds && { seeds }),
    ...row,
    id,
    name,
    email,
    also: [...new Set(identifiers)].filter((identifier) => identifier !== id),
  })
}

/** Returns a platform's gradebook if several assignments can share it. None of them may claim an unrelated column. */
export function classWideSheet(sheet: ImportSheet | undefined): ImportSheet | undefined {
  if (sheet === undefined || isWorksheet(sheet)) return undefined
  return { ...sheet, marks: sheet.marks.map((column) => ({ ...column, isUsed: true })) }
}

/**
 * Applies a download's own roster, such as Moodle's worksheet, to the class's students, who keep their IDs. A student
 * with an extension in both rosters gets the longer one. The notes and problems are those of the download's roster.
 */
export function overlayRoster(classRoster: Roster, own: Roster, { due = null, zone }: TimeOptions): Roster {
  const rows = matchRows(classRoster.students, own.students)
  const classIds = new Map([...rows].map(([student, row]) => [row.id, student.id]))
  const rekey = <Value>(entries: Iterable<readonly [string, Value]>): [string, Value][] =>
    [...entries].flatMap(([id, value]) => (classIds.has(id) ? [[classIds.get(id)!, value]] : []))
  const aliases = new Map(rekey(own.aliases))
  const deadlineOf = (student: Student): number => studentDeadline(student, due, zone) ?? 0
  const { sheet } = own
  return {
    ...own,
    students: classRoster.students.map((student) => {
      const { handedIn: _at, timeCell: _cell, ...base } = student
      if (!rows.has(student)) return base
      const row = withAssignmentRow(student, rows.get(student))
      const { extension } = deadlineOf(base) > deadlineOf(row) ? base : row
      const { group, soloMark } = own.hasGroups ? row : base
      return { ...row, group, soloMark, submission: row.submission || base.submission, ...(extension && { extension }) }
    }),
    others: [...classRoster.others, ...own.others],
    aliases: new Map([...classRoster.aliases].map(([id, names]) => [id, [...names, ...(aliases.get(id) ?? [])]])),
    timeProblems: own.timeProblems.map((problem) => {
      const student = classIds.get(problem.student ?? '')
      return student === undefined ? problem : { ...problem, student }
    }),
    sheet: sheet
      ? withEarlierRows({ ...sheet, rows: rekey(sheet.rows), entries: rekey(sheet.entries ?? []) }, classRoster.sheet)
      : classRoster.sheet,
  }
}

/**
 * Applies the class's choice of grade columns to an assignment's own export. Returns the class's export instead if the
 * assignment's lacks one of them, or has no grade columns at all, as when its names were copied into a file of times.
 */
export function withClassColumns(own: ImportSheet, classSheet: ImportSheet, columns: ChosenColumns): ImportSheet {
  const chosen = columns.flatMap(([grade, header]) => {
    const [same] = findSame(headersOf(own), header)
    return same === undefined ? [] : [[grade, same] as const]
  })
  if (chosen.length < columns.length || own.marks.length === 0) return classSheet
  const others = (own.chosen ?? []).filter(([name]) => !columns.some(([grade]) => grade === name))
  return columns.length === 0 ? own : { ...own, chosen: [...chosen, ...others] }
}

/**
 * Adds the students whom only an earlier worksheet of the same assignment has, as when each group has its own. Other
 * platforms have no check for newer edits, so an earlier export's row could revert one.
 */
function withEarlierRows(sheet: ImportSheet, earlier: ImportSheet | undefined): ImportSheet {
  if (earlier === undefined || !isWorksheet(sheet) || isSameAssignment(sheet, earlier) === false) return sheet
  const listColumns = ({ marks }: ImportSheet): unknown[] => marks.map(({ name, max }) => [name, max])
  if (!isDeepStrictEqual(listColumns(sheet), listColumns(earlier))) return sheet
  const listed = new Set(sheet.rows.map(([id]) => id))
  const onlyEarlier = (rows: ImportSheet['rows'] = []): ImportSheet['rows'] => rows.filter(([id]) => !listed.has(id))
  // Moodle adds columns for dates once an assignment has an override.
  const columns = sheet.header.map((name) => earlier.header.indexOf(name))
  const rows = onlyEarlier(earlier.rows).map(([id, cells]) => [id, columns.map((i) => cells[i] ?? '')] as const)
  const isOlder = rows.length > 0 && earlier.download!.savedAt < sheet.download!.savedAt
  return {
    ...sheet,
    ...(isOlder && { download: earlier.download! }),
    rows: [...rows, ...sheet.rows],
    entries: [...onlyEarlier(earlier.entries), ...sheet.entries!],
  }
}

/** An assignment's roster may be older than the class's, so it can have any identity that a student has had. */
export function matchRows(students: readonly Student[], rows: readonly Student[]): Map<Student, Student> {
  const identities = new Map(students.map((student) => [student, [student, ...formerRows(student)]]))
  const generations = Math.max(...[...identities.values()].map(({ length }) => length))
  const pairs = new Map<Student, Student>()
  for (let age = 0; age < generations; age++) {
    const taken = new Set(pairs.values())
    const waiting = students.filter((student) => !pairs.has(student) && age < identities.get(student)!.length)
    const owners = new Map(waiting.map((student) => [identities.get(student)![age]!, student]))
    const free = rows.filter((row) => !taken.has(row))
    for (const [identity, row] of matchRosters([...owners.keys()], free)) pairs.set(owners.get(identity)!, row)
  }
  return pairs
}
