/** Says which parts of one roster don't apply because of another. */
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
  const names = lost.map((student) => `${displayName(student)} out of ${student.group}`)
  if (names.length === 0) return []
  return [`Its empty "group" cells take ${formatNames(names, Infinity)}. To keep a group, enter it here too.`]
}

export function describeOverruledColumns({ gradeColumns }: Roster, { chosen = [] }: ImportSheet): string[] {
  return gradeColumns
    .filter(([grade, header]) => new Map(chosen).get(grade) !== header)
    .map(([grade, header]) => `Not using ${quote(header)} for ${grade}, because the top "columns" overrides it.`)
}
