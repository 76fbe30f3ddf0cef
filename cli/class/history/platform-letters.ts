/** Canvas exports a letter as the points at the top of its range, and doesn't say which scheme the column has. */
import { roundToHundredths } from '../grades/points.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { gradeTargets } from '../roster/lab-columns.ts'
import { letterGradeName } from '../roster/named-columns.ts'
import { normalizeGrade } from '../roster/read-cell.ts'
import { letterFor, type LetterGrade } from '../term/term-rules.ts'
import type { ExportedGrades } from './history.ts'
import { recordFor } from './platform-grades.ts'

/** Canvas's default scheme, and the percentage that `GradingStandard#grade_to_score` gives each of its letters. */
const defaultLetters = ['A', 'A-', 'B+', 'B', 'B-', 'C+', 'C', 'C-', 'D+', 'D', 'D-', 'F']
const defaultPercents = [100, 93, 89, 86, 83, 79, 76, 73, 69, 66, 63, 60]

/** Turns points back into a letter that we wrote for the student, by one of the class's scales or the default scheme. */
export function withOurLetters(
  sheet: ImportSheet,
  scales: readonly (readonly LetterGrade[])[],
  exports: ReadonlyMap<string, readonly ExportedGrades[]>,
): ImportSheet {
  const target = gradeTargets(sheet, [letterGradeName])[0]!
  const index = sheet.marks.indexOf(target.column)
  if (index < 0 || sheet.entries === undefined) return sheet
  const max = target.column.max || 100
  const readings = sheet.entries.map(([id, cells]) => {
    const entry = normalizeGrade(cells[index])
    const points = Number(entry)
    const written = recordFor(target, exports.get(id) ?? []).values
    if (entry === '' || Number.isNaN(points) || written.includes(entry)) return {}
    // In a column that's worth no points, every letter comes back as 0.
    if (target.column.max === 0 && points === 0) return { byScale: written.at(-1) }
    const isAt = (percent: number): boolean => roundToHundredths((percent * max) / 100) === points
    const letters = scales.map((scale) => letterFor(roundToHundredths((100 * points) / max), { letters: scale })!)
    const defaultLetter = sheet.platform === 'canvas' ? defaultLetters[defaultPercents.findIndex(isAt)] : undefined
    return {
      byScale: written.flatMap((value) => letters.filter((letter) => normalizeGrade(letter) === value)).at(-1),
      byDefault: written.find((letter) => letter === defaultLetter),
      fitsScale: isAt(100) || scales.flat().some(({ from }) => isAt(from - 1)),
      fitsDefault: defaultLetter !== undefined,
    }
  })
  // 89 can be our B, or an edit to the default scheme's B+. Most cells are unedited, so they show which scheme it is.
  const forDefault = readings.filter((each) => each.byDefault && !each.fitsScale).length
  const forScale = readings.filter((each) => each.byScale && each.fitsScale && !each.byDefault).length
  const entries = sheet.entries.map(([id, cells], i) => {
    const { byScale, byDefault, fitsScale, fitsDefault } = readings[i]!
    const isDefault = forDefault === forScale ? !fitsScale : forDefault > forScale
    const letter = fitsDefault && isDefault ? byDefault : byScale
    return [id, letter === undefined ? cells : cells.with(index, letter)] as const
  })
  return { ...sheet, entries }
}
