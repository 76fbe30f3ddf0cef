import { CsvError, parse } from 'csv-parse/sync'
import { WrongUse } from '../../shared/failure.ts'

export interface TableRow {
  /** Where the row ends in the file, from 1. */
  readonly line: number
  /** Trimmed; as many as the header has. */
  readonly cells: readonly string[]
}

/** A table as a spreadsheet shows it: what stands above its header is gone. */
export interface Table {
  readonly header: readonly string[]
  readonly rows: readonly TableRow[]
}

const delimiters = [',', ';', '\t', '|']
/** So many lines above a header are titles and the like. */
const mostAbove = 20

/**
 * Reads a table with any of the separators that spreadsheets use. Its header is the first row in which `isKnown` knows
 * the most names; the separator is the one with which it knows most. Undefined where it knows none.
 */
export function readTable(text: string, file: string, isKnown: (name: string) => boolean): Table | undefined {
  const [, said, rest] = /^\s*sep=(.)\s*?(?:\r\n|\r|\n)([^]*)$/i.exec(text) ?? []
  const skipped = said === undefined ? 0 : 1
  let best: { readonly known: number; readonly at: number; readonly rows: readonly TableRow[] } | undefined
  let broken: CsvError | undefined
  for (const delimiter of said === undefined ? delimiters : [said]) {
    const rows = rowsOf(rest ?? text, delimiter)
    if (rows instanceof CsvError) {
      broken ??= rows
      continue
    }
    for (const [at, { cells }] of rows.slice(0, mostAbove).entries()) {
      const known = new Set(cells.filter(isKnown)).size
      if (known > (best?.known ?? 0)) best = { known, at, rows }
    }
  }
  if (best === undefined) {
    if (broken !== undefined) throw noCsv(file, broken.message)
    return undefined
  }
  const header = best.rows[best.at]!.cells
  const rows = best.rows.slice(best.at + 1).filter(({ cells }) => !cells.every((cell) => cell === ''))
  return {
    header,
    rows: rows.map(({ line, cells }) => ({ line: line + skipped, cells: asWide(cells, header, file, line + skipped) })),
  }
}

function rowsOf(text: string, delimiter: string): readonly TableRow[] | CsvError {
  try {
    const rows = parse(text, {
      delimiter,
      info: true,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      trim: true,
    }) as unknown as readonly { readonly record: readonly string[]; readonly info: { readonly lines: number } }[]
    return rows.map(({ record, info }) => ({ line: info.lines, cells: record.map((cell) => cell.trim()) }))
  } catch (error) {
    if (error instanceof CsvError) return error
    throw error
  }
}

/** Empty cells at the end may be there or not. Any other difference has moved somebody's values to another column. */
function asWide(cells: readonly string[], header: readonly string[], file: string, line: number): readonly string[] {
  const more = cells.slice(header.length).some((cell) => cell !== '')
  if (more || (cells.length < header.length && cells.length === 1)) {
    throw noCsv(file, `line ${line} has ${cells.length} cells, and the header has ${header.length}`)
  }
  return header.map((_, i) => cells[i] ?? '')
}

function noCsv(file: string, why: string): WrongUse {
  return new WrongUse(`The roster ${file} is no CSV file: ${why}.`, 'Save it again from a spreadsheet, as CSV UTF-8.')
}
