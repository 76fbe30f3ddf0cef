import { expect, test } from 'vitest'
import { emptyHistory, type StudentRecord } from '../../../../cli/class/history/history.ts'
import { applyManualEdit } from '../../../../cli/class/history/manual-edits.ts'
import { mergeManualGrades } from '../../../../cli/class/merge/merge-manual-grades.ts'
import type { StoredTerm } from '../../../../cli/class/term/assignment.ts'
import { errorTextOf, studentOf, settingsOf } from '../../support/class-data.ts'
import { exam, gossip, manualGrade } from '../../support/term-data.ts'

const ann = studentOf('ann')
const bob = studentOf('bob')
const empty: StoredTerm = {
  settings: settingsOf({ roster: [ann, bob] }),
  assignments: [exam('final', {}), exam('quiz', {})],
  labSubmissions: [],
  manualGrades: [],
  history: emptyHistory,
}

/** Sets a manual grade, or removes it if the points are null. */
function set(term: StoredTerm, points: number | null, at: string, lab = gossip, student = 'ann'): StoredTerm {
  const grade = points === null ? undefined : { student, lab, points, why: `reason ${at}`, at }
  return applyManualEdit(term, { student, lab, grade, times: [at] })
}

const withSettings = (term: StoredTerm, settings: object): StoredTerm => ({
  ...term,
  settings: { ...term.settings, ...settings },
})
const asShard = (term: StoredTerm): StoredTerm => withSettings(term, { shard: '1/2' })
const withFormer = (term: StoredTerm, ...formerStudents: StudentRecord[]): StoredTerm => ({
  ...withSettings(term, { roster: [bob] }),
  history: { ...emptyHistory, formerStudents },
})

/** Merges into the first term. The directories are called a, b, c, and so on. */
function merge(...settings: StoredTerm[]): StoredTerm {
  const sources = settings.map((stored, i) => ({ folder: 'abcd'[i], stored }))
  return mergeManualGrades(settings[0], sources)
}

function gradesOf({ manualGrades }: StoredTerm): string[] {
  return manualGrades.map(({ student, lab, points }) => `${student} ${lab} ${points}`).sort()
}

const base = set(empty, 50, '5')
const untracked = { ...empty, manualGrades: [manualGrade('ann', gossip, 50)] }

test.each([
  ['a new grade', empty, base, [50]],
  ['a change with an earlier timestamp', base, set(base, 70, '1'), [70]],
  ['a removal', base, set(base, null, '6'), []],
  ['the same change in both', set(base, 70, '6'), set(base, 70, '7'), [70]],
  ['a removal in both', set(base, null, '6'), set(base, null, '7'), []],
  ["a removal of an earlier release's grade", untracked, set(untracked, null, '6'), []],
  ["an earlier release's grade and a shard", untracked, asShard(empty), [50]],
  ["an earlier release's grade in a shard", empty, asShard(untracked), [50]],
  ['a grade that was merged before', merge(set(base, 70, '6'), set(base, 70, '7')), set(base, 70, '7'), [70]],
])('merges %s in either order', (_, one, two, points) => {
  const expected = points.map((each) => `ann ${gossip} ${each}`)
  expect(gradesOf(merge(one, two))).toEqual(expected)
  expect(gradesOf(merge(two, one))).toEqual(expected)
})

test.each([
  ['two new grades', base, set(empty, 66, '6'), 'b: 66 points (reason 6)'],
  ['two changes at the same time', set(base, 70, '6'), set(base, 66, '6'), 'b: 66 points'],
  ['one change against two', set(base, 70, '6'), set(set(base, 1, '7'), 66, '8'), 'b: 66 points'],
  ['a change and a removal', set(base, 0, '7'), set(base, null, '6'), 'b: removed with "none"'],
  ["an earlier release's grade and none", untracked, empty, 'b: none, which an earlier version'],
])('refuses %s', (_, one, two, line) => {
  expect(errorTextOf(() => merge(one, two))).toContain(line)
})

test('keeps the changes to other students and assignments apart', () => {
  const merged = merge(set(base, 1, '6', 'final'), set(base, 2, '7', gossip, 'bob'), set(base, 3, '8', 'quiz'))
  expect(gradesOf(merged)).toEqual([`ann ${gossip} 50`, 'ann final 1', 'ann quiz 3', `bob ${gossip} 2`])
  expect(merge(empty, empty)).toEqual(empty)
})

test('keeps the latest reason when the points agree', () => {
  const settings = ['6', '8', '7'].map((at) => set(base, 70, at))
  expect(merge(...settings).manualGrades).toMatchObject([{ why: 'reason 8' }])
})

test("a change after a merge supersedes the merged copies' grades", () => {
  const copy = set(base, 70, '6')
  const merged = merge(set(base, 70, '7'), copy)
  expect(gradesOf(merge(set(merged, null, '8'), copy))).toEqual([])
})

test('gives the commands for each choice, in the directories that disagree with it', () => {
  expect(errorTextOf(() => merge(base, set(base, 70, '6'), set(base, null, '7'), set(base, 70, '8'))))
    .toBe(`The directories disagree on 1 manual grade, so nothing was merged.
ann, 03-gossip:
  b: 70 points (reason 6)
  d: 70 points (reason 8)
    To keep this, run:
      npx peerlab class set ann 03-gossip 70 --why "reason 6" --out c
  c: removed with "none"
    To keep this, run:
      npx peerlab class set ann 03-gossip none --out b
      npx peerlab class set ann 03-gossip none --out d
Make one choice for each grade, and then merge again.`)
})

test("follows swapped IDs and names, except for a shard's assignments", () => {
  const roster = [studentOf('bob', { name: 'Ann', earlierRows: [ann] }), studentOf('ann', { name: 'Bob' })]
  const assignments = [exam('final', {}, { earlierNames: ['quiz'] }), exam('quiz', {}, { earlierNames: ['final'] })]
  const swapped = withSettings({ ...empty, assignments }, { roster })
  const copy = set(empty, 4, '1', 'quiz')
  expect(gradesOf(merge(swapped, copy))).toEqual(['bob final 4'])
  const otherRename = { ...copy, assignments: [exam('retake', {}, { earlierNames: ['quiz'] }), exam('quiz', {})] }
  expect(gradesOf(merge(swapped, otherRename))).toEqual(['bob final 4'])
  expect(gradesOf(merge(swapped, asShard(copy)))).toEqual(['bob quiz 4'])
  expect(gradesOf(merge(swapped, set(swapped, 4, '1', 'quiz')))).toEqual(['ann quiz 4'])
})

test.each([
  ['student', withSettings(empty, { roster: [bob] }), base],
  ['student', withSettings(empty, { roster: [{ ...ann, mightBe: [bob] }] }), base],
  ['student', empty, set(empty, 1, '1', gossip, 'eve')],
  [
    'student',
    withFormer(empty),
    withFormer(set(empty, 1, '1'), { student: studentOf('eve'), manualGrades: [], history: undefined }),
  ],
  ['assignment', { ...empty, assignments: [] }, set(empty, null, '1', 'quiz')],
])('refuses a change if the merged results lack its %s', (noun, term, copy) => {
  expect(() => merge(term, copy)).toThrow(new RegExp(`^b has a manual .* wouldn't have that ${noun}`))
})

test('keeps the grades of removed assignments and of students who are in question', () => {
  const unclear = withSettings(empty, { roster: [{ ...ann, mightBe: [bob] }] })
  expect(gradesOf(merge(unclear, set(unclear, 1, '1', 'removed')))).toEqual(['ann removed 1'])
})

test("keeps one record of a former student's manual grades, and restores them if the student is back", () => {
  const former = { student: ann, manualGrades: base.manualGrades, history: new Map(base.history.students).get('ann') }
  const left = withFormer(empty, former)
  const others = withFormer(empty, former, { student: studentOf('eve'), manualGrades: [], history: undefined })
  expect(merge(left, base, left).history.formerStudents).toEqual([former])
  expect(merge(withFormer(empty), others).history.formerStudents).toEqual([former])
  expect(merge(empty, left)).toMatchObject({ manualGrades: base.manualGrades, history: { formerStudents: [] } })
})
