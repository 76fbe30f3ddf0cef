/** Finds the parts of one roster that don't apply, or that mean something else, because of another. */
import { fullLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { quote } from '../../shared/yaml-file.ts'
import { ask, note, type Message } from '../messages/message.ts'
import { matchRows } from '../roster/assignment-roster.ts'
import { askAboutExcusal } from '../roster/excusals.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import type { Roster } from '../roster/roster.ts'
import { displayName, type Student } from '../roster/student.ts'
import type { LabsEntry } from './class-file.ts'

/** A date in the class's roster can only be true of one assignment, and nothing says which. */
export function askAboutClassDates(
  { students, typedDeadlines, timeProblems }: Roster,
  entries: readonly LabsEntry[],
): Message[] {
  const unreadable = timeProblems.filter(({ about }) => about === 'submission time').map(({ student }) => student)
  const timed = students.filter(
    ({ id, handedIn, timeCell }) => (handedIn !== undefined || unreadable.includes(id)) && !timeCell?.isExported,
  )
  const describe = (
    noun: string,
    student: Student,
    at: number | undefined,
    applicable: readonly LabsEntry[],
  ): Message[] => {
    const text = `The class's roster has a date as the ${noun} of these students, but Peerlab can't tell which assignment it's for.`
    const fix = 'Move it to that assignment\'s own "roster", and grade again.'
    const grades = applicable.flatMap(({ labs, due }) => (due === null ? [] : labs))
    if (grades.length === 0) return [note(`Not using the ${noun} in the class's roster for:`, { student })]
    const topic = { kind: noun, text, fix, keep: 'To leave it unused', unless: 'no penalty' } as const
    return [ask(topic, { student, grades, facts: at })]
  }
  return [
    ...timed.flatMap((student) => describe('submission time', student, student.handedIn, entries)),
    ...typedDeadlines.flatMap((student) => {
      const { until } = student.extension as { until: number }
      const earlier = entries.filter(({ due }) => due! < until)
      return describe('extension', student, until, earlier)
    }),
  ]
}

/**
 * A row that matches nobody may be a departed student's, or a mistyped ID of a student who has no row.
 *
 * @param remembered the students of earlier rosters
 */
export function describeUnknownRows(
  own: Roster,
  students: readonly Student[],
  remembered: readonly Student[],
  labs: readonly string[],
): Message[] {
  const rows = matchRows(students, own.students)
  const matched = new Set(rows.values())
  const unknown = own.students.filter((row) => !matched.has(row))
  if (unknown.length === 0) return []
  const former = remembered.filter(({ id }) => !students.some((each) => each.id === id))
  const departed = new Set(matchRows(former, unknown).values())
  const typed = unknown.filter(
    (row) =>
      !departed.has(row) &&
      row.number === undefined &&
      (row.handedIn ?? row.extension ?? (row.group || row.submission)),
  )
  const ignored = note(
    `Ignoring rows for students who aren't in the class's roster: ${formatNames(unknown.map(displayName))}.`,
  )
  if (typed.length === 0 || labs.length === 0) return [ignored]
  const topic = {
    kind: 'unknown row',
    text: `The class has no student ${formatNames(typed.map(displayName))}, so that row may be meant for one of these, who have none.`,
    fix: 'Correct or delete the row, and grade again.',
    keep: 'To ignore the row',
    ...(typed.every(({ handedIn }) => handedIn === undefined) && { unless: 'full points' as const }),
  }
  const facts = typed.map((row) => [row.id, row.handedIn, row.extension, row.group, row.submission])
  const unlisted = students.filter((student) => !rows.has(student))
  return [ignored, ...unlisted.map((student) => ask(topic, { student, grades: labs, facts }))]
}

/**
 * Two sections can each have a "Group 1". Both rosters must have the class's students, in order.
 *
 * @param listed the IDs of the students whom the later roster lists
 */
export function askAboutJoinedGroups(
  before: Roster,
  after: Roster,
  listed: ReadonlySet<string>,
  labs: readonly string[],
): Message[] {
  const earlier = Map.groupBy(before.students, ({ group }) => group)
  return [...Map.groupBy(after.students, ({ group }) => group)].flatMap(([group, members]) => {
    const old = group === '' ? undefined : earlier.get(group)
    if (old === undefined || old.some(({ id }) => listed.has(id)) || members.length === old.length) return []
    const topic = {
      kind: 'joined groups',
      text: `An earlier roster of the assignment has a "${group}" with other members, so these students all share their uploads.`,
      fix: 'If they are two groups, give them different names in the rosters and the downloads, and grade again.',
      keep: 'If they are one group',
    }
    return members.map((student) => ask(topic, { student, grades: labs, facts: [group, members.length] }))
  })
}

/**
 * @param students the class's, whom the roster's rows are matched to
 * @param classRoster see {@link askAboutExcusal}
 */
export function askAboutExcusals(
  roster: Roster,
  students: readonly Student[],
  grades: readonly string[],
  classRoster?: string,
): Message[] {
  return [...matchRows(students, roster.students)].flatMap(([student, { id }]) =>
    (roster.excusals.get(id) ?? []).map((excusal) => askAboutExcusal(excusal, { student, grades }, classRoster)),
  )
}

/** Both rosters must have the class's students, in order. */
export function noteLostGroups(before: Roster, after: Roster): Message[] {
  const lost = before.students.filter(({ group }, i) => group !== '' && after.students[i]!.group === '')
  const names = lost.map((student) => {
    const others = after.students.filter(({ group }) => group === student.group).map(displayName)
    return `${displayName(student)} out of ${student.group}${others.length > 0 ? `, away from ${others.join(' and ')}` : ''}`
  })
  if (names.length === 0) return []
  return [note(`Its empty group cells take ${fullLine(names.join('; '))}. To keep a group, enter it here too.`)]
}

/** Compares an assignment's own export with the sheet that it gets, which has no `file` if it's the class's. */
export function noteOverruledColumns({ gradeColumns, sheet }: Roster, { chosen = [], file }: ImportSheet): Message[] {
  if (file === undefined && sheet!.marks.length > 0)
    return [
      note(
        `Using the grades in the class's roster instead, because this export lacks the column that the top "columns" names.`,
      ),
    ]
  return gradeColumns
    .filter(([grade, header]) => new Map(chosen).get(grade) !== header)
    .map(([grade, header]) => note(`Not using ${quote(header)} for ${grade}, because the top "columns" overrides it.`))
}
