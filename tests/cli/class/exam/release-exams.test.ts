import { expect, it } from 'vitest'
import { noteAbsences, withExamReviews } from '../../../../cli/class/exam/release-exams.ts'
import { examSection } from '../../../../cli/class/outputs/exam-section.ts'
import { questionStatistics } from '../../../../cli/class/outputs/item-analysis.ts'
import type { ScoredAssignment } from '../../../../cli/class/term/scored-assignment.ts'
import { studentOf } from '../../support/class-data.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { exam, gradeTerm } from '../../support/term-data.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const out = createTempDir()

const forward = [{ text: 'rumor', to: 'Q' }]
const trace = [{ event: 'rumor', from: 'P', actions: [] }]
const statements = [
  { line: 7, code: 'seen.add(id)' },
  { line: 9, code: 'send("<b>")' },
]
const questions = [
  { kind: 'next-action', answer: 'A', trace, steps: [1], options: [[[]], [forward]] },
  { kind: 'removed-line', answer: 'B', trace, intactTrace: [{ ...trace[0], actions: forward }], options: statements },
].map((question) => ({ given: '', scope: '', prompt: '', ...question }))
const why = { prompt: 'Why?', reason: 'To stop loops.', consequence: 'It floods.' }
const sheet = sheetOf(studentOf('ann'), '')
freezeSheets({ out, name: 'midterm' }, sheetOf(studentOf('bob'), 'A'), {
  ...sheet,
  parts: [{ ...sheet.parts[0], questions, why }],
})

const answers = [
  { kind: 'next-action', given: 'B', expected: 'A', isCorrect: false },
  { kind: 'removed-line', given: 'E', expected: 'B', isCorrect: false },
]

function reviewsOf(fields: Partial<ScoredAssignment>, score = {}) {
  const scores = [
    { student: 'bob', points: 0, isAbsent: true },
    { student: 'ann', points: 0, breakdown: { code: 'Xann', answers, ...score } },
  ]
  const assignments = [exam('midterm', {}, { scores, isReleased: true, ...fields }), exam('final', {}, { scores })]
  const { students } = withExamReviews(gradeTerm(assignments, []).term, { assignments }, out)
  return students.flatMap((student) => student.assignments.flatMap(({ review }) => review ?? []))
}

it('tells a student what their answer and the key stand for, and what the node did', () => {
  expect(reviewsOf({})).toMatchObject([
    {
      questions: [
        {
          givenOption: 'rumor →\u00a0Q',
          expectedOption: 'nothing',
          steps: [{ event: 'P sends rumor', reaction: 'nothing' }],
        },
        {
          givenOption: 'not one of the options',
          expectedOption: 'line 9: send("<b>")',
          steps: [{ reaction: 'nothing (with the statement: rumor →\u00a0Q)' }],
        },
      ],
    },
  ])
})

it("escapes the student's code on the page", () => {
  expect(examSection(reviewsOf({})[0]).text).toContain('send(&#34;&#60;b&#62;&#34;)')
})

it('has the model answer only if the why question was graded', () => {
  expect(reviewsOf({})[0].why).toBeUndefined()
  expect(reviewsOf({}, { why: 0 })[0].why).toMatchObject({ points: 0, modelAnswer: 'To stop loops. It floods.' })
})

it.each([
  ["the exam isn't released", { isReleased: undefined }, {}],
  ['the student is excused', { excused: ['ann'] }, {}],
  ['the exam has no scores', { scores: null }, {}],
  ['the score is for another sheet', {}, { code: 'Xbob' }],
])('shows nothing if %s', (_, fields, score) => {
  expect(reviewsOf(fields, score)).toEqual([])
})

it('warns about each student who may still sit a released exam', () => {
  const blank = { answers: [{ given: '' }] }
  const scores = [
    { student: 'sat', points: 0, breakdown: { answers } },
    { student: 'blank', points: 0, breakdown: blank },
    ...['absent', 'excused', 'confirmed'].map((student) => ({ student, points: 0, isAbsent: true })),
  ]
  const students = [...scores.map(({ student }) => student), 'pending'].map((id) => studentOf(id))
  const manualGrades = [
    { student: 'confirmed', lab: 'midterm' },
    { student: 'absent', lab: 'final' },
  ]
  const warn = (fields: Partial<ScoredAssignment>) =>
    noteAbsences(exam('midterm', {}, { scores, excused: ['excused'], ...fields }), students, manualGrades).map(
      ({ text }) => text,
    )
  expect(warn({ isReleased: true })).toEqual([expect.stringContaining(' from blank, absent, pending. ')])
  expect(warn({})).toEqual([])
  expect(warn({ isReleased: true, scores: null })).toEqual([])
})

it("correlates each kind of question with the same sheet's other answers", () => {
  const score = (...given: string[]) => ({
    answers: given.map((each, i) => ({
      kind: i === 0 ? 'removed-line' : 'count',
      given: each,
      isCorrect: each === 'A',
    })),
  })
  expect(questionStatistics([score('A', 'A', 'B'), score('', 'B', 'B')])).toEqual([
    { kind: 'count', asked: 4, right: 1, blank: 0, discrimination: expect.closeTo(0.174, 3) },
    { kind: 'removed-line', asked: 2, right: 1, blank: 1, discrimination: 1 },
  ])
})
