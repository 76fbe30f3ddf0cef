import { describe, expect, it } from 'vitest'
import { explainRules } from '../../../../cli/class/outputs/term-explanation.ts'
import { termGradebookCsv } from '../../../../cli/class/outputs/term-gradebook.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import type { Assignment, LabAssignment } from '../../../../cli/class/term/assignment.ts'
import type { FinalGrades } from '../../../../cli/class/term/final-grades.ts'
import { noRules, type TermRules } from '../../../../cli/class/term/term-rules.ts'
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
  type Work,
} from '../../support/term-data.ts'

type Fields = NonNullable<Parameters<typeof gradeTerm>[2]>

const week = (number: number, fields: Parameters<typeof labAssignment>[2] = {}): LabAssignment =>
  labAssignment(`week-${number}`, [[discovery, gossip, partitions][number - 1]!], { weight: 10, ...fields })
const late = (lab: string, daysLate: number, points = 100): Work => work('ann', lab, { points, daysLate })
const dropOne = { dropLowest: [{ count: 1, of: ['week-1', 'week-2', 'week-3'] }] }
const letters = [
  { letter: 'A', from: 90 },
  { letter: '1.3', from: 57.1 },
  { letter: 'F', from: 0 },
]

function grade(
  rules: Partial<TermRules>,
  assignments: Assignment[],
  submitted: Work[],
  fields: Fields = {},
): FinalGrades {
  return gradeTerm(assignments, submitted, {
    ...fields,
    settings: { ...fields.settings, rules: { ...noRules, ...rules } },
  })
}

const annIn = ({ term }: FinalGrades) => term.students[0]!
const reasonsIn = ({ messages }: FinalGrades): string[] => messages.flatMap(({ details = [] }) => details)

describe('a drop', () => {
  it("leaves the set its weight, so that it doesn't give a weak exam more", () => {
    const submitted = [late(discovery, 0, 90), late(gossip, 0)]
    const ann = annIn(grade(dropOne, [week(1), week(2), exam('final', { ann: 3 }, { weight: 20 })], submitted))
    expect(ann).toMatchObject({ grade: 75, gradedWeight: 40, dropSets: [{ weight: 20, percent: 100 }] })
    expect(ann.assignments.map(({ isDropped }) => isDropped)).toEqual([true, false, false])
  })

  it.each([
    ['excused', { excused: ['ann'] }],
    ['pending', { settings: { labs: [] } }],
    ['without a weight', { weight: 0 }],
  ])("doesn't take the only grade of a set whose other assignment is %s", (_, fields) => {
    const ann = annIn(grade(dropOne, [week(1), week(2, fields)], [late(discovery, 0, 40), late(gossip, 0)]))
    expect(ann).toMatchObject({ grade: 40, dropSets: [], assignments: [{ isDropped: false }, { isDropped: false }] })
  })
})

describe('a late day', () => {
  it.each([
    ['after an extension', { roster: [studentOf('ann', { extension: { by: dayMs } }), studentOf('bob')] }, 3, 90],
    ['by 24 hours with an hourly rate', { late: { share: 0.01, unit: dayMs / 24, most: 1 } }, 1.25, 94],
    ["with the assignment's own rate", { late: { share: 1, unit: dayMs, most: 1 } }, 1, 100],
  ])('moves the deadline %s', (_, settings, daysLate, score) => {
    const final = grade({ freeDays: 1 }, [week(1, { settings })], [late(discovery, daysLate)])
    expect(annIn(final)).toMatchObject({ lateDaysLeft: 0, assignments: [{ score, lateDays: 1 }] })
    expect(final.assignments[0].grades.all[0].score).toBe(score)
  })

  it('lasts 25 hours when the clocks go back', () => {
    const saturday = Date.UTC(2027, 9, 30, 16)
    const submitted = [late(discovery, (saturday - due) / dayMs + 25 / 24)]
    const settings = { timeZone: 'Europe/Berlin' }
    const final = grade({ freeDays: 2 }, [week(1, { settings: { due: saturday } })], submitted, { settings })
    expect(annIn(final).assignments[0].remarks).toEqual([
      '1 late day moved the deadline to 2027-10-31 18:00 Europe/Berlin',
    ])
  })

  it.each([
    ['the penalty would stay at its maximum', { settings: { late: { share: 0.5, unit: dayMs, most: 0.5 } } }, []],
    ['there is no penalty', { settings: { late: null } }, []],
    ['the assignment has no weight', { weight: 0 }, []],
    ['the student is excused', { excused: ['ann'] }, []],
    ['the grade is manual', {}, [manualGrade('ann', discovery, 10)]],
  ])("isn't spent if %s", (_, fields, manualGrades) => {
    expect(annIn(grade({ freeDays: 2 }, [week(1, fields)], [late(discovery, 3)], { manualGrades })).lateDaysLeft).toBe(
      2,
    )
  })

  it("isn't spent on a grade that the instructor entered on the platform", () => {
    const canvas =
      'Student,ID,SIS Login ID,Section,Gossip (7)\nPoints Possible,,,,100\nAsh,ann,ann,1,95\nBirch,bob,bob,1,'
    const { sheet } = parseRoster(canvas, 'canvas.csv')
    const final = grade(
      { freeDays: 1 },
      [week(2, { settings: { sheet } }), week(3)],
      [late(gossip, 1), late(partitions, 1, 50)],
    )
    expect(annIn(final).assignments).toMatchObject([
      { score: 95, lateDays: 0 },
      { score: 50, lateDays: 1 },
    ])
  })

  it("goes to the lab that it saves from being dropped instead of an exam's grade", () => {
    const rules = { freeDays: 1, dropLowest: [{ count: 1, of: ['week-1', 'quiz'] }] }
    const spent = (quiz: number): number =>
      annIn(grade(rules, [week(1), exam('quiz', { ann: quiz }, { weight: 10 })], [late(discovery, 1)])).assignments[0]
        .lateDays
    expect([spent(5.7), spent(6)]).toEqual([1, 0])
  })

  it('makes a later version count, but only if that earns more', () => {
    const submitted = [late(discovery, 0, 85), work('ann again', discovery, { points: 100, daysLate: 3 })]
    expect(grade({ freeDays: 2 }, [week(1)], submitted).grades.all[0]).toMatchObject({
      score: 90,
      sources: ['ann again'],
    })
    expect(annIn(grade({ freeDays: 1 }, [week(1)], submitted))).toMatchObject({ grade: 85, lateDaysLeft: 1 })
  })

  it("covers all of an assignment's labs at once", () => {
    const assignment = labAssignment('both', [gossip, partitions], { weight: 1 })
    expect(annIn(grade({ freeDays: 1 }, [assignment], [late(gossip, 1), late(partitions, 2)])).grade).toBe(95)
  })

  it("comes from each group member's own budget, which isn't worth a note", () => {
    const roster = ['ann', 'bob'].map((id) => studentOf(id, { group: 'red' }))
    const final = grade(
      { freeDays: 1 },
      [week(1), week(2, { settings: { roster } })],
      [late(discovery, 1), late(gossip, 1)],
    )
    expect(final.assignments[1].grades.all.map(({ score }) => score)).toEqual([90, 100])
    expect(reasonsIn(final)).toEqual([])
  })

  it("doesn't hide that only one group member has an extension", () => {
    const roster = [
      studentOf('ann', { group: 'red' }),
      studentOf('bob', { group: 'red', extension: { by: 86_400_000 } }),
    ]
    const submitted = [late(discovery, 1), late(gossip, 2)]
    const final = grade({ freeDays: 1 }, [week(1, { weight: 20 }), week(2, { settings: { roster } })], submitted)
    expect(reasonsIn(final)).toEqual(['80 for 03-gossip, but bob has 100'])
  })

  it('gets no note when a manual grade elsewhere draws it away', () => {
    const submitted = [late(discovery, 1, 80), late(gossip, 1, 70), late(partitions, 0, 0)]
    const rules = { freeDays: 1, dropLowest: [{ count: 1, of: ['week-1', 'week-3'] }] }
    const manualGrades = [manualGrade('ann', partitions, 100)]
    const final = grade(rules, [week(1), week(2), week(3)], submitted, { manualGrades })
    expect(annIn(final).assignments.map(({ lateDays }) => lateDays)).toEqual([0, 1, 0])
    expect(reasonsIn(final)).toEqual([])
  })
})

describe('a score that loses its late day', () => {
  it.each([
    [{}, {}, 'they go to week-2, where they help the term grade at least as much'],
    [dropOne, {}, "it doesn't count toward the term grade"],
    [{}, { weight: 0 }, "it doesn't count toward the term grade"],
  ])('says why in its remarks (%j, %j)', (rules, fields, reason) => {
    const both = [late(discovery, 1, 50), late(gossip, 1)]
    const [first] = annIn(grade({ freeDays: 1, ...rules }, [week(1, fields), week(2)], both)).assignments
    expect(first.remarks[0]).toBe(`late days would raise this score, but ${reason}`)
  })
})

it.each([
  [89.994, 89.99, '1.3'],
  [89.995, 90, 'A'],
  [57.095, 57.1, '1.3'],
  [57.094, 57.09, 'F'],
  [-1, -1, 'F'],
])('gives %d the letter of the %d that is shown', (points, shown, letter) => {
  const { students } = grade({ letters }, [exam('final', { ann: points }, { max: 100, weight: 0.7 })], []).term
  expect(students).toMatchObject([
    { grade: shown, letter },
    { grade: null, letter: null },
  ])
})

describe('a term with every rule', () => {
  const assignments = [week(1), week(2), week(3, { weight: 20 }), exam('final', { ann: 4 }, { weight: 60 })]
  const submitted = [late(discovery, 0, 20), late(gossip, 2, 80), late(partitions, 0, 95)]
  const gradeAll = (): FinalGrades => grade({ ...dropOne, freeDays: 3, letters }, assignments, submitted)

  it('gives the student the arithmetic of their grade', () => {
    const { term } = gradeAll()
    expect(explainRules(term.students[0], term)).toEqual([
      "Dropped: week-1, which helps your grade the most. The weighted mean of week-2, week-3 is 90%, and counts with the whole set's weight of 40.",
      'Your grade is (40 × 90 + 60 × 66.6666…) ÷ 100 = 76.',
      expect.stringContaining('Late days: 1 of 3 left, after 2 on week-2.'),
      'Letters: A from 90%, 1.3 from 57.1%, F from 0%.',
    ])
  })

  it('adds columns to the gradebook, in which a numeric letter stays text', () => {
    const [header, ann] = termGradebookCsv(gradeAll().term).split('\r\n')
    expect(header).toBe(
      'id,name,email,grade,letter,graded_weight,week-1,week-2,week-3,final,dropped,late_days,late_days_left,remarks',
    )
    expect(ann).toContain(",76,'1.3,100,20,80,95,66.67,week-1,2 on week-2,1,")
  })
})

it('names only the other assignments when one gets some of the late days that it could use', () => {
  const submitted = [late(discovery, 3, 50), late(gossip, 1), late(partitions, 1)]
  expect(annIn(grade({ freeDays: 3 }, [week(1), week(2), week(3)], submitted)).assignments[0].remarks).toEqual([
    '1 late day moved the deadline to 2027-02-09 00:00 UTC',
    'more late days would raise this score, but they go to week-2, week-3, where they help the term grade at least as much',
    'submitted 2 days late (at 2027-02-11 00:00 UTC; due 2027-02-09 00:00 UTC): 20% of 50 points deducted',
  ])
})

it('spends no late days on an assignment that has no grade yet', () => {
  const final = grade(
    { freeDays: 1 },
    [week(1), week(2, { settings: { labs: [] } })],
    [work('ann', discovery, { daysLate: 1 })],
  )
  expect(annIn(final)).toMatchObject({ grade: null, lateDaysLeft: 1 })
  expect(final.grades.all[0]).toMatchObject({ penalty: 0.1, remarks: [`${discovery}: not graded yet`] })
})
