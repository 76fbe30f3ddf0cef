/** Shows the scores in the terminal, for a class that has no platform to send them to. */
import { sum } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import type { LabGrade } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import { formatTermGrade } from '../term/term-results.ts'

/** Enough for a workshop, without letting a large class push the notes off the screen. */
const maxRows = 50

export function scoreTable({ rows, term }: Pick<FinalGrades, 'rows' | 'term'>): string[] {
  const labs = rows[0]?.parts.map(({ lab }) => lab) ?? []
  const cells = rows.slice(0, maxRows).map(({ student, score, parts, isWithheld }, i) => {
    const isGraded = parts.some((part) => part.isGraded)
    const termGrade = term.hasTermGrade && isGraded ? formatTermGrade(term.students[i]!) : undefined
    return [
      displayName({ id: safeLine(student.id, 60), name: safeLine(student.name, 40) }),
      ...parts.map(formatScore),
      termGrade ??
        formatScore({ score, max: sum(parts.map(({ max }) => max)), isGraded, ...(isWithheld && { isWithheld }) }),
    ]
  })
  const table = columns([['Student', ...labs, term.hasTermGrade ? 'Term grade' : 'Total'], ...cells])
  return rows.length > maxRows ? [...table, `  and ${rows.length - maxRows} more (see gradebook.csv)`] : table
}

function formatScore({ score, max, isGraded, isWithheld }: Omit<LabGrade, 'lab' | 'points'>): string {
  if (score === null) return isWithheld ? 'withheld' : 'no grade'
  if (!isGraded) return 'no work'
  return max === 0 ? 'ungraded' : formatNumber(score)
}
