/** Says which parts of one roster don't apply because of another. */
import { fullLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { quote } from '../../shared/yaml-file.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import type { Roster } from '../roster/roster.ts'
import { displayName, type Student } from '../roster/student.ts'

/** A date in the class's roster can only be true of one assignment, and nothing says which. */
export function describeUnusedDates({ students, typedDeadlines, timeProblems }: Roster): string[] {
  const unreadable = timeProblems.filter(({ about }) => about === 'submission time').map(({ student }) => student)
  const timed = students.filter(
    ({ id, handedIn, timeCell }) => (handedIn !== undefined || unreadable.includes(id)) && !timeCell?.isExported,
  )
  const describe = (noun: string, rows: readonly Student[]): string[] => {
    const names = formatNames(rows.map(displayName))
    return names === '' ? [] : [`Not using the ${noun} for ${names}. Put dates in an assignment's own "roster".`]
  }
  return [...describe('submission time', timed), ...describe('extension', typedDeadlines)]
}

/** Both rosters must have the class's students, in order. */
export function describeLostGroups(before: Roster, after: Roster): string[] {
  const lost = before.students.filter(({ group }, i) => group !== '' && after.students[i]!.group === '')
  const names = lost.map((student) => {
    const others = after.students.filter(({ group }) => group === student.group).map(displayName)
    return `${displayName(student)} out of ${student.group}${others.length > 0 ? `, away from ${others.join(' and ')}` : ''}`
  })
  if (names.length === 0) return []
  return [`Its empty group cells take ${fullLine(names.join('; '))}. To keep a group, enter it here too.`]
}

/** Compares an assignment's own export with the sheet that it gets, which has no `file` if it's the class's. */
export function describeOverruledColumns(
  { gradeColumns, sheet }: Roster,
  { chosen = [], file }: ImportSheet,
): string[] {
  if (file === undefined && sheet!.marks.length > 0)
    return [
      `Using the grades in the class's roster instead, because this export lacks the column that the top "columns" names.`,
    ]
  return gradeColumns
    .filter(([grade, header]) => new Map(chosen).get(grade) !== header)
    .map(([grade, header]) => `Not using ${quote(header)} for ${grade}, because the top "columns" overrides it.`)
}
