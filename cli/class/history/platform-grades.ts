import { formatNumber } from '../../shared/format.ts'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { ExportedGrades, StudentHistory } from './history.ts'
import type { Mark } from '../marks/mark.ts'
import { calledAs } from '../roster/student.ts'
import { letters } from '../roster/name-keys.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { entryIn, targetsOf, type Target } from '../roster/lab-columns.ts'

/** What we have written to the platform for one student. */
export type Exports = Pick<StudentHistory, 'exported' | 'comments'>

/** One student's cell in a grade column of the platform's gradebook. */
export interface GradeCell {
  readonly target: Target
  /** What the platform had when the roster was exported. */
  readonly entry: string
  /** Our grade, scaled to the column. Undefined if we graded no work, or if a grade is still missing. */
  readonly grade: number | undefined
  /** We only write into a cell that is empty or holds a value that we're allowed to replace. */
  readonly isWritten: boolean
  /** The platform has a different grade, and it stays. */
  readonly isOverridden: boolean
}

const noExports: Exports = { exported: [], comments: [] }
const ourComment = /\s*\[Peerlab: [^\]]*\]/g

export function gradeCells(sheet: ImportSheet, mark: Mark, { exported }: Exports = noExports): GradeCell[] {
  const labs = mark.parts.map(({ lab }) => lab)
  return targetsOf(sheet, labs).map((target) => {
    const entry = entryIn(sheet, target, mark.student.id)
    const grade = scaledGrade(target, mark)
    const isFree = isEmpty(entry) || valuesFor(target, exported).includes(valueOf(entry))
    const isWritten = grade !== undefined && isFree
    return {
      target,
      entry,
      grade,
      isWritten,
      isOverridden: grade !== undefined && !isFree && valueOf(entry) !== String(grade),
    }
  })
}

/**
 * Returns the grade that counts: wherever the platform has a different grade that stays, it replaces our score, converted
 * to our points. A word such as "EX" leaves no score. Labs that share a column share its grade by their maximum points.
 */
export function withPlatformGrades(sheet: ImportSheet, mark: Mark, exports?: Exports): Mark {
  const cells = gradeCells(sheet, mark, exports).filter(({ isOverridden }) => isOverridden)
  if (cells.length === 0) return mark
  const scores = mark.parts.map(({ lab, score, max }) => {
    const cell = cells.find(({ target }) => target.labs.includes(lab))
    if (cell === undefined) return score
    const { column, labs } = cell.target
    const labsMax = mark.parts.reduce((sum, part) => sum + (labs.includes(part.lab) ? part.max : 0), 0)
    const points = (Number(valueOf(cell.entry)) * max) / (column.max === 0 ? labsMax : column.max)
    return Number.isFinite(points) ? points : null
  })
  const rounded = (score: number | null): number | null => (score === null ? null : Math.round(score * 100) / 100)
  const remarks = cells.map(
    ({ target, entry, grade }) =>
      `${target.labs.join(', ')}: the grade on the platform, "${safeLine(entry, 60)}", ` +
      `counts instead of Peerlab's ${formatNumber(grade!)}`,
  )
  return {
    ...mark,
    parts: mark.parts.map((part, i) => ({ ...part, score: rounded(scores[i]!) })),
    score: rounded(scores.reduce((sum, score) => (sum === null || score === null ? null : sum + score), 0)),
    remarks: [...mark.remarks, ...remarks],
  }
}

/** Our remarks go after the instructor's comment, in brackets, so that the next run can replace only those. */
export function feedbackComment(sheet: ImportSheet, mark: Mark, exports: Exports = noExports): string {
  const before = commentIn(sheet, mark)
  const cells = gradeCells(sheet, mark, exports)
  // Our remarks explain our grade, so they'd be misleading next to a different one.
  if (cells.every(({ grade }) => grade === undefined) || cells.some(({ isOverridden }) => isOverridden)) return before
  const own = before.replace(ourComment, (text) => (isOurs(text, exports) ? '' : text))
  return [own, remarksOf(mark)].filter((text) => text !== '').join(' ')
}

/** Adds what we're about to write for a student to what we wrote before. */
export function recordExport(sheet: ImportSheet | undefined, mark: Mark, before: Exports = noExports): Exports {
  if (sheet === undefined) return { exported: before.exported, comments: before.comments }
  const exported = updateValues(before, gradeCells(sheet, mark, before), ({ entry, grade, isWritten }, known) => {
    // Once the platform shows a value, it can only go back to an earlier one of ours by the instructor's choice.
    const seen = known.indexOf(valueOf(entry))
    const possible = isEmpty(entry) ? known : seen < 0 ? [] : known.slice(seen)
    return isWritten && possible.at(-1) !== String(grade) ? [...possible, String(grade)] : possible
  })
  const replaced = (commentIn(sheet, mark).match(ourComment) ?? []).filter((text) => isOurs(text, before))
  const comments = [...replaced, remarksOf(mark)].filter((text) => text !== '').map(fingerprintOf)
  return { exported, comments: [...new Set([...before.comments, ...comments])] }
}

/** What a release that kept no history wrote for a student. Those releases overwrote every cell except a word. */
export function legacyExports(sheet: ImportSheet | undefined, mark: Mark): Exports {
  const cells = sheet === undefined ? [] : gradeCells(sheet, mark)
  const written = cells.filter(({ entry, grade }) => grade !== undefined && (isEmpty(entry) || !isWord(entry)))
  return { exported: updateValues(noExports, written, ({ grade }) => [String(grade)]), comments: [] }
}

/**
 * Lets us overwrite the grades that the platform has now for these labs, but not a grade that is entered there later.
 * A word such as Canvas's "EX" is a status rather than a grade, so it always stays.
 */
export function allowReplacing(sheet: ImportSheet, mark: Mark, labs: readonly string[], before = noExports): Exports {
  const cells = gradeCells(sheet, mark, before).filter(
    ({ target, entry, grade, isWritten }) =>
      grade !== undefined && !isWritten && !isWord(entry) && target.labs.some((lab) => labs.includes(lab)),
  )
  return { comments: before.comments, exported: updateValues(before, cells, ({ entry }) => [valueOf(entry)]) }
}

/** Lists the grades on the platform that importing our file will change, and those that differ from ours but stay. */
export function platformChanges(
  sheet: ImportSheet,
  marks: readonly Mark[],
  exports: ReadonlyMap<string, Exports>,
): string[] {
  const cells = marks.flatMap((mark) =>
    gradeCells(sheet, mark, exports.get(mark.student.id)).map((cell, _, all) => {
      const labs = all.length === 1 ? '' : `, ${cell.target.labs.join(' and ')}`
      return {
        ...cell,
        label: `  ${safeLine(calledAs(mark.student), 100)}${labs}: ${safeLine(valueOf(cell.entry), 60)}`,
      }
    }),
  )
  const changed = cells.filter(
    ({ isWritten, entry, grade }) => isWritten && !isEmpty(entry) && valueOf(entry) !== String(grade),
  )
  const kept = cells.filter(({ isOverridden }) => isOverridden)
  return [
    ...(changed.length === 0
      ? []
      : [`Importing gradebook-${sheet.platform}.csv will change these grades on the platform:`]),
    ...changed.map(({ label, grade }) => `${label} → ${formatNumber(grade!)}`),
    ...(kept.length === 0 ? [] : ["Keeping these grades on the platform, because Peerlab didn't write them:"]),
    ...kept.map(({ label, grade }) => `${label} (Peerlab's grade is ${formatNumber(grade!)})`),
    ...(kept.every(({ entry }) => isWord(entry))
      ? []
      : [
          'To replace them all, use --replace-grades with "class grade" or "class merge". To replace one, use "class set".',
        ]),
  ]
}

function scaledGrade({ column, labs }: Target, { parts }: Mark): number | undefined {
  const own = parts.filter(({ lab }) => labs.includes(lab))
  const max = own.reduce((sum, part) => sum + part.max, 0)
  if (max === 0 || !own.some(({ isGraded }) => isGraded) || own.some(({ score }) => score === null)) return undefined
  const score = own.reduce((sum, part) => sum + part.score!, 0)
  return Math.round((column.max === 0 ? score : (score / max) * column.max) * 100) / 100
}

/** Labs count as well as the column's name, because the platform renames a column that our import created. */
function isFor({ column, labs }: Target, record: ExportedGrades): boolean {
  return record.column === column.name || record.labs.some((lab) => labs.includes(lab))
}

function valuesFor(target: Target, exported: Exports['exported']): string[] {
  return exported.filter((record) => isFor(target, record)).flatMap(({ values }) => values)
}

function updateValues(
  { exported }: Exports,
  cells: readonly GradeCell[],
  update: (cell: GradeCell, known: readonly string[]) => readonly string[],
): ExportedGrades[] {
  return [
    ...exported.filter((record) => !cells.some(({ target }) => isFor(target, record))),
    ...cells.map((cell) => {
      const { column, labs } = cell.target
      return { column: column.name, labs, values: update(cell, valuesFor(cell.target, exported)) }
    }),
  ]
}

/** Platforms export the 80 that we wrote as "80.00" or "80,00". */
function valueOf(entry: string): string {
  return /^\d+(?:[.,]\d+)?$/.test(entry) ? String(Number(entry.replace(',', '.'))) : entry
}

/** Blackboard writes "Needs Grading" where the instructor has entered nothing. */
function isEmpty(entry: string): boolean {
  return entry === '' || /^(?:needs grading|in progress|ungraded)\b/i.test(entry)
}

function isWord(entry: string): boolean {
  return /\p{L}/u.test(entry)
}

function commentIn({ comments, entries }: ImportSheet, { student }: Mark): string {
  return comments === undefined ? '' : (entries?.find(([id]) => id === student.id)?.[1].at(-1) ?? '')
}

/** Moodle treats comments as HTML. */
function remarksOf({ remarks }: Mark): string {
  const text = escapeMarkup(remarks.join('; ').replaceAll('[', '(').replaceAll(']', ')'))
  return text === '' ? '' : `[Peerlab: ${text}]`
}

/** A remark that the instructor has edited is theirs. Without any record, the brackets are all we can go by. */
function isOurs(remark: string, { comments }: Exports): boolean {
  return comments.length === 0 || comments.includes(fingerprintOf(remark))
}

/** Ignores entities, punctuation, and spacing, which the platform's editor may rewrite. */
function fingerprintOf(remark: string): string {
  return letters(remark.replace(/&#?\w+;/g, ''))
}
