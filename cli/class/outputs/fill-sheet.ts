import { csvRows, type CsvCell } from '../../shared/csv-cells.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { gradeTargets } from '../roster/lab-columns.ts'
import { convertLastModified, lastModifiedColumn, warnIfForGroups } from '../roster/moodle-worksheet.ts'
import { formatOf, warnIfIgnored } from '../roster/platform-sheets.ts'
import { feedbackComment, gradeCells, sumMaxima, type ExportRecord } from '../history/platform-grades.ts'
import { asFlag, type SpellOption } from '../spell-option.ts'
import { omitsComments, planRow } from './import-row.ts'

interface FillOptions {
  /** What earlier runs wrote, keyed by student ID. Default: nothing. */
  readonly records?: ReadonlyMap<string, ExportRecord>
  /** The IANA time zone of the sheet's times. Default: unknown. */
  readonly zone?: string | undefined
}

/** Returns the CSV file to import, with only the rows in which we write something. Their other cells keep their values. */
export function fillSheet(
  sheet: ImportSheet,
  grades: readonly StudentGrade[],
  { records, zone }: FillOptions = {},
): string {
  const { header } = sheet
  const { lastColumn, maxPointsLabel, quotesEveryCell = false } = formatOf(sheet)
  const targets = gradeTargets(sheet, grades[0]?.parts.map(({ lab }) => lab) ?? [])
  const cells = new Map(sheet.rows)
  const plans = grades.map((grade) => planRow(sheet, grade, records?.get(grade.student.id)))
  const needed = grades.filter((_, i) => plans[i]!.isNeeded)
  const comments = omitsComments(plans) ? undefined : sheet.comments
  const modifiedColumn = lastModifiedColumn(sheet)
  const convertCell = (cell: string, column: number): string =>
    column === modifiedColumn ? convertLastModified(cell, zone).text : cell
  const rows = needed.map((studentGrade): CsvCell[] => {
    const { id } = studentGrade.student
    const studentCells = cells.get(id)!.map(convertCell)
    const exported = records?.get(id)
    const ownGrades = gradeCells(sheet, studentGrade, exported)
    const filled = ownGrades.map(({ grade, entry, isWritten }): CsvCell => (isWritten ? grade : { kept: entry }))
    const comment = comments === undefined ? [] : [{ kept: feedbackComment(sheet, studentGrade, exported) }]
    return [...studentCells, ...filled, ...comment, ...(lastColumn ? [lastColumn.value] : [])]
  })
  const columns = targets.map(({ column }) => ({ kept: column.name }))
  const last = [...(comments === undefined ? [] : [{ kept: comments }]), ...(lastColumn ? [lastColumn.name] : [])]
  const points = targets.map(({ column, labs }) => column.max || sumMaxima(grades[0]?.parts ?? [], labs))
  const maxPointsRows =
    maxPointsLabel === undefined ? [] : [[maxPointsLabel, ...header.slice(1).map(() => ''), ...points]]
  return csvRows([[...header, ...columns, ...last], ...maxPointsRows, ...rows], { quotesEveryCell })
}

/** Returns lines of text that describe which columns will receive the grades. */
export function describeGradeColumns(
  sheet: ImportSheet,
  labs: readonly string[],
  spell: SpellOption = asFlag,
): string[] {
  const { platform } = sheet
  if (sheet.usesScale === true)
    return [`Skipping gradebook-${platform}.csv, because the assignment uses a scale and can't take points.`]
  const targets = gradeTargets(sheet, labs)
  if (targets.length === 0) return []
  const destinations = targets.map(({ column, labs: columnLabs, isNew }) => {
    const forLabs = targets.length === 1 ? '' : ` for ${columnLabs.join(' and ')}`
    const columnName = isNew ? `a new column named "${column.name}"` : `"${column.name}"`
    return `grades${forLabs} in ${columnName} (${column.max === 0 ? 'unscaled' : `out of ${column.max}`})`
  })
  const example = sheet.marks.find(({ name }) => !sheet.chosen?.some(([, column]) => column === name))
  const canChoose = targets.some(({ isNew }) => isNew) && example !== undefined
  return [
    `gradebook-${platform}.csv will have ${destinations.join('; ')}.`,
    ...targets.flatMap(({ column }) => warnIfIgnored(sheet, column.name)),
    ...warnIfForGroups(sheet),
    ...(canChoose
      ? [`To use an existing column instead, add an option such as ${spell('columns', { [labs[0]!]: example.name })}.`]
      : []),
  ]
}
