import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { JobQueue } from '../../../stage/labs/job-queue.ts'
import { labBoardsEntry } from '../../../stage/protocol/lab-board.ts'
import { labWorkPath } from '../../../stage/protocol/messages.ts'
import { describeImprovement } from '../../../stage/protocol/submissions.ts'
import { Store } from '../../../stage/session/store.ts'
import { retryDelayMs, SessionSubmissions } from '../../../stage/submissions/session-submissions.ts'
import { storageLimits, SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { openRoom, type RoomOptions } from '../support/room.ts'

const lab = '03-gossip'
const filesOf = (code: string) => ({ [lab]: { 'gossip.ts': code } })
const timeAt = (minute: number) => `2027-01-09T10:0${minute}:00.000Z`
const scoreOf = (points: number) => ({ points, maxPoints: 100, tasksPassed: points / 10 })
/** Each test's code is the number of points that it earns. */
const scoreSubmission = async ({ files }) => ({ score: scoreOf(Number(files[lab]['gossip.ts'])) })

let sessionFile: string
let logFile: string
beforeEach(() => {
  sessionFile = join(createTempDir(), 'session.jsonl')
  logFile = `${sessionFile}.submissions`
  vi.setSystemTime(timeAt(0))
  return () => vi.useRealTimers()
})

const submissions = () => new SubmissionLog(logFile)

async function open(options: RoomOptions = {}) {
  const labs = ['00-hello', lab, `${lab}-challenge`]
  const room = await openRoom({ labs, store: () => new Store(sessionFile), submissions, ...options })
  onTestFinished(() => room.close().catch(() => {}))
  /** Resolves to the receipt, or to the reason for a refusal. */
  const post = async (work: object) => {
    const response = await fetch(room.url + labWorkPath, { method: 'POST', body: JSON.stringify({ lab, ...work }) })
    return response.ok ? await response.json() : await response.text()
  }
  const submit = (from: string, code: string, identity: object = { name: 'Ada' }) =>
    post({ from, submission: { ...identity, files: filesOf(code) } })
  return { room, post, submit, status: async (from: string) => (await post({ from })).submitted }
}

const stored = () =>
  submissions().submitters.map(({ name, id, versions }) => [
    name,
    id,
    ...versions.map(({ files }) => files[lab]['gossip.ts']),
  ])

function silenceErrors() {
  const spy = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => spy.mockRestore())
  return spy
}

test('every version gets a receipt and a score, and the same code keeps its first time', async () => {
  const { submit, status } = await open({ scoreSubmission })
  await submit('one', '40\n', { name: 'Ada', id: 's1', submittedAt: '2020-01-01T00:00:00.000Z' })
  vi.setSystemTime(timeAt(1))
  await submit('one', '20', {})
  vi.setSystemTime(timeAt(2))
  expect(await submit('one', '40\r\n', {})).toMatchObject({ version: 1 })
  expect(await status('one')).toEqual({
    name: 'Ada',
    id: 's1',
    receipts: [
      { version: 1, submittedAt: timeAt(0), score: scoreOf(40) },
      { version: 2, submittedAt: timeAt(1), score: scoreOf(20) },
    ],
  })
})

test("claiming someone's name and ID neither reveals nor changes their work", async () => {
  const { submit, status } = await open()
  await submit('one', '40', { name: 'Ada', id: 's1' })
  const { computer } = JSON.parse(readFileSync(logFile, 'utf8').split('\n')[1]!)
  expect([await status('two'), await status(computer)]).toEqual([undefined, undefined])
  expect((await submit('two', '10', { name: 'Ada', id: 's1' })).submitted.receipts).toHaveLength(1)
  expect(stored()).toEqual([
    ['Ada', 's1', '40'],
    ['Ada', 's1', '10'],
  ])
})

test.each([
  [{ name: 'Bob' }, 'correction', [['Bob', 's1', '40', '10']]],
  [{ id: 's2' }, 'correction', [['Ada', 's2', '40', '10']]],
  [
    { name: 'Bob' },
    'someone-else',
    [
      ['Ada', 's1', '40'],
      ['Bob', '', '10'],
    ],
  ],
  [
    { name: 'Ada', id: 's2' },
    'someone-else',
    [
      ['Ada', 's1', '40'],
      ['Ada', 's2', '10'],
    ],
  ],
  [
    { name: 'Bob', id: 's1' },
    'someone-else',
    [
      ['Ada', 's1', '40'],
      ['Bob', 's1', '10'],
    ],
  ],
])('%j is stored only with an answer, such as %s, which is safe to repeat', async (identity, change, expected) => {
  const { submit } = await open()
  await submit('one', '40', { name: 'Ada', id: 's1' })
  expect(await submit('one', '10', identity)).toMatchObject({ needsChange: true })
  expect(stored()).toEqual([['Ada', 's1', '40']])
  await submit('one', '10', { ...identity, change })
  await submit('one', '10', { ...identity, change })
  expect(stored()).toEqual(expected)
})

test('someone else with the same name on the same computer has to give an ID', async () => {
  const { submit } = await open()
  await submit('one', '40')
  expect(await submit('one', '10', { name: 'Ada', change: 'someone-else' })).toContain('add your ID')
  expect(stored()).toEqual([['Ada', '', '40']])
})

test("the projector's nickname is never the graded name", async () => {
  const { post } = await open()
  const submission = { files: filesOf('1') }
  expect(await post({ from: 'one', name: 'Nick', submission })).toBe('A submission needs your name.')
})

test("after a restart, the board doesn't count a submitter's terminal among those who haven't submitted", async () => {
  const first = await open()
  await first.post({ from: 'one', passed: [] })
  await first.submit('one', '10', { name: 'Ada', id: 's1' })
  await first.submit('two', '10', { name: 'Ada', id: 'S1' })
  await first.room.close()
  const presenter = await (await open()).room.presenter()
  expect(presenter.state.get(labBoardsEntry)).toMatchObject([{ submitted: 1, unsubmitted: 0 }])
})

test('the board counts the participants, and no window or slide gets a name or the code', async () => {
  const { room, post, submit } = await open({ scoreSubmission })
  for (const from of ['one', 'three']) await post({ from, passed: [], isWatching: true })
  const presenter = await room.presenter()
  const audience = await room.window()
  for (const [from, code] of Object.entries({ one: '4321', two: '8765' })) await submit(from, code)
  await submit('one', '9876')
  const boards = await presenter.until((all) => all[0]?.submitted === 2, labBoardsEntry)
  expect(boards).toMatchObject([{ lab, submitted: 2, unsubmitted: 1, sentCode: [] }])
  const shown = [
    [...presenter.state],
    [...audience.state],
    await (await fetch(`${room.url}/lab-code/${lab}.json`)).text(),
  ]
  expect(JSON.stringify(shown)).not.toMatch(/Ada|"4321"|"8765"|"9876"/)
  expect(readFileSync(sessionFile, 'utf8')).not.toContain('Ada')
})

test("a submission leaves the computer's anonymous progress alone, so their times can't link the two", async () => {
  const { post, status } = await open()
  await post({ from: 'one', passed: ['deliver'] })
  const progress = () => [...Store.snapshot(sessionFile).table(`effort ${lab}`).values()]
  const before = progress()
  vi.setSystemTime(timeAt(5))
  await post({ from: 'one', isWatching: true, submission: { name: 'Ada', files: filesOf('10') } })
  await status('one')
  expect([progress(), before.length]).toEqual([before, 1])
})

test("a challenge's page submits its lab", async () => {
  const { post, status } = await open()
  const files = { [`${lab}-challenge`]: { 'broadcast.ts': '' } }
  await post({ from: 'one', lab: `${lab}-challenge`, submission: { name: 'Ada', files } })
  expect((await status('one')).receipts).toEqual([{ version: 1, submittedAt: timeAt(0) }])
})

test.each([
  ['no name', { name: ' \u202e' }, 'A submission needs your name.'],
  ['a long ID', { id: 'x'.repeat(101) }, 'Your ID has 101 characters, but the limit is 100.'],
  ['no files', { files: {} }, 'You can send 1 to 100 files, but these are 0.'],
  ['another lab', { files: { '05-eclipse': { 'a.ts': '' } } }, `can't include "05-eclipse"`],
  ['a path that leaves the lab', { files: { [lab]: { '../bob/gossip.ts': '' } } }, "isn't a valid name"],
  ['an archive', { files: { [lab]: { 'more.zip': '' } } }, "isn't a valid name"],
  ['too much code', { files: filesOf('x'.repeat(100_000)) }, 'The request is too long'],
])('refuses a submission with %s', async (_, change, reason) => {
  const { post } = await open()
  expect(await post({ from: 'one', submission: { name: 'Ada', files: filesOf('1'), ...change } })).toContain(reason)
  expect(stored()).toEqual([])
})

test("refuses an ungraded lab, and a rehearsal's way into a session that isn't shared", async () => {
  const submission = { name: 'Ada', files: { '00-hello': { 'hello.ts': '' } } }
  expect(await (await open()).post({ from: 'one', lab: '00-hello', submission })).toBe("Lab 00-hello isn't graded.")
  const { post } = await open({ shared: undefined })
  expect(await post({ from: 'one', submission, simulated: { headStartMs: 0 } })).toBe("A rehearsal can't submit code.")
})

test.each([
  ['computer', 'versions', 2, 'one'],
  ['computer', 'files', 2, 'one'],
  ['computer', 'bytes', 450, 'one'],
  ['workshop', 'versions', 2, 'two'],
  ['workshop', 'files', 2, 'two'],
  ['workshop', 'bytes', 450, 'two'],
])("a %s's limit on %s refuses new code, but not a repeat", async (scope, unit, limit, from) => {
  const before = storageLimits[scope][unit]
  storageLimits[scope][unit] = limit
  onTestFinished(() => void (storageLimits[scope][unit] = before))
  const { submit } = await open()
  await submit('one', '10')
  await submit('one', '20')
  expect(await submit(from, '30', { name: 'Bob', change: 'someone-else' })).toContain(
    `This ${scope} has reached its limit`,
  )
  expect(await submit('one', '10')).toMatchObject({ version: 1 })
  expect(stored()).toEqual([['Ada', '', '10', '20']])
})

test('a failed write gets no receipt, and the presenter is told', async () => {
  const errors = silenceErrors()
  const { submit, status } = await open()
  mkdirSync(logFile)
  expect(await submit('one', '10')).toContain("couldn't store your code")
  expect(await status('one')).toBeUndefined()
  expect(errors.mock.calls).toEqual([[expect.stringContaining("Couldn't store a submission")]])
})

test('a log that was deleted is written again whole', async () => {
  const { submit } = await open()
  await submit('one', '10')
  rmSync(logFile)
  await submit('one', '20')
  expect(stored()).toEqual([['Ada', '', '10', '20']])
})

test('a restart keeps the receipts, skips a torn line, and scores every version with its own checks', async () => {
  const first = await open({
    scoreSubmission: (version) =>
      version.version === 1 ? Promise.resolve({ score: scoreOf(0) }) : new Promise(() => {}),
  })
  await first.submit('one', '10')
  await first.submit('one', '20')
  await first.room.close()
  appendFileSync(logFile, '{"computer":"torn')
  const scorer = vi.fn<typeof scoreSubmission>(scoreSubmission)
  const { submit, status } = await open({ scoreSubmission: scorer })
  await submit('one', '30')
  expect((await status('one')).receipts.map(({ score }) => score.points)).toEqual([10, 20, 30])
  expect(scorer.mock.calls.map(([{ version }]) => version)).toEqual([2, 1, 3])
  expect(stored()).toEqual([['Ada', '', '10', '20', '30']])
})

test("a grader's failure gives no score, and its message stays with the presenter", async () => {
  silenceErrors()
  const { submit, status } = await open({ scoreSubmission: () => Promise.reject(new Error('a private path is gone')) })
  await submit('one', '10')
  expect((await status('one')).receipts).toEqual([
    { version: 1, submittedAt: timeAt(0), problem: "The presenter's grader failed." },
  ])
})

test('scoring that failed is tried once more after a while, and whenever the code is submitted again', async () => {
  vi.useRealTimers().useFakeTimers({ toFake: ['setTimeout'] })
  const scorer = vi.fn<typeof scoreSubmission>().mockResolvedValue({ problem: 'Asleep.' })
  const session = new SessionSubmissions(submissions(), scorer, new JobQueue())
  const submit = () => session.add('one', lab, { name: 'Ada', files: filesOf('10') })
  await submit()
  await vi.advanceTimersByTimeAsync(10 * retryDelayMs)
  expect(scorer).toHaveBeenCalledTimes(2)
  scorer.mockImplementation(scoreSubmission)
  await submit()
  await vi.advanceTimersByTimeAsync(0)
  expect(session.status('one', lab).receipts).toMatchObject([{ score: scoreOf(10) }])
})

test("a version that can't be scored doesn't hide the reminder to submit again, but one that's waiting does", () => {
  const scored = { score: scoreOf(20) }
  expect(describeImprovement(6, [{ problem: 'No Go.' }, scored])).toContain('6 instead of 2')
  expect(describeImprovement(6, [{}, scored])).toBeUndefined()
})

test('format 1 keeps every version, and another name or another ID is another person', () => {
  const lines = [
    ['Ada', '', '10'],
    ['ada', 's1', '20'],
    ['Ada', 's2', '30'],
    ['Bob', 's2', '40'],
    ['Ada', 's1', '50'],
  ].map(([name, id, code]) => ({ computer: 'c', name, id, lab, submittedAt: timeAt(0), files: filesOf(code) }))
  writeFileSync(
    logFile,
    [{ peerlab: 'submissions', version: 1 }, ...lines].map((each) => JSON.stringify(each)).join('\n'),
  )
  expect(stored()).toEqual([
    ['Ada', 's1', '10', '20', '50'],
    ['Ada', 's2', '30'],
    ['Bob', 's2', '40'],
  ])
})
