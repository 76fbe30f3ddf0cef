import { formatNumber } from '../../shared/format.ts'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { ExportedGrades, StudentHistory } from './history.ts'
import { roundScore, roundToHundredths, totalPoints } from '../grades/points.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import { nameKey } from '../roster/name-keys.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { gradeTargets, type GradeTarget } from '../roster/lab-columns.ts'
import { normalizeGrade, readCell, roundsTo, type Cell } from '../roster/read-cell.ts'

/** The grades and comments that we've exported to the platform for one student. */
export type ExportRecord = Pick<StudentHistory, 'exported' | 'comments'>

/** A grade to upload. If it has a letter, that goes in its column instead of its points. */
export type UploadedGrade = StudentGrade & { readonly letter?: string | undefined }

/** One student's cell in a grade column of the platform's gradebook. */
export interface GradeCell extends Cell {
  readonly target: GradeTarget
  /** Our grade, scaled to the column. Undefined if we graded no work, or if a grade is still missing. */
  readonly grade: number | string | undefined
  /** We only write into a cell that is empty or holds a value that we're allowed to replace. */
  readonly isWritten: boolean
  /** Whether the platform has a grade that differs from ours and that we must not overwrite. */
  readonly isOverridden: boolean
  /** Whether the entry is what a platform that shows fewer decimal places would make of a value that we wrote. */
  readonly mayBeRounded: boolean
}

/** A number or an excusal that the instructor entered on the platform, and the labs that it covers. */
export interface PlatformEntry extends Cell {
  readonly labs: readonly string[]
}

const noExports: ExportRecord = { exported: [], comments: [] }
const ourComment = /\s*\[Peerlab: [^\]]*\]/g

export function gradeCells(
  sheet: ImportSheet,
  studentGrade: UploadedGrade,
  { exported }: ExportRecord = noExports,
): GradeCell[] {
  const labs = studentGrade.parts.map(({ lab }) => lab)
  return gradeTargets(sheet, labs).map((target) => {
    const ours = valuesFor(target, exported)
    const { entry, meaning } = readCell(sheet, target.column, studentGrade.student.id, ours)
    const points = scaledGrade(target, studentGrade)
    const grade = points === undefined ? undefined : (studentGrade.letter ?? points)
    const isWritten = grade !== undefined && (meaning === 'empty' || meaning === 'ours')
    // Where we write a letter, any other text is the instructor's letter.
    const isGrade = isEdit({ meaning }) || (meaning === 'unknown' && typeof grade === 'string')
    const isOverridden = grade !== undefined && isGrade && normalizeGrade(entry) !== normalizeGrade(grade)
    const mayBeRounded = meaning === 'number' && ours.some((value) => roundsTo(value, entry))
    return { target, entry, meaning, grade, isWritten, isOverridden, mayBeRounded }
  })
}

export function platformEntries(
  sheet: ImportSheet,
  labs: readonly string[],
  student: string,
  { exported }: ExportRecord = noExports,
): PlatformEntry[] {
  return gradeTargets(sheet, labs)
    .map((target) => {
      const own = exported.filter((each) => each.labs.some((lab) => target.labs.includes(lab)))
      return { ...readCell(sheet, target.column, student, valuesFor(target, own)), labs: target.labs }
    })
    .filter(isEdit)
}

function isEdit({ meaning }: Pick<Cell, 'meaning'>): boolean {
  return meaning === 'number' || meaning === 'excusal'
}

/**
 * Returns the final grade. If we must keep a different grade on the platform, we convert it to our points and use it
 * instead of our score. An excusal results in no score. Labs that share a column split its grade in
 * proportion to their maximum points. The remarks quote `unedited`, the grade that we'd give without any such edits.
 */
export function withPlatformGrades(
  sheet: ImportSheet,
  studentGrade: StudentGrade,
  exports?: ExportRecord,
  unedited = studentGrade,
): StudentGrade {
  const hasNoWork = ({ labs }: GradeTarget): boolean =>
    studentGrade.parts.every(({ lab, entered }) => !labs.includes(lab) || entered !== undefined)
  const cells = gradeCells(sheet, studentGrade, exports).filter(
    ({ isOverridden, meaning, target }) => isOverridden || (meaning === 'number' && hasNoWork(target)),
  )
  if (cells.length === 0) return studentGrade
  const scores = studentGrade.parts.map(({ lab, score, max }) => {
    const cell = cells.find(({ target }) => target.labs.includes(lab))
    if (cell === undefined) return score
    return entryPoints(cell, max, sumMaxima(studentGrade.parts, cell.target.labs))
  })
  const remarks = cells.map(
    ({ target, entry, grade }) =>
      `${target.labs.join(', ')}: ${describeOverride(entry, scaledGrade(target, unedited) ?? grade)}`,
  )
  const parts = studentGrade.parts.map((part, i) => {
    if (!cells.some(({ target }) => target.labs.includes(part.lab))) return { ...part, score: roundScore(part.score) }
    const score = roundScore(scores[i]!)
    return { ...part, points: part.entered === undefined ? part.points : score, score, isFromPlatform: true as const }
  })
  return {
    ...studentGrade,
    parts,
    points: studentGrade.points === null ? null : totalPoints(parts.map(({ points }) => points)),
    score: totalPoints(scores),
    remarks: [...studentGrade.remarks, ...remarks],
  }
}

/**
 * Converts the platform's entry to unrounded points out of `max`. Returns null for an excusal.
 *
 * @param totalMax the maximum of all the grades that share the column
 */
export function entryPoints({ entry, meaning, target }: GradeCell, max: number, totalMax = max): number | null {
  if (meaning === 'excusal' || totalMax === 0) return null
  return (Number(normalizeGrade(entry)) * max) / (target.column.max || totalMax)
}

export function describeOverride(entry: string, grade: GradeCell['grade']): string {
  const replaced = grade === undefined ? '' : ` instead of Peerlab's ${formatGrade(grade)}`
  return `the grade on the platform, "${safeLine(entry, 60)}", counts${replaced}`
}

/**
 * Our remarks go in brackets after the instructor's comment, so that the next run can replace them and keep the
 * comment.
 */
export function feedbackComment(sheet: ImportSheet, studentGrade: StudentGrade, exports?: ExportRecord): string {
  // The worksheet has decoded the comment, but Moodle reads it back as HTML, in which "<" would hide what follows.
  const escaped = readComment(sheet, studentGrade, exports).instructorText.replaceAll('<', '&lt;')
  return [escaped, remarksOf(studentGrade)].filter((text) => text !== '').join(' ')
}

/** Splits a student's comment on the platform into the instructor's text and our remarks. */
export function readComment(
  { comments, entries }: ImportSheet,
  { student }: StudentGrade,
  exports: ExportRecord = noExports,
): { instructorText: string; ourRemarks: string[] } {
  const comment = comments === undefined ? '' : (entries?.find(([id]) => id === student.id)?.[1].at(-1) ?? '')
  return {
    instructorText: comment.replace(ourComment, (text) => (isOurs(text, exports) ? '' : text)),
    ourRemarks: (comment.match(ourComment) ?? []).filter((text) => isOurs(text, exports)),
  }
}

/** Adds the values that we're about to export for a student to the record of earlier exports. */
export function recordExport(
  sheet: ImportSheet,
  studentGrade: StudentGrade,
  before: ExportRecord = noExports,
): ExportRecord {
  const cells = gradeCells(sheet, studentGrade, before)
  const exported = updateValues(before, cells, (cell, known) => {
    const { grade, isWritten } = cell
    const possible = stillPossible(cell, known)
    return isWritten && possible.at(-1) !== normalizeGrade(grade) ? [...possible, normalizeGrade(grade)] : possible
  })
  const replaced = readComment(sheet, studentGrade, before).ourRemarks
  const comments = [...replaced, remarksOf(studentGrade)].filter((text) => text !== '').map(fingerprintOf)
  return { exported, comments: [...new Set([...before.comments, ...comments])] }
}

/** Returns those of the values that we've exported to a cell that a later export could still show. */
export function stillPossible(
  { entry, meaning, isOverridden }: GradeCell,
  known: readonly string[],
): readonly string[] {
  // Once the platform shows a grade that we exported, any change back to an older grade must have been made by the
  // instructor.
  if (meaning === 'ours') return known.slice(known.indexOf(normalizeGrade(entry)))
  return isEdit({ meaning }) || isOverridden ? known.filter((value) => roundsTo(value, entry)) : known
}

/** Lets us overwrite the platform's current numbers for these labs, but not one that is entered there later. */
export function allowReplacing(
  sheet: ImportSheet,
  studentGrade: StudentGrade,
  labs: readonly string[],
  before = noExports,
): ExportRecord {
  const cells = gradeCells(sheet, studentGrade, before).filter(
    ({ target, meaning, grade }) =>
      grade !== undefined && meaning === 'number' && target.labs.some((lab) => labs.includes(lab)),
  )
  return { comments: before.comments, exported: updateValues(before, cells, ({ entry }) => [normalizeGrade(entry)]) }
}

/**
 * Lists the grades on the platform that importing our file will change, and the differing grades that we keep.
 *
 * @param advice how to replace a grade that we keep
 * @param unedited the grades that `--replace-grades` would write
 */
export function platformChanges(
  sheet: ImportSheet,
  grades: readonly StudentGrade[],
  exports: ReadonlyMap<string, ExportRecord>,
  { file, advice, unedited }: { readonly file: string; readonly advice: string; readonly unedited: typeof grades },
): string[] {
  const labeledCells = (studentGrade: StudentGrade): (GradeCell & { readonly label: string })[] =>
    gradeCells(sheet, studentGrade, exports.get(studentGrade.student.id)).map((cell, _, all) => {
      const name = safeLine(displayName(studentGrade.student), 100)
      const labs = all.length === 1 ? '' : `, ${cell.target.labs.join(' and ')}`
      return { ...cell, label: `  ${name}${labs}: ${safeLine(normalizeGrade(cell.entry), 60)}` }
    })
  const cells = grades.flatMap(labeledCells)
  const changed = cells.filter(
    ({ isWritten, entry, meaning, grade }) =>
      isWritten && meaning === 'ours' && normalizeGrade(entry) !== normalizeGrade(grade),
  )
  const kept = unedited.flatMap(labeledCells).filter(({ isOverridden }) => isOverridden)
  return [
    ...(changed.length === 0 ? [] : [`Importing ${file} will change these grades on the platform:`]),
    ...changed.map(({ label, grade }) => `${label} → ${formatGrade(grade!)}`),
    ...(kept.length === 0 ? [] : ["Keeping these grades on the platform, because Peerlab didn't write them:"]),
    ...kept.map(({ label, grade }) => `${label} (Peerlab's grade is ${formatGrade(grade!)})`),
    ...(kept.every(({ meaning }) => meaning !== 'number')
      ? []
      : [`To replace them all, use --replace-grades with "class grade" or "class merge". ${advice}`]),
  ]
}

/** Lists the grades that we wrote earlier and no longer give, because an import can't take a grade back. */
export function leftoverGrades(
  sheet: ImportSheet,
  grades: readonly StudentGrade[],
  exports: ReadonlyMap<string, ExportRecord>,
): string[] {
  const lines = grades.flatMap((studentGrade) => {
    const { student } = studentGrade
    const record = exports.get(student.id)
    return gradeCells(sheet, studentGrade, record).flatMap(({ target, entry, meaning, grade }) => {
      const { values = [], isWithheld } = record?.exported.find((each) => matchesTarget(target, each)) ?? {}
      // An empty cell is either from before the import or cleared since, so we only mention it once.
      const leftover =
        meaning === 'empty' && !isWithheld ? values.at(-1) : values.find((each) => each === normalizeGrade(entry))
      if (grade !== undefined || leftover === undefined) return []
      return `  ${safeLine(displayName(student), 100)}: ${leftover} in "${target.column.name}"`
    })
  })
  if (lines.length === 0) return []
  return [
    "Peerlab no longer gives these grades. If you've imported them, clear or excuse them on the platform:",
    ...lines,
  ]
}

export function sumMaxima(parts: StudentGrade['parts'], labs: readonly string[]): number {
  return parts.reduce((sum, { lab, max }) => sum + (labs.includes(lab) ? max : 0), 0)
}

function scaledGrade({ column, labs }: GradeTarget, { parts }: StudentGrade): number | undefined {
  const columnParts = parts.filter(({ lab }) => labs.includes(lab))
  const max = sumMaxima(parts, labs)
  if (max === 0 || !columnParts.some(({ isGraded }) => isGraded) || columnParts.some(({ score }) => score === null))
    return undefined
  const score = columnParts.reduce((sum, part) => sum + part.score!, 0)
  return roundToHundredths(column.max === 0 ? score : (score / max) * column.max)
}

/** We match by lab as well as by column name, because the platform renames a column that our import created. */
function matchesTarget({ column, labs }: GradeTarget, record: ExportedGrades): boolean {
  return record.column === column.name || record.labs.some((lab) => labs.includes(lab))
}

export function valuesFor(target: GradeTarget, exported: ExportRecord['exported']): string[] {
  return exported.filter((record) => matchesTarget(target, record)).flatMap(({ values }) => values)
}

function updateValues(
  { exported }: ExportRecord,
  cells: readonly GradeCell[],
  update: (cell: GradeCell, known: readonly string[]) => readonly string[],
): ExportedGrades[] {
  return [
    ...exported.filter((record) => !cells.some(({ target }) => matchesTarget(target, record))),
    ...cells.map((cell) => {
      const { column, labs } = cell.target
      const values = update(cell, valuesFor(cell.target, exported))
      return {
        column: column.name,
        labs,
        values,
        ...(values.length > 0 && cell.grade === undefined && { isWithheld: true as const }),
      }
    }),
  ]
}

function formatGrade(grade: number | string): string {
  return typeof grade === 'number' ? formatNumber(grade) : grade
}

/** Moodle treats comments as HTML. */
export function remarksOf({ remarks }: StudentGrade): string {
  const text = escapeMarkup(remarks.join('; ').replaceAll('[', '(').replaceAll(']', ')'))
  return text === '' ? '' : `[Peerlab: ${text}]`
}

/**
 * We must not replace a remark that the instructor has edited. Without stored fingerprints, we identify our remarks by
 * their brackets.
 */
function isOurs(remark: string, { comments }: ExportRecord): boolean {
  return comments.length === 0 || comments.includes(fingerprintOf(remark))
}

/** Ignores entities, punctuation, and spacing, which the platform's editor may rewrite. */
function fingerprintOf(remark: string): string {
  return nameKey(remark.replace(/&#?\w+;/g, ''))
}
