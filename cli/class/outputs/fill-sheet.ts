import { csvCell, type CsvValue } from '../../shared/csv-cells.ts'
import type { Mark } from '../marks/mark.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { targetsOf } from '../roster/lab-columns.ts'
import { feedbackComment, gradeCells, type Exports } from '../history/platform-grades.ts'

/** What an instructor or the platform has written stays as it is, letter by letter. */
interface Kept {
  readonly kept: string
}

type Cell = CsvValue | Kept

/**
 * Returns the CSV file for the platform to import. Every cell that we don't write keeps the value that it had.
 *
 * @param exports what earlier runs wrote, keyed by student id
 */
export function filledSheet(
  sheet: ImportSheet,
  marks: readonly Mark[],
  exports?: ReadonlyMap<string, Exports>,
): string {
  const { platform, header, comments } = sheet
  const targets = targetsOf(sheet, marks[0]?.parts.map(({ lab }) => lab) ?? [])
  const cells = new Map(sheet.rows)
  const rows = marks.flatMap((mark): Cell[][] => {
    const own = cells.get(mark.student.id)
    const exported = exports?.get(mark.student.id)
    const grades = gradeCells(sheet, mark, exported)
    // An older version did not keep what the sheet had: who is left out of it, keeps it.
    if (own === undefined || (sheet.entries === undefined && !grades.some(({ isWritten }) => isWritten))) return []
    const filled = grades.map(({ entry, grade, isWritten }): Cell => (isWritten ? grade : { kept: entry }))
    const comment = comments === undefined ? [] : [{ kept: feedbackComment(sheet, mark, exported) }]
    return [[...own, ...filled, ...comment, ...(platform === 'brightspace' ? ['#'] : [])]]
  })
  const columns = targets.map(({ column }) => ({ kept: column.name }))
  const last =
    platform === 'brightspace' ? ['End-of-Line Indicator'] : comments === undefined ? [] : [{ kept: comments }]
  const points = targets.map(({ column, labs }) => column.max || mostOf(marks[0], labs))
  const possible = ['    Points Possible', ...header.slice(1).map(() => ''), ...points]
  const all: Cell[][] = [[...header, ...columns, ...last], ...(platform === 'canvas' ? [possible] : []), ...rows]
  return all.map((row) => `${row.map((cell) => written(cell, platform === 'blackboard')).join(',')}\r\n`).join('')
}

/** Describes which columns will receive the grades, as lines. */
export function destinationOf(sheet: ImportSheet, marks: readonly Mark[]): string[] {
  const { platform } = sheet
  if (sheet.usesScale === true)
    return [`Skipping gradebook-${platform}.csv, because the assignment uses a scale and can't take points.`]
  const labs = marks[0]?.parts.map(({ lab }) => lab) ?? []
  const targets = targetsOf(sheet, labs)
  const places = targets.map(({ column, labs: own, isNew }) => {
    const whose = targets.length === 1 ? '' : ` of ${own.join(' and ')}`
    const where = isNew ? `a new column "${column.name}"` : `"${column.name}"`
    return `the marks${whose} for ${where}${column.max === 0 ? ', not scaled' : `, out of ${column.max}`}`
  })
  const choice = targets.some(({ isNew }) => isNew) && sheet.marks.length > 0
  return [
    `gradebook-${platform}.csv has ${places.join('; ')}.`,
    ...(choice ? [`To choose a column: --columns "${labs[0]}=${sheet.marks[0]!.name}"`] : []),
  ]
}

function mostOf(mark: Mark | undefined, labs: readonly string[]): number {
  return (mark?.parts ?? []).reduce((sum, { lab, max }) => sum + (labs.includes(lab) ? max : 0), 0)
}

/** Blackboard wants quotes around each cell. */
function written(cell: Cell, isQuoted: boolean): string {
  const isKept = typeof cell === 'object' && cell !== null
  const text = isKept ? cell.kept : csvCell(cell)
  const isPlain = isKept ? !/[",\r\n]|^\s|\s$/.test(text) : true
  if (!isQuoted && isPlain) return text
  return !isKept && text.startsWith('"') ? text : `"${text.replaceAll('"', '""')}"`
}
