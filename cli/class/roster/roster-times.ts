import { UsageError, type CliError, inputRequiredError } from '../../shared/failure.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { cleanCell, isBlank as isBlankCell } from './cells.ts'
import { headersFor, isInstructorsColumn, normalizeHeader } from './column-names.ts'
import {
  dayMs,
  inferDayOrder,
  hasOffset,
  interpretDate,
  isSameMinute,
  parseTimestamp,
  type DateOptions,
} from './timestamps.ts'
import { extensionIn, isKnownStatus, lateNoteIn, statusIn, worksheetOf, type Worksheet } from './moodle-worksheet.ts'
import { distanceFromStatus, maxZoneGapMs, zoneAdvice } from './moodle-times.ts'
import { normalize, parseDate } from './parse-date.ts'
import type { Table, TableRow } from './read-table.ts'
import type { ColumnOverrides, ColumnMap } from './roster-columns.ts'
import { type Student, studentDeadline } from './student.ts'
import { asFlag, type SpellOption } from '../spell-option.ts'

/** A time, deadline, or status that we couldn't interpret. It stops the run only if a grade depends on it. */
export interface TimeProblem {
  readonly about: 'submission time' | 'deadline' | 'status' | 'column' | 'zone'
  /** The affected student's ID. Absent if the problem affects a whole column or is only a warning. */
  readonly student?: string
  /** Set if the problem is a column that we don't read. It says whether that seems to have extra days or dates. */
  readonly suspected?: 'days' | 'dates'
  /** The possible timestamps for an ambiguous time, if we know them. */
  readonly candidates?: readonly number[] | undefined
  readonly failure: CliError
}

export interface TimeOptions extends DateOptions {
  /** The class's deadline in ms since 1970, if there is one. */
  readonly due?: number | null
}

type Times = Pick<Student, 'extension' | 'handedIn' | 'timeCell' | 'status'>

/** Reads the submission times, deadlines, and statuses in a roster, and records everything that it can't interpret. */
export class RosterTimes {
  readonly problems: TimeProblem[] = []
  /** The number of timestamps that were read as UTC because no time zone was given in the cell or in the options. */
  withoutZone = 0
  readonly #table: Table
  readonly #file: string
  readonly #chosen: ColumnOverrides['meanings']
  readonly #columns: ColumnMap
  readonly #worksheet: Worksheet | undefined
  readonly #options: DateOptions
  readonly #due: number | null
  readonly #spell: SpellOption

  constructor(
    table: Table,
    file: string,
    columns: ColumnMap,
    chosen: ColumnOverrides['meanings'],
    { zone, order, due = null, spell = asFlag }: TimeOptions,
  ) {
    this.#table = table
    this.#file = file
    this.#chosen = chosen
    this.#due = due
    this.#spell = spell
    this.#worksheet = worksheetOf(table)
    const all = new Map(columns)
    for (const meaning of ['status', 'due'] as const) {
      const column = this.#worksheet?.[meaning]
      if (column !== undefined && !chosen.has(meaning)) all.set(meaning, [column])
    }
    // An extension overrides Moodle's due date, even if the instructor maps the due date column to "extension".
    if (all.has('due') && all.get('due')![0] === chosen.get('extension')) all.delete('extension')
    this.#columns = all
    const dates = table.rows.flatMap((row) =>
      (['extension', 'due', 'handed_in'] as const).map((each) => this.#cell(row, each)),
    )
    const inferred = inferDayOrder(dates) ?? inferDayOrder(table.rows.flatMap(({ cells }) => cells))
    this.#options = { order: order ?? inferred, zone, spell }
  }

  get hasDeadlines(): boolean {
    return this.#worksheet !== undefined || this.#columns.has('extension') || this.#columns.has('due')
  }

  /** Throws if the instructor's own `extension` cell is invalid. All other problems go into {@link problems}. */
  read(row: TableRow, id: string): Times {
    const extension = this.#extensionOf(row, id)
    const text = this.#cell(row, 'handed_in')
    const handedIn = this.#timestamp(text, row, id, 'submission time')
    const column = this.#columns.get('handed_in')?.find((i) => cleanCell(row.cells[i]!) === text) ?? 0
    const isOverride = (i: number): boolean => normalizeHeader(this.#table.header[i]!) === 'handed in'
    const isExported = this.#worksheet !== undefined && !isOverride(column)
    const hasBlankOverride = isExported && this.#columns.get('handed_in')?.some(isOverride)
    const timeCell = { text, isExported, ...(hasBlankOverride && { hasBlankOverride }) }
    const isEmptyCell = this.#columns.has('handed_in') && isBlank(text) && this.#worksheet === undefined
    const status = this.#statusOf(row, id)
    return {
      ...(extension === undefined ? {} : { extension }),
      ...(handedIn === undefined ? {} : { handedIn, timeCell }),
      ...(isEmptyCell && { timeCell: { text: '', isExported } }),
      ...(status === undefined ? {} : { status }),
    }
  }

  hasTypedDeadline({ extension }: Student, row: TableRow): boolean {
    const isTyped = this.#worksheet === undefined || !isBlank(this.#cell(row, 'extension'))
    return isTyped && extension !== undefined && 'until' in extension
  }

  /** Looks for problems that only show up across a whole column. */
  checkColumns(rowsById: ReadonlyMap<string, TableRow>, rows: readonly TableRow[]): void {
    this.#checkDueDates(rows)
    this.#checkZone(rowsById)
    const mapped = [...this.#columns.values()].flat()
    for (const [column, name] of this.#table.header.entries()) {
      if (mapped.includes(column)) continue
      const cells = rows.map((row) => cleanCell(row.cells[column]!)).filter((cell) => !isBlank(cell))
      const meaning = this.#guessField(column, cells)
      if (meaning !== undefined && !this.#chosen.has(meaning)) {
        const description = meaning === 'handed_in' ? 'submission times' : 'deadlines'
        const failure = inputRequiredError(
          `The column "${safeLine(name)}" in ${this.#file} may contain ${description}, such as "${safeLine(cells[0]!)}", but Peerlab isn't reading it.`,
          `Name the column with the ${description}, as in ${this.#choose(meaning, name)}, or use ${this.#choose(meaning, '')} if there is none.`,
        )
        this.problems.push({
          about: 'column',
          suspected: meaning === 'extension' && cells.some(daysIn) ? 'days' : 'dates',
          failure,
        })
      }
    }
  }

  /** Spells the option that maps a field to a header. An empty header means that there's no such column. */
  #choose(field: string, header: string): string {
    return this.#spell('columns', { [field]: safeLine(header) })
  }

  #guessField(column: number, cells: readonly string[]): 'extension' | 'due' | 'handed_in' | undefined {
    const header = normalizeHeader(this.#table.header[column]!)
    const isDate = (cell: string): boolean => parseDate(cell, undefined) !== undefined
    const differsFromDue = (cell: string): boolean =>
      isDate(cell) && !isSameMinute(parseTimestamp(cell, this.#options) ?? 0, this.#due)
    if (extensionHeader.test(header) && cells.some((cell) => daysIn(cell) || isDate(cell))) return 'extension'
    if (!this.#columns.has('handed_in') && cells.length > 0 && this.#isFormTime(column)) return 'handed_in'
    // Look for any year, because we probably can't parse the dates in a worksheet with unknown headers.
    const hasDates =
      this.#worksheet !== undefined && cells.length > 0 && cells.every((cell) => /\d{4}.*\d:\d\d/.test(cell))
    if (hasDates && column >= this.#worksheet.end) return this.#columns.has('handed_in') ? undefined : 'handed_in'
    if (this.#columns.has('due')) return undefined
    if (hasDates && (new Set(cells).size > 1 || cells.length < this.#table.rows.length)) return 'due'
    const isDeadline = deadlineHeader.test(header) && cells.some(differsFromDue)
    return isDeadline && !this.#chosen.has('extension') ? 'due' : undefined
  }

  /**
   * In every language, a Google Forms row starts with its timestamp, and a Microsoft Forms row with an ID, a start
   * time, and an end time.
   */
  #isFormTime(column: number): boolean {
    const { header, rows } = this.#table
    const hasTimes = (i: number): boolean => rows.every(({ cells }) => /\d{2}.*\d:\d\d/.test(cells[i]!))
    const isInPlace = column === 0 || (column === 2 && hasTimes(1))
    return headersFor('handed_in').includes(normalizeHeader(header[column]!)) || (isInPlace && hasTimes(column))
  }

  /** If no student's deadline matches --due, then either --due or the time zone is probably wrong. */
  #checkDueDates(rows: readonly TableRow[]): void {
    if (this.#due === null || this.#chosen.has('due') || this.#chosen.has('extension')) return
    const cells = rows.map((row) => this.#cell(row, 'due'))
    const timestamps = cells.map((cell) => parseTimestamp(cell, this.#options))
    if (timestamps.some((at) => at === undefined || isSameMinute(at, this.#due))) return
    const usual = [...Map.groupBy(cells, (cell) => cell).values()].find(
      ({ length }) => length > Math.max(1, rows.length / 2),
    )
    if (usual === undefined) return
    const column = safeLine(this.#table.header[this.#columns.get('due')![0]!]!)
    const failure = inputRequiredError(
      `Most students' deadline in ${this.#file} is "${safeLine(usual[0]!)}" (${this.#options.zone ?? 'UTC'}), ` +
        `but ${this.#spell('due')} is ${new Date(this.#due).toISOString()}.`,
      `Check ${this.#spell('due')} and ${this.#spell('timeZone')}. ` +
        `To use the roster's deadlines, add ${this.#choose('due', column)}. To ignore them, add ${this.#choose('due', '')}.`,
    )
    this.problems.push({ about: 'column', failure })
  }

  /** If a time is further from its status than any zone could explain, the class just has another deadline than Moodle. */
  #checkZone(rows: ReadonlyMap<string, TableRow>): void {
    const { header } = this.#table
    const column = this.#columns.get('handed_in')?.find((i) => !isInstructorsColumn(header[i]!))
    if (this.#worksheet === undefined || column === undefined || this.#due === null) return
    const checked = [...rows].flatMap(([student, row]) => {
      const status = this.#cell(row, 'status')
      const time = cleanCell(row.cells[column]!)
      const at = parseTimestamp(time, this.#options)
      const own = extensionIn(status) ?? this.#cell(row, 'due')
      const deadline = isBlank(own) ? this.#due! : parseTimestamp(own, { ...this.#options, isDeadline: true })
      if (at === undefined || deadline === undefined || statusIn(status) !== 'submitted') return []
      return { student, row, status, time, distance: distanceFromStatus(at - deadline, lateNoteIn(status)) }
    })
    if (checked.some(({ distance }) => distance > maxZoneGapMs)) return
    const { zone } = this.#options
    for (const { student, row, status, time } of checked.filter(({ distance }) => distance > 0)) {
      const failure = inputRequiredError(
        `${this.#file}, line ${row.line}: Moodle's status, "${safeLine(status)}", contradicts the time "${safeLine(time)}" in the time zone ${zone ?? 'UTC'}.`,
        `${zoneAdvice(zone, this.#spell)} Also check that ${this.#spell('due')} is Moodle's due date.`,
      )
      this.problems.push({ about: 'zone', student, failure })
    }
  }

  #statusOf(row: TableRow, student: string): Student['status'] {
    const text = this.#cell(row, 'status')
    if (isBlank(text) || isKnownStatus(text)) return statusIn(text)
    const column = safeLine(this.#table.header[this.#columns.get('status')![0]!]!)
    const failure = inputRequiredError(
      `${this.#file}, line ${row.line}: Peerlab doesn't recognize the status "${safeLine(text)}".`,
      `If it grants an extension, put that in an "extension" column. If none of the unknown statuses do, add ${this.#choose('status', column)}.`,
    )
    // The only risk is a missed extension, so the problem is harmless if we found an extension or the instructor
    // confirmed the column.
    const isSettled =
      this.#chosen.has('status') || extensionIn(text) !== undefined || !isBlank(this.#cell(row, 'extension'))
    this.problems.push({ about: 'status', ...(isSettled ? {} : { student }), failure })
    return undefined
  }

  #extensionOf(row: TableRow, id: string): Student['extension'] {
    const granted = extensionIn(this.#cell(row, 'status'))
    const platformText = granted ?? this.#cell(row, 'due')
    const text = this.#cell(row, 'extension')
    // The instructor can also override an unreadable date by filling in the `extension` cell.
    const until = isBlank(text)
      ? this.#timestamp(platformText, row, id, 'deadline')
      : parseTimestamp(platformText, { ...this.#options, isDeadline: true })
    const isPersonal = until !== undefined && (granted !== undefined || !isSameMinute(until, this.#due))
    const isEarly = isPersonal && granted === undefined && until < (this.#due ?? 0)
    if (isBlank(text)) return isPersonal ? { until, ...(isEarly && { isEarly }) } : undefined

    const days = daysIn(text)
    const extension = days === undefined ? { until: this.#parseExtensionDate(text, row) } : { by: days * dayMs }
    // If the clocks change during the extension, the platform may count its days in UTC.
    const deadlines = [this.#options.zone, 'UTC'].map((zone) => studentDeadline({ extension }, this.#due, zone))
    const isConflict =
      isPersonal &&
      (granted !== undefined || this.#due !== null) &&
      !deadlines.some((deadline) => isSameMinute(until, deadline))
    if (isConflict) {
      const failure = inputRequiredError(
        `${this.#file}, line ${row.line}: the extension "${safeLine(text)}" disagrees ` +
          `with the platform's deadline for this student, "${safeLine(platformText)}".`,
        'Remove the wrong one from the roster.',
      )
      this.problems.push({ about: 'deadline', student: id, failure })
    }
    return extension
  }

  #parseExtensionDate(text: string, row: TableRow): number {
    const at = this.#interpret(text, 'deadline')
    if (typeof at === 'number') return at
    throw new UsageError(
      `${this.#file}, line ${row.line}: the extension ${at.message}.`,
      `${at.fix} You can also give a number of days, such as 3.`,
    )
  }

  #timestamp(text: string, row: TableRow, student: string, about: 'submission time' | 'deadline'): number | undefined {
    if (isBlank(text)) return undefined
    const at = this.#interpret(text, about)
    if (typeof at === 'number') return at
    const alternative =
      about === 'deadline'
        ? 'You can also put the deadline in an "extension" column.'
        : `To ignore this column, use ${this.#choose('handed_in', '')}.`
    const failure = new UsageError(
      `${this.#file}, line ${row.line}: the ${about} ${at.message}.`,
      `${at.fix} ${alternative}`,
    )
    this.problems.push({ about, student, candidates: at.candidates, failure })
    return at.candidates?.[0]
  }

  #interpret(text: string, about: 'submission time' | 'deadline'): ReturnType<typeof interpretDate> {
    const at = interpretDate(text, { ...this.#options, isDeadline: about === 'deadline' })
    if (typeof at === 'number' && this.#options.zone === undefined && !hasOffset(text)) this.withoutZone++
    return at
  }

  #cell(row: TableRow, meaning: 'extension' | 'due' | 'status' | 'handed_in'): string {
    const cells = (this.#columns.get(meaning) ?? []).map((i) => cleanCell(row.cells[i]!))
    return cells.find((cell) => cell !== '') ?? ''
  }
}

/** A platform writes "Never" for a time that has yet to come. */
function isBlank(cell: string): boolean {
  return isBlankCell(cell) || /^never$/i.test(cell)
}

const deadlineHeader = /\b(?:extensions?|extended|deadline|due)\b/
/** A longer header is more likely an assignment ("Lab 3: protocol extension") or a phone extension. */
const extensionHeader =
  /^(?:(?:days|deadline) )?(?:extensions?|extended)(?: (?:in )?(?:days|date|until|to|deadline|due date))?$/

function daysIn(text: string): number | undefined {
  const [, days] = /^(\d{1,4}(?:[.,]\d+)?)\s*(?:d|days?)?$/i.exec(normalize(text)) ?? []
  return days === undefined ? undefined : Number(days.replace(',', '.'))
}
