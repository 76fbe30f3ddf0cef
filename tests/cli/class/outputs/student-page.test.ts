import { expect, test } from 'vitest'
import { studentPage } from '../../../../cli/class/outputs/student-page.ts'
import { noRules } from '../../../../cli/class/term/term-rules.ts'
import { studentJson } from '../../../../cli/class/outputs/student-report.ts'
import { markOf, studentOf } from '../../support/class-data.ts'
import { gossip, reportOf } from '../../support/class.ts'

const markup = '<img src=x>'
const diagram = { sentence: { should: 'Node 1 should deliver', but: `it sent ${markup}` }, setting: '' }
const failing = reportOf(gossip, [{ task: 'deliver', status: 'failed', message: markup, diagram }])
const part = (lab, points, isGraded = true) => ({ lab, points, score: points, max: 100, isGraded })
const ann = markOf('ann', {
  student: studentOf('ann', { name: markup }),
  labs: [{ ...failing, output: markup }, null],
  parts: [part(gossip.id, 0), part('next', 0, false)],
})

const due = Date.parse('2027-02-08T22:59Z')
const result = (name, score) => ({
  name,
  status: 'graded',
  score,
  max: 100,
  percent: score,
  deadline: due,
  submittedAt: null,
  penalty: 0,
  remarks: [markup],
})
const term = {
  hasTermGrade: true,
  rules: noRules,
  timeZone: 'Europe/Berlin',
  assignments: [
    { name: 'week-1', kind: 'labs', labs: [gossip.id], weight: 1, due },
    { name: 'week-2', kind: 'labs', labs: ['next'], weight: 3, due: null },
  ],
  students: [
    {
      student: ann.student,
      grade: 0,
      letter: null,
      dropSets: [],
      assignments: [result('week-1', 0), result('week-2', 0)],
    },
  ],
}
const text = (page) => page.replace(/<style>[^]*<\/style>|<[^>]*>/g, ' ').replace(/\s+/g, ' ')

test('a page names the lab that the student skipped', () => {
  expect(text(studentPage(ann, term))).toContain('next 0 of 100 We found no work for this lab.')
})

test("a page draws the failure, and the student's text stays text", () => {
  const page = studentPage(ann, term)
  expect(page).toContain('Node 1 should deliver')
  expect(page).not.toContain(markup)
})

test('a page reveals no failure while the grade is pending', () => {
  const pending = { ...ann, parts: [part(gossip.id, null), ann.parts[1]] }
  expect(studentPage(pending, term)).not.toContain('Node 1 should deliver')
})

test('the JSON report has no diagrams', () => {
  expect(studentJson(ann)).not.toContain('diagram')
})
