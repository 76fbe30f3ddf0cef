/** The short table of scores, for a class that has no platform to send them to. */
import { safeLine } from '../../../shared/safe-text.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import { addUp, hasTotal, isSkipped, type GradeRow, type LabGrade } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import { formatTermGrade } from '../term/term-results.ts'

type Grades = Pick<FinalGrades, 'rows' | 'term'>
type Cell = string | number

export const scoresFile = 'scores.csv'

/** Enough for a workshop, without letting a large class push the notes off the screen. */
const maxRows = 50

export function scoreTable(grades: Grades): string[] {
  const { rows } = grades
  const lines = rows
    .slice(0, maxRows)
    .map(({ student }, i) => [
      displayName({ id: safeLine(student.id, 60), name: safeLine(student.name, 40) }),
      ...cellsOf(grades, i).map((cell) => (typeof cell === 'number' ? formatNumber(cell) : cell)),
    ])
  const table = columns([['Student', ...headersOf(grades)], ...lines])
  return rows.length > maxRows ? [...table, `  and ${rows.length - maxRows} more (see gradebook.csv)`] : table
}

/** Without the byte order mark, Excel would read the names in the system's code page. */
export function scoresCsv(grades: Grades): string {
  const lines = grades.rows.map(({ student }, i) => [student.id, student.name, ...cellsOf(grades, i)])
  return `\ufeff${csvRows([['id', 'name', ...headersOf(grades)], ...lines])}`
}

function headersOf({ rows, term }: Grades): string[] {
  const parts = rows[0]?.parts ?? []
  const header = ({ lab, isExtra }: LabGrade): string => (isExtra && hasTotal(parts) ? `${lab} (extra)` : lab)
  return arrange(parts, header, term.hasTermGrade ? 'Term grade' : 'Total')
}

function cellsOf({ rows, term }: Grades, index: number): Cell[] {
  const { score, parts, isWithheld } = rows[index]!
  const isGraded = parts.some((part) => part.isGraded && !part.isExtra)
  const termGrade = term.hasTermGrade && isGraded ? formatTermGrade(term.students[index]!) : undefined
  const total = termGrade ?? toCell({ score, max: addUp(parts).max, isGraded, ...(isWithheld && { isWithheld }) })
  return arrange(parts, (part) => (isSkipped(part) ? '' : toCell(part)), total)
}

/** Puts the extra labs after the total. */
function arrange<T>(parts: GradeRow['parts'], toColumn: (part: LabGrade) => T, total: T): T[] {
  const counted = parts.filter(({ isExtra }) => !isExtra).map(toColumn)
  const extra = parts.filter(({ isExtra }) => isExtra).map(toColumn)
  return hasTotal(parts) ? [...counted, total, ...extra] : extra
}

function toCell({ score, max, isGraded, isWithheld }: Omit<LabGrade, 'lab' | 'points'>): Cell {
  if (score === null) return isWithheld ? 'withheld' : 'no grade'
  if (!isGraded) return 'no work'
  return max === 0 ? 'ungraded' : score
}
