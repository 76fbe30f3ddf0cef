import { sum } from '@peerlab/engine/measures'
import { maxPoints, readManifestsFor } from '../../grading/lab/manifest.ts'
import { roundToHundredths, toPercent } from '../grades/points.ts'
import { addUp, type LabGrade, type StudentGrade } from '../grades/student-grade.ts'
import { withoutExcused } from '../history/platform-grades.ts'
import { studentDeadline, type Student } from '../roster/student.ts'
import { scoredAssignments, type Assignment, type LabAssignment, type StoredTerm } from './assignment.ts'
import { bestChoice } from './best-choice.ts'
import { findUnidentified, type GradedAssignment } from './lab-grades.ts'
import { scoredOutcome } from './scored-outcome.ts'
import type { AssignmentGrade, AssignmentSummary, DropSet, TermGrade, TermResults } from './term-results.ts'
import { letterFor, noRules, type TermRules } from './term-rules.ts'

type Outcome = Omit<AssignmentGrade, 'name' | 'status' | 'percent' | 'max' | 'isDropped'>
type UnweighedGrade = Omit<AssignmentGrade, 'isDropped'>

const untimed = { deadline: null, lateDays: 0, submittedAt: null, penalty: 0 }

/** Computes every student's grade for each assignment, and their weighted grade so far. */
export function weighGrades(
  term: StoredTerm,
  students: readonly StudentGrade[],
  graded: readonly GradedAssignment[],
): TermResults {
  const { timeZone = 'UTC', rules = noRules } = term.settings
  const shown = term.assignments.filter((assignment) => assignment.kind !== 'labs' || assignment.isOmitted !== true)
  const columns = shown.map((assignment) => {
    const labGrades = graded.find((each) => each.assignment === assignment)?.grades.all
    const max = labGrades?.[0] ? addUp(labGrades[0].parts).max : findMax(assignment)
    const grades = students.map(({ student, parts }, i): UnweighedGrade => {
      const outcome =
        assignment.kind === 'labs'
          ? { ...labOutcome(assignment, student, labGrades?.[i], timeZone), ...sumLabs(parts, assignment) }
          : { ...untimed, ...scoredOutcome(assignment, student, term.manualGrades) }
      return withStatus({ max, ...outcome, name: assignment.name }, assignment, student)
    })
    return { summary: summarize(assignment, max), grades }
  })
  const assignments = columns.map(({ summary }) => summary)
  const unidentified = findUnidentified(term)
  const hasUnclearAssignment = scoredAssignments(term).some(({ mightBe }) => mightBe !== undefined)
  return {
    hasTermGrade: term.settings.hasTermGrade === true,
    timeZone,
    rules,
    assignments,
    students: students.map(({ student }, i) => {
      const row = columns.map(({ grades }) => grades[i]!)
      const weighed = weigh(student, row, assignments, rules)
      // Leaving out the grades that wait for an answer about a rename would change the term grade.
      return hasUnclearAssignment || unidentified.includes(student.id)
        ? { ...weighed, grade: null, letter: null }
        : weighed
    }),
  }
}

/** Returns an assignment's maximum points. */
export function findMax(assignment: Assignment): number {
  if (assignment.kind !== 'labs') return assignment.max
  const manifests = readManifestsFor(assignment.labs)
  return sum(manifests.map((manifest) => maxPoints(manifest)))
}

function withStatus(
  grade: Omit<AssignmentGrade, 'status' | 'percent' | 'isDropped'>,
  { excused }: Assignment,
  student: Student,
): UnweighedGrade {
  const { score, max } = grade
  if (excused?.includes(student.id)) {
    return { ...grade, status: 'excused', score: null, percent: null, remarks: ['excused'] }
  }
  if (score === null) return { ...grade, status: 'pending', percent: null }
  return { ...grade, status: 'graded', percent: toPercent(score, max) }
}

function summarize(assignment: Assignment, max: number): AssignmentSummary {
  const { name, kind, labs, weight = max } = assignment
  if (kind !== 'labs') return { name, kind, labs, weight, due: null, isGraded: assignment.scores !== null }
  const { due, labs: counted } = assignment.settings
  const isGraded = counted.length > 0
  return { name, kind, labs: isGraded ? counted : labs, weight, due, isGraded }
}

function sumLabs(parts: readonly LabGrade[], { labs }: LabAssignment): { score: number | null; max?: number } {
  const own = withoutExcused(parts.filter(({ lab }) => labs.includes(lab)))
  if (own.length === 0) return { score: null }
  const { score, max } = addUp(own)
  return { score, max }
}

function labOutcome(
  { settings }: LabAssignment,
  student: Student,
  grade: StudentGrade | undefined,
  timeZone: string,
): Omit<Outcome, 'score'> {
  const row = grade?.student ?? settings.roster?.find(({ id }) => id === student.id) ?? student
  const { handedIn = null, penalty = 0, remarks = [] } = grade ?? {}
  const lateDays = grade?.parts[0]?.lateDays ?? 0
  return { deadline: studentDeadline(row, settings.due, timeZone), lateDays, submittedAt: handedIn, penalty, remarks }
}

function weigh(
  student: Student,
  grades: readonly UnweighedGrade[],
  assignments: readonly AssignmentSummary[],
  rules: TermRules,
): TermGrade {
  const counted = grades.flatMap(({ name, percent }, i) => {
    const { weight } = assignments[i]!
    return percent === null || weight === 0 ? [] : { name, weight, percent, percents: [percent] }
  })
  // The scores already include the late days, which were chosen with the best drops in mind.
  const { dropped } = bestChoice(counted, { ...rules, freeDays: 0 })
  const dropSets = rules.dropLowest.flatMap(({ of }): DropSet[] => {
    const members = counted.filter(({ name }) => of.includes(name))
    const kept = members.filter(({ name }) => !dropped.has(name))
    if (kept.length === members.length) return []
    return [{ names: members.map(({ name }) => name), weight: totalWeight(members), percent: weightedMean(kept) }]
  })
  const others = counted.filter(({ name }) => !dropSets.some(({ names }) => names.includes(name)))
  const grade = counted.length === 0 ? null : roundToHundredths(weightedMean([...dropSets, ...others]))
  return {
    student,
    assignments: grades.map((each) => ({ ...each, isDropped: dropped.has(each.name) })),
    grade,
    letter: letterFor(grade, rules),
    gradedWeight: totalWeight(counted),
    dropSets,
    lateDaysLeft: rules.freeDays - sum(grades.map(({ lateDays }) => lateDays)),
  }
}

type Weighted = Pick<DropSet, 'weight' | 'percent'>

/** Rounds off floating-point error, because the reports would otherwise show 0.1 + 0.2 as 0.30000000000000004. */
function totalWeight(parts: readonly Weighted[]): number {
  return Number(sum(parts.map(({ weight }) => weight)).toPrecision(12))
}

function weightedMean(parts: readonly Weighted[]): number {
  return sum(parts.map(({ weight, percent }) => weight * percent)) / sum(parts.map(({ weight }) => weight))
}
