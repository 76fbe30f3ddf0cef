/** Follows submissions from the terminal to the gradebook, through a real server and sandbox. */
import { globSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, inject, onTestFinished, test } from 'vitest'
import { sessionsDir } from '../../../../cli/present/room/saved-room.ts'
import { labServices } from '../../../../cli/present/start/lab-services.ts'
import { projectRoot, workspaceRoot } from '../../../../cli/shared/project.ts'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { labWorkPath } from '../../../../stage/protocol/messages.ts'
import { SubmissionLog } from '../../../../stage/submissions/submission-log.ts'
import { openRoom, type RoomOptions } from '../../../stage/support/room.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { call } from '../../support/peerlab.ts'
import { ForegroundPool } from '../../support/foreground-pool.ts'

const labs = ['03-gossip', '03-gossip-challenge', '16g-on-call']
const base = '2027-01-09T10-00-00.000Z'
const solutionOf = (path: string): string => readFileSync(join(projectRoot, 'solutions', path), 'utf8')
const solution = solutionOf('03-gossip/gossip.ts')
const echoing = solution.replace('peer !== from', 'true')
const readScores = (cwd: string): string[] =>
  readFileSync(globSync(join(cwd, '*/scores.csv'))[0]!, 'utf8')
    .trim()
    .split('\r\n')
    .slice(1)
const save = (path: string, text: string): void => writeFileSync(join(workspaceRoot, 'labs', path), text)

beforeEach(() => rmSync(join(workspaceRoot, '.peerlab'), { recursive: true, force: true }))

async function open(options: RoomOptions = {}) {
  const submissions = () => new SubmissionLog(join(sessionsDir, `${base}-3030.submissions`))
  const room = await openRoom({ labs, submissions, ...options })
  onTestFinished(() => room.close())
  for (const lab of labs) copyDirectory(join(inject('starterWorkspace'), 'labs', lab), join(workspaceRoot, 'labs', lab))
  const post = (from: string, name: string, lab: string, files: object, change?: string) => {
    const body = JSON.stringify({ from, lab, submission: { name, change, files: { [lab]: files } } })
    return fetch(room.url + labWorkPath, { method: 'POST', body })
  }
  return { post, submit: (...args: string[]) => call(['lab', 'submit', '--session', room.url, ...args]) }
}

test('`lab submit` prints the receipt and the score, and a check says when there is more to submit', async () => {
  const workers = new ForegroundPool()
  onTestFinished(() => workers.close())
  const { submit } = await open({ scoreSubmission: labServices(workers).scoreSubmission })
  expect((await submit('gossip')).stderr).toContain("You haven't edited")
  save('03-gossip/gossip.ts', echoing)
  await call(['lab', 'send', 'gossip', '--name', 'Nickname'])
  expect(await submit('gossip')).toMatchObject({ code: 2, stderr: expect.stringContaining('--name "Your Name"') })
  const first = await submit('gossip', '--name', 'Ada', '--id', 's1')
  expect(first.stdout).toMatch(
    /^The presenter has version 1 of 03-gossip from Ada \(s1\)[^]*Score: 55 of 100 points\.\nThe task “.*” fails: .* should .*, but .*\.\n$/,
  )
  expect(readFileSync(join(workspaceRoot, '.peerlab', 'room.json'), 'utf8'), 'its name is public').not.toContain('Ada')

  save('03-gossip/gossip.ts', solution)
  expect((await call(['lab', 'check', 'gossip'])).stdout).toContain('(10 instead of 6). Run: npx peerlab lab submit')
  save('03-gossip/gossip.ts', '{')
  expect((await submit('gossip')).stdout).toMatch(/Score: 0 of 100[^]*Version 1 still counts, with 55 points\.\n$/)
})

test('a workspace stays one computer after it leaves the session, and asks who has a new name', async () => {
  const { submit } = await open({ scoreSubmission: async () => ({ problem: 'Not today.' }) })
  const firstLine = async (...args: string[]) => (await submit('gossip', ...args)).stdout.split(', received')[0]
  save('03-gossip/gossip.ts', echoing)
  await submit('gossip', '--name', 'Aad', '--id', 's1')
  await call(['lab', 'send', '--session', 'none'])
  save('03-gossip/gossip.ts', solution)
  expect(await submit('gossip', '--name', 'Ada Alder')).toEqual({
    code: 1,
    stdout: '',
    stderr: `Error: Not submitted yet. This workspace last submitted as Aad (s1). Is that you?
If it is, correct your name or ID with: npx peerlab lab submit 03-gossip --name "Ada Alder" --correction
If you're someone else, run: npx peerlab lab submit 03-gossip --name "Ada Alder" --someone-else
`,
  })
  expect([
    await firstLine('--name', 'Ada', '--correction'),
    await firstLine('--name', 'Bob', '--someone-else'),
  ]).toEqual([
    'The presenter has version 2 of 03-gossip from Ada (s1)',
    'The presenter has version 1 of 03-gossip from Bob',
  ])
})

test("the report grades what the server left, whatever a person's other versions are", async () => {
  const { post } = await open()
  await post('a', '=Ada', '03-gossip', { 'gossip.ts': echoing })
  await post('a', '=Ada', '03-gossip', {
    'gossip.ts': "export * from './lib/mine.ts'",
    'lib/mine.ts': solution.replaceAll("'../", "'../../"),
  })
  await post('a', '=Ada', '03-gossip', { 'gossip.ts': '{' })
  const starter = readFileSync(join(workspaceRoot, 'labs', '03-gossip', 'gossip.ts'), 'utf8')
  await post('b', '=Ada', '03-gossip', { 'gossip.ts': starter + solution.replaceAll(/^/gm, '// ') })
  await post('b', '=Ada', '03-gossip', { 'gossip.ts': echoing })
  const onCall = readdirSync(join(workspaceRoot, 'labs', '16g-on-call')).filter((name) => /^[^.]+\.ts$/.test(name))
  await post(
    'b',
    '../李 明',
    '16g-on-call',
    Object.fromEntries(onCall.map((name) => [name, solutionOf(`16g-on-call/${name}`)])),
    'someone-else',
  )

  const cwd = createTempDir()
  expect((await call(['session', 'report'], { cwd })).code).toBe(0)
  expect(readScores(cwd)).toEqual(["ada-1,'=Ada,100,", "ada-2,'=Ada,55,", '李-明-3,../李 明,,100'])
})

test('a submission has the challenge and the helpers', async () => {
  const received: object[] = []
  const scoreSubmission = async ({ files }) => (received.push(files), { problem: 'No Rust compiler.' })
  const { submit } = await open({ scoreSubmission })
  const files = { 'gossip.ts': "export * from './mine.ts'", 'mine.ts': '// Mine' }
  for (const [name, text] of Object.entries(files)) save(`03-gossip/${name}`, text)
  save('03-gossip-challenge/broadcast.ts', '// Attempt')
  expect((await submit('03-gossip-challenge', '--name', 'Ada')).stdout).toContain('No Rust compiler.')
  expect(received).toEqual([{ '03-gossip': files, '03-gossip-challenge': { 'broadcast.ts': '// Attempt' } }])
})
