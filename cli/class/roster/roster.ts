import { minIncidentSeed, parseIncidentSeed } from '../../../course/labs/incident-seed.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { note, type Message } from '../messages/message.ts'
import { cleanCell, isBlank, trailingNumber } from './cells.ts'
import { excusalFinder, type Excusal } from './excusals.ts'
import { meansNew } from './identity.ts'
import { importSheetOf, type ImportSheet } from './import-sheet.ts'
import type { ChosenColumns } from './named-columns.ts'
import { isGradebookExport } from './moodle-worksheet.ts'
import { nameKey } from './name-keys.ts'
import { detectFormat } from './platform-sheets.ts'
import { formatCount } from '../../shared/format.ts'
import { normalizeHeader, type RosterField } from './column-names.ts'
import { readTable, type Table, type TableRow } from './read-table.ts'
import {
  columnPairs,
  identityFields,
  isKnownColumn,
  parseColumnOverrides,
  mapColumns,
  type ColumnMap,
  type ColumnOptions,
} from './roster-columns.ts'
import { RosterTimes, type TimeOptions, type TimeProblem } from './roster-times.ts'
import { studentWithId, type Student } from './student.ts'
import { findExportedColumns, listUnreadColumns } from './unread-columns.ts'
import { asFlag, type SpellOption } from '../spell-option.ts'

export interface Roster {
  /** The students, in row order. */
  readonly students: readonly Student[]
  /** Staff and test accounts, which aren't graded. */
  readonly others: readonly Student[]
  /** Extra identifiers from unmapped columns that can match a submission to a student, keyed by student ID. */
  readonly aliases: ReadonlyMap<string, readonly string[]>
  /** Notes for the instructor about how the roster was interpreted. */
  readonly messages: readonly Message[]
  /** Names the filled columns that are neither a field's nor a platform's. They can only supply aliases. */
  readonly unreadColumns: readonly string[]
  /** By student ID. */
  readonly excusals: ReadonlyMap<string, readonly Excusal[]>
  /** The grade columns that the options name. */
  readonly gradeColumns: ChosenColumns
  /** The students whose deadline is a date that the instructor entered. */
  readonly typedDeadlines: readonly Student[]
  readonly timeProblems: readonly TimeProblem[]
  /**
   * Whether the timestamps without a time zone come from a platform, in which case we can't assume that they're in UTC.
   */
  readonly lacksZone: boolean
  /** Whether it would show an extension, so that a row without one means that the student has none. */
  readonly hasDeadlines?: boolean
  /** Whether any `group` cell is filled in, if only with a dash. */
  readonly hasGroups: boolean
  /** Set if the roster is a gradebook export that the platform can import again with our grades filled in. */
  readonly sheet: ImportSheet | undefined
}

export interface RosterOptions extends TimeOptions, ColumnOptions {
  /**
   * Maps fields to headers, as in `id=Matrikelnummer,group=Team`, and labs to grade columns, as in `03-gossip=Week 3`.
   */
  readonly columns?: string | undefined
  /** The encoding to use if the file isn't Unicode. Default: windows-1252. */
  readonly encoding?: string | undefined
  /** How messages name the file. Default: by its path. */
  readonly label?: string
}

export const rosterFormatHint = 'Use a CSV file with a header row such as "id,name,email,group,extension".'

export function adviseOnUnreadColumns({ aliases }: Roster, spell: SpellOption): string {
  const hasAliases = aliases.values().some(({ length }) => length > 0)
  const caveat = hasAliases ? 'Their values can only match the names of submissions. ' : ''
  return `${caveat}To read one as group, extension, or handed_in, use ${spell('columns', { group: '<its header>' })}.`
}

export function parseRoster(text: string, file: string, options: RosterOptions = {}): Roster {
  const mappedHeaders = columnPairs(options.columns ?? '').map(({ name }) => name)
  const table = readTable(text, file, (name) => isKnownColumn(name) || mappedHeaders.includes(name))
  if (table === undefined) {
    const { spell = asFlag } = options
    const [first = ''] = text.trim().split(/[\r\n]/, 1)
    throw new UsageError(
      first === ''
        ? `The roster ${file} is empty.`
        : `The roster ${file} has no "id" column. Its first line is "${first.slice(0, 200)}".`,
      `${rosterFormatHint} If your headers differ, map them, as in ${spell('columns', { id: 'Student No' })}.`,
    )
  }
  return new RosterParser(table, file, options).roster()
}

/**
 * Gradebook exports contain rows that aren't students, such as totals, maximum points, and the platform's test account.
 */
const summaryLabels = '(?:(?:class|overall|grand) )?(?:total|average|mean|median|sum)|count|summe|gesamt|durchschnitt'
const summaryRow = new RegExp(`^(?:points(?: possible)?|max(?:imum)? points|date|${summaryLabels})\\s*:?$`, 'i')
const staffRole =
  /^(?:teacher|(?:head )?ta|instructor|reader|grader|manager|(?:non-)?editing teacher|teaching assistant)\b/i

interface StudentRow {
  readonly row: TableRow
  readonly student: Student
}

class RosterParser {
  readonly #file: string
  readonly #table: Table
  readonly #columns: ColumnMap
  readonly #times: RosterTimes
  readonly #labColumns: ChosenColumns
  readonly #otherGrades: readonly string[]
  /** The index of the column with the platform's numeric user IDs. */
  readonly #platformIdColumn: number | undefined
  /** The first spelling of each group's name, keyed by its normalized form. */
  readonly #groups = new Map<string, string>()
  readonly #skippedRows: string[] = []
  /** Staff and test accounts. */
  readonly #staffRows: TableRow[] = []

  constructor(table: Table, file: string, options: RosterOptions) {
    this.#file = file
    this.#table = table
    const { meanings, labs: labColumns } = parseColumnOverrides(options.columns ?? '', table.header, file, options)
    this.#columns = mapColumns(table.header, file, meanings, options.spell ?? asFlag)
    this.#labColumns = labColumns
    this.#otherGrades = [...(options.otherGrades?.values() ?? [])]
    this.#platformIdColumn = detectFormat(table.header)?.findIdColumn?.(table.header)
    this.#times = new RosterTimes(table, file, this.#columns, meanings, options)
  }

  roster(): Roster {
    const rows = this.#table.rows.filter((row) => this.#isStudent(row))
    if (rows.length === 0) throw new UsageError(`The roster ${this.#file} has no students.`, rosterFormatHint)
    const identity = this.#identityOf(rows)
    const found = new Map<string, StudentRow>()
    for (const row of rows) {
      const student = this.#studentIn(row, identity)
      const before = found.get(student.id)
      found.set(student.id, before === undefined ? { row, student } : this.#joinResponses(before, { row, student }))
    }
    const usesOurTimeColumn = this.#table.header.some((name) => normalizeHeader(name) === 'handed in')
    const students = [...found.values()].map(({ student }) => student)
    const rowsById = new Map([...found].map(([id, { row }]) => [id, row]))
    this.#times.checkColumns(rowsById, rows)
    const { withoutZone, problems: timeProblems } = this.#times
    const mapped = new Set([...this.#columns.values()].flat())
    const sheet = importSheetOf(this.#table, rowsById, this.#labColumns, this.#otherGrades)
    const gradeColumns = sheet?.marks.map(({ name }) => this.#table.header.indexOf(name)) ?? []
    const timed = (['handed_in', 'due', 'status'] as const).flatMap((field) => this.#columns.get(field) ?? [])
    const findExcusal = excusalFinder(this.#table, [...gradeColumns, ...mapped.difference(new Set(timed))], timed)
    return {
      students,
      excusals: new Map(Array.from(rowsById, ([id, row]) => [id, findExcusal(row)])),
      others: this.#staffRows.map((row) => this.#personIn(row, `line ${row.line}`)),
      aliases: findAliases(rowsById, (column) => !mapped.has(column)),
      messages: this.#listNotes(rows.length - students.length).map((text) => note(text)),
      unreadColumns: listUnreadColumns(this.#table, [...mapped, ...gradeColumns], rows),
      gradeColumns: this.#labColumns,
      typedDeadlines: students.filter((student) => this.#times.hasTypedDeadline(student, rowsById.get(student.id)!)),
      timeProblems,
      lacksZone: !usesOurTimeColumn && students.some(({ handedIn }) => handedIn !== undefined) && withoutZone > 0,
      hasDeadlines: this.#times.hasDeadlines,
      hasGroups: rows.some((row) => this.#cell(row, 'group') !== ''),
      sheet,
    }
  }

  #studentIn(row: TableRow, identity: RosterField): Student {
    const at = `${this.#file}, line ${row.line}`
    const id = this.#cell(row, identity)
    if (id === '') throw new UsageError(`${at}: the student ID is empty.`, 'Give every student a unique ID.')
    if (/^\d[.,]\d+E\+\d+$/i.test(id)) {
      throw new UsageError(
        `${at}: a spreadsheet app converted the ID to "${id}", so its last digits are lost.`,
        'Use the original export from your platform, without saving it in a spreadsheet app first.',
      )
    }
    const group = this.#cells(row, 'group').find((cell) => !isBlank(cell)) ?? ''
    const key = group.normalize('NFKC').toLowerCase().replace(/\.$/, '')
    const soloMark = group === '' ? this.#cell(row, 'group') : ''
    const answer = this.#cell(row, 'formerly')
    const formerly = answer.replace(/\s+confirmed$/i, '')
    const seeds = this.#cell(row, 'seed')
    return {
      ...this.#personIn(row, id),
      ...((meansNew(formerly) || !isBlank(formerly)) && { formerly }),
      ...(formerly !== answer && { isConfirmed: true }),
      group: this.#groups.getOrInsert(key, group),
      ...(soloMark !== '' && { soloMark }),
      submission: this.#cell(row, 'submission'),
      ...(!isBlank(seeds) && { seeds: parseSeeds(seeds, at) }),
      ...this.#times.read(row, id),
    }
  }

  #personIn(row: TableRow, id: string): Student {
    const also = identityFields
      .flatMap((meaning) => this.#cells(row, meaning))
      .filter((each) => each !== '' && each !== id)
    return {
      ...studentWithId(id),
      name: this.#nameOf(row),
      email: this.#cell(row, 'email'),
      ...(also.length === 0 ? {} : { also: [...new Set(also)] }),
      // Moodle writes "Participant 5176644" or a translation of it.
      ...(this.#platformIdColumn === undefined ? {} : trailingNumber(cleanCell(row.cells[this.#platformIdColumn]!))),
    }
  }

  /**
   * A student who submits a form twice has two rows, and the later one counts. Throws if the rows are different people or
   * we can't tell which is newer.
   */
  #joinResponses(before: StudentRow, { row, student }: StudentRow): StudentRow {
    const { id, name, handedIn } = student
    if (handedIn !== undefined && before.student.handedIn !== undefined && name === before.student.name) {
      const later = handedIn > before.student.handedIn ? { row, student } : before
      const firstResponseAt = Math.min(handedIn, before.student.timeCell!.firstResponseAt ?? before.student.handedIn)
      return { ...later, student: { ...later.student, timeCell: { ...later.student.timeCell!, firstResponseAt } } }
    }
    const unreadable = this.#times.problems.find((each) => each.student === id && each.about === 'submission time')
    if (unreadable !== undefined && name === before.student.name) throw unreadable.failure
    throw new UsageError(
      `${this.#file}, line ${row.line}: duplicate ID "${id}" (first used on line ${before.row.line}).`,
      'Remove one of the two rows.',
    )
  }

  /** Uses the "id" column if there is one, or else the first identity field that every student has. */
  #identityOf(rows: readonly TableRow[]): RosterField {
    const available = identityFields.filter((meaning) => this.#columns.has(meaning))
    if (available[0] === 'id') return 'id'
    return available.find((meaning) => rows.every((row) => this.#cell(row, meaning) !== '')) ?? available[0]!
  }

  #isStudent(row: TableRow): boolean {
    const identifiers = identityFields.flatMap((meaning) => this.#cells(row, meaning)).filter((cell) => cell !== '')
    const first = row.cells.map(cleanCell).find((cell) => cell !== '') ?? ''
    const name = this.#nameOf(row)
    const isTest = name === 'Test Student' && isExport(this.#table)
    const isSummary =
      [first, name].some((text) => summaryRow.test(text)) && identifiers.every((cell) => summaryRow.test(cell))
    const isStaff = staffRole.test(this.#cell(row, 'role'))
    if (!isTest && !isSummary && (identifiers.length > 0 || name !== '') && !isStaff) return true
    if (isTest || isStaff) this.#staffRows.push(row)
    const shown = summaryRow.test(name) ? name : first
    if (/^points possible$/i.test(shown)) return false // Every Canvas export has this row, so it isn't worth reporting.
    this.#skippedRows.push(`"${shown.slice(0, 40)}" (line ${row.line})`)
    return false
  }

  #listNotes(duplicateRows: number): string[] {
    const notes: string[] = []
    const duplicates = formatCount(duplicateRows, 'duplicate rows')
    if (duplicateRows > 0) notes.push(`The roster has ${duplicates}. Using each student's latest submission time.`)
    if (this.#skippedRows.length > 0)
      notes.push(`Ignoring roster rows that aren't students: ${this.#skippedRows.join(', ')}.`)
    if (isGradebookExport(this.#table))
      notes.push(
        "This is an export of Moodle's gradebook. To count your edits there and get files to upload, give each assignment its grading worksheet as its roster.",
      )
    return notes
  }

  #cells(row: TableRow, meaning: RosterField): string[] {
    return (this.#columns.get(meaning) ?? []).map((i) => cleanCell(row.cells[i]!))
  }

  /** If several columns map to the field, returns the first non-empty cell. */
  #cell(row: TableRow, meaning: RosterField): string {
    return this.#cells(row, meaning).find((cell) => cell !== '') ?? ''
  }

  /**
   * Turns `Ash, Ann` into `Ann Ash`, unless it's a display name. If there's a first name column but no last name column,
   * "Name" holds the last name.
   */
  #nameOf(row: TableRow): string {
    const first = this.#cell(row, 'first')
    const last = this.#cell(row, 'last')
    const name = this.#cell(row, 'name')
    const isLast = this.#columns.has('first') && !this.#columns.has('last')
    const isDisplayName =
      normalizeHeader(this.#table.header[this.#columns.get('name')?.[0] ?? -1] ?? '') === 'display name'
    if (name !== '' && isDisplayName) return name
    if (name !== '' && !isLast) return name.replace(/^([^,]+), ([^,]+)$/, '$2 $1')
    return [first, isLast ? name : last].filter((part) => part !== '').join(' ')
  }
}

function isExport(table: Table): boolean {
  return detectFormat(table.header) !== undefined || findExportedColumns(table).length > 0
}

function parseSeeds(cell: string, at: string): number[] {
  if (cell.toLowerCase() === 'any') return []
  const seeds = cell.split(/\s+/).map(parseIncidentSeed)
  if (seeds.every((seed) => seed !== undefined)) return seeds
  throw new UsageError(
    `${at}: invalid seed "${safeLine(cell, 60)}".`,
    `Use a whole number from ${minIncidentSeed} up, several separated by spaces, or "any". Leave the cell empty to assign a seed by ID.`,
  )
}

/** Longer cells are probably free text, which could contain any name. */
const maxAliasLength = 80

/**
 * Finds extra identifiers for each student in the roster's unmapped columns, such as a login, a student number, or an
 * answer on a form. Dates, points, and values that several students share are ignored.
 */
export function findAliases(
  rows: ReadonlyMap<string, TableRow>,
  isUnmapped: (column: number) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const counts = new Map<string, number>()
  const all = [...rows].map(([id, { cells }]) => {
    const candidates = cells.flatMap((cell, i) => (isUnmapped(i) && looksLikeIdentifier(cell) ? [cleanCell(cell)] : []))
    for (const key of new Set(candidates.map(nameKey))) counts.set(key, (counts.get(key) ?? 0) + 1)
    return [id, candidates] as const
  })
  return new Map(all.map(([id, candidates]) => [id, candidates.filter((alias) => counts.get(nameKey(alias)) === 1)]))
}

function looksLikeIdentifier(cell: string): boolean {
  const isDate = /\d{1,4}[-/.]\d{1,2}[-/.]\d/.test(cell) || /\d:\d\d/.test(cell)
  return cell.length <= maxAliasLength && !isDate && (/\p{L}.*\p{L}/u.test(cell) ? cell.length > 3 : /\d{5}/.test(cell))
}
