/** What the server answers to the leader, and what to everybody else. */
import { readFileSync, statSync } from 'node:fs'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import {
  dayPath,
  labWorkPath,
  liveRunPath,
  notesPath,
  ownPath,
  packageEntry,
  progressPath,
  recordedPath,
  scenarioPath,
} from '../../stage/messages.ts'
import { openRoom } from './support/room.ts'

const files = { [notesPath]: 'notes', 'assets/a.js': 'script', 'own.txt': 'own' }
let room: Awaited<ReturnType<typeof openRoom>>

/** Runs on real connections that have begun, and what ends the last one. */
let live = 0
let endLive = (): void => undefined

beforeAll(async () => {
  live = 0
  room = await openRoom({
    files,
    labs: ['00-hello'],
    record: async (file) => (file === 'recorded/one' ? Buffer.from('bytes') : undefined),
    runLive: () => new Promise((resolve) => ((endLive = () => resolve({ run: live })), live++)),
  })
})
afterAll(() => room.close())

const ask = (path: string, init: RequestInit = {}) => fetch(room.url + path, { redirect: 'manual', ...init })
const asLeader = (headers = {}): RequestInit => ({ headers: { cookie: room.leaderCookie, ...headers } })

test.each<[path: string, others: number, leader: number, init?: RequestInit]>([
  ['/', 200, 200],
  ['/index.html', 200, 200],
  ['/12', 200, 200],
  ['/presenter/3', 200, 200],
  ['/12x', 404, 404],
  ['/nothing', 404, 404],
  ['/own.txt', 200, 200],
  ['/own%2etxt', 404, 404],
  ['/phone/own.txt', 200, 200],
  ['/practice/own.txt', 200, 200],
  ['/embed/own.txt', 200, 200],
  ['/embed/nothing', 404, 404],
  [`/${notesPath}`, 404, 200],
  [`/phone/${notesPath}`, 404, 200],
  ['/room.svg', 200, 200],
  ['/leader.svg', 404, 200],
  [`${recordedPath}one`, 200, 200],
  [`${recordedPath}two`, 404, 404],
  [scenarioPath, 404, 404],
  ['//elsewhere.example/', 400, 400],
  ['/', 405, 405, { method: 'PUT' }],
  ['/', 200, 200, { method: 'HEAD' }],
])('%s is answered with %i, and to the leader with %i', async (path, others, leader, init) => {
  expect((await ask(path, init)).status, 'for the audience').toBe(others)
  expect((await ask(path, { ...init, ...asLeader() })).status, 'for the presenter').toBe(leader)
})

/** A browser that guesses would take what somebody has typed for a page. */
test.each<[path: string, type: string, isKept: boolean, init?: RequestInit]>([
  ['/', 'text/html; charset=utf-8', false],
  ['/nothing', 'text/html', true],
  ['/room.svg', 'image/svg+xml', false],
  [ownPath, 'application/json', false],
  [dayPath, 'text/plain; charset=utf-8', true],
  [ownPath, 'text/plain; charset=utf-8', true, { method: 'POST', body: '{}' }],
  [labWorkPath, 'application/json', true],
  [labWorkPath, 'text/plain; charset=utf-8', true, { method: 'POST', body: '{}' }],
  [`/${progressPath}`, 'application/json', false],
  [`${recordedPath}one`, 'application/octet-stream', true],
])('%s says that it is %s, and what changes is asked for each time', async (path, type, isKept, init) => {
  const { headers } = await ask(path, init)
  expect(headers.get('content-type')).toBe(type)
  expect(headers.get('cache-control') !== 'no-store', 'browsers may cache it').toBe(isKept)
})

test('a phone is sent to the page for phones, unless it leads or asks for a slide', async () => {
  const phone = { 'user-agent': 'Mozilla/5.0 (iPhone) Mobile' }
  const redirectOf = async (path: string, init: RequestInit) => (await ask(path, init)).headers.get('location')
  expect(await redirectOf('/', { headers: phone }), "a participant's phone").toBe('/phone/')
  expect(await redirectOf('/', asLeader(phone)), "the presenter's phone").toBeNull()
  expect(await redirectOf('/3', { headers: phone }), 'a link to a slide').toBeNull()
})

test('a link with the key makes a browser the leader’s, and one with another key does not', async () => {
  const [right, wrong] = [await ask('/3?key=the-leaders-key'), await ask('/3?key=other')]
  expect(right.headers.get('location'), 'with the right token').toBe('/3')
  expect(wrong.headers.get('location'), 'with a wrong token').toBe('/3')
  expect(right.headers.get('set-cookie')).toContain(`${room.leaderCookie};`)
  expect(wrong.headers.get('set-cookie')).toBeNull()
})

test('a slide’s own address leads to its route, and only files that never change are kept by browsers', async () => {
  expect(await (await ask('/12')).text()).toContain('<base href="/">')
  expect(await (await ask('/')).text()).not.toContain('<base')
  const cacheControl = async (path: string) => (await ask(path)).headers.get('cache-control')
  expect(await cacheControl('/')).toBe('no-store')
  expect(await cacheControl('/own.txt')).toBe('no-cache')
  expect(await cacheControl('/assets/a.js')).toContain('immutable')
})

test('the leader runs nodes on real connections, one run at a time, and no other page does', async () => {
  const start = (init: RequestInit) => ask(liveRunPath, { method: 'POST', ...init })
  for (const other of [{}, asLeader({ origin: 'http://elsewhere.example' })])
    expect((await start(other)).status).toBe(403)
  expect(live).toBe(0)
  for (const run of [1, 2]) {
    const both = [start(asLeader()), start(asLeader())]
    // A request that comes later finds both of them there.
    await expect.poll(() => live).toBe(run)
    await ask('/')
    endLive()
    expect((await both[0]!).headers.get('content-type')).toBe('application/json')
    expect(await Promise.all(both.map(async (answer) => (await answer).json()))).toEqual([{ run }, { run }])
  }
})

test('the package is sent as it is, to everybody', async () => {
  const own = await openRoom({ packed: import.meta.filename })
  onTestFinished(own.close)
  const answer = await fetch(`${own.url}/peerlab.tgz`)
  expect(answer.headers.get('content-length')).toBe(String(statSync(import.meta.filename).size))
  expect(await answer.text()).toBe(readFileSync(import.meta.filename, 'utf8'))
  expect((await own.window()).known.get(packageEntry)).toBe(true)
  expect((await room.window()).known.get(packageEntry)).toBe(false)
  expect((await ask('/peerlab.tgz')).status).toBe(404)
})

test('a scenario of one’s own is a module, which says what is wrong with its file', async () => {
  let source: () => string = () => 'export default 1'
  const own = await openRoom({ scenario: async () => source() })
  onTestFinished(own.close)
  const read = async (path: string) => (await fetch(own.url + path)).text()
  expect(await read('/')).toContain(`<meta name="peerlab:scenario" content="${scenarioPath}">`)
  expect(await read(scenarioPath)).toBe('export default 1')
  source = () => {
    throw new Error('line 3: "x"')
  }
  expect(await read(scenarioPath)).toBe('throw new Error("line 3: \\"x\\"")')
})

test('where the slides are not shared, a page leads that has them under a name of this computer', async () => {
  const own = await openRoom({ shared: undefined })
  onTestFinished(own.close)
  const leads = async (host: string) => (await own.window({ host })).welcome()!.leads
  for (const host of ['localhost:3030', '127.0.0.1', '[::1]:3030']) expect(await leads(host), host).toBe(true)
  for (const host of ['elsewhere.example', 'localhost.example', '127.0.0.1.example:3030'])
    expect(await leads(host), host).toBe(false)
  // Labs are told to nobody: a page learns that without an error, and a command hears how that changes.
  const [asked, told] = [await fetch(own.url + labWorkPath), await fetch(own.url + labWorkPath, { method: 'POST' })]
  expect(asked.status, 'GET').toBe(204)
  expect(told.status, 'POST').toBe(409)
  expect(await told.text()).toContain('--share')
  expect((await ask(labWorkPath)).status).toBe(200)
})
