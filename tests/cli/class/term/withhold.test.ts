import { expect, it } from 'vitest'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { FinalGrades } from '../../../../cli/class/term/final-grades.ts'
import { noRules } from '../../../../cli/class/term/term-rules.ts'
import { discovery, exam, gossip, gradeTerm, labAssignment, partitions, work } from '../../support/term-data.ts'

const letters = [{ letter: 'P', from: 0 }]
const weeks = (weight = 1) =>
  [discovery, gossip, partitions].map((lab, i) => labAssignment(`week-${i}`, [lab], { weight: i === 0 ? weight : 1 }))

/** Both students earn 80 points for each lab, and are a day late with the second. */
function submit(skipped = ['draft.ts may hold work']) {
  return ['ann', 'bob'].flatMap((id) => [
    work(id, discovery, { points: 80, ...(id === 'ann' && { skipped }) }),
    work(id, gossip, { points: 80, daysLate: 1 }),
    work(id, partitions, { points: 80 }),
  ])
}

/** Returns each student's scores for the assignments, their term grade, and their letter. */
function gradesIn({ term }: FinalGrades): unknown[][] {
  return term.students.map(({ assignments, grade, letter }) => [
    ...assignments.map(({ score }) => score),
    grade,
    letter,
  ])
}

const withRules = (rules = {}) => ({ settings: { rules: { ...noRules, letters, ...rules } } })

it('withholds the lab in doubt, the term grade, and the letter, but no other grade', () => {
  expect(gradesIn(gradeTerm(weeks(), submit(), withRules()))).toEqual([
    [null, 72, 80, null, null],
    [80, 72, 80, 77.33, 'P'],
  ])
})

it('also withholds a late lab if the answer could move its late day', () => {
  expect(gradesIn(gradeTerm(weeks(), submit(), withRules({ freeDays: 1 })))).toEqual([
    [null, null, 80, null, null],
    [80, 80, 80, 80, 'P'],
  ])
})

it('withholds nothing else if the lab in doubt has no weight', () => {
  expect(gradesIn(gradeTerm(weeks(0), submit(), withRules({ freeDays: 1 })))[0]).toEqual([null, 80, 80, 80, 'P'])
})

it.each([
  [[], 80],
  [[{ count: 1, of: ['quiz', 'week-1'] }], null],
])('withholds a late lab for an exam in doubt only if one may be dropped for the other (%j)', (dropLowest, score) => {
  const quiz = exam('quiz', { bob: 6 }, { weight: 1, conflicts: [{ student: 'ann', message: 'Two rows differ.' }] })
  const final = gradeTerm([...weeks(), quiz], submit([]), withRules({ freeDays: 1, dropLowest }))
  expect(gradesIn(final)[0]).toEqual([80, score, 80, null, null, null])
})

it("leaves the grades in doubt out of the imports, and writes everyone else's", () => {
  const canvas =
    'Student,ID,Section,Discovery (1),Gossip (2),Term grade (3)\nPoints Possible,,,100,100,100\nAnn,ann,A,,,\nBob,bob,A,,,'
  const { sheet } = parseRoster(canvas, 'canvas.csv')
  const assignments = [discovery, gossip].map((lab) => labAssignment(lab, [lab], { weight: 1, settings: { sheet } }))
  const { imports } = gradeTerm(assignments, submit(), { settings: { sheet } })
  expect(imports.map(({ text }) => text.trim().split('\r\n').slice(2))).toEqual([
    ['Bob,bob,A,80'],
    ['Ann,ann,A,72', 'Bob,bob,A,72'],
    ['Bob,bob,A,76'],
  ])
})
