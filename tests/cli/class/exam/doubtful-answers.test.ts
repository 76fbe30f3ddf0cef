import { expect, test } from 'vitest'
import { askAboutAnswers } from '../../../../cli/class/exam/doubtful-answers.ts'
import type { ScoredAssignment } from '../../../../cli/class/term/scored-assignment.ts'
import { studentOf } from '../../support/class-data.ts'

const ids = ['ann', 'bob', 'cem', 'dan', 'eve']

/** Each character of a row is one answer, and the key is `A1B`. */
function examOf(name: string, rows: Record<string, string>, excused: string[] = []): ScoredAssignment {
  const scores = Object.entries(rows).map(([student, row]) => {
    const answers = ['A', '1', 'B'].map((expected, i) => ({ given: row[i] ?? '', expected }))
    return { student, points: 0, breakdown: { points: 0, max: 3, answers } }
  })
  return { name, kind: 'exam', labs: [], max: 100, scores, excused }
}

function listed(...exams: ScoredAssignment[]): string[] {
  const rows = ids.map((id) => ({ student: studentOf(id), parts: exams.map(({ name }) => ({ lab: name })) }))
  return askAboutAnswers(exams, rows).map(({ student, question }) => `${student.id}: ${question.grades.join()}`)
}

test('asks about a row with several answers of the wrong kind or no valid one, but not a single slip', () => {
  expect(listed(examOf('midterm', { ann: '1B', bob: 'ABB', cem: '' }))).toEqual(['ann: midterm', 'cem: midterm'])
})

test.each([
  ['midterm', ['ann'], ['bob'], []],
  ['retake', [], ['ann', 'bob'], ['ann: retake']],
  ['midterm and the retake', ['ann'], ['ann', 'bob'], ['ann: midterm', 'ann: retake']],
])(
  'asks about ignored answers unless a retake replaces them, if Ann is excused from the %s',
  (_, first, second, names) => {
    const midterm = examOf('midterm', { ann: 'A1B', bob: 'A1B' }, first)
    const retake = examOf('retake', { ann: 'A1B' }, second)
    expect(listed(midterm, retake, examOf('final', { ann: 'A1B', bob: 'A1B' }))).toEqual(names)
  },
)

test("names the student whose key a row fits, unless it's excused", () => {
  const keys = { ann: 'ABCDEA', bob: 'BCDEAB' }
  const scores = Object.entries(keys).map(([student, key]) => {
    const given = student === 'ann' ? keys.bob : keys.ann
    return { student, breakdown: { answers: [...key].map((expected, i) => ({ given: given[i], expected })) } }
  })
  const rows = ids.map((id) => ({ student: studentOf(id), parts: [{ lab: 'midterm' }] }))
  const messages = askAboutAnswers([{ name: 'midterm', kind: 'exam', scores, excused: ['bob'] }], rows)
  expect(messages.filter(({ question }) => question.kind === 'exam row')).toMatchObject([
    { student: { id: 'ann' }, details: ['0 of 6 are right, but 6 on the key for bob'] },
  ])
})
