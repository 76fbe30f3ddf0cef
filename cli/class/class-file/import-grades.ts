import { UsageError } from '../../shared/failure.ts'
import { errorAt, quote } from '../../shared/yaml-file.ts'
import { cleanCell, isBlank } from '../roster/cells.ts'
import { headersFor, normalizeHeader } from '../roster/column-names.ts'
import { readCsvText } from '../roster/read-csv-text.ts'
import { readTable, type Table } from '../roster/read-table.ts'
import { identityFields, isKnownColumn } from '../roster/roster-columns.ts'
import { displayName, type Student } from '../roster/student.ts'
import type { Score } from '../term/assignment.ts'
import { lookUpStudents, requireStudents } from './find-students.ts'
import type { ImportedEntry } from './read-class-file.ts'
import { parseDecimal, withLine } from './values.ts'

const gradeHeader = /^(?:grades?|scores?|points|marks?)$/
const formatHint = 'Use a CSV file with the header "id,grade" and one row for each student.'

/**
 * Reads an assignment's grades from a CSV file. A student with no row or an empty cell gets no score. Throws, with the
 * line, for an unknown student, a grade outside 0 to `outOf`, and two different grades for one student.
 */
export function importGrades(
  entry: ImportedEntry,
  students: readonly Student[],
  encoding: string | undefined,
): Score[] {
  const file = entry.grades.source.text()
  const table = readGradeTable(entry, encoding)
  const nameColumns = findNameColumns(table)
  const gradeColumn = findGradeColumn(table, entry, nameColumns)
  const scores = new Map<string, Score>()
  for (const { line, cells } of table.rows) {
    const cell = cleanCell(cells[gradeColumn]!)
    const names = nameColumns.map((i) => cleanCell(cells[i]!)).filter((name) => name !== '')
    if (isBlank(cell) || names.includes('Points Possible')) continue
    try {
      const points = parseGrade(cell, entry.outOf)
      const name = names.find((each) => lookUpStudents(each, students).length === 1) ?? names[0] ?? ''
      for (const student of requireStudents(name, students)) {
        const other = scores.get(student.id)?.points ?? points
        if (other !== points)
          throw new UsageError(`${quote(displayName(student))} has two grades, ${other} and ${points}.`, 'Remove one.')
        scores.set(student.id, { student: student.id, points })
      }
    } catch (error) {
      throw error instanceof UsageError ? errorAt(file, line, error.message, error.fix ?? formatHint) : error
    }
  }
  return [...scores.values()]
}

function readGradeTable({ grades: { path, source }, column }: ImportedEntry, encoding: string | undefined): Table {
  const file = source.text()
  const noun = 'list of grades'
  const { text } = withLine(source, () => readCsvText({ file: path, noun, hint: formatHint }, encoding))
  const isKnown = (name: string): boolean =>
    isKnownColumn(name) || name === column || gradeHeader.test(normalizeHeader(name))
  const table = readTable(text, file, isKnown, noun)
  if (table === undefined) throw source.error(`${file} has no header row that Peerlab recognizes.`, formatHint)
  return table
}

/** Returns the columns that can identify a student, with IDs before names, or else the first column. */
function findNameColumns({ header }: Table): number[] {
  const headers = header.map(normalizeHeader)
  const fields = new Set([...identityFields, 'name', 'group'] as const)
  const found = [...fields].flatMap((field) =>
    headers.flatMap((text, i) => (headersFor(field).includes(text) ? i : [])),
  )
  return found.length > 0 ? found : [0]
}

function findGradeColumn(
  { header }: Table,
  { name, column, grades }: ImportedEntry,
  nameColumns: readonly number[],
): number {
  const matching = (test: (normalized: string) => boolean): number[] =>
    header.flatMap((text, i) => (!nameColumns.includes(i) && test(normalizeHeader(text)) ? i : []))
  const named = matching((text) => text === normalizeHeader(column ?? name))
  if (named.length === 1) return named[0]!
  if (column === undefined) {
    const likely = matching((text) => gradeHeader.test(text))
    if (likely.length === 1) return likely[0]!
    const unknown = matching((text) => text !== '' && !isKnownColumn(text))
    if (unknown.length === 1) return unknown[0]!
  }
  const file = grades.source.text()
  throw grades.source.error(
    column === undefined
      ? `It isn't clear which column of ${file} has the grades.`
      : `${file} needs one column named ${quote(column)}.`,
    `Set "column" in this assignment to one of its headers: ${header.map(quote).join(', ')}.`,
  )
}

/** Accepts `17.5`, `17,5`, `17.5/20`, and `87.5%`. */
function parseGrade(cell: string, outOf: number): number {
  const [, number = '', percent, max] = /^([\d.,]+) ?(?:(%)|\/ ?([\d.,]+))?$/.exec(cell) ?? []
  const points = percent === undefined ? parseDecimal(number) : (parseDecimal(number) * outOf) / 100
  if (points <= outOf && (max === undefined || parseDecimal(max) === outOf)) return points
  throw new UsageError(
    `Invalid grade ${quote(cell)}.`,
    `Use a number from 0 to ${outOf} (the assignment's "outOf"), or leave the cell empty for no grade yet.`,
  )
}
