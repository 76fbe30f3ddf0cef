/** Finds the latency among each link's attributes and converts it to milliseconds, in the same way for every format. */
import { maxMillis } from '@peerlab/engine'
import { formatNumber } from '../../../shared/format.ts'
import { GraphError, quote, type GraphFile } from './graph-file.ts'

export interface Latencies {
  /** One entry for each link of the file, in milliseconds. Undefined if the link has no latency. */
  readonly millis: readonly (number | undefined)[]
  /** Names of the attributes that weren't used. */
  readonly ignored: readonly string[]
  readonly notes: readonly string[]
}

/** The attribute name that we give to the third column of an edge list without a header. */
export const unnamedLatency = 'column 3'

/** A latency as written, split into its number and the size of its unit. */
interface Reading {
  readonly text: string
  readonly number: string
  readonly unitMs: number
  readonly line: number
}

type DecimalMark = '.' | ','

const units: readonly (readonly [pattern: RegExp, millis: number])[] = [
  [/^(?:ns|nsecs?|nanos|nanoseconds?)$/, 1e-6],
  [/^(?:[uμ]s|[uμ]secs?|micros|microseconds?)$/, 1e-3],
  [/^(?:ms|msecs?|millis|milliseconds?)$/, 1],
  [/^(?:s|secs?|seconds?)$/, 1000],
]

const plainName = /^(?:latency|delay|(?=ms$))(?:in)?(.*)$/
const qualifiedName =
  /^(?:link|edge|oneway|propagation|avg|average|mean|median)+(?:latency|delay)(?:in)?(.*)$|^(?:latency|delay)(?:oneway|avg|average|mean|median)(?:in)?(.*)$/
const unitColumn = /^(?:(?:latency|delay)[ _-]?)?units?$/i

/** How R, pandas, Python, and spreadsheets write a missing value. */
export const missingValue = /^(?:|-|#?n\/?a|nan|null|none)$/i

const numberFormats = {
  '.': /^\+?(?:(?:\d+|[1-9]\d{0,2}(?:[, '’]\d{3})+)(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i,
  ',': /^\+?(?:(?:\d+|[1-9]\d{0,2}(?:[. '’]\d{3})+)(?:,\d+)?|,\d+)(?:e[+-]?\d+)?$/i,
}

/** Throws a {@link GraphError} if a latency is invalid, out of range, or ambiguous. */
export function readLatencies(file: GraphFile): Latencies {
  const { readings, ignored } = findReadings(file)
  const present = readings.filter((reading) => reading !== undefined)
  const { mark, notes } = inferDecimalMark(present, file.delimiter)
  const millis = readings.map((reading) => reading && toMillis(reading, mark))
  return { millis, ignored, notes: present.length === 0 ? renameHint(ignored) : notes }
}

export function isLatencyName(name: string): boolean {
  return (unitOfName(name, plainName) ?? unitOfName(name, qualifiedName)) !== undefined
}

/** Returns the length of a time unit in milliseconds, or undefined if the text isn't a time unit. */
export function unitMillis(text: string): number | undefined {
  const unit = text.normalize('NFKC').toLowerCase()
  return units.find(([pattern]) => pattern.test(unit))?.[1]
}

function unitOfName(name: string, pattern: RegExp): number | undefined {
  if (name === unnamedLatency) return 1
  const match = pattern.exec(name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ''))
  return match === null ? undefined : unitMillis(match[1] || match[2] || 'ms')
}

function findReadings({ links }: GraphFile): { readings: (Reading | undefined)[]; ignored: string[] } {
  const names = [...new Set(links.flatMap(({ attributes }) => attributes.map(([name]) => name)))]
  // A column named "latency" takes precedence over one named "mean latency", regardless of column order.
  const pattern = names.some((name) => unitOfName(name, plainName) !== undefined) ? plainName : qualifiedName
  const unitsByName = new Map(names.map((name) => [name, unitOfName(name, pattern)]))
  const ignored = new Set<string>()
  const readings = links.map(({ attributes, line }) => {
    const filled = attributes.filter(([, value]) => !missingValue.test(value.trim()))
    const latency = filled.find(([name]) => unitsByName.get(name) !== undefined)
    const unit = filled.find(([name, value]) => unitColumn.test(name) && unitMillis(value) !== undefined)
    for (const attribute of filled) if (attribute !== latency && attribute !== unit) ignored.add(attribute[0])
    if (latency === undefined) return undefined
    const text = latency[1].trim()
    // The lookbehind makes the search linear, by starting only at the first letter of a word.
    const [ownUnit = ''] = /(?<!\p{L})\p{L}+$/u.exec(text) ?? []
    const unitMs = unitMillis(ownUnit || (unit?.[1] ?? '')) ?? (ownUnit ? NaN : unitsByName.get(latency[0])!)
    const number = text.slice(0, text.length - ownUnit.length).normalize('NFKC')
    return { text, number: number.trim(), unitMs, line }
  })
  return { readings, ignored: [...ignored] }
}

/**
 * Infers the decimal separator, which decides whether "1,200" and "1.200" mean 1.2 or 1200. Returns no separator if the
 * file is ambiguous.
 */
function inferDecimalMark(
  readings: readonly Reading[],
  delimiter: string | undefined,
): { mark?: DecimalMark; notes: string[] } {
  const proven = new Set(readings.map(({ number }) => marksThatFit(number).join('')))
  if (proven.has('.') !== proven.has(',')) return { mark: proven.has('.') ? '.' : ',', notes: [] }
  if (proven.has('.')) return { notes: [] }
  // Spreadsheets use semicolons in locales with a decimal comma, so a point may be a thousands separator there.
  const hasCommas = readings.some(({ number }) => number.includes(','))
  if (!hasCommas && delimiter !== ';') return { mark: '.', notes: [] }
  // If all values have three decimal places, then every value contains the decimal separator.
  const mark = hasCommas ? ',' : '.'
  const [first] = readings
  if (first === undefined || delimiter === ',' || !readings.every(({ number }) => number.includes(mark)))
    return { notes: [] }
  return { mark, notes: [`Interpreted "${mark}" as the decimal mark in latencies such as ${quote(first.text)}.`] }
}

function marksThatFit(number: string): DecimalMark[] {
  return (['.', ','] as const).filter((mark) => numberFormats[mark].test(number))
}

function toMillis({ text, number, unitMs, line }: Reading, fileMark: DecimalMark | undefined): number {
  const marks = marksThatFit(number)
  if (marks.length === 0 || Number.isNaN(unitMs)) {
    const fix =
      'Use a non-negative number of milliseconds, such as 12.5, add a unit (ns, us, ms, or s), or leave it empty. ' +
      "If this isn't the latency, add a header that names the columns, and quote names that have spaces."
    throw new GraphError(line, `Invalid latency ${quote(text)}`, fix)
  }
  const isAmbiguous = marks.length === 2 && /[.,]/.test(number)
  if (isAmbiguous && fileMark === undefined) {
    const fix = `Write ${number.replace(/[.,]/, '')} if that's a thousands separator, or ${number}0 if it's a decimal mark.`
    throw new GraphError(line, `Ambiguous latency ${quote(text)}`, fix)
  }
  const separators = (isAmbiguous ? fileMark : marks[0]) === '.' ? /[, '’]/g : /[. '’]/g
  const millis = Number(number.replace(separators, '').replace(',', '.')) * unitMs
  if (millis <= maxMillis) return millis
  throw new GraphError(line, `Latency ${quote(text)} is too large`, `Use at most ${formatNumber(maxMillis)} ms.`)
}

/**
 * We don't infer latency from these column names: a round-trip time is twice the latency, and a weight can mean
 * anything.
 */
function renameHint(ignored: readonly string[]): string[] {
  const name = ignored.find((each) => /laten|delay|rtt|ping|round.?trip|weight/i.test(each))
  if (name === undefined) return []
  return [`${quote(name)} isn't used. To use it, convert it to one-way milliseconds and rename it to "latency".`]
}
