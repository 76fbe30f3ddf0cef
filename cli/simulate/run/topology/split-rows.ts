/** Splits an edge list into rows and cells, whichever delimiter it uses. */
import { CsvError, parse } from 'csv-parse/sync'
import { GraphError, type Attribute } from './graph-file.ts'
import { unitMillis } from './latencies.ts'

export interface Row {
  readonly cells: readonly string[]
  /** The entries of the Python dictionary that NetworkX writes at the end of a row. */
  readonly dictionary?: readonly Attribute[] | undefined
  readonly line: number
}

export interface Table {
  /** The data rows, excluding comments and empty rows. */
  readonly rows: readonly Row[]
  /** The column delimiter. A space stands for any run of whitespace. */
  readonly delimiter: string
  /** The last comment before the first row, where SNAP and NumPy put the column names. */
  readonly commentedHeader: readonly string[]
}

/**
 * Delimiters in order of preference. If a file has both semicolons and commas, we assume that the commas are inside its
 * cells.
 */
const delimiters = ['\t', ';', ',', '|']

/** SNAP and CAIDA start comments with "#", KONECT with "%". Excel may start a file with "sep=;". */
const comment = /^\s*[#%]|^"?sep=.?"?\s*$/i
const trailingDictionary = /[\s,;|]"?\{((?:['"].*)?)\}"?\s*$/

/** Throws a {@link GraphError} if the quoting is malformed. */
export function splitRows(text: string): Table {
  const lines = text.split('\n')
  // Comments become empty lines so that line numbers stay correct.
  const data = lines.map((line) => (comment.test(line) ? '' : line.replace(trailingDictionary, '')))
  const delimiter = detectDelimiter(data)
  const rows = (delimiter === ' ' ? splitOnWhitespace(data) : splitCsv(data, delimiter))
    .filter(({ cells }) => cells.some((cell) => cell !== ''))
    .map(({ cells, line }) => ({ cells, line, dictionary: parseDictionary(lines[line - 1]!) }))
  const lastComment = lines.slice(0, rows[0]?.line).findLast((line) => comment.test(line)) ?? ''
  const names = lastComment.replace(/^[\s#%]+/, '').split(/\s/.test(delimiter) ? /\s+/ : delimiter)
  return { rows, delimiter, commentedHeader: names.map((name) => name.trim()) }
}

function detectDelimiter(lines: readonly string[]): string {
  const sample = lines
    .filter((line) => line.trim() !== '')
    .slice(0, 50)
    // Ignore delimiters in quoted text, tuples such as "(0, 1)", and comments.
    .map((line) => line.replace(/"[^"]*"|\([^()]*\)| #[^,;\t|]*$|(?<=\d|\d ?ms) +# .*/g, '_'))
    .map(withoutDecimalCommas)
  if (hasCommasInNames(sample)) return ' '
  const counts = delimiters.map((delimiter) => sample.filter((line) => line.trim().includes(delimiter)).length)
  const best = Math.max(...counts)
  return best > 0 && best * 2 >= sample.length ? delimiters[counts.indexOf(best)]! : ' '
}

/** Removes the commas from "a b 1,5ms" and "0 1,5 2,5", where spaces separate the columns, but not from "Room 1,2". */
function withoutDecimalCommas(line: string): string {
  const words = line.trim().split(/\s+/)
  const isValue = (word = ''): boolean => /^(?:[+-]?\d[\d.]*(?:,\d[^,]*)?|-)$/.test(word)
  const areDecimal = words.every(
    (word, i) => !word.includes(',') || (isValue(word) && (i >= 2 || isValue(words[i - 1]) || isValue(words[i + 1]))),
  )
  return areDecimal ? line.replaceAll(',', '') : line
}

/** Recognizes Rocketfuel's "Paris,+France Bonn,+Germany 4", which has no latency after its last comma. */
function hasCommasInNames(sample: readonly string[]): boolean {
  const lines = sample.filter((line) => line.includes(',')).map((line) => line.trim())
  const isSpaceSeparated = (line: string): boolean => /^\S+ +\S+ +\d\S*(?: \S+)?$|^\S+,\S+ +\S+,\S+$/.test(line)
  const hasDelimiter = (line: string): boolean => /[;|]|, | ,|,(?:[\d.]+ ?\S*|NA)?$/.test(line)
  return (
    lines.some((line) => line.split(',').length > 2) &&
    lines.every((line) => isSpaceSeparated(line) && !hasDelimiter(line))
  )
}

function splitCsv(lines: readonly string[], delimiter: string): Row[] {
  try {
    const options = { delimiter, info: true, record_delimiter: '\n', relax_column_count: true, trim: true }
    const records = parse(lines.join('\n'), options) as unknown as { record: string[]; info: { lines: number } }[]
    return records.map(({ record, info }) => ({ cells: record.map((cell) => cell.trim()), line: info.lines }))
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const fix = 'Put quotation marks around the whole cell, and double any that are inside it.'
    throw new GraphError(Number(error['lines']), 'Unmatched quotation mark', fix)
  }
}

function splitOnWhitespace(lines: readonly string[]): Row[] {
  return lines.map((line, index) => {
    const cells: string[] = []
    for (const [word, quoted] of line.matchAll(/"([^"]*)"|\([^()]*\)(?!\S)|\S+/g)) {
      if (cells.length >= 2 && word.startsWith('#')) break
      // The unit in "500 us" or "latency (us)" isn't a column of its own.
      if (cells.length >= 3 && unitMillis(word.replace(/[()[\]]/g, '')) !== undefined)
        cells.push(`${cells.pop()} ${word}`)
      else cells.push(quoted ?? word)
    }
    return { cells, line: index + 1 }
  })
}

function parseDictionary(line: string): Attribute[] | undefined {
  const body = trailingDictionary.exec(line)?.[1]
  if (body === undefined) return undefined
  const entries: string[][] = [[]]
  let depth = 0
  for (const [token] of body.matchAll(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|\S/g)) {
    if ('{[('.includes(token)) depth++
    else if ('}])'.includes(token)) depth--
    if (token === ',' && depth === 0) entries.push([])
    else entries.at(-1)!.push(token.replace(/^(['"])(.*)\1$/, '$2'))
  }
  // NumPy 2 prints its numbers as np.float64(1.5).
  return entries.map(([name = '', _colon, ...value]) => [name, value.join('').replace(/^np\.\w+\((.*)\)$/, '$1')])
}
