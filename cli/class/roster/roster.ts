import { WrongUse } from '../../shared/failure.ts'
import { importSheetOf, type ImportSheet } from './import-sheet.ts'
import { platformNumbers } from './platform-sheets.ts'
import { formatCount } from '../../shared/format.ts'
import { numberIn, unwrapped } from './cells.ts'
import { cluesIn } from './clues.ts'
import { namesOf, plainName, type Meaning } from './column-names.ts'
import { readTable, type Table, type TableRow } from './read-table.ts'
import { columnPairs, identities, isKnownColumn, readChoice, readColumns, type Columns } from './roster-columns.ts'
import { RosterTimes, type TimeOptions, type TimeProblem } from './roster-times.ts'
import type { Student } from './student.ts'

export interface Roster {
  /** In the order of its rows. */
  readonly students: readonly Student[]
  /** Teachers and test accounts that it has as well. They get no marks. */
  readonly others: readonly Student[]
  /** By the ids of students: what else it says of them alone, by which their work may be found. */
  readonly clues: ReadonlyMap<string, readonly string[]>
  /** What an instructor should know of how it was read, as sentences. */
  readonly remarks: readonly string[]
  readonly timeProblems: readonly TimeProblem[]
  /** The number of times that were read as UTC because neither they nor the options specify a zone. */
  readonly withoutZone: number
  /** They are a platform's: nobody has chosen to write them like that. */
  readonly lacksZone: boolean
  /** Where the platform takes marks in the form of its roster. */
  readonly sheet: ImportSheet | undefined
}

export interface RosterOptions extends TimeOptions {
  /** What columns mean: `id=Matrikelnummer,group=Team`, and which take the marks of a lab: `03-gossip=Week 3`. */
  readonly columns?: string | undefined
  /** The ids of all labs of the course. Default: none. */
  readonly labs?: readonly string[]
  /** Of a file that does not tell it. Default: windows-1252. */
  readonly encoding?: string | undefined
}

export const rosterExample = 'A roster is a CSV file that begins with a line such as: id,name,email,group,extension'

export function parseRoster(text: string, file: string, options: RosterOptions = {}): Roster {
  const said = columnPairs(options.columns ?? '').map(({ name }) => name)
  const table = readTable(text, file, (name) => isKnownColumn(name) || said.includes(name))
  if (table === undefined) {
    const [first = ''] = text.trim().split(/[\r\n]/, 1)
    throw new WrongUse(
      first === ''
        ? `The roster ${file} is empty.`
        : `The roster ${file} has no column "id": its first line is "${first.slice(0, 200)}".`,
      `${rosterExample}. For other column names, use --columns "id=Student No"`,
    )
  }
  return new RosterReading(table, file, options).roster()
}

/** A sheet has rows that are nobody: sums, points that are possible, the platform's own test account. */
const sums = '(?:(?:class|overall|grand) )?(?:total|average|mean|median|sum)|count|summe|gesamt|durchschnitt'
const noStudent = new RegExp(`^(?:points(?: possible)?|max(?:imum)? points|date|${sums})\\s*:?$`, 'i')
const staff =
  /^(?:teacher|(?:head )?ta|instructor|reader|grader|manager|(?:non-)?editing teacher|teaching assistant)\b/i

class RosterReading {
  readonly #file: string
  readonly #table: Table
  readonly #columns: Columns
  readonly #times: RosterTimes
  readonly #forLabs: readonly (readonly [lab: string, column: string])[]
  /** Where the platform's own numbers for students are. */
  readonly #numbers: number | undefined
  /** As they are written first, by a key that leaves out what does not tell groups apart. */
  readonly #groups = new Map<string, string>()
  readonly #leftOut: string[] = []
  /** Teachers and test accounts. */
  readonly #others: TableRow[] = []
  /** Rows of students who are there already. */
  #answers = 0

  constructor(table: Table, file: string, { columns = '', labs = [], ...timeOptions }: RosterOptions) {
    this.#file = file
    this.#table = table
    const { meanings, labs: forLabs } = readChoice(columns, table.header, file, labs)
    this.#columns = readColumns(table.header, file, meanings)
    this.#forLabs = forLabs
    this.#numbers = platformNumbers(table.header)
    this.#times = new RosterTimes(table, file, this.#columns, meanings, timeOptions)
  }

  roster(): Roster {
    const rows = this.#table.rows.filter((row) => this.#isStudent(row))
    if (rows.length === 0) throw new WrongUse(`The roster ${this.#file} has no students.`, rosterExample)
    const identity = this.#identityOf(rows)
    const found = new Map<string, { readonly row: TableRow; readonly student: Student }>()
    for (const row of rows) {
      const student = this.#studentIn(row, identity)
      const before = found.get(student.id)
      if (before === undefined || this.#isLaterAnswer(before, { row, student })) found.set(student.id, { row, student })
    }
    const isOwn = this.#table.header.some((name) => plainName(name) === 'handed in')
    const students = [...found.values()].map(({ student }) => student)
    const timeRemarks = this.#times.checkColumns(rows)
    const { withoutZone, problems: timeProblems } = this.#times
    const rowsById = new Map([...found].map(([id, { row }]) => [id, row]))
    const read = new Set([...this.#columns.values()].flat())
    return {
      students,
      others: this.#others.map((row) => this.#personIn(row, `line ${row.line}`)),
      clues: cluesIn(rowsById, (column) => !read.has(column)),
      remarks: [...this.#remarks(), ...timeRemarks],
      timeProblems,
      withoutZone,
      lacksZone: !isOwn && students.some(({ handedIn }) => handedIn !== undefined) && withoutZone > 0,
      sheet: importSheetOf(this.#table, rowsById, this.#forLabs),
    }
  }

  #studentIn(row: TableRow, identity: Meaning): Student {
    const at = `${this.#file}, line ${row.line}`
    const id = this.#cell(row, identity)
    if (id === '') throw new WrongUse(`${at}: the id is empty.`, 'Every student needs their own id.')
    if (/^\d[.,]\d+E\+\d+$/i.test(id)) {
      throw new WrongUse(
        `${at}: a spreadsheet has turned a long id into "${id}", and its last digits are lost.`,
        'Use the file from your platform, and do not save it in a spreadsheet first.',
      )
    }
    const group = this.#cell(row, 'group')
    const key = group.normalize('NFKC').toLowerCase().replace(/\.$/, '')
    if (!this.#groups.has(key)) this.#groups.set(key, group)
    return {
      ...this.#personIn(row, id),
      group: this.#groups.get(key)!,
      submission: this.#cell(row, 'submission'),
      ...this.#times.read(row, id),
    }
  }

  #personIn(row: TableRow, id: string): Student {
    const also = identities.flatMap((meaning) => this.#cells(row, meaning)).filter((each) => each !== '' && each !== id)
    return {
      id,
      name: this.#nameOf(row),
      email: this.#cell(row, 'email'),
      group: '',
      submission: '',
      ...(also.length === 0 ? {} : { also: [...new Set(also)] }),
      // Moodle writes Participant 5176644, in its own language.
      ...(this.#numbers === undefined ? {} : numberIn(unwrapped(row.cells[this.#numbers]!))),
    }
  }

  /** Who hands in by a form twice has two rows. Throws where two rows are two people, or nothing says which is newer. */
  #isLaterAnswer(
    before: { readonly row: TableRow; readonly student: Student },
    { row, student }: { readonly row: TableRow; readonly student: Student },
  ): boolean {
    const { id, name, handedIn } = student
    if (handedIn !== undefined && before.student.handedIn !== undefined && name === before.student.name) {
      this.#answers++
      return handedIn > before.student.handedIn
    }
    const unreadable = this.#times.problems.find((each) => each.student === id && each.about === 'submission time')
    if (unreadable !== undefined && name === before.student.name) throw unreadable.failure
    throw new WrongUse(
      `${this.#file}, line ${row.line}: the id "${id}" is already in line ${before.row.line}.`,
      'Remove one of the two.',
    )
  }

  /** The first column of identities that every student has; a column "id" is always it. */
  #identityOf(rows: readonly TableRow[]): Meaning {
    const there = identities.filter((meaning) => this.#columns.has(meaning))
    if (there[0] === 'id') return 'id'
    return there.find((meaning) => rows.every((row) => this.#cell(row, meaning) !== '')) ?? there[0]!
  }

  #isStudent(row: TableRow): boolean {
    const own = identities.flatMap((meaning) => this.#cells(row, meaning)).filter((cell) => cell !== '')
    const first = row.cells.map(unwrapped).find((cell) => cell !== '') ?? ''
    const name = this.#nameOf(row)
    const isTest = name === 'Test Student'
    const isSum = [first, name].some((text) => noStudent.test(text)) && own.every((cell) => noStudent.test(cell))
    const isStaff = staff.test(this.#cell(row, 'role'))
    if (!isTest && !isSum && (own.length > 0 || name !== '') && !isStaff) return true
    if (isTest || isStaff) this.#others.push(row)
    const shown = noStudent.test(name) ? name : first
    if (/^points possible$/i.test(shown)) return false // Canvas always has it.
    this.#leftOut.push(`"${shown.slice(0, 40)}" (line ${row.line})`)
    return false
  }

  #remarks(): string[] {
    const read = new Set([...this.#columns.values()].flat())
    const groups = new RegExp(` (?:group|${namesOf('groups').join('|')}) `)
    const unreadGroups = this.#columns.has('group')
      ? []
      : this.#table.header.filter((name, i) => !read.has(i) && groups.test(` ${plainName(name)} `)).slice(0, 1)
    return [
      ...(this.#answers === 0
        ? []
        : [`${formatCount(this.#answers, 'rows')} of the roster repeat a student: the latest time counts.`]),
      ...(this.#leftOut.length === 0 ? [] : [`Rows of the roster that are not students: ${this.#leftOut.join(', ')}.`]),
      ...unreadGroups.map(
        (name) =>
          `The column "${name}" is not read. If one submission counts for the whole group, use --columns "group=${name}"`,
      ),
    ]
  }

  #cells(row: TableRow, meaning: Meaning): string[] {
    return (this.#columns.get(meaning) ?? []).map((i) => unwrapped(row.cells[i]!))
  }

  /** Of several columns of one meaning, the first that is not empty. */
  #cell(row: TableRow, meaning: Meaning): string {
    return this.#cells(row, meaning).find((cell) => cell !== '') ?? ''
  }

  /** `Ash, Ann` is Ann Ash; beside a first name alone, a column "Name" has the last one. */
  #nameOf(row: TableRow): string {
    const [first, last, name] = [this.#cell(row, 'first'), this.#cell(row, 'last'), this.#cell(row, 'name')]
    const isLast = this.#columns.has('first') && !this.#columns.has('last')
    if (name !== '' && !isLast) return name.replace(/^([^,]+), ([^,]+)$/, '$2 $1')
    return [first, isLast ? name : last].filter((part) => part !== '').join(' ')
  }
}
