/** Puts exams, imported grades, and the term's grade in the form of a lab's grade, so that they share its outputs. */
import { roundScore } from '../grades/points.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { termGradeName } from '../roster/named-columns.ts'
import { listStudents, type Student } from '../roster/student.ts'
import type { StoredTerm } from './assignment.ts'
import type { ScoredAssignment, ScoredOutcome } from './scored-assignment.ts'
import { scoredOutcome } from './scored-outcome.ts'
import type { TermResults } from './term-results.ts'

export interface GradedScores {
  readonly assignment: ScoredAssignment
  readonly grades: readonly StudentGrade[]
}

interface SingleScore extends ScoredOutcome {
  readonly name: string
  readonly max: number
  /** Set for a zero that only stands for missing work, which we never upload. */
  readonly isAbsent?: boolean
}

/** Returns every student's grade, in the order of the roster. */
export function gradeScored(assignment: ScoredAssignment, { settings, manualGrades }: StoredTerm): StudentGrade[] {
  const { name, max, excused = [] } = assignment
  return listStudents(settings).map((student) => {
    const outcome = excused.includes(student.id)
      ? { score: null, remarks: ['excused'] }
      : scoredOutcome(assignment, student, manualGrades)
    const isManual = manualGrades.some((manual) => manual.student === student.id && manual.lab === name)
    const isAbsent = !isManual && assignment.scores?.some((each) => each.student === student.id && each.isAbsent)
    return toStudentGrade(student, { ...outcome, name, max, isAbsent: isAbsent === true })
  })
}

/** Returns an empty grade for each of the labs, or for the exam or imported grade, that an assignment is waiting for. */
export function withoutScores(student: Student, names: readonly string[]): StudentGrade {
  const grades = names.map((name) => toStudentGrade(student, { name, score: null, max: 0, remarks: [] }))
  return { ...grades[0]!, parts: grades.flatMap(({ parts }) => parts) }
}

/** Returns every student's weighted grade out of 100, with their letter as its remark. */
export function gradeTermAsOne({ students }: TermResults): StudentGrade[] {
  return students.map(({ student, grade, letter }) => {
    const remarks = letter === null ? [] : [`letter grade ${letter}`]
    return toStudentGrade(student, { name: termGradeName, score: grade, max: 100, remarks })
  })
}

/** The only part keeps the unrounded score, so that scaling it to a platform's column rounds just once. */
function toStudentGrade(student: Student, { name, score, max, remarks, isAbsent }: SingleScore): StudentGrade {
  return {
    student: { ...student, group: '' },
    submission: student.id,
    sources: [],
    labs: [],
    parts: [{ lab: name, points: score, score, max, isGraded: score !== null && isAbsent !== true }],
    handedIn: null,
    handedInFrom: '',
    late: 0,
    penalty: 0,
    points: roundScore(score),
    score: roundScore(score),
    max,
    remarks,
  }
}
