/** Spends each student's free late days on their lab assignments. */
import { gradesByLateDays, type GradeInputs } from '../grades/compute-grades.ts'
import type { LateDayUse } from '../grades/lateness.ts'
import { toPercent, totalPoints } from '../grades/points.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { withoutExcused } from '../history/platform-grades.ts'
import type { Student } from '../roster/student.ts'
import type { Assignment, LabAssignment, StoredTerm } from './assignment.ts'
import { bestChoice, type Candidate, type Choice } from './best-choice.ts'
import { scoredOutcome } from './scored-outcome.ts'
import type { TermRules } from './term-rules.ts'

/** Returns a grade as it stands after the instructor's edits on the platform. */
export type SettleGrade = (assignment: LabAssignment, grade: StudentGrade) => StudentGrade

/** Returns a student's use of late days in one assignment. */
export type LateDayLookup = (assignment: LabAssignment, student: Student) => LateDayUse

interface SpendingInputs {
  readonly rules: TermRules
  /** The lab assignments whose work counts. */
  readonly inputs: ReadonlyMap<Assignment, GradeInputs>
  readonly settle: SettleGrade
}

/** The choice depends only on the term as it stands, and never on an earlier run's choice. */
export function spendLateDays(term: StoredTerm, { rules, inputs, settle }: SpendingInputs): LateDayLookup {
  const graders = new Map([...inputs].map(([assignment, own]) => [assignment, gradesByLateDays(own, rules.freeDays)]))
  const listPercents = (assignment: Assignment, student: Student): (number | null)[] => {
    if (assignment.kind !== 'labs')
      return [toPercent(scoredOutcome(assignment, student, term.manualGrades).score, assignment.max)]
    const grades = graders.get(assignment)?.(student.id) ?? []
    return grades.map((grade) => settle(assignment, grade)).map((grade) => toPercent(sumScores(grade), grade.max))
  }
  const plans = new Map<string, { readonly graded: readonly Candidate[]; readonly choice: Choice }>()
  for (const student of term.settings.roster ?? []) {
    const all = term.assignments.map((assignment) => {
      const { name, weight = 0, excused = [] } = assignment
      const percents = listPercents(assignment, student).filter((percent) => percent !== null)
      return { name, weight: excused.includes(student.id) ? 0 : weight, percents }
    })
    const graded = all.filter(({ percents }) => percents.length > 0)
    const counted = graded.filter(({ weight }) => weight > 0)
    plans.set(student.id, { graded, choice: bestChoice(counted, rules) })
  }
  return ({ name }, { id, group }) => {
    const plan = plans.get(id)
    const candidate = plan?.graded.find((each) => each.name === name)
    return candidate === undefined ? { days: 0 } : describeUse(candidate, plan!.choice, group !== '')
  }
}

function sumScores({ parts }: StudentGrade): number | null {
  return totalPoints(withoutExcused(parts).map(({ score }) => score))
}

/**
 * A day can move away from an assignment, so its report has to say why it has fewer than it could use.
 *
 * @param isShared whether teammates can read the report, in which case it says nothing about other assignments
 */
function describeUse(
  { name, weight, percents }: Candidate,
  { lateDays, dropped }: Choice,
  isShared: boolean,
): LateDayUse {
  const days = lateDays.get(name) ?? 0
  if (percents[days] === Math.max(...percents)) return { days }
  const gain = `${days === 0 ? '' : 'more '}late days would raise this score, but`
  if (isShared) return { days, remark: `${gain} not the term grade` }
  const others = [...lateDays.keys()].filter((other) => other !== name)
  const reason =
    weight === 0 || dropped.has(name)
      ? "it doesn't count toward the term grade"
      : `they go to ${others.join(', ')}, where they help the term grade at least as much`
  return { days, remark: `${gain} ${reason}` }
}
