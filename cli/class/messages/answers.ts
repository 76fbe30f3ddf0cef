/** Decides which questions are still open, and stores the answer that a grade is right as it is. */
import type { GradeRow, LabGrade } from '../grades/student-grade.ts'
import { noHistory, type ClassHistory, type StoredAnswer } from '../history/history.ts'
import { gradesOf, type StoredTerm } from '../term/assignment.ts'
import { digest, isQuestion, type Message, type Question } from './message.ts'

/** Returns the ID that `class answer` takes. It changes whenever the question's students or facts do. */
export function questionId(group: readonly Message[]): string {
  const cases = group.map(({ student, question }) => JSON.stringify([student?.id, question!.grades, question!.facts]))
  return digest(cases.sort()).slice(0, 8)
}

/** Leaves out the questions that have an answer or that can't change a grade, and narrows the others to their open grades. */
export function withoutSettled(messages: readonly Message[], term: StoredTerm, rows: readonly GradeRow[]): Message[] {
  const histories = new Map(term.history.students)
  const isAnswered = ({ student, question }: Message, grade: string): boolean => {
    const { answers = [] } = (student === undefined ? term.history : histories.get(student.id)) ?? {}
    return answers.some(
      (each) => each.facts === question!.lastingFacts || (each.grade === grade && each.facts === question!.facts),
    )
  }
  const partsById = new Map(rows.map(({ student, parts }) => [student.id, parts]))
  const isExcused = (id: string, grade: string): boolean =>
    term.assignments.some((each) => each.excused?.includes(id) && gradesOf(each).includes(grade))
  return messages.flatMap((message) => {
    if (!isQuestion(message)) return message
    const { student, question } = message
    if (student === undefined) return isAnswered(message, '') ? [] : message
    const parts = partsById.get(student.id)
    const grades = question.grades.filter((grade) => {
      if (parts === undefined || isAnswered(message, grade)) return false
      const part = parts.find(({ lab }) => lab === grade)
      // The question comes back once there's a grade that it could change.
      if (question.unless === 'any points' && part?.score !== 0) return false
      if (question.ignores !== undefined || part === undefined) return true
      return !isExcused(student.id, grade) && !isSettled(part, question)
    })
    return grades.length === 0 ? [] : { ...message, question: { ...question, grades } }
  })
}

function isSettled(part: LabGrade, { unless }: Question): boolean {
  // A platform can enter a 0 by itself.
  if (part.byHand !== undefined || (part.isFromPlatform === true && part.score !== 0)) return true
  if (unless === 'full points') return part.score === part.max && part.lateDays === undefined
  return unless === 'no penalty' && part.isGraded && part.score === part.points && part.lateDays === undefined
}

/** @param id the question's, by which the instructor can take the answer back */
export function withAnswers(history: ClassHistory, messages: readonly Message[], id: string): ClassHistory {
  const students = new Map(history.students)
  const shared = [...(history.answers ?? [])]
  for (const message of messages) {
    const { grades, lastingFacts, facts } = message.question!
    const named = message.student === undefined || lastingFacts !== undefined ? [''] : grades
    const added = named.map((grade): StoredAnswer => ({ id, grade, facts: lastingFacts ?? facts }))
    if (message.student === undefined) {
      shared.push(...added)
    } else {
      const before = students.get(message.student.id) ?? noHistory
      students.set(message.student.id, { ...before, answers: [...(before.answers ?? []), ...added] })
    }
  }
  return { ...history, answers: shared, students: [...students] }
}

/** Returns undefined if no answer has this ID. */
export function withoutAnswers(history: ClassHistory, id: string): ClassHistory | undefined {
  const owners = [history, ...history.students.map(([, each]) => each)]
  if (!owners.some(({ answers }) => answers?.some((each) => each.id === id))) return undefined
  const remove = <Owner extends Pick<ClassHistory, 'answers'>>(owner: Owner): Owner => ({
    ...owner,
    answers: owner.answers?.filter((each) => each.id !== id),
  })
  return { ...remove(history), students: history.students.map(([student, each]) => [student, remove(each)]) }
}
