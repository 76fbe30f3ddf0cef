import { describe, expect, test } from 'vitest'
import { bestChallengeAttempt, bestWork, countedWork } from '../../../../cli/class/grades/counted-work.ts'
import { labSubmissionOf, studentOf } from '../../support/class-data.ts'

const uploads = {
  good: { lab: 'a' },
  other: { lab: 'b' },
  oversized: { lab: 'a', trouble: 'too big' },
  unclear: { lab: 'a', trouble: 'two files', missing: 'unclear' },
  absent: { lab: 'a', trouble: 'no file', missing: 'absent' },
  starter: { lab: 'a', trouble: 'starter', missing: 'untouched' },
}

test.each([
  ['other absent starter good', 'good', true],
  ['oversized good', 'good', true],
  ['oversized unclear', 'oversized', true],
  ['oversized starter', 'oversized', true],
  ['unclear good', 'good', true],
  ['starter unclear', 'unclear', false],
  ['absent starter', 'starter', false],
])('of the uploads "%s", newest first, %s counts', (names, expected, isWork) => {
  const all = names.split(' ').map((name) => uploads[name])
  expect(countedWork('a', all)).toEqual({ lab: 'a', labSubmission: uploads[expected], isWork })
})

test('without a better medal, the newest challenge counts, as dated by its upload or else by its own file', () => {
  const attempts = [
    { lab: 'a', handedInAt: '2026-01-01', challenge: { writtenAt: '2026-09-01' } },
    { lab: 'a', challenge: { writtenAt: '2026-02-01' } },
    { lab: 'a', challenge: {} },
    { lab: 'a', handedInAt: '2026-03-01' },
    { lab: 'b', handedInAt: '2026-04-01', challenge: {} },
  ]
  expect(bestChallengeAttempt('a', attempts, () => undefined)).toBe(attempts[1])
})

describe('bestWork', () => {
  const version = (name: string, score: number | undefined, fields = {}) => ({
    ...labSubmissionOf(name),
    score,
    lateMs: 0,
    ...fields,
  })
  const newest = version('new', 50, { lateMs: 10 })

  /** The candidates are newest first. Ann and Bob own the first, and `choice` is in Bob's roster row. */
  function choose(candidates: (typeof newest)[], choice = '') {
    const owners = [studentOf('ann'), studentOf('bob', { submission: choice })]
    const assess = ({ score, lateMs }: typeof newest) => ({ score, lateMs })
    return bestWork(
      { lab: newest.lab, labSubmission: candidates[0], isWork: true },
      { candidates, owners, assess, max: 100 },
    )
  }

  test.each([
    ['earns more', 'old', version('old', 51, { lateMs: 20 })],
    ['earns less', 'new', version('old', 49)],
    ['earns the same and is less late', 'old', version('old', 50, { lateMs: 9 })],
    ['earns the same and is just as late', 'new', version('old', 50, { lateMs: 10 })],
    ["hasn't been graded", 'old', version('old', undefined)],
    ['is for another lab', 'new', version('old', 90, { lab: 'other' })],
    ["can't be graded", 'new', version('old', undefined, { trouble: 'too big' })],
  ])('if the old version %s, the %s one counts', (_, expected, old) => {
    expect(choose([newest, old]).labSubmission.submission).toBe(expected)
  })

  test("doesn't replace an ambiguous upload, which the instructor has to see", () => {
    const unclear = version('new', 0, { missing: 'unclear' })
    expect(choose([unclear, version('old', 90)]).labSubmission).toBe(unclear)
  })

  test.each([
    ['', 'another upload'],
    ['new', 'earlier version'],
    ['new/', 'earlier version'],
    ['new/gossip.ts', 'same code'],
  ])('if the roster selects "%s", the best allowed work is: %s', (choice, expected) => {
    const others = [
      version('same code', 60, { files: newest.files }),
      version('earlier version', 70, { supersededBy: 'new' }),
      version('another upload', 80),
    ]
    expect(choose([newest, ...others], choice).labSubmission.submission).toBe(expected)
  })

  test("reports the newest version's score only if different code counts", () => {
    expect(choose([newest, version('old', 90)]).newestScore).toBe(50)
    expect(choose([newest, version('old', 90, { files: newest.files })]).newestScore).toBeUndefined()
  })
})
