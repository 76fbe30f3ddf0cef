import { expect, it } from 'vitest'
import { fixedGrades } from '../../../../cli/class/grades/fixed-grades.ts'
import { studentOf } from '../../support/class-data.ts'

const inputs = {
  student: studentOf('ann'),
  work: [{ lab: 'a', isWork: false }],
  manualGrades: [],
  entered: [{ entry: 'EX', meaning: 'excusal', labs: ['a', 'b'] }],
}

it("keeps the platform's entry for every lab in its column if the student has no work", () => {
  const kept = { points: null, score: null, isGraded: false, entered: 'EX' }
  expect(Object.fromEntries(fixedGrades(inputs))).toEqual({ a: kept, b: kept })
})

it("ignores the platform's entry once one of its labs has work", () => {
  expect(fixedGrades({ ...inputs, work: [{ lab: 'b', isWork: true }] }).size).toBe(0)
})

it("prefers the student's own manual grade to the platform's entry", () => {
  const byHand = { student: 'ann', lab: 'a', points: 70 }
  const grades = fixedGrades({ ...inputs, manualGrades: [byHand, { student: 'bob', lab: 'a', points: 20 }] })
  expect(Object.fromEntries(grades)).toEqual({ a: { points: 70, score: 70, isGraded: true, byHand } })
})
