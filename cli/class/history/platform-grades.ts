/** Decides whose each cell in the platform's gradebook is, and counts the instructor's edits. */
import { sum } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNumber } from '../../shared/format.ts'
import { roundScore, roundToHundredths, totalPoints } from '../grades/points.ts'
import { addUp, type LabGrade, type StudentGrade } from '../grades/student-grade.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { gradeTargets, type GradeTarget } from '../roster/lab-columns.ts'
import { normalizeGrade, readCell, roundsTo, type Cell } from '../roster/read-cell.ts'
import type { CellEdits, ExportedGrades } from './history.ts'

/** A grade to upload. If it has a letter, that goes in its column instead of its points. */
export type UploadedGrade = StudentGrade & { readonly letter?: string | undefined }

/** What we know about one cell from earlier runs. */
export type CellRecord = Required<Pick<ExportedGrades, 'values' | 'replaceable' | 'seen' | 'edits'>>

/** One student's cell in a grade column of the platform's gradebook. */
export interface GradeCell extends Cell {
  readonly target: GradeTarget
  /** Our grade, scaled to the column. Undefined if we graded no work, or if a grade is still missing. */
  readonly grade: number | string | undefined
  /** The grade that we'd upload without the instructor's edit, which can draw late days away from the lab. */
  readonly unedited: GradeCell['grade']
  readonly record: CellRecord
  /** Those of the record, and then this export's. */
  readonly edits: CellEdits
  /** Whether the entry is the instructor's, and isn't the same as our grade. */
  readonly isOverridden: boolean
}

/**
 * A cell is ours if it has what we last wrote, or a value that we may replace.
 *
 * @param replaced lists the grades that the instructor has just told us to overwrite, if their cell has this value
 */
export function gradeCells(
  sheet: ImportSheet,
  studentGrade: UploadedGrade,
  exported: readonly ExportedGrades[] = [],
  replaced: (value?: string) => readonly string[] = () => [],
): GradeCell[] {
  const { student, parts, letter } = studentGrade
  const labs = parts.map(({ lab }) => lab)
  return gradeTargets(sheet, labs).map((target) => {
    const points = scaledGrade(target, parts)
    const grade = points === undefined ? undefined : (letter ?? points)
    const raw = readCell(sheet, target.column, student.id)
    const stored = recordFor(target, exported)
    const isReplaced = grade !== undefined && target.labs.some((lab) => replaced(raw.value).includes(lab))
    const isMoved = replaced().length > 0 && stored.values.at(-1) !== normalizeGrade(grade)
    const record = isReplaced ? allowReplacing(stored, raw) : isMoved ? allowLatest(stored) : stored
    const isCurrent = raw.value === normalizeGrade(grade)
    const isOurs = listOurs(record).includes(raw.value) || (isCurrent && record.values.includes(raw.value))
    const meaning = isOurs ? 'ours' : raw.meaning
    // Where we write a letter, any other text is the instructor's letter.
    const isGrade = isEdit({ meaning }) || (meaning === 'unknown' && typeof grade === 'string')
    const cell = { ...raw, meaning, target, grade, unedited: grade, record, isOverridden: isGrade && !isCurrent }
    const score = totalPoints(parts.filter(({ lab }) => target.labs.includes(lab)).map((part) => part.score))
    // A platform can enter a 0 for missing work by itself.
    const edit = isGrade && !(raw.value === '0' && score === 0) ? raw.value : ''
    const edits = addEdit(cell, edit, normalizeGrade(grade ?? score ?? ''))
    if (!isReplaced || meaning === 'excusal') return { ...cell, edits }
    // The record gets them too, because it's all that we keep if another question withholds the student's row.
    const settled = { entries: edits.entries }
    return { ...cell, edits: settled, record: { ...record, edits: settled } }
  })
}

/**
 * @param edit the instructor's entry in this export, or an empty string
 * @param ours what counts without one
 */
function addEdit(
  { value, meaning, record, isOverridden }: Omit<GradeCell, 'edits'>,
  edit: string,
  ours: string,
): CellEdits {
  const { entries } = record.edits
  const last = entries.at(-1) ?? ''
  if (edit === last || (meaning === 'unknown' && value === last)) return record.edits
  const isKnown = edit === '' || [...entries, ...record.seen, ...record.values].includes(edit)
  const losesEdit = last !== '' && (last !== ours || (edit !== '' && isOverridden))
  // A 0, and a grade that we still expect an export to show, have questions of their own.
  const returns =
    edit !== '' && isOverridden && (entries.includes(edit) || (edit !== '0' && record.seen.includes(edit)))
  return { entries: [...entries, edit], ...(isKnown && (losesEdit || returns) && { isReversal: true }) }
}

export function isEdit({ meaning }: Pick<Cell, 'meaning'>): boolean {
  return meaning === 'number' || meaning === 'excusal'
}

/** We match by lab, because the platform renames a column that our import created, and every worksheet's is "Grade". */
export function recordFor({ labs }: Pick<GradeTarget, 'labs'>, exported: readonly ExportedGrades[]): CellRecord {
  const own = exported.filter((each) => each.labs.some((lab) => labs.includes(lab)))
  return {
    values: own.flatMap(({ values }) => values),
    replaceable: own.flatMap(({ replaceable = [] }) => replaceable),
    seen: own.flatMap(({ seen = [] }) => seen),
    edits: own.at(-1)?.edits ?? { entries: [] },
  }
}

export function isUnwritten({ values, seen }: CellRecord): boolean {
  return values.length + seen.length === 0
}

function listOurs({ values, replaceable }: CellRecord): string[] {
  return [...replaceable, ...values.slice(-1)]
}

/** Lets us overwrite the cell's number and any of our own, but not one that's entered there later. */
function allowReplacing(record: CellRecord, { value, meaning }: Cell): CellRecord {
  const values = meaning === 'number' && !record.values.includes(value) ? [value, ...record.values] : record.values
  return { ...record, values, replaceable: values }
}

/** A manual grade can change the student's term grade and late days, before any export has shown our last import. */
function allowLatest(record: CellRecord): CellRecord {
  return { ...record, replaceable: listOurs(record) }
}

/** Returns a cell's record after this run. */
export function updateRecord(cell: GradeCell, isWritten: boolean): CellRecord {
  const { value, entry, meaning, grade, unedited, record, edits } = cell
  let { values } = record
  // An older value stays on record, so that its question returns if the instructor takes back their answer.
  if (meaning !== 'ours' && values.includes(value)) return { ...record, edits }
  // Once the platform shows a grade of ours, any change back to an older one must be the instructor's.
  if (meaning === 'ours') values = values.slice(values.indexOf(value))
  else if (isEdit(cell) || cell.isOverridden) values = values.filter((each) => roundsTo(each, entry))
  const replaceable = values.filter((each) => record.replaceable.includes(each) || each === value)
  if (isWritten && values.at(-1) !== normalizeGrade(grade)) values = [...values, normalizeGrade(grade)]
  // If we've never written to the cell, its edit stands against the grade that we have now.
  const known = [...record.seen, ...record.values]
  const baseline =
    record.values.length === 0 && known.every((each) => each === value) && isEdit(cell)
      ? [normalizeGrade(unedited ?? 0)]
      : known
  const seen = [...baseline, value].filter((each) => each !== '' && !values.includes(each))
  return { values, replaceable: [...new Set(replaceable)], seen: [...new Set(seen)], edits }
}

/** A withheld cell keeps its record, so that its question comes back. It only gains an entry that's clearly a new edit. */
export function updateWithheldRecord({ value, entry, record, edits }: GradeCell): CellRecord {
  const mayBeOurs = record.values.some((each) => each === value || roundsTo(each, entry))
  return edits.isReversal || value === '0' || mayBeOurs ? record : { ...record, edits }
}

/**
 * Returns the final grade, in which the instructor's entries replace our scores. Labs that share a column split its grade
 * in proportion to their maximum points, and an excused lab is left out of the total.
 */
export function withPlatformGrades(studentGrade: StudentGrade, cells: readonly GradeCell[]): StudentGrade {
  const edits = cells.filter(({ isOverridden }) => isOverridden)
  if (edits.length === 0) return studentGrade
  const editOf = ({ lab }: LabGrade): GradeCell | undefined => edits.find(({ target }) => target.labs.includes(lab))
  const unrounded = studentGrade.parts.map((part): LabGrade => {
    const cell = editOf(part)
    if (cell === undefined) return part
    const score = entryPoints(cell, part.max, sumMaxima(studentGrade.parts, cell.target.labs))
    const points = part.isGraded && part.points !== null ? part.points : roundScore(score)
    return { ...part, points, score, isFromPlatform: true, ...(!part.isGraded && { entered: cell.entry }) }
  })
  const isComplete = studentGrade.parts.every((part) => part.points === null && editOf(part) !== undefined)
  const remarks = edits.map((cell) => `${cell.target.labs.join(', ')}: ${describeOverride(cell)}`)
  return {
    ...studentGrade,
    parts: unrounded.map((part) => ({ ...part, score: roundScore(part.score) })),
    ...addUp(withoutExcused(unrounded)),
    // If we had no grade at all, our remarks only say why.
    remarks: [...(isComplete ? [] : studentGrade.remarks), ...remarks],
  }
}

/** Leaves out the labs that are excused on the platform, unless all of them are. */
export function withoutExcused(parts: readonly LabGrade[]): readonly LabGrade[] {
  const required = parts.filter(
    ({ isFromPlatform, score, isWithheld }) => !isFromPlatform || score !== null || isWithheld,
  )
  return required.length === 0 ? parts : required
}

/**
 * Converts the platform's entry to unrounded points out of `max`. Returns null for an excusal.
 *
 * @param totalMax the maximum of all the grades that share the column
 */
export function entryPoints({ value, meaning, target }: GradeCell, max: number, totalMax = max): number | null {
  if (meaning === 'excusal' || totalMax === 0) return null
  return (Number(value) * max) / (target.column.max || totalMax)
}

export function describeOverride({ entry, unedited }: GradeCell): string {
  const replaced = unedited === undefined ? '' : ` instead of Peerlab's ${formatGrade(unedited)}`
  return `the grade on the platform, "${safeLine(entry, 60)}", counts${replaced}`
}

export function formatGrade(grade: number | string): string {
  return typeof grade === 'number' ? formatNumber(grade) : grade
}

export function sumMaxima(parts: readonly LabGrade[], labs: readonly string[]): number {
  return sum(parts.map(({ lab, max }) => (labs.includes(lab) ? max : 0)))
}

function scaledGrade({ column, labs }: GradeTarget, parts: readonly LabGrade[]): number | undefined {
  const columnParts = parts.filter(({ lab }) => labs.includes(lab))
  const max = sumMaxima(parts, labs)
  if (max === 0 || !columnParts.some(({ isGraded }) => isGraded) || columnParts.some(({ score }) => score === null))
    return undefined
  const score = sum(columnParts.map((part) => part.score!))
  return roundToHundredths(column.max === 0 ? score : (score / max) * column.max)
}
