import type { Table, TableRow } from './read-table.ts'
import { platformSheets, type Platform } from './platform-sheets.ts'

/** A platform's own sheet: what its import wants to see again, and where the marks go. */
export interface ImportSheet {
  readonly platform: Platform
  /** Names of columns that are given back as they were. */
  readonly header: readonly string[]
  /** By student: their cells in these columns. */
  readonly rows: readonly (readonly [id: string, cells: readonly string[]])[]
  /** Columns that may take the marks. */
  readonly marks: readonly MarkColumn[]
  /** The column for remarks, where the platform has one. */
  readonly comments?: string
  /** By student: what the columns for marks had, in their order, and then the one for remarks. Left out by older versions. */
  readonly entries?: readonly (readonly [id: string, cells: readonly string[]])[]
  /** The assignment is graded with the items of a scale, so the platform would ignore points. */
  readonly usesScale?: true
  /** By lab: the column that the instructor has chosen. */
  readonly chosen?: readonly (readonly [lab: string, column: string])[]
}

export interface MarkColumn {
  readonly name: string
  /** The points that the platform gives at most; 0 = it does not say. */
  readonly max: number
  /** Somebody has a mark there already. */
  readonly isUsed?: boolean
}

/** Undefined where the roster is no sheet that a platform imports. */
export function importSheetOf(
  { header, rows }: Table,
  students: ReadonlyMap<string, TableRow>,
  chosen: ImportSheet['chosen'] = [],
): ImportSheet | undefined {
  const own = platformSheets.find((each) => each.isIt(header))
  if (own === undefined) return undefined
  const { platform, isKept, isComment } = own
  const marks = header.flatMap((name, i): (MarkColumn & { readonly at: number })[] => {
    const max = own.maxOf(name, i, { header, rows })
    const isChosen = chosen.some(([, column]) => column === name)
    if (max === undefined && !isChosen) return []
    const isUsed = [...students.values()].some(({ cells }) => /\d/.test(cells[i]!))
    return [
      {
        name,
        max: Math.max(0, Number(max?.normalize('NFKC').replace(',', '.')) || 0),
        isUsed,
        at: i,
      },
    ]
  })
  const kept = header.flatMap((name, i) => (isKept(name, i, header) && marks.every(({ at }) => at !== i) ? [i] : []))
  const comments = header.findIndex((name) => isComment?.(name) === true)
  const places = [...marks.map(({ at }) => at), ...(comments < 0 ? [] : [comments])]
  const cellsIn = (columns: readonly number[]): ImportSheet['rows'] =>
    // Moodle's "-" for what was never changed would look like a formula; an empty cell says the same.
    [...students].map(([id, { cells }]) => [id, columns.map((i) => (cells[i] === '-' ? '' : cells[i]!))])
  return {
    platform,
    header: kept.map((i) => header[i]!),
    rows: cellsIn(kept),
    marks: marks.map(({ at: _, ...column }) => column),
    ...(comments < 0 ? {} : { comments: header[comments]! }),
    entries: cellsIn(places),
    ...(own.usesScale?.({ header, rows }) === true && { usesScale: true }),
    ...(chosen.length === 0 ? {} : { chosen }),
  }
}
