/** Decides whether a student needs a row in an import, because a platform writes back every cell of the rows that it gets. */
import type { OfferedRows } from '../history/history.ts'
import {
  gradeCells,
  readComment,
  remarksOf,
  stillPossible,
  valuesFor,
  type ExportRecord,
  type GradeCell,
  type UploadedGrade,
} from '../history/platform-grades.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { identifierOf, lastModifiedOf } from '../roster/moodle-worksheet.ts'
import { termGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { normalizeGrade } from '../roster/read-cell.ts'
import type { Student } from '../roster/student.ts'

export interface RowPlan {
  readonly student: Student
  readonly isNeeded: boolean
  /** Whether we have a grade to write, but the sheet has no row for it. */
  readonly isMissing?: boolean
  /** Whether the row adds, changes, or removes our remark. */
  readonly changesRemark?: boolean
  /** Whether the instructor has written a comment, which the worksheet only has as plain text. */
  readonly hasComment?: boolean
  /** Whether we've written a different row since this worksheet. If that was imported, Moodle will skip this one. */
  readonly isOutdated?: boolean
  /** What the next run needs to know about a worksheet's row. */
  readonly offered?: OfferedRows
}

/** @param record what earlier runs wrote for this grade */
export function planRow(sheet: ImportSheet, studentGrade: UploadedGrade, record?: ExportRecord): RowPlan {
  const { student } = studentGrade
  const cells = gradeCells(sheet, studentGrade, record)
  const [cell] = cells
  const isWritten = cells.some((each) => each.isWritten)
  if (!sheet.rows.some(([id]) => id === student.id)) return { student, isNeeded: false, isMissing: isWritten }
  if (cell === undefined || !isWorksheet(sheet)) return { student, isNeeded: isWritten }

  const { instructorText, ourRemarks } = readComment(sheet, studentGrade, record)
  const remark = sheet.comments === undefined ? '' : withoutMarkup(remarksOf(studentGrade))
  const shown = [identifierOf(sheet, student.id), lastModifiedOf(sheet, student.id), normalizeGrade(cell.entry)].join(
    ' ',
  )
  const earlier = record?.exported.findLast(({ offered }) => offered !== undefined)?.offered
  const known = earlier ?? { shown, versions: listPending(cell, record).map((grade) => versionOf(grade, remark)) }
  const versions = known.shown === shown ? known.versions : []
  if (cell.grade === undefined || cell.isOverridden) return { student, isNeeded: false, offered: { shown, versions } }

  const version = versionOf(cell.grade, remark)
  const isOutdated = versions.some((each) => each !== version)
  const changesGrade = isOutdated || (cell.isWritten && normalizeGrade(cell.entry) !== normalizeGrade(cell.grade))
  const hasComment = instructorText.trim() !== ''
  // A missing remark alone isn't worth the formatting of the instructor's comment, unless it's the term's letter.
  const mayRewrite = changesGrade || !hasComment || ourRemarks.length > 0 || cell.target.labs.includes(termGradeName)
  const changesRemark = mayRewrite && withoutMarkup(ourRemarks.join('')) !== remark
  const isNeeded = changesGrade || changesRemark
  const offered = { shown, versions: isNeeded ? [...new Set([...versions, version])] : versions }
  return { student, isNeeded, changesRemark, hasComment, isOutdated, offered }
}

/** Moodle overwrites the comment in every row that has one, so we leave out that column if it would only do harm. */
export function omitsComments(rows: readonly RowPlan[]): boolean {
  const needed = rows.filter(({ isNeeded }) => isNeeded)
  return needed.some(({ hasComment }) => hasComment) && !needed.some(({ changesRemark }) => changesRemark)
}

/** Class state 3 may have only the exported grades. Returns those that we wrote after the one that the cell shows. */
function listPending(cell: GradeCell, record: ExportRecord | undefined): readonly string[] {
  const grades = stillPossible(cell, valuesFor(cell.target, record?.exported ?? []))
  return cell.meaning === 'ours' ? grades.slice(1) : grades
}

function versionOf(grade: number | string, remark: string): string {
  return `${normalizeGrade(grade)} ${remark}`
}

/** Moodle's worksheet decodes some entities but not others, and its editor rewrites spaces. */
function withoutMarkup(remark: string): string {
  return remark.replace(/&#?\w+;|[&<>"'\s]/g, '')
}
