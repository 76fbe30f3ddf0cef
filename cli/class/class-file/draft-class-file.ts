/** Writes the text of a commented class file. */
import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Temporal } from 'temporal-polyfill'
import { stringify } from 'yaml'
import { revisionsOf } from '../../grading/lab/revisions.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import { findFreeName } from '../exam/frozen-sheets.ts'
import { studentDeadline, listStudents, type Student } from '../roster/student.ts'
import { dayMs } from '../roster/timestamps.ts'
import { formatLateRule } from '../grades/late-rule.ts'
import {
  labAssignments,
  nameAfterLabs,
  type Assignment,
  type LabAssignment,
  type StoredTerm,
} from '../term/assignment.ts'
import { formatDeadline, formatTime } from '../term/format-time.ts'
import type { TermRules } from '../term/term-rules.ts'
import { findMax } from '../term/weigh-grades.ts'

export interface Draft {
  readonly text: string
  /** A roster to save along with the class file. */
  readonly roster?: { readonly path: string; readonly text: string }
}

const header = `# To grade this class, run this in Peerlab's directory: npx peerlab class grade <path of this file>
# Paths start at this file's directory. Keep it private, and see docs/class.md for the rules.

# Your platform's export, or a CSV file with the columns id,name,email.`

const examples = (now: number): string => `
  # week-4:
  #   labs: [04-partitions]
  #   due: ${dateIn(28, now)} 18:00
  #   submissions: [downloads/week-4.zip, downloads/week-4-late.zip] # The best version counts.
  #   roster: [downloads/week-4.csv, downloads/week-4-late.csv] # Moodle's worksheets, or id,handed_in
  #   groups: { red: [s1001, s1002] }
  #   extensions: { s1042: 2 days, red: ${dateIn(30, now)} }
  #   excused: [s1077] # Left out of this student's weighted grade
  #   weight: 25

  # Peerlab prints a sheet about each student's own code, and grades the answers.
  # Once everyone has sat it, add "released: true" to show students which answers were wrong.
  # midterm: { exam: [03-gossip, 04-partitions], answers: midterm.csv, weight: 40 }

  # Grades that you give yourself, in a CSV file with the columns id,grade.
  # talk: { grades: talks.csv, outOf: 20, weight: 10 }
`

/** @param now in ms since 1970 */
export function blankDraft(now = Date.now()): Draft {
  const text = `${header}
roster: roster.csv
# On Moodle, the grading worksheet of the assignment that takes the term grade. It can be the roster too.
# termRoster: downloads/term.csv
# The key from "class new". Hidden tests and exams need it.
key: ~/peerlab.key
# The zone of the deadlines, and of submission times that don't name one.
timeZone: ${Temporal.Now.timeZoneId()}
# Each started day costs this share of the points earned. Remove the line for no penalty.
late: { rate: 10%/day, max: 50% }
# Or give each student free late days for the term, which go where they help the most.
# late: { rate: 10%/day, max: 50%, freeDays: 3 }

# Leave out each student's worst lab assignment, or the worst of the assignments that you name.
# dropLowest: 1
# dropLowest: { count: 1, of: [week-3, week-4] }

# The lowest grade that earns each letter. A+, 1.3, and Pass work too.
# letters: { A: 90, B: 80, C: 70, D: 60, F: 0 }

# An assignment counts once its file exists. The weights don't have to add up to 100.
assignments:
  week-3:
    labs: [03-gossip]
    due: ${dateIn(21, now)} # The end of that day
    submissions: downloads/week-3.zip
    # roster: downloads/week-3.csv # The submission times: Moodle's worksheet, or id,handed_in
    weight: 25
${examples(now)}`
  return { text }
}

/**
 * Describes a graded class so that the file gives the same grades. It lists no downloads, because the rosters with
 * their submission times may have been overwritten, whereas the results have both the work and its times.
 *
 * @param results an absolute path, like the class file's `directory`
 */
export function draftFromResults({ settings, assignments }: StoredTerm, results: string, directory: string): Draft {
  const showPath = (path: string): string => toYaml(relative(directory, path).replaceAll('\\', '/') || '.')
  const { timeZone = 'UTC', savedOptions, gradedWith, late, rules, extraLabs = [] } = settings
  const rosterName = findFreeName('roster', (name) => !existsSync(join(directory, `${name}.csv`)))
  const roster = { path: join(directory, `${rosterName}.csv`), text: rosterCsv(listStudents(settings)) }
  const keyPath = savedOptions?.key ? showPath(savedOptions.key) : '~/peerlab.key'
  const lines = [
    header,
    `roster: ${showPath(roster.path)}`,
    gradedWith.key === null
      ? '# key: ~/peerlab.key # Exams need one. Adding it regrades all the work with hidden tests.'
      : `key: ${keyPath} # It must be key ${gradedWith.key}, or grades can change.`,
    `out: ${showPath(results)}`,
    `timeZone: ${toYaml(timeZone)}`,
    ...(savedOptions?.dateOrder === undefined ? [] : [`dateOrder: ${savedOptions.dateOrder}`]),
    ...(late === null ? [] : [`late: ${toYaml(formatLateRule(late))}`]),
    ...(rules === undefined ? [] : ruleLines(rules, assignments)),
    '# The revisions of the labs that this class was given.',
    `revisions: ${toYaml(revisionsOf(settings))}`,
    '',
    '# The results already have the work for these assignments, so list only new downloads under "submissions".',
    'assignments:',
    ...assignments
      .flatMap((each) => splitExtraLabs(each, extraLabs))
      .flatMap((each) => assignmentLines(each, timeZone)),
    examples(Date.now()),
  ]
  return { text: lines.join('\n'), roster }
}

/** Only a class file has rules, and its late penalties are stored with its assignments. */
function ruleLines({ freeDays, dropLowest, letters }: TermRules, assignments: readonly Assignment[]): string[] {
  const labNames = labAssignments({ assignments }).map(({ name }) => name)
  const sets = dropLowest.map((rule) => (isDeepStrictEqual(rule.of, labNames) ? rule.count : rule))
  const hasPenalty = labAssignments({ assignments }).some(({ settings }) => settings.late !== null)
  return [
    ...(freeDays > 0 && hasPenalty ? [`late: ${toYaml({ freeDays })}`] : []),
    ...(sets.length === 0 ? [] : [`dropLowest: ${toYaml(sets)}`]),
    ...(letters.length === 0 ? [] : [`letters: ${toYaml(new Map(letters.map(({ letter, from }) => [letter, from])))}`]),
  ]
}

/** In a class file, a lab that doesn't count is an assignment without weight. */
function splitExtraLabs(assignment: Assignment, extraLabs: readonly string[]): Assignment[] {
  const extra = assignment.labs.filter((lab) => extraLabs.includes(lab))
  if (extra.length === 0) return [assignment]
  const counted = assignment.labs.filter((lab) => !extra.includes(lab))
  return [
    { ...assignment, name: nameAfterLabs(counted), labs: counted },
    { ...assignment, name: nameAfterLabs(extra), labs: extra, weight: 0 },
  ].filter(({ labs }) => labs.length > 0)
}

function assignmentLines(assignment: Assignment, zone: string): string[] {
  const { name, kind, labs, excused = [], weight = findMax(assignment) } = assignment
  const fields = {
    ...(kind === 'labs' && labFields(assignment, zone)),
    ...(kind === 'exam' && { exam: labs, answers: `${name}.csv` }),
    ...(kind === 'imported' && { grades: `${name}.csv`, outOf: assignment.max }),
    ...(excused.length > 0 && { excused }),
    weight,
  }
  const key = name.length > 60 ? `${labs[0]} to ${labs.at(-1)}` : name
  return [`  ${toYaml(key)}:`, ...Object.entries(fields).map(([field, value]) => `    ${field}: ${toYaml(value)}`)]
}

function labFields({ labs, settings }: LabAssignment, zone: string): object {
  const students = settings.roster ?? []
  // A roster's own due dates can come before the class's, but the file only has extensions, so we start at the earliest.
  const deadlines = [{}, ...students].flatMap((student) => studentDeadline(student, settings.due, zone) ?? [])
  const due = deadlines.length === 0 ? null : Math.min(...deadlines)
  const extensions = students
    .filter((student) => studentDeadline(student, settings.due ?? due, zone) !== due)
    .map((student) => [student.id, formatDeadline(studentDeadline(student, settings.due ?? due, zone)!, zone)])
  const groups = [...Map.groupBy(students, ({ group }) => group)]
    .filter(([group]) => group !== '')
    .map(([group, members]) => [group, members.map(({ id }) => id)])
  return {
    labs: settings.labs.length > 0 ? settings.labs : labs,
    ...(due !== null && { due: formatDeadline(due, zone) }),
    late: settings.late === null || due === null ? 'none' : formatLateRule(settings.late),
    ...(extensions.length > 0 && { extensions: Object.fromEntries(extensions) as object }),
    groups: Object.fromEntries(groups) as object,
    ...(settings.anyway === true && { anyway: true }),
  }
}

function dateIn(days: number, now: number): string {
  return formatTime(now + days * dayMs).split(' ')[0]!
}

function rosterCsv(students: readonly Student[]): string {
  const rows = students.map(({ id, name, email, group, also }) => [
    id,
    name,
    email,
    group,
    also?.find((each) => each !== email),
  ])
  return csvRows([['id', 'name', 'email', 'group', 'login'], ...rows])
}

function toYaml(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0, blockQuote: false }).trim()
}
