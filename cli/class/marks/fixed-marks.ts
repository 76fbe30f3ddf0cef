import type { Student } from '../roster/student.ts'
import type { Entered } from '../roster/lab-columns.ts'
import type { CountedWork } from './counted-work.ts'
import type { LabMark, SetMark } from './mark.ts'

type FixedMark = Omit<LabMark, 'lab' | 'max'>

/**
 * By lab: marks that do not depend on judging. The instructor has set one by hand; or the platform has one already, or a
 * word such as `EX`, for a student without any work that would replace it.
 */
export function fixedMarks({
  student,
  work,
  setMarks,
  entered,
}: {
  readonly student: Student
  readonly work: readonly CountedWork[]
  readonly setMarks: readonly SetMark[]
  readonly entered: readonly Entered[]
}): ReadonlyMap<string, FixedMark> {
  const fixed = new Map<string, FixedMark>()
  for (const byHand of setMarks.filter((each) => each.student === student.id)) {
    fixed.set(byHand.lab, { points: byHand.points, score: byHand.points, isGraded: true, byHand })
  }
  const graded = new Set([...fixed.keys(), ...work.flatMap(({ lab, isWork }) => (isWork ? lab : []))])
  for (const { entry, labs } of entered) {
    if (labs.some((lab) => graded.has(lab))) continue
    for (const lab of labs) fixed.set(lab, { points: null, score: null, isGraded: false, entered: entry })
  }
  return fixed
}
