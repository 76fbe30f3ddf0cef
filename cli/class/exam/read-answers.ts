import { existsSync } from 'node:fs'
import { safeLine } from '../../../shared/safe-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { cleanCell } from '../roster/cells.ts'
import { headersFor, normalizeHeader } from '../roster/column-names.ts'
import { excusalFinder, type Excusal } from '../roster/excusals.ts'
import { readCsvText } from '../roster/read-csv-text.ts'
import { readTable } from '../roster/read-table.ts'
import { identityFields } from '../roster/roster-columns.ts'
import { splitGradeFinder } from '../roster/split-grades.ts'
import { listUnreadColumns } from '../roster/unread-columns.ts'
import { maxWhyPoints, questionsPerSheet } from './sheet.ts'

export interface AnswersSource {
  readonly file: string
  /** The encoding to use if the file isn't Unicode. Default: windows-1252. */
  readonly encoding?: string | undefined
}

export interface AnswerRow {
  /** The file and the line. */
  readonly place: string
  /** The IDs, email addresses, and names in the row. */
  readonly identifiers: readonly string[]
  /** The sheet's code. Like the fields below, it's empty if the cell is. */
  readonly sheet: string
  /** One per question, as written. */
  readonly answers: readonly string[]
  readonly why: string
  /** What `why` would be if a decimal comma has split it. */
  readonly unsplitWhy: string | undefined
  /** Set if the row has words instead of answers, or a word such as "excused" beside them. */
  readonly excusal: Excusal | undefined
}

export interface AnswersFile {
  readonly file: string
  /** The rows that have answers, so there are none if the file is missing or is an empty template. */
  readonly rows: readonly AnswerRow[]
  /** Those that have no answers, but may excuse their student. */
  readonly excusedRows: readonly AnswerRow[]
  readonly unusedColumns: readonly string[]
}

/** What a column holds. A number stands for the answer to that question. */
type Meaning = 'identifier' | 'name-part' | 'sheet' | 'why' | 'time' | number

const questionHeader = /^(?:(?:q|a|question|answers?|to|response|frage|aufgabe|pregunta|domanda|vraag) ?)*(\d+)\b/

/** People give tenths, quarters, or thirds of a point for an oral answer, but not 2,14. */
const unlikelyPoints = /,(?!3+$|6+7?$)\d+[1-46-9]$/

const formatHint = 'Start the file with the header "id,q1,q2,q3,q4,q5,q6", as in answers-template.csv.'

/** Reads a typed CSV file or a form's export. Throws if the file is unreadable, or a column is missing or ambiguous. */
export function readAnswers({ file, encoding }: AnswersSource): AnswersFile {
  const source = { file, noun: 'answers file', hint: formatHint }
  const text = existsSync(file) ? readCsvText(source, encoding).text : ''
  if (text.trim() === '') return { file, rows: [], excusedRows: [], unusedColumns: [] }
  // In a row of answers, a number would look like a question's header.
  const table = readTable(text, file, (name) => !/^\d/.test(name) && columnMeaning(name) !== undefined, source.noun)
  if (table === undefined) throw new UsageError(`The answers file ${file} has no header row.`, formatHint)
  const meanings = table.header.map(columnMeaning)
  // Microsoft Forms numbers its responses in a first column called ID.
  if (meanings[1] === 'time' && meanings[2] === 'time') meanings[0] = undefined
  const questions = Array.from({ length: questionsPerSheet }, (_, i) => i + 1)
  checkColumns(file, meanings, questions)
  const findUnsplit = splitGradeFinder(table, meanings.indexOf('why'))
  const names = meanings.flatMap((meaning, i) => (meaning === 'identifier' || meaning === 'name-part' ? i : []))
  const findExcusal = excusalFinder(table, names)
  const rows = table.rows.map((row): AnswerRow => {
    const { line, cells } = row
    const read = (meaning: Meaning): string[] => cells.filter((_, i) => meanings[i] === meaning).map(cleanCell)
    const word = [...questions, 'why' as const].flatMap(read).find(isWord)
    const unsplit = meanings.includes('why') ? findUnsplit(cells, maxWhyPoints) : undefined
    return {
      place: `${file}, line ${line}`,
      identifiers: [...read('identifier'), read('name-part').join(' ').trim()].filter((cell) => cell !== ''),
      sheet: read('sheet')[0] ?? '',
      answers: questions.flatMap(read),
      why: read('why')[0] ?? '',
      unsplitWhy: table.isRagged || !unlikelyPoints.test(unsplit ?? '') ? unsplit : undefined,
      excusal:
        word === undefined ? findExcusal(row)[0] : { detail: `"${safeLine(word, 60)}"`, cell: word, hasColumn: false },
    }
  })
  const used = meanings.flatMap((meaning, i) => (meaning === undefined ? [] : i))
  const excusedRows = rows.filter((row) => row.excusal !== undefined && !isFilled(row))
  return { file, rows: rows.filter(isFilled), excusedRows, unusedColumns: listUnreadColumns(table, used) }
}

function isFilled({ answers, why }: AnswerRow): boolean {
  return [...answers, why].some((cell) => cell !== '' && !isWord(cell))
}

function isWord(cell: string): boolean {
  return /^\p{L}{2}/u.test(normalizeAnswer(cell))
}

function checkColumns(file: string, meanings: readonly (Meaning | undefined)[], questions: readonly number[]): void {
  if (!meanings.some((meaning) => meaning === 'identifier' || meaning === 'name-part' || meaning === 'sheet')) {
    throw new UsageError(`The answers file ${file} has no column that identifies the student.`, formatHint)
  }
  for (const question of questions) {
    if (!meanings.includes(question))
      throw new UsageError(`The answers file ${file} has no column for question ${question}.`, formatHint)
  }
  for (const question of [...questions, 'why'] as const) {
    if (meanings.indexOf(question) === meanings.lastIndexOf(question)) continue
    throw new UsageError(
      `The answers file ${file} has several columns for question "${question}".`,
      'Rename all but one of them, for example to "unused".',
    )
  }
}

function columnMeaning(header: string): Meaning | undefined {
  const name = normalizeHeader(header.replace(/\s\(\D*\)/, '')).replace(/^(?:what is |enter )?your /, '')
  const isOneOf = (...fields: Parameters<typeof headersFor>[0][]): boolean =>
    fields.some((field) => headersFor(field).includes(name))
  if (isOneOf(...identityFields, 'name')) return 'identifier'
  if (isOneOf('first', 'last')) return 'name-part'
  if (isOneOf('handed_in') || name === 'start time') return 'time'
  if (/^(?:sheet|code$)/.test(name)) return 'sheet'
  // Quiz forms add columns such as "Points - Q1" and "Q1 [Score]".
  if (/^(?:points|feedback) - |\[(?:score|feedback)\]$/i.test(header)) return undefined
  if (/^(?:why|oral)\b/.test(name)) return 'why'
  const number = Number(questionHeader.exec(name)?.[1])
  if (number === questionsPerSheet + 1) return 'why'
  return number >= 1 && number <= questionsPerSheet ? number : undefined
}

/** Reads `b`, `(B)`, or `Option B` as `B`, and `3,0` or `3 messages` as `3`. Other text is returned in uppercase. */
export function normalizeAnswer(cell: string): string {
  const text = cell.normalize('NFKC').toUpperCase()
  if (/^(?:\p{Pd}*|\?|N\/A)$/u.test(text)) return ''
  const letter = /^(?:OPTION )?[('[]?([A-Z])[.)\]]?$/.exec(text)?.[1]
  const number = /^'?(\d+(?:[.,]\d*)?)(?: \p{L}{3,})?$/u.exec(text)?.[1]
  return letter ?? (number === undefined ? text : String(Number(number.replace(',', '.'))))
}
