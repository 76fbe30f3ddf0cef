import { expect, it } from 'vitest'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { studentOf } from '../../support/class-data.ts'
import {
  discovery,
  due,
  exam,
  gossip,
  gradeTerm,
  labAssignment,
  manualGrade,
  partitions,
  work,
} from '../../support/term-data.ts'

it("computes the manual's example of a weighted grade", () => {
  const assignments = [
    labAssignment('week-3', [gossip], { weight: 25 }),
    labAssignment('week-4', [partitions], { weight: 25 }),
    exam('midterm', { bob: 3, ann: 5 }, { weight: 40 }),
    exam('talk', {}, { kind: 'imported', weight: 10, scores: null }),
  ]
  const submitted = [
    work('ann', gossip, { points: 80 }),
    work('ann again', gossip, { points: 100, daysLate: 49 / 24 }),
    work('ann', partitions, { points: 90 }),
  ]
  const { term } = gradeTerm(assignments, submitted)
  expect(term.students).toMatchObject([
    { grade: 84.26, gradedWeight: 90 },
    { grade: 22.22, gradedWeight: 90 },
  ])
  expect(term.assignments.map(({ isGraded }) => isGraded)).toEqual([true, true, true, false])
  expect(term.students[0].assignments[3]).toMatchObject({ status: 'pending', remarks: [] })
})

it('weights assignments by their points by default, and skips omitted assignments and labs', () => {
  const assignments = [
    labAssignment('week', [gossip, partitions], { settings: { labs: [gossip] } }),
    labAssignment('dropped', [discovery], { isOmitted: true, settings: { labs: [] } }),
    exam('midterm', {}),
  ]
  expect(gradeTerm(assignments, []).term.assignments).toMatchObject([{ weight: 100, labs: [gossip] }, { weight: 6 }])
})

it("reports each assignment's own penalty and submission time", () => {
  const assignments = [labAssignment('first', [gossip]), labAssignment('second', [discovery, partitions])]
  const { term } = gradeTerm(assignments, [work('bob', partitions, { points: 50, daysLate: 1 })])
  expect(term.students[1].assignments).toMatchObject([
    { status: 'graded', percent: 0, penalty: 0, submittedAt: null, remarks: ['nothing submitted'] },
    { status: 'graded', percent: 22.5, penalty: 0.1, submittedAt: due + dayMs, deadline: due },
  ])
})

it("shows each student's own deadline, and no grade, before an assignment's first download", () => {
  const roster = [studentOf('ann'), studentOf('bob', { extension: { by: dayMs } })]
  const { term } = gradeTerm([labAssignment('week', [gossip, partitions], { settings: { labs: [], roster } })], [])
  expect(term.assignments).toMatchObject([{ isGraded: false, labs: [gossip, partitions], weight: 200 }])
  expect(term.students).toMatchObject([
    { grade: null, assignments: [{ status: 'pending', deadline: due, remarks: [] }] },
    { grade: null, assignments: [{ status: 'pending', deadline: due + dayMs }] },
  ])
})

it('leaves out an assignment only for the student who is excused from it', () => {
  const assignments = [exam('midterm', { ann: 0, bob: 0 }, { excused: ['bob'] }), exam('final', { ann: 6, bob: 6 })]
  const { students } = gradeTerm(assignments, []).term
  expect(students.map(({ grade }) => grade)).toEqual([50, 100])
  expect(students[1].assignments[0]).toMatchObject({ status: 'excused', score: null, remarks: ['excused'] })
})

it('counts a score of 0, but not a missing score or an assignment without points', () => {
  const [ann, bob] = gradeTerm([exam('midterm', { ann: 0 }), exam('survey', { ann: 0 }, { max: 0, weight: 5 })], [])
    .term.students
  expect(ann).toMatchObject({ grade: 0, gradedWeight: 6 })
  expect(bob.grade).toBeNull()
  expect(bob.assignments[0]).toMatchObject({ status: 'pending', penalty: 0, remarks: ['no grade yet'] })
})

it('applies a manual grade to one student and one exam', () => {
  const assignments = [exam('midterm', { ann: 1, bob: 2 }), exam('final', { ann: 3, bob: 4 })]
  const [ann, bob] = gradeTerm(assignments, [], { manualGrades: [manualGrade('bob', 'final', 5)] }).term.students
  expect(ann.assignments).toMatchObject([{ score: 1 }, { score: 3 }])
  expect(bob.assignments).toMatchObject([
    { score: 2, remarks: [] },
    { score: 5, remarks: ['manual grade of 5 points: appeal'] },
  ])
})
