import fs, { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { registerHooks, syncBuiltinESMExports, type ModuleHooks } from 'node:module'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { presentSlides } from '../../../../cli/present/start/present-slides.ts'
import { withStageServer, type ServeOptions } from '../../../../cli/present/start/serve-stage.ts'
import { sessionsDir } from '../../../../cli/present/room/saved-room.ts'
import { listWorkshops, plannedLabs } from '../../../../cli/present/room/workshops.ts'
import { writeAtomically } from '../../../../shared/write-atomically.ts'
import { Store } from '../../../../stage/session/store.ts'
import { SessionSubmissions } from '../../../../stage/submissions/session-submissions.ts'
import { unusedPort } from '../../support/ports.ts'
import { terminal } from '../../support/terminal.ts'

vi.mock('../../../../cli/present/start/serve-stage.ts', () => ({ withStageServer: vi.fn<typeof withStageServer>() }))

beforeEach(() => rmSync(sessionsDir, { recursive: true, force: true }))

/** As on a full disk, a write empties its file before it fails. Returns a function that frees space. */
function fillDisk(): () => void {
  const { writeFileSync } = fs
  const fail = (): never => {
    throw new Error('ENOSPC: no space left on device, write')
  }
  const spies = [
    vi.spyOn(fs, 'writeSync').mockImplementation(fail),
    vi.spyOn(fs, 'writeFileSync').mockImplementation((path) => (writeFileSync(path, ''), fail())),
  ]
  syncBuiltinESMExports()
  const free = (): void => {
    for (const spy of spies) spy.mockRestore()
    syncBuiltinESMExports()
  }
  onTestFinished(free)
  return free
}

function vote(store: Store, number: number): void {
  store.table('asked').set('q', { id: 'q', slide: 1, title: '', text: 'Which?', kind: 'choice', options: ['a', 'b'] })
  store.table('phones').set(`cookie ${number}`, { number, name: 'Ann', row: 0 })
  store.table('votes q').set(String(number), 0)
}

/** Runs `talk` in place of the server. Resolves to the command's error, if any. */
async function present(talk: (open: (isNew: boolean) => Store) => unknown, port?: number, share = true) {
  vi.mocked(withStageServer).mockImplementation(async (_, { store }: ServeOptions) => void (await talk(store!)))
  const request = { module: 'gossip', port: String(port ?? (await unusedPort())), open: false, share }
  return await presentSlides(terminal(), request).catch((error: Error) => error)
}

const filesOf = (type: string): string[] =>
  readdirSync(sessionsDir)
    .filter((name) => name.endsWith(type))
    .map((name) => readFileSync(`${sessionsDir}/${name}`, 'utf8'))
const reportedVotes = (): number[] => filesOf('.csv').map((text) => text.match(/^Which/gm)?.length ?? 0)

function voteOnFullDisk(store: Store): () => void {
  vote(store, 1)
  const free = fillDisk()
  vote(store, 2)
  return free
}

test('stopping saves the votes whose writes failed, if the disk has room by then', async () => {
  expect(await present((open) => voteOnFullDisk(open(false))())).toBeUndefined()
  expect(reportedVotes()).toEqual([2])
})

test('stopping saves a session that is not shared, too', async () => {
  let file: string | undefined
  await present((open) => (({ file } = open(false)), voteOnFullDisk(open(false))()), undefined, false)
  expect(new Store(file).table('votes q').size).toBe(2)
})

test('returning to a presentation keeps the votes whose writes failed', async () => {
  let count = 0
  await present((open) => {
    voteOnFullDisk(open(false))()
    count = open(false).table('votes q').size
  })
  expect(count).toBe(2)
})

test('stopping also saves a session that a new one has replaced', async () => {
  await present((open) => {
    const free = voteOnFullDisk(open(false))
    open(true)
    free()
  })
  expect(reportedVotes()).toEqual([2])
})

test('stopping with a full disk fails, says what is lost, and writes no report', async () => {
  expect(await present((open) => voteOnFullDisk(open(false)))).toMatchObject({
    exitCode: 3,
    message: expect.stringContaining("the disk is full. Its latest changes are lost, so there's no report."),
  })
  expect(readdirSync(sessionsDir)).toEqual([expect.stringMatching(/\.jsonl$/)])
})

test("a report that can't be written leaves the earlier one whole", async () => {
  const port = await unusedPort()
  await present((open) => vote(open(false), 1), port)
  const earlier = [...filesOf('.html'), ...filesOf('.csv')]
  const error = await present((open) => (vote(open(false), 2), fillDisk()), port)
  expect(error?.message).toBe("The session is saved, but its report couldn't be written: the disk is full.")
  expect([...filesOf('.html'), ...filesOf('.csv')]).toEqual(earlier)
})

/** Starts a server to which one person submits, and returns the names in its workshop, and what it printed. */
async function submitTo(request: object, name: string) {
  let names: string[] = []
  vi.mocked(withStageServer).mockImplementation(async (_, { store, submissions }: ServeOptions) => {
    const session = store!(false)
    vote(session, 1)
    const log = submissions!(session, false)!
    await new SessionSubmissions(log, undefined).add(name, '03-gossip', { name, files })
    names = log.submitters.map((each) => each.name)
  })
  const files = { '03-gossip': { 'gossip.ts': '' } }
  const context = terminal()
  const port = String(await unusedPort())
  await presentSlides(context, { module: 'gossip', port, open: false, share: true, ...request })
  return { names, out: context.captured.out }
}

test("stopping says how to grade the submissions, and its report leaves out participants' names", async () => {
  expect((await submitTo({}, 'Ann')).out).toContain('To grade them, run: npx peerlab session report 20')
  expect(reportedVotes()).toEqual([1])
  expect([...filesOf('.html'), ...filesOf('.csv')].join()).not.toContain('Ann')
})

test('a restart with another deck and port keeps the submissions, until --new-session or 12 idle hours', async () => {
  await submitTo({}, 'Ann')
  expect((await submitTo({ module: undefined, plan: 'workshop' }, 'Bob')).names).toEqual(['Ann', 'Bob'])
  await submitTo({ newSession: true }, 'Cy')
  expect((await submitTo({ module: 'nat' }, 'Dee')).names).toEqual(['Cy', 'Dee'])
  vi.setSystemTime(Date.now() + 13 * 3_600_000)
  onTestFinished(() => void vi.useRealTimers())
  expect((await submitTo({}, 'Eve')).names).toEqual(['Eve'])
  expect(listWorkshops().map(plannedLabs)).toEqual([['03-gossip'], [], []])
})

test("a restart keeps the answers out of the hints if its workshop did, but a new session doesn't", async () => {
  const hasAnswers = async (request: object) => {
    await submitTo(request, 'Ann')
    return vi.mocked(withStageServer).mock.lastCall![1].answers
  }
  expect([await hasAnswers({ answers: false }), await hasAnswers({ module: 'nat' })]).toEqual([false, false])
  expect(await hasAnswers({ newSession: true })).toBe(true)
})

test('a log from a newer version is left alone, and new submissions go to another', async () => {
  const newer = '{"peerlab":"submissions","version":3}\n'
  writeAtomically(`${sessionsDir}/2020-01-01T10-00-00.000Z-3030.submissions`, newer)
  expect((await submitTo({}, 'Ann')).names).toEqual(['Ann'])
  expect(filesOf('.submissions')[0]).toBe(newer)
})

test('the report needs no import after Ctrl+C, which also ends the esbuild that loads an installed package', async () => {
  const resolve = (): never => {
    throw new Error('The service is no longer running')
  }
  let hooks: ModuleHooks | undefined
  const error = await present((open) => (vote(open(false), 1), (hooks = registerHooks({ resolve }))))
  hooks!.deregister()
  expect([error, reportedVotes()]).toEqual([undefined, [1]])
})

test("a second Ctrl+C can't end the process before it has saved", async () => {
  const before = process.listenerCount('SIGINT')
  let whileStopping = before
  await present(() => (whileStopping = process.listenerCount('SIGINT')))
  expect([whileStopping, process.listenerCount('SIGINT')]).toEqual([before + 1, before])
})

test('a session in which nothing happened leaves no file', async () => {
  await present((open) => open(false))
  expect(existsSync(sessionsDir)).toBe(false)
})
