import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { contentHash } from '../../../cli/class/submissions/lab-submission.ts'
import { challengeResult } from '../../../cli/grading/challenge.ts'
import { ClassRuns } from '../support/class-runs.ts'
import { gossipWith, writeClass } from '../support/graded-class.ts'
import { SandboxedGrader } from '../../../cli/class/submission-grader.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { atRevision, revisionsOf } from '../../../cli/grading/lab/revisions.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test("a challenge file is graded with its parent lab, and isn't mistaken for another lab or a newer lab solution", async () => {
  const files = {
    'ann/03-gossip/gossip.ts': 'export class Gossip {}',
    'ann/03-gossip-challenge/broadcast.ts': 'export class Broadcast {}',
    'bob/03-gossip/gossip.ts': 'export class Gossip {}',
  }
  const { term, labSubmissions } = await planGrading(writeClass(createTempDir(), files))
  const { labs } = term.settings
  const [ann, bob] = labSubmissions
  expect(labs).toEqual(['03-gossip'])
  expect(labSubmissions.map(({ challenge }) => challenge?.files[0]?.path)).toEqual(['broadcast.ts', undefined])
  expect(contentHash(ann!)).toBe(contentHash(bob!))
})

test("grading awards no medal and doesn't throw when a challenge crashes the grader", async () => {
  const result = await challengeResult('a-challenge', Promise.reject(new Error('timed out')))
  expect(result).toEqual({
    lab: 'a-challenge',
    medal: 'none',
    isUngraded: true,
    notRun: 'timed out',
    message: "couldn't be graded: timed out",
  })
})

describe('a challenge that is uploaded separately from its lab', () => {
  const roster = 'id,name\nann,Ann Ash\n'
  const lab = gossipWith('deliver')
  const earning = (medal: string, day: number) => ({
    text: `export class Broadcast { earns = '${medal}' }`,
    time: Date.UTC(2026, 11, day),
  })
  const resultOf = (runs: ClassRuns) => [runs.scores['ann'], ...runs.column('gradebook.csv', '03-gossip-challenge')]

  test('a challenge in a later download is graded, unless an earlier download had a newer version', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann/gossip.ts': lab })
    await runs.grade('second', { 'ann/broadcast.ts': earning('gold', 3) })
    expect(resultOf(runs)).toEqual(['10', 'gold'])
    await runs.grade('third', { 'ann/broadcast.ts': earning('bronze', 2) })
    expect(resultOf(runs)).toEqual(['10', 'gold'])
  })

  test('a challenge is kept when a later download contains only its parent lab', async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann/broadcast.ts': earning('silver', 1) })
    await runs.grade('second', { 'ann/gossip.ts': lab })
    expect(resultOf(runs)).toEqual(['10', 'silver'])
  })

  test('a challenge uploaded after the deadline counts as a separate attempt, without making the lab late', async () => {
    const runs = new ClassRuns(roster)
    const files = {
      'Lab3_ann_attempt_2026-11-29-10-00-00_gossip.ts': lab,
      'Lab3_ann_attempt_2026-12-05-10-00-00_broadcast.ts': earning('gold', 5),
    }
    await runs.grade('first', files, { due: '2026-11-30', late: '10%/day', timeZone: 'UTC' })
    expect(resultOf(runs)).toEqual(['10', 'gold'])
  })

  test("a challenge is recognized when it's a loose file named after the student", async () => {
    const runs = new ClassRuns(roster)
    await runs.grade('first', { 'ann_gossip.ts': lab })
    await runs.grade('second', { 'ann_broadcast.ts': earning('gold', 5) })
    expect(resultOf(runs)).toEqual(['10', 'gold'])
  })
})

test.each([
  ['an existing class', { revisions: { '17-full-node': 2 } }, 1],
  ['a new class', undefined, 2],
])('%s is graded with its own revision of the sync challenge', async (_, settings, revision) => {
  const grade = vi.spyOn(Grader.prototype, 'grade').mockResolvedValue({ tasks: [] })
  onTestFinished(() => grade.mockRestore())
  const challenge = { lab: '17-full-node-challenge', files: [] }
  await new SandboxedGrader(undefined).grade({
    manifest: atRevision(findManifest('17-full-node'), revisionsOf(settings)),
    labSubmission: { submission: 'ann', lab: '17-full-node', files: [], challenge },
  })
  expect(grade.mock.lastCall![0]).toMatchObject({ id: challenge.lab, revision })
})
