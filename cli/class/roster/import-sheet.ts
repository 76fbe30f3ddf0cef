import { withoutThousands } from './cells.ts'
import { claimColumn, columnTitle, letterGradeName, type ChosenColumns } from './named-columns.ts'
import type { Table, TableRow } from './read-table.ts'
import { detectFormat } from './platform-sheets.ts'

/** A platform's gradebook export, which we fill in for reimport. Stored as JSON, so the field names must not change. */
export interface ImportSheet {
  readonly platform: string
  /** Set if it's an export that takes the place of the class's. It's the path as the class file spells it. */
  readonly file?: string
  /** The headers of the columns that we write back unchanged. */
  readonly header: readonly string[]
  /** Each student's cells in the columns that we write back unchanged. */
  readonly rows: readonly (readonly [id: string, cells: readonly string[]])[]
  /** The columns that can receive grades. */
  readonly marks: readonly GradeColumn[]
  /** Each student's existing values in the grade columns. Optional in class state 3. */
  readonly entries?: readonly (readonly [id: string, cells: readonly string[]])[]
  /** The file's path as the instructor spelled it, and its date in ms since 1970. Optional in class state 3. */
  readonly download?: { readonly path: string; readonly savedAt: number }
  /** Set if it's from an earlier run, because the class file no longer lists it. Its edits count, but it gets no import. */
  readonly isRemembered?: true
  /** What the class's other exports have for the same grades. Optional in class state 3. */
  readonly rivals?: readonly RivalEntries[]
  /** Set if the assignment is graded on a scale, in which case the platform would ignore points. */
  readonly usesScale?: true
  /** The columns that the instructor chose with --columns, and those that are named after a grade that isn't a lab's. */
  readonly chosen?: ChosenColumns
  /** The columns that receive the class's grades. Absent until `chooseColumns` has settled them. */
  readonly targets?: ChosenColumns
}

export interface RivalEntries {
  readonly file: string
  readonly grade: string
  /** Whether the assignment lists that file before this sheet's. */
  readonly isEarlier: boolean
  /** The filled cells. */
  readonly entries: readonly (readonly [id: string, entry: string, value: string])[]
}

export interface GradeColumn {
  readonly name: string
  /** The column's maximum points, or 0 if the sheet doesn't specify them. */
  readonly max: number
  /** Whether any student already has a grade in this column. */
  readonly isUsed?: boolean
}

/**
 * Returns undefined if the roster isn't a gradebook that a platform can import.
 *
 * @param otherGrades the names of the grades that aren't labs'
 */
export function importSheetOf(
  { header, rows }: Table,
  students: ReadonlyMap<string, TableRow>,
  specified: ChosenColumns = [],
  otherGrades: readonly string[] = [],
): ImportSheet | undefined {
  const format = detectFormat(header)
  if (format === undefined) return undefined
  const { platform, isKept } = format
  const numeric = header.filter((name, i) => format.maxOf(name, i, { header, rows }) !== undefined)
  const text = header.filter((name) => format.isTextColumn?.(name))
  let chosen = specified
  for (const name of otherGrades)
    chosen = claimColumn(chosen, name === letterGradeName ? [...text, ...numeric] : numeric, name)
  const gradeColumns = header.flatMap((name, i): (GradeColumn & { readonly at: number })[] => {
    const max = format.maxOf(name, i, { header, rows })
    const isChosen = chosen.some(([, column]) => column === name)
    if (max === undefined && !isChosen) return []
    const isUsed = students.values().some(({ cells }) => /\d/.test(cells[i]!))
    // Moodle has no thousands separators, but can show three decimal places.
    const points = (format.isForOneAssignment ? (max ?? '') : withoutThousands(max ?? '')).normalize('NFKC')
    return [{ name, max: Math.max(0, Number(points.replace(',', '.')) || 0), isUsed, at: i }]
  })
  const kept = header.flatMap((name, i) =>
    isKept(name, i, header) && gradeColumns.every(({ at }) => at !== i) ? [i] : [],
  )
  const cellsIn = (columns: readonly number[]): ImportSheet['rows'] =>
    // Moodle writes "-" for "never modified". Spreadsheets would treat that as a formula, so we use an empty cell,
    // which means the same.
    [...students].map(([id, { cells }]) => [id, columns.map((i) => (cells[i] === '-' ? '' : cells[i]!))])
  return {
    platform,
    header: kept.map((i) => header[i]!),
    rows: cellsIn(kept),
    marks: gradeColumns.map(({ at: _, ...column }) => column),
    entries: cellsIn(gradeColumns.map(({ at }) => at)),
    ...(format.usesScale?.({ header, rows }) === true && { usesScale: true }),
    ...(chosen.length === 0 ? {} : { chosen }),
  }
}

const rowIndexes = new WeakMap<ImportSheet['rows'], ReadonlyMap<string, readonly string[]>>()

/** Returns a student's row in a sheet's `rows` or `entries`. */
export function cellsOf(rows: ImportSheet['entries'], student: string): readonly string[] | undefined {
  if (rows === undefined) return undefined
  return rowIndexes.getOrInsertComputed(rows, () => new Map(rows)).get(student)
}

/** A column keeps its ID when it's renamed. Brightspace exports no IDs, and our own column has none until it's imported. */
export function findSame(headers: readonly string[], header: string): string[] {
  const keyOf = idOf(header) === undefined ? columnTitle : idOf
  return headers.includes(header) ? [header] : headers.filter((each) => keyOf(each) === keyOf(header))
}

export function idOf(header: string): string | undefined {
  return /(?:\(\d+\)|\|\d+)$/.exec(header)?.[0]
}

export function headersOf({ marks }: ImportSheet): string[] {
  return marks.map(({ name }) => name)
}
