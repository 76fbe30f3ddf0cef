/** Refuses rows of an edge list that have a second plausible reading. */
import { GraphError, quote } from './graph-file.ts'
import { unitMillis } from './latencies.ts'
import type { Row } from './split-rows.ts'

interface LinkReading {
  readonly from: string
  readonly to: string
  readonly latency: string
}

/** Two nodes and a latency, with any mix of delimiters between them. */
const mixedRow =
  /^(?<from>[^\s,;|]+)[\s,;|]+(?<to>[^\s,;|]+)[\s,;|]+(?<latency>\d+(?:[.,]\d+)? ?(?<unit>\p{L}*))[\s,;|]*$/u

/**
 * Throws a {@link GraphError} for the first such row.
 *
 * @param headerWidth the number of columns that the header names, if there is one
 */
export function rejectAmbiguousRows(rows: readonly Row[], delimiter: string, headerWidth: number | undefined): void {
  rejectMixedDelimiters(rows, delimiter, headerWidth)
  if (headerWidth !== undefined) return
  rejectSizeLine(rows)
  rejectTimestamps(rows)
  if (delimiter === ',') rejectSplitDecimals(rows)
}

/** "a,b 5" can be a link with a latency, but "hub,Room 2" looks the same, so the other rows have to decide. */
function rejectMixedDelimiters(rows: readonly Row[], delimiter: string, headerWidth: number | undefined): void {
  const readings = new Map<Row, LinkReading>()
  for (const row of rows) {
    const reading = row.cells.length === headerWidth ? undefined : otherReading(row, delimiter)
    if (reading !== undefined) readings.set(row, reading)
  }
  if (readings.size === 0) return
  const clearRows = rows.filter((row) => !readings.has(row))
  const clearNodes = new Set(clearRows.flatMap(({ cells }) => cells.slice(0, 2)))
  const links = [...readings.values()]
  const areDistinct = new Set(links.map(({ from, to }) => `${from} ${to}`)).size === links.length
  const allHaveLatencies = areDistinct && clearRows.every(({ cells }) => cells.length > 2)
  const sources = new Set(links.map(({ from }) => from))
  const formPaths = areDistinct && clearRows.length === 0 && links.some(({ to }) => sources.has(to))
  for (const [{ cells, line }, { from, to, latency }] of readings) {
    const compound = cells[0] === from ? cells[1]! : cells[0]!
    if (clearNodes.has(compound)) continue
    const hasKnownNode = [from, to].some((name) => clearNodes.has(name) && !cells.includes(name))
    const isPlausible = formPaths || (cells.length === 2 && (allHaveLatencies || hasKnownNode || /\D/.test(latency)))
    if (!isPlausible) continue
    throw new GraphError(
      line,
      `Ambiguous row: the nodes are either ${quote(cells[0]!)} and ${quote(cells[1]!)}, or ${quote(from)} and ${quote(to)}`,
      'Use the same delimiter between all columns. If the first reading is right, give the file a header, and each row a cell for every column.',
    )
  }
}

/** Returns the link that results from treating every delimiter alike, if it has different nodes. */
function otherReading({ cells, dictionary }: Row, delimiter: string): LinkReading | undefined {
  if (!cells[1] || dictionary !== undefined) return undefined
  const { from, to, latency, unit } = mixedRow.exec(cells.join(delimiter))?.groups ?? {}
  if (from === undefined || (from === cells[0] && to === cells[1])) return undefined
  return unit && unitMillis(unit) === undefined ? undefined : { from, to: to!, latency: latency!.trim() }
}

/** A log often starts each row with a Unix time, in seconds or a finer unit. */
function rejectTimestamps(rows: readonly Row[]): void {
  const first = rows[0]
  if (
    first === undefined ||
    !rows.every(({ cells }) => cells.length > 3 && /^1\d{9}(?:\d{3})*(?:\.\d+)?$/.test(cells[0]!))
  )
    return
  throw new GraphError(
    first.line,
    `Ambiguous row: ${quote(first.cells[0]!)} is either a node or a timestamp`,
    'Start the file with a header that names every column, such as "time,from,to,latency".',
  )
}

/** Throws a {@link GraphError} if the header has a column of ports for each end, and a host appears with several. */
export function rejectSharedHosts(rows: readonly Row[], header: readonly string[], ends: readonly number[]): void {
  const portColumns = [...header.keys()].filter((column) =>
    /(?:^|[^a-z]|src|dst|source|dest)port/i.test(header[column]!),
  )
  if (portColumns.length !== ends.length) return
  const ports = new Map<string, string>()
  for (const { cells, line } of rows) {
    for (const [i, column] of ends.toSorted((a, b) => a - b).entries()) {
      const host = cells[column] ?? ''
      const port = cells[portColumns[i]!] ?? ''
      if ((ports.get(host) ?? port) !== port) {
        const fix = `If each port is a node, name it like ${quote(`${host}:${port}`)}. In either case, delete the port columns.`
        throw new GraphError(line, `Ambiguous row: ${quote(host)} is either one node, or one for each port`, fix)
      }
      ports.set(host, port)
    }
  }
}

/** Many graph tools start a file with its numbers of nodes and links. */
function rejectSizeLine(rows: readonly Row[]): void {
  const first = rows[0]
  if (first?.cells.length !== 2 || first.cells[1] !== String(rows.length - 1) || !/^\d+$/.test(first.cells[0]!)) return
  if (rows.length < 3 || rows.slice(1).some(({ cells }) => cells.length === 2)) return
  throw new GraphError(
    first.line,
    `Ambiguous row: ${first.cells.map(quote).join(' and ')} are either two nodes, or the numbers of nodes and links`,
    'Delete the line if it gives the size. Otherwise, start the file with a header such as "from,to,latency".',
  )
}

/** In "a,b,41,5", the last comma can be a decimal mark. A round number such as 100 isn't a plausible fraction. */
function rejectSplitDecimals(rows: readonly Row[]): void {
  const latencyOf = ({ cells }: Row): string => cells.slice(2).filter(Boolean).join()
  if (!rows.every((row) => /^(?:\d+(?:,\d{1,6})?(?: ?[mnuµμ]?s)?)?$/.test(latencyOf(row)))) return
  const ambiguous = rows.find((row) => /,\d*[1-9]0?(?!\d)/.test(latencyOf(row)))
  if (ambiguous === undefined) return
  const latency = latencyOf(ambiguous)
  throw new GraphError(
    ambiguous.line,
    `Ambiguous row: ${quote(latency)} is either one latency or two columns`,
    `Write ${latency.replace(',', '.')} if it's a latency. Otherwise, start the file with a header that names every column.`,
  )
}
