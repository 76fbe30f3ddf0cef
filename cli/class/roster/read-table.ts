import { CsvError, parse } from 'csv-parse/sync'
import { UsageError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'

export interface TableRow {
  /** The 1-based number of the line on which the row ends. */
  readonly line: number
  /** The row's cells, trimmed and padded with empty cells to the length of the header. */
  readonly cells: readonly string[]
}

/** A parsed CSV file, without any title lines above its header. */
export interface Table {
  readonly header: readonly string[]
  readonly rows: readonly TableRow[]
  readonly delimiter?: string
  /** Set if a row had more or fewer cells than the header. */
  readonly isRagged?: true
}

const delimiters = [',', ';', '\t', '|']
/** How many rows we search for the header, since some exports start with title lines. */
const maxHeaderRow = 20

/**
 * Parses a CSV file with any common delimiter. We pick the delimiter and header row that yield the most known headers,
 * preferring the earliest row. Returns undefined if `isKnown` doesn't recognize any header.
 *
 * The parser's `delimiter_auto` isn't safe here: it splits a one-column roster at a letter, and throws on "José".
 *
 * @param noun what error messages call the file
 */
export function readTable(
  text: string,
  file: string,
  isKnown: (name: string) => boolean,
  noun = 'roster',
): Table | undefined {
  const label = `${noun} ${file}`
  const [, declaredDelimiter, rest] = /^\s*sep=(.)\s*?(?:\r\n|\r|\n)([^]*)$/i.exec(text) ?? []
  const skipped = declaredDelimiter === undefined ? 0 : 1
  let best: { known: number; at: number; rows: readonly TableRow[]; delimiter: string } | undefined
  let parseError: CsvError | undefined
  for (const delimiter of declaredDelimiter === undefined ? delimiters : [declaredDelimiter]) {
    const rows = parseRows(rest ?? text, delimiter)
    if (rows instanceof CsvError) {
      parseError ??= rows
      continue
    }
    for (const [at, { cells }] of rows.slice(0, maxHeaderRow).entries()) {
      const known = new Set(cells.filter(isKnown)).size
      if (known > (best?.known ?? 0)) best = { known, at, rows, delimiter }
    }
  }
  if (best === undefined) {
    if (parseError !== undefined) throw invalidCsv(label, parseError.message)
    return undefined
  }
  const header = best.rows[best.at]!.cells
  const rows = best.rows.slice(best.at + 1).filter(({ cells }) => !cells.every((cell) => cell === ''))
  const fitted = rows.map(({ line, cells }) => fitToHeader({ line: line + skipped, cells }, header, label))
  const isRagged = rows.some(({ cells }) => cells.length !== header.length)
  return { header, delimiter: best.delimiter, rows: fitted, ...(isRagged && { isRagged }) }
}

function parseRows(text: string, delimiter: string): readonly TableRow[] | CsvError {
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

/** Trailing empty cells are optional. Any other mismatch means that values have shifted into the wrong columns. */
function fitToHeader({ line, cells }: TableRow, header: readonly string[], label: string): TableRow {
  const hasExtraCells = cells.slice(header.length).some((cell) => cell !== '')
  if (hasExtraCells || (cells.length < header.length && cells.length === 1)) {
    throw invalidCsv(
      label,
      `line ${line} has ${formatCount(cells.length, 'cells')}, but the header has ${header.length}`,
    )
  }
  return { line, cells: header.map((_, i) => cells[i] ?? '') }
}

function invalidCsv(label: string, reason: string): UsageError {
  return new UsageError(
    `The ${label} isn't valid CSV: ${reason}.`,
    'Open it in your spreadsheet app and save it as "CSV UTF-8".',
  )
}
