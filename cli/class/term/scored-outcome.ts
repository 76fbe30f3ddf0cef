import { safeLine } from '../../../shared/safe-text.ts'
import { formatNumber } from '../../shared/format.ts'
import { unidentifiedRemark } from '../grades/pending-grades.ts'
import { hasLostScale, onScale, type ManualGrade } from '../grades/student-grade.ts'
import type { Student } from '../roster/student.ts'
import type { ScoredAssignment, ScoredOutcome } from './scored-assignment.ts'

/** Returns a student's score in an exam or an imported assignment, after manual grades and edits on the platform. */
export function scoredOutcome(
  { name, max, scores, conflicts = [], outcomes }: ScoredAssignment,
  { id, mightBe }: Student,
  manualGrades: readonly ManualGrade[],
): ScoredOutcome {
  const edit = outcomes?.get(id)
  if (edit !== undefined) return edit
  const manual = manualGrades.find(({ student, lab }) => student === id && lab === name)
  if (manual !== undefined) {
    if (hasLostScale(manual)) return { score: null, remarks: ['no grade yet: the instructor has to set it again'] }
    const { points, why } = onScale(manual, max)
    return { score: points, remarks: [`manual grade of ${formatNumber(points)} points: ${safeLine(why, 500)}`] }
  }
  if (mightBe !== undefined) return { score: null, remarks: [unidentifiedRemark] }
  if (conflicts.some(({ student }) => student === id))
    return { score: null, remarks: ['no grade yet: the instructor has to correct conflicting entries'] }
  const score = scores?.find(({ student }) => student === id)
  if (score === undefined) return { score: null, remarks: scores === null ? [] : ['no grade yet'] }
  return { score: score.points, remarks: score.remarks ?? [] }
}
