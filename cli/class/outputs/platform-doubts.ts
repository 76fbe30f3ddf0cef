/** Finds the entries on the platform that the instructor should review, and describes them once for each column. */
import { html, type Markup } from '../../../shared/html.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatCount } from '../../shared/format.ts'
import { totalPoints } from '../grades/points.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { sumMaxima, type GradeCell } from '../history/platform-grades.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { isLocked } from '../roster/moodle-worksheet.ts'
import { letterGradeName } from '../roster/named-columns.ts'
import { normalizeGrade, roundsTo, showsSubmission } from '../roster/read-cell.ts'
import { displayName, type Student } from '../roster/student.ts'

const doubts = {
  unknown: {
    problem: "These entries aren't points or an excusal",
    advice:
      "Peerlab's grades count, and the import leaves these cells alone. To count an entry, enter or display it as points, and export the roster again.",
  },
  unused: {
    problem: "These entries don't count",
    advice:
      'Your files give another grade, give none yet, or excuse the student. To count an entry, update your files, or use "class set". Otherwise, clear it.',
  },
  undownloaded: {
    problem: 'The platform has a submission, but Peerlab has no work, which counts as 0',
    advice: 'If they submitted after you made the download, download the submissions again.',
  },
  rounded: {
    problem: 'These entries count as your edits, but may be earlier grades that the platform rounded',
    advice: "If you didn't enter them, display two decimal places, and export the roster again.",
  },
  excessive: {
    problem: "These entries are far above the column's points",
    advice: "If they're from before you changed its points, convert them, and export the roster again.",
  },
  locked: {
    problem: 'Moodle has locked or overridden these grades',
    advice:
      'Its worksheet doesn\'t show an override, so Peerlab can\'t count one. Check its gradebook, and enter any other grade with "class set".',
  },
  hidden: {
    problem: 'The column is worth 0 points, so every letter is exported as 0',
    advice:
      'The import overwrites any letter that you edited. Give the column 100 points, enter those letters again, and export the roster.',
  },
}

/** Leaves room for extra credit. */
const maxPlausibleShare = 1.25

export interface PlatformDoubt {
  readonly kind: keyof typeof doubts
  /** Names the column, and what its grades are for. */
  readonly column: string
  readonly student: Student
  readonly entry: string
  /** Whether the student has a 0 for missing work. */
  readonly isMissing: boolean
}

/** @param countsEdits false if the cell's entry stays on the platform, but doesn't replace our grade */
export function findDoubt(
  sheet: ImportSheet,
  { student, parts: all }: StudentGrade,
  { target, entry, meaning, grade, isOverridden, mayBeRounded }: GradeCell,
  countsEdits: boolean,
): PlatformDoubt['kind'] | undefined {
  const parts = all.filter(({ lab }) => target.labs.includes(lab))
  const isZero = normalizeGrade(entry) === '0'
  // The cells of an unidentified student may have our own grades, under their former ID.
  if (student.mightBe !== undefined) return undefined
  if (target.labs.includes(letterGradeName))
    return target.column.max === 0 && meaning === 'number' && isZero ? 'hidden' : undefined
  if (isLocked(sheet, student.id) && parts.some(({ byHand }) => byHand === undefined)) return 'locked'
  if (meaning === 'unknown') return 'unknown'
  if (isOverridden && !countsEdits) return 'unused'
  const isEntered = parts.every(({ entered }) => entered !== undefined)
  const isExcessive =
    Number(normalizeGrade(entry)) > maxPlausibleShare * (target.column.max || sumMaxima(all, target.labs))
  if (isExcessive && (isOverridden || isEntered)) return 'excessive'
  if (isOverridden) return mayBeRounded && !roundsTo(grade!, entry) ? 'rounded' : undefined
  if (grade !== undefined || isEntered) return undefined
  const score = totalPoints(parts.map((part) => part.score))
  if (score === 0 && meaning === 'empty' && showsSubmission(entry)) return 'undownloaded'
  if (meaning === 'excusal') return score === null ? undefined : 'unused'
  return meaning === 'number' && !(isZero && score === 0) ? 'unused' : undefined
}

/** @param classSize the number of students */
export function platformDoubtLines(all: readonly PlatformDoubt[], classSize: number): string[] {
  const items = describeDoubts(all, classSize, 30)
  if (items.length === 0) return []
  return [
    'Peerlab needs you to review these entries on the platform:',
    ...items.flatMap(({ column, lines }) => [`  ${column}`, ...lines.map((line) => `    ${line}`)]),
  ]
}

export function platformDoubtSection(all: readonly PlatformDoubt[], classSize: number): Markup | null {
  const items = describeDoubts(all, classSize, Infinity).map(
    ({ column, lines }) =>
      html`<div class="review">
        <div class="warn">${column}</div>
        <div>${lines.map((line) => html`<div>${line}</div>`)}</div>
      </div>`,
  )
  if (items.length === 0) return null
  return html`<h2 id="platform">Entries to review on the platform</h2>
    <div class="panel">${items}</div>`
}

function describeDoubts(
  all: readonly PlatformDoubt[],
  classSize: number,
  maxNames: number,
): { column: string; lines: string[] }[] {
  return [...Map.groupBy(all, ({ column, kind }) => `${kind} ${column}`).values()].map((group) => {
    const { column, kind } = group[0]!
    const quote = ({ entry }: PlatformDoubt): string => `"${safeLine(entry, 60)}"`
    const isWholeColumn = kind !== 'locked' && group.length > Math.max(3, classSize / 2)
    const names = group.map((each) => `${displayName(each.student)} has ${each.entry === '' ? 'none' : quote(each)}`)
    const entries = isWholeColumn
      ? `${group.length} of ${formatCount(classSize, 'students')} have one, such as ${quote(group[0]!)}`
      : formatNames(names, maxNames)
    const missing = group.flatMap(({ student, isMissing }) => (isMissing ? displayName(student) : []))
    const zeros =
      kind === 'unknown' && missing.length > 0 ? [`Missing work counts as 0 for ${formatNames(missing)}.`] : []
    const { problem, advice } = doubts[kind]
    return { column: safeLine(column, 300), lines: [`${problem}: ${entries}.`, ...zeros, advice] }
  })
}
