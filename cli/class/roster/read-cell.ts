/** Decides what a cell in a platform's gradebook means. */
import { withoutThousands } from './cells.ts'
import { cellsOf, type GradeColumn, type ImportSheet } from './import-sheet.ts'

/** Only a number or an excusal can change a grade, and only an empty cell or one of ours can be overwritten. */
export type CellMeaning = 'empty' | 'ours' | 'number' | 'excusal' | 'unknown'

export interface Cell {
  /** The cell's text when the roster was exported. */
  readonly entry: string
  /** The entry as {@link normalizeGrade} returns it. */
  readonly value: string
  readonly meaning: CellMeaning
}

const decimal = /^-?\d*[.,]?\d+$/

/** Blackboard shows an ungraded attempt, and after it any grade that the cell has, as in `Needs Grading(50.00)`. */
const ungradedAttempt = /^(?:needs grading|in progress|ungraded)\s*(?:\((.*)\))?$/i

/** Canvas exports "EX", and its name for that is "Excused". Blackboard and Brightspace call it "Exempt". */
const excusal = /^(?:ex|excused|exempt)$/i

/** It takes the class's history to tell that a cell is ours, so this never says so. */
export function readCell(sheet: ImportSheet, column: GradeColumn, student: string): Cell {
  const index = sheet.marks.indexOf(column)
  const entry = cellsOf(sheet.entries, student)?.[index] ?? ''
  const value = normalizeGrade(withoutThousands(entry, column.max))
  if (value === '') return { entry, value, meaning: 'empty' }
  if (decimal.test(value)) return { entry, value, meaning: 'number' }
  const isExcusal = excusal.test(value) || (value === 'N/A' && showsUnassigned(sheet, index))
  return { entry, value, meaning: isExcusal ? 'excusal' : 'unknown' }
}

/** Platforms export the 80 that we wrote as "80.00" or "80,00". */
export function normalizeGrade(grade: number | string | undefined): string {
  const text = String(grade).replace(ungradedAttempt, '$1').trim()
  return decimal.test(text) ? String(Number(text.replace(',', '.'))) : text
}

/** Whether Blackboard says that the student has submitted something, rather than only saved a draft. */
export function showsSubmission(entry: string): boolean {
  return /^needs grading/i.test(entry)
}

/** Whether a platform that shows only as many decimal places as this entry has would show the value that way. */
export function roundsTo(value: number | string, entry: string): boolean {
  const scale = 10 ** (/[.,](\d+)/.exec(entry)?.[1]?.length ?? 0)
  return Math.round(Number(value) * scale) / scale === Number(normalizeGrade(entry))
}

/**
 * Canvas exports "N/A" for a student who wasn't given the assignment, but also for everyone while an anonymous
 * assignment's grades are hidden (`gradebook_exporter.rb`).
 */
function showsUnassigned({ platform, entries = [] }: ImportSheet, index: number): boolean {
  return platform === 'canvas' && (entries.length === 1 || entries.some(([, cells]) => cells[index] !== 'N/A'))
}
