import { describe, expect, it } from 'vitest'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { graderDigest } from '../../../../cli/class/submission-grader.ts'
import { countedLabSubmissions, reportFinder } from '../../../../cli/class/term/lab-grades.ts'
import { studentOf, settingsOf } from '../../support/class-data.ts'
import { discovery, due, gossip, gradeTerm, labAssignment, partitions, work } from '../../support/term-data.ts'

const first = labAssignment('first', [gossip])
const second = labAssignment('second', [discovery, partitions])

it("counts only the class's labs and submissions, including their earlier versions", () => {
  const counted = [work('ann', gossip), work('ann v1', gossip, { supersededBy: 'ann' })]
  const labSubmissions = [...counted, work('bob', gossip), work('ann', partitions)]
  const settings = settingsOf({ labs: [gossip], submissions: ['ann'] })
  expect(countedLabSubmissions({ settings, labSubmissions })).toEqual(counted)
})

it("adds up each student's assignments, with the labs in course order", () => {
  const submitted = [work('ann late', gossip, { points: 60, daysLate: 2 }), work('ann', partitions, { points: 40 })]
  const { all } = gradeTerm([first, second], submitted).grades
  const [ann, bob] = all
  expect(ann).toMatchObject({ points: 100, score: 88, max: 300, penalty: 0.12, late: 2 * dayMs })
  expect(ann).toMatchObject({ submission: 'ann late', handedIn: due + 2 * dayMs, handedInFrom: 'platform' })
  expect(ann).toMatchObject({ sources: ['', 'ann late', 'ann'], labs: [null, { score: 60 }, { score: 40 }] })
  expect(bob).toMatchObject({ score: 0, submission: null, sources: [], handedIn: null, handedInFrom: '' })
})

it('keeps an undated submission when a later assignment has none', () => {
  const { grades } = gradeTerm([first, second], [work('ann', gossip, { points: 60, handedInAt: undefined })])
  expect(grades.all[0]).toMatchObject({ submission: 'ann', sources: ['', 'ann', ''] })
})

it("doesn't apply one assignment's extension to another", () => {
  const roster = [studentOf('ann', { extension: { by: dayMs } }), studentOf('bob')]
  const submitted = [gossip, partitions].map((lab) => work('ann', lab, { points: 50, daysLate: 1 }))
  const { grades } = gradeTerm([labAssignment('first', [gossip], { settings: { roster } }), second], submitted)
  expect(grades.all[0].parts.map(({ score }) => score)).toEqual([0, 50, 45])
})

it('has no total while one assignment has a question, and says which assignment each remark is about', () => {
  const submitted = [work('ann', partitions, { missing: 'unclear', trouble: 'two files' }), work('bob', partitions)]
  const [ann, bob] = gradeTerm([first, second], submitted).grades.all
  expect(ann).toMatchObject({ score: null, parts: [{ score: 0 }, { score: 0 }, { score: null }] })
  expect(bob.remarks).toEqual(['first: nothing submitted', '04-partitions: not graded yet'])
})

it('leaves excused assignments out of the total and its maximum', () => {
  const assignments = [
    { ...first, excused: ['bob'] },
    { ...second, excused: ['ann', 'bob'] },
  ]
  const [ann, bob] = gradeTerm(assignments, [work('ann', gossip, { points: 60 })]).grades.all
  expect(ann).toMatchObject({ score: 60, max: 100, isExcused: undefined })
  expect(bob).toMatchObject({ score: null, isExcused: true })
})

it('without a roster, gives 0 to a student who submitted only for another assignment', () => {
  const settings = { roster: null }
  const assignments = [gossip, partitions].map((lab) => labAssignment(lab, [lab], { settings }))
  const submitted = [work('bob', gossip, { points: 60 }), work('ann', partitions, { points: 40 })]
  expect(gradeTerm(assignments, submitted, { settings }).grades.all).toMatchObject([
    { student: studentOf('ann'), parts: [{ score: 0 }, { score: 40 }] },
    { student: { id: 'bob' }, parts: [{ score: 60 }, { score: 0 }] },
  ])
})

it('skips only the questions of the assignment that has "anyway"', () => {
  const assignments = [
    labAssignment('first', [gossip], { settings: { anyway: true } }),
    labAssignment('second', [partitions]),
  ]
  const submitted = [gossip, partitions].flatMap((lab) => [
    work('ann', lab, { points: 50, skipped: ['copy.ts'] }),
    work('bob', lab, { points: 100 }),
  ])
  const strays = [work('yan', gossip), work('zoe', partitions)]
  const { messages } = gradeTerm(assignments, [...submitted, ...strays])
  expect(messages.map(({ subject, question }) => [subject, question?.kind])).toEqual([
    ['first', undefined],
    ['first', undefined],
    ['second', 'unmatched'],
    ['second', 'files'],
  ])
})

it("lists each submitter, and excuses nobody, if there's no roster and no lab assignment counts", () => {
  const { grades } = gradeTerm([], [], { settings: { roster: null, submissions: ['ann', 'bob'] } })
  expect(grades.all).toMatchObject(['ann', 'bob'].map((id) => ({ student: { id }, isExcused: undefined })))
})

it.each([
  ['an earlier grader with a key', { grader: 'earlier', key: '1234abcd' }, ''],
  ['an earlier grader without a key', { grader: 'earlier', key: null }, 'logged'],
  ['this grader with a key', { grader: graderDigest(), key: '1234abcd' }, 'logged'],
])('shows console output only if it cannot be from a hidden test, for a result of %s', (_, gradedWith, output) => {
  const term = { labSubmissions: [work('ann', gossip)], settings: settingsOf({ gradedWith }) }
  expect(reportFinder(term, { result: () => ({ output: 'logged', tasks: [] }) })('ann', gossip)).toMatchObject({
    output,
  })
})

describe("an earlier grader's result with a key", () => {
  function show(stored: object): string {
    const settings = settingsOf({ gradedWith: { grader: 'earlier', key: '1234abcd' } })
    const result = () => ({ lab: gossip, output: '', tasks: [], ...stored })
    return JSON.stringify(reportFinder({ labSubmissions: [work('ann', gossip)], settings }, { result })('ann', gossip))
  }
  const failure = { id: 'deliver', status: 'failed', message: 'happened  port 37739' }
  const details = { rule: 'gossip/no-echo', explanation: { happened: 'port 37739' } }

  it.each([
    ['a hidden failure', { tasks: [{ ...failure, isHidden: true, details }] }],
    ['an infinite loop', { tasks: [{ ...failure, status: 'timed-out' }] }],
    ['an error in the checks', { tasks: [failure] }],
    ['a challenge', { challenge: { medal: 'none', message: failure.message, notRun: failure.message } }],
  ])('withholds the values in %s', (_, stored) => expect(show(stored)).not.toContain('37739'))

  it('names the rule of a hidden failure', () =>
    expect(show({ tasks: [{ ...failure, isHidden: true, details }] })).toContain('gossip/no-echo'))

  it.each([
    ['a public failure', { ...failure, seed: 11 }],
    ['a load error', { ...failure, status: 'crashed' }],
  ])('keeps the message of %s', (_, task) => expect(show({ tasks: [task] })).toContain(JSON.stringify(task.message)))
})
