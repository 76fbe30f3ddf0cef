/** Tests `peerlab grade` with a fake grader. session.test.ts covers its ordinary output. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { beforeEach, expect, test } from 'vitest'
import { CompilerUnavailable } from '../../../cli/grading/lab-program.ts'
import { validateReport } from '../grading/formats/schemas.ts'
import { writeFiles } from '../support/class.ts'
import { fakeGrader } from '../support/fake-grader.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { namesIn, progress, runCli, workspace } from '../support/workspace.ts'
import { beginWithSampleLabs } from './sample-labs.ts'
import { Transcript } from './transcript.ts'

restoreAfterEach()
beginWithSampleLabs()
beforeEach(() => process.chdir(workspace))

const failure = { verdicts: [{ task: 'reply', status: 'failed', message: '::error::wrong' }] } as const
const noGo = new CompilerUnavailable("Go isn't installed.", 'Install it.', 'go')
const throwing = (error: Error) => fakeGrader((_, { id }) => (id === 'ping' ? Promise.reject(error) : {}))

test("grades another directory without recording its results as the student's", async () => {
  writeFiles(workspace, { 'ada/ping.ts': 'hers', 'labs/ping/ping.ts': 'mine' })
  const { grade } = fakeGrader()
  const { err } = await runCli('grade ping --submission ada --questions', { isTTY: true })
  expect(grade.mock.calls).toMatchObject([[{ id: 'ping' }, { questions: true }]])
  const counts = ['', ' 1 of 3', ' 2 of 3', ' 3 of 3']
  expect(err.split('\u001b[K')).toEqual([...counts.map((count) => `\rGrading ping …${count}`), '\r', ''])
  expect(progress.of('ping').passed).toEqual([])
})

test('grades the work in a ZIP file, and lists its files for a lab that it lacks', async () => {
  writeFiles(workspace, { 'ada.zip': zipSync({ 'ping/ping.ts': strToU8('hers') }) })
  fakeGrader()
  const [ping, relay] = JSON.parse((await runCli('grade ping relay --json --submission ada.zip')).out)
  expect(ping.tasks[0].message).toBeUndefined()
  expect(relay.tasks[0].message).toBe('relay.ts is missing (found ada/ping/ping.ts)')
})

test("counts the points that an author's untouched starter earns", async () => {
  fakeGrader(() => failure)
  expect((await runCli('grade')).out.split('\n').at(-3)).toBe('ping  80 of 100 points')
})

test.each([
  ['--json', 1, /^\[\n[^]*"lab": "relay"[^]*\]\n$/],
  ['--format junit', 1, /^<\?xml[^]*<\/testsuites>\n$/],
  ['--format csv', 0, /^id,.*\r\n.*\r\n$/],
])('with %s, a failed task exits with %i, and only the report is printed', async (flags, code, report) => {
  fakeGrader(() => failure)
  expect(await runCli(`grade ping relay ${flags}`)).toEqual({ code, out: expect.stringMatching(report), err: '' })
  fakeGrader()
  expect((await runCli(`grade ping relay ${flags}`)).code).toBe(0)
})

test.each([
  ['grade ping', 'fewer protections on this system: see "npx peerlab doctor"'],
  ['grade ping --submission labs/ping', 'fewer protections on this system: see "npx peerlab doctor"'],
  ['grade ping --key key', 'unavailable: limits: sh: Invalid argument'],
  ['grade ping --format junit --out .', 'unavailable: limits: sh: Invalid argument'],
])('if the sandbox lacks a protection, "%s" says: %s', async (command, protections) => {
  writeFiles(workspace, { key: 'a secret of at least 16 bytes' })
  fakeGrader(() => ({ isolation: { inForce: [], missing: ['limits: sh: Invalid argument'], doesNotHold: [] } }))
  const lines = (await runCli(command)).out.split('\n').filter((line) => line.includes('sandbox'))
  expect(lines).toEqual([`Graded in a sandbox (${protections}) with public tests.`])
})

test('says what it graded, and writes no report if it could not grade everything', async () => {
  const session = new Transcript()
  fakeGrader(() => failure)
  session.edit('Next to a report file, the output goes to a log that must not run commands.', 'a/ping.ts', 'a')
  session.edit('The directory has two versions.', 'a/labs/ping/ping.ts', 'b')
  await session.run('grade ping --submission a --format junit --out a')
  session.note('The directory has six versions.')
  for (const name of 'abcdef') writeFiles(workspace, { [`b/${name}/ping.ts`]: name })
  await session.run('grade ping --submission b --format csv')
  session.note('The grader fails, Go is missing, and a compiler times out.')
  const { close } = throwing(new Error('no\nmemory'))
  await session.run('grade ping relay --format junit --out b')
  throwing(noGo)
  await session.run('grade ping --format github-classroom --out b')
  throwing(new CompilerUnavailable('The compiler took too long.', 'Try again.'))
  await session.run('grade ping --format gradescope --out b')
  await expect(session.text).toMatchFileSnapshot('snapshots/grade.txt')
  expect([namesIn('a'), namesIn('b').join('')]).toEqual([['junit.xml', 'labs', 'ping.ts'], 'abcdef'])
  expect(close).toHaveBeenCalledTimes(5)
})

test.each(['gradescope', 'prairielearn', 'exercism'] as const)(
  "the %s report tells the student and the instructor that a submission wasn't graded if its toolchain is missing",
  async (format) => {
    throwing(noGo)
    const { code, err } = await runCli(`grade ping --format ${format} --out results.json`)
    expect([code, err.split('\n')[1]]).toEqual([0, 'Install it.'])
    const text = readFileSync(join(workspace, 'results.json'), 'utf8')
    expect(validateReport(format, JSON.parse(text))).toEqual([])
    expect(text).toMatch(/wasn't graded.*Students: ask your instructor to enable Go.*Instructors: .*--lang go/)
  },
)

test('explains one failure of an untouched or deleted lab, and names the backup of deleted work', async () => {
  const session = new Transcript()
  fakeGrader((_, { tasks }) => ({ verdicts: tasks.map(({ id }) => ({ task: id, status: 'missing', message: id })) }))
  await session.run('grade ping')
  const starter = readFileSync(join(workspace, 'labs/ping/ping.ts'), 'utf8')
  writeFiles(workspace, { '.peerlab/backups/ping-1/ping.ts': 'mine', '.peerlab/backups/ping-2/ping.ts': starter })
  session.edit('The file is deleted, and its second backup is only the starter.', 'labs/ping/ping.ts')
  await session.run('grade ping')
  await expect(session.text).toMatchFileSnapshot('snapshots/grade-no-work.txt')
})

test.each([
  ['grade ping', ['This score is for seed 123456. A class may require the seed that it assigned to you.']],
  ['lab list', ['This score is for seed 123456. A class may require the seed that it assigned to you.']],
  ['grade ping --student ada', []],
  ['grade ping --format github-classroom', []],
])('"%s" names the seed only where a class may still require another', async (command, lines) => {
  const manifest = { ...JSON.parse(readFileSync('labs/ping/manifest.json', 'utf8')), assignsSeed: true }
  writeFiles(workspace, {
    'labs/ping/manifest.json': JSON.stringify(manifest),
    'labs/ping/ping.ts': '{ seed: 123456 }',
  })
  fakeGrader()
  await runCli('grade ping')
  expect((await runCli(command)).out.match(/This score.*/g) ?? []).toEqual(lines)
})

test("a student's own grade uses their helper, and not a better copy beside it", async () => {
  writeFiles('labs/ping', { 'ping.ts': "import './helper.ts'", 'helper.ts': 'broken', 'helper (1).ts': 'solved' })
  fakeGrader(({ folder }) => (readFileSync(join(folder, 'helper.ts'), 'utf8') === 'broken' ? failure : {}))
  expect((await runCli('grade ping')).out.split('\n').slice(0, 2)).toEqual([
    'ping  80 of 100 points',
    "Note: graded the lab's own files, and skipped helper (1).ts.",
  ])
})

test.each([
  ['the latest revision replaces', 'ping=2', ['reply', 'retry', 'backoff']],
  ['an earlier revision leaves', 'ping=1', ['retry']],
])("grading %s the student's progress", async (_, revision, passed) => {
  const manifest = JSON.parse(readFileSync('labs/ping/manifest.json', 'utf8'))
  writeFiles(workspace, {
    'labs/ping/manifest.json': JSON.stringify({ ...manifest, revision: 2 }),
    'labs/ping/ping.ts': 'mine',
  })
  progress.record('ping', ['retry'], '')
  fakeGrader()
  await runCli(`grade ping --revision ${revision}`)
  expect(progress.of('ping').passed).toEqual(passed)
})
