/** Reads edge lists: CSV from spreadsheets and Gephi, and the text formats of NetworkX, SNAP, and CAIDA. */
import { formatCount } from '../../../shared/format.ts'
import { rejectAmbiguousRows, rejectSharedHosts } from './ambiguous-rows.ts'
import { GraphError, parseDirected, quote, type Attribute, type FileLink, type GraphFile } from './graph-file.ts'
import { isLatencyName, unnamedLatency } from './latencies.ts'
import { rejectMatrix } from './matrix.ts'
import { splitRows, type Row, type Table } from './split-rows.ts'

/** Maps the columns to their meanings. */
interface Layout {
  readonly names: readonly string[]
  readonly from: number
  readonly to: number
  /** The rows that describe links. */
  readonly rows: readonly Row[]
  readonly hasHeader: boolean
  readonly notes: readonly string[]
}

/** Pairs of names for the two node columns. An earlier pair takes precedence. */
const nodeColumns: readonly (readonly [from: RegExp, to: RegExp])[] = [
  [/^(?:from|source|src)$/, /^(?:to|target|dst|dest|destination)$/],
  [/^node[1a]$/, /^node[2b]$/],
  [
    /^(?:from|source|src|origin|start|sender)(?:node|peer|host|city|name|id|ip)*$/,
    /^(?:to|target|dst|dest|destination|end|receiver)(?:node|peer|host|city|name|id|ip)*$/,
  ],
]

/** The number of rows to search for a header, since the file may start with a title. */
const maxTitleRows = 10

const headerFix = 'Start the file with the header "from,to,latency", and put one link on each line.'

/**
 * Without a header, the columns are from, to, and latency. Throws a {@link GraphError} if the file is a matrix, or if a
 * row isn't a link or has two readings.
 */
export function readCsv(text: string): GraphFile {
  const table = splitRows(text)
  const named = namedLayout(table)
  rejectMatrix(table.rows, declaresLinks(table, named))
  const layout = named ?? inferredLayout(table) ?? headerlessLayout(table)
  rejectAmbiguousRows(layout.rows, table.delimiter, layout.hasHeader ? layout.names.length : undefined)
  rejectSharedHosts(layout.rows, layout.names, [layout.from, layout.to])
  const links = layout.rows.map((row) => linkOf(row, layout, table.delimiter))
  return { nodes: [], links, notes: layout.notes, delimiter: table.delimiter }
}

/** Tests whether a header says that the rows are links. A title such as "Latency from row to column" doesn't. */
function declaresLinks({ rows, delimiter }: Table, named: Layout | undefined): boolean {
  const names = named?.names ?? rows[0]?.cells ?? []
  if (named === undefined && !names.slice(2).some(isLatencyName)) return false
  return delimiter !== ' ' || (named?.rows ?? rows.slice(1)).some(({ cells }) => cells.length === names.length)
}

function linkOf({ cells, dictionary, line }: Row, layout: Layout, delimiter: string): FileLink {
  // Names that look the same are the same node, even if one was pasted with a no-break space or a combining accent.
  const [from, to] = [layout.from, layout.to].map((i) => cells[i]?.normalize('NFKC').replace(/\s+/g, ' '))
  const row = (): string => quote(cells.join(delimiter))
  if (!from || !to) throw new GraphError(line, `Expected two nodes but found ${row()}`, headerFix)
  const width = layout.hasHeader ? layout.names.length : dictionary === undefined ? Infinity : 2
  if (cells.slice(width).some((cell) => cell !== '')) {
    const fix = 'Name every column in the header, and put quotation marks around cells that contain the delimiter.'
    throw new GraphError(line, `Expected ${width} columns but found ${cells.length}: ${row()}`, fix)
  }
  const attributes = cells
    .map((cell, i): Attribute => [layout.names[i] || `unnamed column ${i + 1}`, cell])
    .filter((_, i) => i !== layout.from && i !== layout.to)
    .concat(dictionary ?? [])
  const direction = attributes.find(isDirection)
  const isDirected = direction && parseDirected(direction[1])
  return { from, to, isDirected, attributes: attributes.filter((each) => each !== direction), line }
}

/** Gephi calls the column "Type", but other files use that name for values such as "fiber" or 1. */
function isDirection([name, value]: Attribute): boolean {
  if (/^(?:type|direction)$/i.test(name)) return /^(?:un)?directed$/i.test(value)
  return /^directed$/i.test(name) && parseDirected(value) !== undefined
}

/** Finds a header by the names of its node columns. */
function namedLayout({ rows, commentedHeader }: Table): Layout | undefined {
  for (const [index, header] of rows.slice(0, maxTitleRows).entries()) {
    const columns = findNodeColumns(header.cells)
    if (columns === undefined) continue
    const body = rowsBelow(header, rows)
    // Rows such as "node1,node2" and "start,end,5" look like headers but can also be links.
    const names = columns.map((column) => header.cells[column]!)
    const isCertain =
      header.cells.some(isLatencyName) || (index === 0 && nodeColumns[0]![0].test(names[0]!.toLowerCase()))
    if (!isCertain && (header.cells.some(isNumber) || resembleNodes(names, rows, header))) continue
    const notes = index === 0 ? [] : [`Skipped ${formatCount(index, 'rows')} above the header on line ${header.line}.`]
    return { names: header.cells, from: columns[0], to: columns[1], rows: body, hasHeader: true, notes }
  }
  const columns = findNodeColumns(commentedHeader)
  if (columns === undefined || commentedHeader.length !== rows[0]?.cells.length) return undefined
  // Prose such as "# from Paris to Rome" isn't a header.
  if (columns[1] !== columns[0] + 1) return undefined
  return { names: commentedHeader, from: columns[0], to: columns[1], rows, hasHeader: true, notes: [] }
}

function findNodeColumns(cells: readonly string[]): readonly [from: number, to: number] | undefined {
  const names = cells.map((cell) => cell.toLowerCase().replace(/[\s_.:-]/g, ''))
  return nodeColumns
    .map(([from, to]) => [names.findIndex((it) => from.test(it)), names.findIndex((it) => to.test(it))] as const)
    .find((columns) => !columns.includes(-1))
}

/** Recognizes a header with unfamiliar names by how it differs from the rows below it. */
function inferredLayout({ rows }: Table): Layout | undefined {
  const [header] = rows
  if (header === undefined || header.dictionary !== undefined || header.cells.some(isNumber)) return undefined
  const { cells } = header
  if (/^id,label$/i.test(cells.slice(0, 2).join()))
    throw new GraphError(header.line, 'Found a table of nodes instead of links', 'Export the edges table instead.')
  const [from, to] = [...cells.keys()].filter((i) => cells[i] !== '' && !isLatencyName(cells[i]!))
  const body = rowsBelow(header, rows)
  if (body.length === 0) return undefined
  const isAboveNumbers = (i: number): boolean => cells[i] !== '' && body.every((row) => isNumber(row.cells[i] ?? ''))
  if (from === undefined || to === undefined) {
    if (!cells.some((cell, i) => isLatencyName(cell) && isAboveNumbers(i))) return undefined
    throw new GraphError(header.line, `Expected two node columns but found ${quote(cells.join())}`, headerFix)
  }
  const names = [cells[from]!, cells[to]!] as const
  const isNumberedPair = /^(.{2,})(?:1\n\1[2]|0\n\1[1]|a\n\1b)$|^u\nv$/i.test(names.join('\n'))
  const isHeader =
    cells.some(isLatencyName) ||
    (!occurElsewhere(names, body) && [...cells.keys()].some(isAboveNumbers)) ||
    (isNumberedPair && !resembleNodes(names, rows, header))
  if (!isHeader) return undefined
  const notes = [`Read line ${header.line} as a header, with links from ${quote(names[0])} to ${quote(names[1])}.`]
  return { names: cells, from, to, rows: body, hasHeader: true, notes }
}

function headerlessLayout({ rows, delimiter }: Table): Layout {
  const notes: string[] = []
  const [first, ...rest] = rows
  const ends = first?.cells.slice(0, 2) ?? []
  if (rest.length > 1 && !first!.cells.some(isNumber) && !occurElsewhere(ends, rest))
    notes.push(`Read ${quote(ends.join())} as a link. If it's a header, rename these columns to "from" and "to".`)

  // CAIDA's third column is the business relationship between two autonomous systems, from -1 to 2.
  const values = new Set(rows.map(({ cells }) => cells[2]))
  const isRelationship =
    rows.every(({ cells }) => /^[\d.]+,[\d.]+,(?:-1|[012])$/.test(cells.slice(0, 3).join())) &&
    (values.has('-1') || (delimiter === '|' && values.has('0') && !values.has('2')))
  if (!isRelationship && rows.some(({ cells }) => cells[2]))
    notes.push('The file has no header, so the third column is read as the latency (in ms unless it has a unit).')
  const names = ['from', 'to', isRelationship ? 'relationship (column 3)' : unnamedLatency]
  return { names, from: 0, to: 1, rows, hasHeader: false, notes }
}

/** Leaves out repeats of the header, which appear when files are concatenated. */
function rowsBelow(header: Row, rows: readonly Row[]): Row[] {
  const text = header.cells.join()
  return rows.filter(({ line, cells }) => line > header.line && cells.join() !== text)
}

function occurElsewhere(names: readonly string[], rows: readonly Row[]): boolean {
  return rows.some(({ cells }) => cells.some((cell) => names.includes(cell)))
}

/** Tests whether other rows have similar node names, such as "peer7" for "peer1". */
function resembleNodes(names: readonly string[], rows: readonly Row[], header: Row): boolean {
  const stemOf = (name: string): string => name.replace(/(?<!\d)\d+$|(?<=..)\D$/, '')
  const stems = names.map(stemOf)
  const text = header.cells.join()
  return rows.some(({ cells }) => cells.join() !== text && cells.some((cell) => stems.includes(stemOf(cell))))
}

function isNumber(cell: string): boolean {
  return /^[+-]?\d[\d.,]*(?:e[+-]?\d+)?(?: ?[mnuµμ]?s)?$/i.test(cell)
}
