/** Decides what students see of a graded exam. Nothing else gives a key or a question's result to a student. */
import { note, type Message } from '../messages/message.ts'
import { describeActions, optionLetters, type ExamQuestion } from '../../../course/labs/exam/question.ts'
import { formatNames } from '../../shared/format-names.ts'
import type { ManualGrade } from '../grades/student-grade.ts'
import { displayName, type Student } from '../roster/student.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import { findBreakdown, type ExamScore, type ScoredAssignment } from '../term/scored-assignment.ts'
import type { AssignmentGrade, TermResults } from '../term/term-results.ts'
import { printableSheets } from './exam-files.ts'
import type { ExamReview, QuestionReview } from './exam-review.ts'
import { maxWhyPoints, type Sheet } from './sheet.ts'

/** Adds a review to each grade for an exam that the instructor has released. */
export function withExamReviews(term: TermResults, stored: StoredTerm, out: string): TermResults {
  const roster = term.students.map(({ student }) => student)
  const released = scoredAssignments(stored)
    .filter(({ isReleased }) => isReleased === true)
    .map(({ name, scores, sheets }) => ({ name, scores, sheets: printableSheets({ out, name, sheets }, roster) }))
  const withReview = (grade: AssignmentGrade, id: string): AssignmentGrade => {
    const exam = released.find(({ name }) => name === grade.name)
    const score = exam?.scores?.find(({ student }) => student === id)?.breakdown
    const sheet = exam?.sheets.find(({ student, code }) => student.id === id && code === score?.code)
    const isShown = grade.status === 'graded' && hasSat(score) && sheet !== undefined
    return isShown ? { ...grade, review: reviewSheet(sheet, score!) } : grade
  }
  const students = term.students.map((own) => ({
    ...own,
    assignments: own.assignments.map((grade) => withReview(grade, own.student.id)),
  }))
  return { ...term, students }
}

/** Names the students who may still sit an exam whose keys their classmates are about to get. */
export function noteAbsences(
  exam: ScoredAssignment,
  students: readonly Student[],
  manualGrades: readonly ManualGrade[],
): Message[] {
  const { name, isReleased, scores, excused = [] } = exam
  if (isReleased !== true || scores === null) return []
  const settled = [...excused, ...manualGrades.filter(({ lab }) => lab === name).map(({ student }) => student)]
  const absent = students.filter(({ id }) => !settled.includes(id) && !hasSat(findBreakdown(exam, id)))
  if (absent.length === 0) return []
  return [
    note(
      `The exam is released, but there are no graded answers from ${formatNames(absent.map(displayName))}. ` +
        'If they will take it later, wait before you return the reports. Otherwise, excuse them or set their grade.',
    ),
  ]
}

/** A student whose row has only dashes, or only the why question's points, may still have to sit the exam. */
function hasSat(score: ExamScore | undefined): boolean {
  return score?.answers.some(({ given }) => given !== '') === true
}

function reviewSheet({ parts }: Sheet, { answers, why: points }: ExamScore): ExamReview {
  const questions = parts
    .flatMap((part) => part.questions.map((question) => ({ part, question })))
    .map(({ part, question }, i): QuestionReview => {
      const answer = answers[i]!
      return {
        ...answer,
        prompt: question.prompt,
        setting: `${parts.length > 1 ? `Lab ${part.lab}. ` : ''}${question.given} The steps show only ${question.scope}.`,
        givenOption: describeOption(question, answer.given),
        expectedOption: describeOption(question, answer.expected),
        steps: describeSteps(question),
      }
    })
  const notes = parts.map(
    ({ lab, isProvided, notes: text }) => `Lab ${lab}, on ${isProvided ? 'the provided code' : 'your code'}. ${text}`,
  )
  if (points === undefined) return { notes, questions }
  const { prompt = '', reason = '', consequence = '' } = parts.find(({ why }) => why !== undefined)?.why ?? {}
  return {
    notes,
    questions,
    why: { points, max: maxWhyPoints, prompt, modelAnswer: `${reason} ${consequence}`.trim() },
  }
}

function describeOption(question: ExamQuestion, letter: string): string {
  const index = optionLetters.findIndex((each) => each === letter)
  if (question.kind === 'count' || letter === '') return ''
  if (question.options[index] === undefined) return 'not one of the options'
  if (question.kind === 'removed-line') {
    const { line, code } = question.options[index]!
    return `line ${line}: ${code}`
  }
  const steps = question.options[index]!.map((actions) => describeActions(actions).join('; '))
  return steps.length === 1 ? steps[0]! : steps.map((text, i) => `Step ${question.steps[i]}: ${text}.`).join(' ')
}

function describeSteps(question: ExamQuestion): QuestionReview['steps'] {
  return question.trace.map(({ event, from, actions }, i) => {
    const actual = describeActions(actions).join('; ')
    const intact =
      question.kind === 'removed-line' ? describeActions(question.intactTrace[i]!.actions).join('; ') : actual
    return {
      event: from === undefined ? event : `${from} sends ${event}`,
      reaction: actual === intact ? actual : `${actual} (with the statement: ${intact})`,
    }
  })
}
