import { describe, expect, it } from 'vitest'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { FinalGrades } from '../../../../cli/class/term/final-grades.ts'
import { studentOf } from '../../support/class-data.ts'
import { exam, gossip, gradeTerm, labAssignment, manualGrade, partitions, work } from '../../support/term-data.ts'

const week = labAssignment('week', [gossip])
const submitted = [work('ann', gossip, { points: 80 }), work('bob', gossip, { points: 60 })]

const listNoted = ({ messages }: FinalGrades, start: string): string[] =>
  messages.filter(({ text }) => text.startsWith(start)).map(({ student, subject }) => `${student.id} ${subject}`)

it.each([
  [true, [40, 30]],
  [false, [80, 60]],
])('remembers percentages with a term grade, and points without one (%s)', (hasTermGrade, scores) => {
  const { rows } = gradeTerm([labAssignment('week', [gossip, partitions])], submitted, { settings: { hasTermGrade } })
  expect(rows.map(({ score }) => score)).toEqual(scores)
})

it("remembers an exam's exact score after the labs' scores", () => {
  const [ann, bob] = gradeTerm([exam('midterm', { ann: 10 / 3 }), week], submitted).rows
  expect(ann.parts).toMatchObject([{ lab: gossip }, { lab: 'midterm', score: 10 / 3, isGraded: true }])
  expect(bob.parts).toMatchObject([{ lab: gossip }, { lab: 'midterm', score: null, isGraded: false }])
})

describe('a grade on the platform', () => {
  const canvas = [
    'Student,ID,SIS Login ID,Section,Gossip (7)',
    'Points Possible,,,,200',
    'Ash,ann,ann,1,',
    'Birch,bob,bob,1,64.07',
  ].join('\n')

  it.each(['class.yaml', undefined])('replaces our score, with halves rounded up (class file: %s)', (classFile) => {
    const { sheet } = parseRoster(canvas, 'canvas.csv')
    const settings = classFile === undefined ? { classFile, sheet } : { classFile }
    const final = gradeTerm([labAssignment('week', [gossip], { settings: { sheet } })], submitted, { settings })
    expect(final.term.students.map(({ grade }) => grade)).toEqual([80, 32.04])
    expect(listNoted(final, 'Keeping your entries')).toEqual(['bob week'])
  })

  it('counts instead of a zero for a student without work', () => {
    const { sheet } = parseRoster(canvas, 'canvas.csv')
    const { grades } = gradeTerm([labAssignment('week', [gossip], { settings: { sheet } })], [])
    expect(grades.all.map(({ parts }) => parts[0])).toMatchObject([{ score: 0 }, { score: 32.04, entered: '64.07' }])
  })
})

describe('a note', () => {
  it("names a manual grade only if it's below what the student's own work earns", () => {
    const manualGrades = [manualGrade('ann', gossip, 79), manualGrade('bob', gossip, 60)]
    expect(listNoted(gradeTerm([week], submitted, { manualGrades }), 'A manual grade is lower')).toEqual(['ann week'])
  })

  it('names the teammate who has more points', () => {
    const roster = [studentOf('ann', { group: 'red' }), studentOf('bob', { group: 'red', name: 'Bob Birch' })]
    const manualGrades = [manualGrade('bob', gossip, 81)]
    const { messages } = gradeTerm([labAssignment('week', [gossip], { settings: { roster } })], submitted, {
      manualGrades,
    })
    expect(messages.filter(({ details }) => details)).toMatchObject([
      { student: { id: 'ann' }, details: ['80 for 03-gossip, but Bob Birch (bob) has 81'] },
    ])
  })

  it('names a missed exam, unless the student is excused from it or has a manual grade for it', () => {
    const scores = ['ann', 'bob'].map((student) => ({ student, points: 0, isAbsent: true }))
    const exams = [exam('midterm', {}, { scores, excused: ['ann'] }), exam('final', {}, { scores })]
    const manualGrades = [manualGrade('bob', 'final', 0)]
    expect(listNoted(gradeTerm(exams, [], { manualGrades }), 'These students get 0')).toEqual([
      'bob midterm',
      'ann final',
    ])
  })
})

it('asks nothing about an excused lab, but does about a lab that an excused exam covers', () => {
  const assignments = [{ ...week, excused: ['ann'] }, exam('midterm', {}, { labs: [gossip], excused: ['bob'] })]
  const withDrafts = submitted.map((each) => ({ ...each, skipped: ['draft.ts may hold work'] }))
  expect(listNoted(gradeTerm(assignments, withDrafts), 'Some of the work')).toEqual(['bob week'])
})
