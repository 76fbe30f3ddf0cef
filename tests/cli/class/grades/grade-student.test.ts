import { describe, expect, it } from 'vitest'
import { studentReport } from '../../../../cli/class/outputs/student-report.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { studentOf } from '../../support/class-data.ts'
import { due, gossip, gradeTerm, labAssignment, manualGrade, partitions, work } from '../../support/term-data.ts'

const labs = [gossip, partitions]
const week = labAssignment('week', labs)
const unclear = { missing: 'unclear', trouble: 'two files' } as const

it('applies an extension only to the student who has it, even within a group', () => {
  const roster = [studentOf('ann', { group: 'red' }), studentOf('bob', { group: 'red', extension: { by: dayMs } })]
  const assignment = labAssignment('week', labs, { settings: { roster } })
  const { grades } = gradeTerm([assignment], [work('ann', gossip, { points: 50, daysLate: 2 })])
  expect(grades.all).toMatchObject([
    { score: 40, late: 2 * dayMs },
    { score: 45, late: dayMs },
  ])
  expect(grades.all.map(({ submission }) => submission)).toEqual(['ann', 'ann'])
})

it('gives 0 for a lab without work, but no grade for work that is waiting for the grader', () => {
  const [ann, bob] = gradeTerm([week], [work('ann', gossip)]).grades.all
  expect(ann.parts).toMatchObject([
    { score: null, isGraded: true },
    { score: 0, isGraded: false },
  ])
  expect(ann).toMatchObject({ score: null, sources: ['ann', ''] })
  expect(bob).toMatchObject({ score: 0, sources: [], handedIn: null, handedInFrom: '' })
})

it("counts the newest of a student's own earlier versions that beat their late resubmission", () => {
  const submitted = [
    work('bob', gossip, { points: 10 }),
    work('ann', gossip, { points: 100, daysLate: 3 }),
    work('ann v1', gossip, { points: 80, daysLate: -2, supersededBy: 'ann' }),
    work('ann v2', gossip, { points: 80, daysLate: -1, supersededBy: 'ann' }),
  ]
  expect(gradeTerm([week], submitted).grades).toMatchObject({
    all: [{ score: 80, submission: 'ann', sources: ['ann v2', ''], handedIn: due - dayMs }, { score: 10 }],
    unmatched: [],
  })
})

it('counts the upload that the roster selects, and notes a better one', () => {
  const roster = [studentOf('ann', { submission: 'ann a' })]
  const assignment = labAssignment('week', labs, { settings: { roster } })
  const { grades } = gradeTerm(
    [assignment],
    [work('ann a', gossip, { points: 40, owners: roster }), work('ann b', gossip, { points: 90 })],
  )
  expect(grades.all[0].score).toBe(40)
  expect(grades.all[0].submission).toBe('ann a')
  expect(grades.messages).toMatchObject([{ details: ['"ann b" earns 90 points for 03-gossip'] }])
})

it('takes the medal from the newest attempt at the challenge, and the points from the best work', () => {
  const submitted = [
    work('ann', gossip, { points: 90, challenge: {}, medal: 'bronze' }),
    work('ann again', gossip, { points: 20, challenge: {}, medal: 'gold', daysLate: 1 }),
  ]
  expect(gradeTerm([week], submitted).grades.all[0].labs[0]).toMatchObject({ score: 90, challenge: { medal: 'gold' } })
})

it('withholds the grade for an ambiguous upload until that lab has a manual grade', () => {
  const submitted = ['ann', 'bob'].flatMap((id) => [work(id, gossip, unclear), work(id, partitions, { points: 20.2 })])
  const [ann, bob] = gradeTerm([week], submitted, { manualGrades: [manualGrade('bob', gossip, 10.1)] }).grades.all
  expect(ann).toMatchObject({ score: null, parts: [{ score: null }, { score: 20.2 }] })
  expect(bob).toMatchObject({ points: 30.3, score: 30.3 })
})

describe('an excused student', () => {
  const excusedWeek = { ...week, excused: ['ann'] }

  it('gets no grade instead of a zero', () => {
    const [ann, bob] = gradeTerm([excusedWeek], []).grades.all
    expect(ann).toMatchObject({ isExcused: true, score: null, remarks: ['excused'] })
    expect(bob).toMatchObject({ isExcused: undefined, score: 0, remarks: ['nothing submitted'] })
    expect(studentReport(ann)).toBe('# ann: excused\n')
  })

  it('raises no question for the instructor', () => {
    const { messages } = gradeTerm([excusedWeek], [work('ann', gossip, unclear), work('bob', gossip, unclear)])
    expect(messages.map(({ student }) => student.id)).toEqual(['bob'])
  })

  it('still sees the points for their work or their manual grade', () => {
    const manualGrades = [manualGrade('ann', gossip, 30)]
    expect(gradeTerm([excusedWeek], [work('ann', gossip, { points: 70 })]).grades.all[0].score).toBe(70)
    expect(gradeTerm([excusedWeek], [], { manualGrades }).grades.all[0].score).toBe(30)
  })
})

it('withholds the total until the deadline, unless every lab has a manual grade', () => {
  const manualGrades = [...labs.map((lab) => manualGrade('ann', lab, 50)), manualGrade('bob', gossip, 50)]
  const [ann, bob] = gradeTerm([week], [], { manualGrades, settings: { asOf: due - 1 } }).grades.all
  expect([ann.score, bob.score]).toEqual([100, null])
  expect(ann.remarks.join()).not.toContain('no grade yet')
  expect(bob.remarks.join()).toContain('no grade yet')
})

it('withholds a grade during an extension, and before the deadline for a student with no work', () => {
  const until = due + dayMs
  const roster = [
    studentOf('ann', { extension: { until } }),
    studentOf('bob', { extension: { by: dayMs } }),
    studentOf('cem'),
    studentOf('dan'),
  ]
  const assignment = labAssignment('week', [gossip], { settings: { roster } })
  const submitted = ['ann', 'bob', 'cem'].map((id) => work(id, gossip, { points: 10 }))
  const scoresAt = (asOf: number) =>
    gradeTerm([assignment], submitted, { settings: { roster, asOf } }).grades.all.map(({ score }) => score)
  expect(scoresAt(due - 1)).toEqual([null, null, 10, null])
  expect(scoresAt(due)).toEqual([null, null, 10, 0])
  expect(scoresAt(until - 1)).toEqual([null, null, 10, 0])
  expect(scoresAt(until)).toEqual([10, 10, 10, 0])
})
