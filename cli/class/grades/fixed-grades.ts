import type { StudentInputs } from './counted-work.ts'
import type { LabGrade, ManualGrade } from './student-grade.ts'

export type LabOutcome = Omit<LabGrade, 'lab' | 'max'>

export const noGrade: LabOutcome = { points: null, score: null, isGraded: false }

interface FixedGradeInputs extends StudentInputs {
  readonly manualGrades: readonly ManualGrade[]
}

/**
 * Returns the grades that don't come from the grader, keyed by lab. These include manual grades and, for labs that the
 * student didn't submit, the instructor's entry on the platform. A number is 0 until `withPlatformGrades` converts it.
 */
export function fixedGrades({ student, work, manualGrades, entered }: FixedGradeInputs): Map<string, LabOutcome> {
  const fixed = new Map<string, LabOutcome>()
  for (const byHand of manualGrades.filter((each) => each.student === student.id)) {
    fixed.set(byHand.lab, { points: byHand.points, score: byHand.points, isGraded: true, byHand })
  }
  const graded = new Set([...fixed.keys(), ...work.flatMap(({ lab, isWork }) => (isWork ? lab : []))])
  for (const { entry, meaning, labs } of entered) {
    if (labs.some((lab) => graded.has(lab))) continue
    const score = meaning === 'excusal' ? null : 0
    for (const lab of labs) fixed.set(lab, { points: score, score, isGraded: false, entered: entry })
  }
  return fixed
}
