/** Empties the grades that the open questions are about, and those that depend on them. */
import type { StudentGrade } from '../grades/student-grade.ts'
import { isQuestion, type Message } from '../messages/message.ts'
import { letterGradeName, termGradeName } from '../roster/named-columns.ts'
import { gradesOf } from './assignment.ts'
import type { TermResults } from './term-results.ts'

const question = 'the instructor has to check it'

export const withheldRemark = `no grade yet: ${question}`

/** The names of each student's withheld grades, by their ID. */
export type WithheldGrades = ReadonlyMap<string, ReadonlySet<string>>

/** @param term before anything is withheld */
export function findWithheld(messages: readonly Message[], term: TermResults): WithheldGrades {
  const byStudent = Map.groupBy(messages.filter(isQuestion), ({ student }) => student?.id)
  const entries = term.students.flatMap(({ student, assignments: results }) => {
    const grades = new Set(byStudent.get(student.id)?.flatMap(({ question }) => question.grades))
    if (grades.size === 0) return []
    const doubted = term.assignments.filter(
      (each) => each.weight > 0 && gradesOf(each).some((name) => grades.has(name)),
    )
    const isInDropSet = (name: string): boolean => term.rules.dropLowest.some(({ of }) => of.includes(name))
    // The answer could move the student's late days, and with them the score of any other late work.
    if (term.rules.freeDays > 0 && doubted.some(({ kind, name }) => kind === 'labs' || isInDropSet(name))) {
      const late = term.assignments.filter((_, i) => results[i]!.lateDays > 0 || results[i]!.penalty > 0)
      for (const lab of late.flatMap(({ labs }) => labs)) grades.add(lab)
    }
    if (doubted.length > 0) grades.add(termGradeName)
    if (grades.has(termGradeName)) grades.add(letterGradeName)
    return [[student.id, grades] as const]
  })
  return new Map(entries)
}

export function withholdLabs(grade: StudentGrade, withheld: WithheldGrades): StudentGrade {
  const isWithheld = ({ lab }: { readonly lab: string }): boolean => withheld.get(grade.student.id)?.has(lab) === true
  if (!grade.parts.some(isWithheld)) return grade
  const parts = grade.parts.map((part) =>
    isWithheld(part) ? { ...part, points: null, score: null, isWithheld: true as const } : part,
  )
  // A grade that was empty to begin with already says why.
  return {
    ...grade,
    parts,
    labs: grade.labs.map((report, i) => (parts[i]!.isWithheld ? null : report)),
    ...(parts.some((part) => part.isWithheld && !part.isExtra) && { points: null, score: null }),
    question,
    remarks: grade.score === null ? grade.remarks : [withheldRemark],
  }
}

export function withholdTerm(term: TermResults, withheld: WithheldGrades): TermResults {
  const students = term.students.map((each) => {
    const own = withheld.get(each.student.id)
    return {
      ...each,
      ...(own?.has(termGradeName) && { grade: null, dropSets: [] }),
      ...(own?.has(letterGradeName) && { letter: null }),
    }
  })
  return { ...term, students }
}
