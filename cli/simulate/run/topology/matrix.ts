/**
 * Recognizes latency and adjacency matrices, whose rows would otherwise pass for links. We don't read them, because a
 * matrix doesn't give its unit, or say whether its values are one-way latencies, round-trip times, or weights.
 */
import { GraphError } from './graph-file.ts'
import { missingValue } from './latencies.ts'
import type { Row } from './split-rows.ts'

type Cells = readonly string[]

/** The first rows are enough to recognize a matrix of any size. */
const sampleSize = 100
/** An edge list has up to three columns unless it has extra ones, so narrow tables need more evidence. */
const edgeListWidth = 3
/** The most columns of numbers that we accept without a header that names the node columns. */
const maxUnnamedColumns = 6

/**
 * Throws a {@link GraphError} if the rows can be a matrix, even if they can also be links.
 *
 * @param declaresLinks whether a header names the columns of an edge list
 */
export function rejectMatrix(rows: readonly Row[], declaresLinks: boolean): void {
  const sample = rows.slice(0, sampleSize).map(({ cells }) => cells)
  const start = countHeadings(sample)
  const body = sample.slice(start)
  const isMatrix =
    repeatsColumnLabels(sample[start - 1] ?? [], body) ||
    (!declaresLinks && (isMatrixBody(body) || (startsWithNumericHeading(body) && isMatrixBody(body.slice(1)))))
  if (!isMatrix) return
  throw new GraphError(
    rows[start]!.line,
    'This looks like a latency or adjacency matrix, but Peerlab needs an edge list',
    'Write the header "from,to,latency", and then a line for each linked pair, such as "0,1,12.5", in one-way ' +
      'milliseconds (half the round-trip time). If each line is already a link, add a header with "from" and "to".',
  )
}

/** Counts the rows of a title and a header, which are text above the first row that has several numbers. */
function countHeadings(rows: readonly Cells[]): number {
  const firstValues = rows.findIndex((cells) => cells.filter(isNumber).length > 1)
  const above = rows.slice(0, firstValues < 0 ? 1 : firstValues)
  return above.findLastIndex((cells) => cells.some(isWord) && !cells.some(isNumber)) + 1
}

function repeatsColumnLabels(header: Cells, [first = [], second = []]: readonly Cells[]): boolean {
  const isLabeled = ([label = '', value = '']: Cells): boolean =>
    isWord(label) && header.includes(label) && !isWord(value)
  return isLabeled(first) && isLabeled(second) && first[0] !== second[0] && widthOf([first, second]) >= edgeListWidth
}

/** Recognizes a line that gives the matrix's size, or a header of numeric IDs. */
function startsWithNumericHeading([first = [], ...rest]: readonly Cells[]): boolean {
  const width = widthOf(rest)
  const countsUp = first.slice(1).every((cell, i) => first[i] === '' || Number(cell) === Number(first[i]) + 1)
  const isSize = first.every((cell) => Number(cell) === rest.length)
  const isAboveSquare = width > edgeListWidth && rest.length >= width - 1
  return isSize || widthOf([first]) !== width || (width >= edgeListWidth && countsUp) || isAboveSquare
}

function isMatrixBody(body: readonly Cells[]): boolean {
  const startsWithNames = (cells: Cells): boolean =>
    cells[1] !== '' && cells.slice(0, 2).some(isWord) && !cells.slice(0, 2).some(isNumber)
  if (body.every(startsWithNames)) return false
  const grid = body.map(withoutLabel)
  const hasMeasuredNodes = body.some((cells) => cells.slice(0, 2).some(isMeasurement))
  const hasRowNumbers = new Set(grid.map(([id]) => id)).size === body.length
  const grids = hasRowNumbers ? [grid, grid.map((cells) => cells.slice(1))] : [grid]
  if (grids.some((values) => hasDiagonal(values, hasMeasuredNodes) || isSymmetric(values))) return true

  // The remaining signs are weaker, so a name in the second column outweighs them.
  if (body.some((cells) => isWord(cells[1] ?? ''))) return false
  const counts = grid.map((cells) => cells.filter(isNumber).length)
  const columns = Math.max(...counts)
  if (columns > (hasMeasuredNodes ? edgeListWidth : maxUnnamedColumns)) return true
  const labels = new Set(body.map(([label = '']) => label).filter(isWord))
  if (body.length >= 2 && labels.size === body.length) return columns >= (hasMeasuredNodes ? 2 : edgeListWidth)
  const isBinary = grid.flat().every((cell) => cell === '' || [0, 1].includes(valueOf(cell)))
  const isTriangular = [1, -1].some((step) => counts.every((count, i) => count === counts[0]! + step * i))
  return body.length >= 3 && columns >= edgeListWidth && (isBinary || isTriangular)
}

/** Tests whether each host's latency to itself is blank, zero, or far below its latencies to the others. */
function hasDiagonal(grid: readonly Cells[], hasMeasuredNodes: boolean): boolean {
  const width = widthOf(grid)
  // A wide matrix is recognizable even if it's truncated, or followed by further snapshots.
  const hasShape = grid.length === width || width > edgeListWidth || hasMeasuredNodes || grid[0]?.[0] === ''
  if (!hasShape || grid.length < 2 || width < 2) return false
  const isSmall = (cell: string, row: number): boolean => {
    const host = row % width
    const column = grid.slice(0, width).map((cells) => cells[host] ?? '')
    const others = [grid[row]!, column]
      .flatMap((cells) => cells.toSpliced(host, 1).map(valueOf))
      .filter((it) => it >= 0)
    const self = valueOf(cell)
    return self <= 0 || (others.length > 0 && 2 * self < Math.min(...others))
  }
  const diagonal = (hasMeasuredNodes ? grid.slice(0, width) : grid).map((cells, row) => cells[row % width] ?? '')
  return [isBlank, isSmall].some((fits) => diagonal.filter(fits).length > 0.75 * diagonal.length)
}

/** Also requires a constant or minimal diagonal, because the links "1 2 3", "2 3 4", and "3 4 5" are symmetric too. */
function isSymmetric(grid: readonly Cells[]): boolean {
  if (grid.length < 3 || grid.length !== widthOf(grid)) return false
  if (!grid.every((cells, i) => grid.every((other, j) => cells[j] === other[i]))) return false
  const isConstant = grid.every((cells, i) => cells[i] === grid[0]![0])
  return isConstant || grid.every((cells, i) => !cells.some((cell) => valueOf(cell) < valueOf(cells[i] ?? '')))
}

function withoutLabel(cells: Cells): Cells {
  const firstNumber = cells.findIndex(isNumber)
  return cells.slice(cells.slice(0, firstNumber < 0 ? undefined : firstNumber).findLastIndex(isWord) + 1)
}

/** Doesn't count the empty cell after a trailing delimiter. */
function widthOf(grid: readonly Cells[]): number {
  return Math.max(0, ...grid.map((cells) => cells.findLastIndex((cell) => cell !== '') + 1))
}

/** Returns NaN unless the cell is a number, with either decimal mark and an optional unit. */
function valueOf(cell: string): number {
  const number = /^([+-]?(?:\d+(?:[.,]\d*)?|\.\d+)(?:e[+-]?\d+)?)\s?(?:[mnuµμ]?s)?$/i.exec(cell)?.[1]
  return Number(number?.replace(',', '.'))
}

function isNumber(cell: string): boolean {
  return !Number.isNaN(valueOf(cell))
}

/** Tests for a number that's unlikely to be a node's ID. */
function isMeasurement(cell: string): boolean {
  return valueOf(cell) < 0 || valueOf(cell) % 1 > 0 || (isNumber(cell) && cell.endsWith('ms'))
}

function isBlank(cell: string): boolean {
  return missingValue.test(cell) || /^(?:[-–—*?∞]+|inf)$/i.test(cell)
}

function isWord(cell: string): boolean {
  return !isNumber(cell) && !isBlank(cell)
}
