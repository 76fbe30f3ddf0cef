/** The latest extension counts, so one that has been revoked lives on in an older worksheet. */
import type { Student } from '../roster/student.ts'
import { labAssignments, type DisputedExtension, type LabAssignment, type StoredTerm } from './assignment.ts'
import { describeScores, findDifferences, type Finding } from './grade-differences.ts'
import type { GradedAssignment } from './lab-grades.ts'

/** Reports the grades that would differ with the earliest deadline in an assignment's rosters. */
export function compareExtensions(
  term: StoredTerm,
  graded: readonly GradedAssignment[],
  grade: (term: StoredTerm) => GradedAssignment[],
): Finding[] {
  if (labAssignments(term).every(({ disputedExtensions }) => disputedExtensions === undefined)) return []
  const assignments = term.assignments.map((each) => (each.kind === 'labs' ? withEarliestDeadlines(each) : each))
  return findDifferences(graded, grade({ ...term, assignments })).flatMap((difference) => {
    const { assignment, student, actual } = difference
    const dispute = findDispute(assignment, student)
    if (dispute === undefined) return []
    const { lab } = actual.grade
    const reasons = [
      `the extension in ${dispute.grantedIn} counts, but the earlier deadline in ${dispute.missingFrom} would give ${describeScores(difference)}`,
      "correct the student's row in the file that's out of date, and grade again",
    ]
    const timeKey = `extension ${lab} ${difference.other.grade.score}`
    return { student, lab, review: { student, lab, grade: actual.grade, reasons, isQuestion: false, timeKey } }
  })
}

function withEarliestDeadlines(assignment: LabAssignment): LabAssignment {
  const roster = assignment.settings.roster?.map((student) => {
    const dispute = findDispute(assignment, student)
    return dispute ? { ...student, extension: { until: dispute.deadline, isEarly: true as const } } : student
  })
  return { ...assignment, settings: { ...assignment.settings, roster: roster ?? null } }
}

function findDispute({ disputedExtensions }: LabAssignment, { id }: Student): DisputedExtension | undefined {
  return disputedExtensions?.find(({ student }) => student === id)
}
