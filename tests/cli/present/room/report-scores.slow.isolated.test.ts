/** Follows submissions from the terminal to the gradebook, through a real server and sandbox. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { beforeEach, expect, inject, onTestFinished, test, vi } from 'vitest'
import { sessionsDir } from '../../../../cli/present/room/saved-room.ts'
import { Scorer } from '../../../../cli/present/scoring/scorer.ts'
import { projectRoot, workspaceRoot } from '../../../../cli/shared/project.ts'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { labWorkPath } from '../../../../stage/protocol/messages.ts'
import { Store } from '../../../../stage/session/store.ts'
import { openRoom, type RoomOptions } from '../../../stage/support/room.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { call } from '../../support/peerlab.ts'

const labs = ['03-gossip', '03-gossip-challenge', '16g-on-call']
const base = 'room-2027-01-09T10-00'
const solutionOf = (path: string): string => readFileSync(join(projectRoot, 'solutions', path), 'utf8')
const solution = solutionOf('03-gossip/gossip.ts')
const echoing = solution.replace('peer !== from', 'true')
const save = (path: string, text: string): void => writeFileSync(join(workspaceRoot, 'labs', path), text)

beforeEach(() => rmSync(join(workspaceRoot, '.peerlab'), { recursive: true, force: true }))

async function open(options: RoomOptions = {}) {
  const store = () => new Store(join(sessionsDir, '2027-01-09T10-00-00.000Z-3030-workshop.jsonl'))
  const room = await openRoom({ labs, store, ...options })
  onTestFinished(() => room.close())
  for (const lab of labs) copyDirectory(join(inject('starterWorkspace'), 'labs', lab), join(workspaceRoot, 'labs', lab))
  const post = (from: string, name: string, lab: string, files: object) => {
    const body = JSON.stringify({ from, lab, submission: { name, files: { [lab]: files } } })
    return fetch(room.url + labWorkPath, { method: 'POST', body })
  }
  return { post, submit: (...args: string[]) => call(['lab', 'submit', '--session', room.url, ...args]) }
}

test('`lab submit` prints the receipt and the score, and a check says when there is more to submit', async () => {
  const scorer = new Scorer()
  onTestFinished(() => scorer.close())
  const { submit } = await open({ scoreSubmission: scorer.score })
  expect((await submit('gossip')).stderr).toContain("You haven't edited")
  save('03-gossip/gossip.ts', echoing)
  expect(await submit('gossip')).toMatchObject({ code: 2, stderr: expect.stringContaining('--name "Your Name"') })
  const first = await submit('gossip', '--name', 'Ada', '--id', 's1')
  expect(first.stdout).toMatch(
    /^The presenter has version 1 of 03-gossip from Ada \(s1\)[^]*Score: 55 of 100 points\.\n/,
  )
  expect(readFileSync(join(workspaceRoot, '.peerlab', 'room.json'), 'utf8'), 'its name is public').not.toContain('Ada')

  save('03-gossip/gossip.ts', solution)
  expect((await call(['lab', 'check', 'gossip'])).stdout).toContain('(10 instead of 6). Run: npx peerlab lab submit')
  save('03-gossip/gossip.ts', '{')
  expect((await submit('gossip')).stdout).toMatch(/Score: 0 of 100[^]*Version 1 still counts, with 55 points\.\n$/)
})

test('`class grade` gives the scores in the table, which scores what the server left', async () => {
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
  )

  const cwd = createTempDir()
  const { stdout } = await call(['session', 'report'], { cwd })
  expect(stdout.split('\n').slice(1, 5)).toEqual([
    '  Participant  Name    ID or email  03-gossip  16g-on-call  Total',
    '  李-明-3        ../李 明               -          100          100',
    '  ada-1        =Ada                 100        -            100',
    '  ada-2        =Ada                 55         -            55',
  ])
  expect(stdout).toContain('may be one person: 李-明-3, ada-2\n')
  const read = (path: string, column: string) =>
    Object.fromEntries(
      parse(readFileSync(join(cwd, path)), { columns: true, bom: true }).map((row) => [row.id, row[column]]),
    )
  expect(read(`${base}-scores.csv`, 'name')).toEqual({ 'ada-1': "'=Ada", 'ada-2': "'=Ada", '李-明-3': '../李 明' })

  const [, command] = /^ {2}npx peerlab (class grade .*)$/m.exec(stdout)!
  expect(await call(command.replaceAll('"', '').split(' '), { cwd })).toMatchObject({ code: 0 })
  expect(read(`${base}-grades/gradebook.csv`, 'score')).toEqual(read(`${base}-scores.csv`, 'score'))
})

test('a submission has the challenge and the helpers, and `--no-names` writes none of it', async () => {
  const received: object[] = []
  const scoreSubmission = async ({ files }) => (received.push(files), { problem: 'No Rust compiler.' })
  const { submit } = await open({ scoreSubmission })
  const files = { 'gossip.ts': "export * from './mine.ts'", 'mine.ts': '// Mine' }
  for (const [name, text] of Object.entries(files)) save(`03-gossip/${name}`, text)
  save('03-gossip-challenge/broadcast.ts', '// Attempt')
  expect((await submit('03-gossip-challenge', '--name', 'Ada')).stdout).toContain('No Rust compiler.')
  expect(received).toEqual([{ '03-gossip': files, '03-gossip-challenge': { 'broadcast.ts': '// Attempt' } }])

  const cwd = createTempDir()
  expect((await call(['session', 'report', '--no-names'], { cwd })).stdout).toContain('The session has submissions.')
  expect(readdirSync(cwd).sort()).toEqual([`${base}.csv`, `${base}.html`])
})

test("a version that can't be scored leaves the score open", async () => {
  vi.stubEnv('PATH', '')
  onTestFinished(() => vi.unstubAllEnvs())
  const { post } = await open({
    scoreSubmission: async ({ files }) =>
      'gossip.ts' in files['03-gossip'] ? { score: { points: 55, maxPoints: 100, tasksPassed: 6 } } : { problem: '' },
  })
  await post('a', 'Ada', '03-gossip', { 'gossip.ts': echoing })
  await post('a', 'Ada', '03-gossip', { 'gossip.go': solutionOf('03-gossip/go/gossip.go') })
  const cwd = createTempDir()
  expect((await call(['session', 'report'], { cwd })).stdout.split('\n').slice(2, 5)).toEqual([
    '  ada-1        Ada                55 or more',
    '',
    "Couldn't score ada-1. The presenter's computer has no working Go compiler.",
  ])
  expect(readFileSync(join(cwd, `${base}-scores.csv`), 'utf8').split('\r\n')[1]).toBe('ada-1,Ada,,,,,')
})

test('code that outlasts the time limit gets a problem instead of a score', async () => {
  const version = { lab: '03-gossip', files: { '03-gossip': { 'gossip.ts': solution } } }
  expect(await new Scorer(1).score(version, new AbortController().signal)).toEqual({
    problem: 'Scoring took more than 0.001 seconds.',
  })
})
