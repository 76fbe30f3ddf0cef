/** Tests how HTTP responses differ between the presenter and the audience. */
import { readFileSync, statSync } from 'node:fs'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { labFilesPath } from '../../stage/protocol/lab-files.ts'
import {
  summaryPath,
  labWorkPath,
  liveRunPath,
  notesPath,
  participantPath,
  packageEntry,
  progressPath,
  recordedPath,
  scenarioPath,
} from '../../stage/protocol/messages.ts'
import { openRoom } from './support/room.ts'

const files = { [notesPath]: 'notes', 'assets/a.js': 'script', 'own.txt': 'own' }
let room: Awaited<ReturnType<typeof openRoom>>

/** The number of live runs started so far. `finishLiveRun` completes the latest one. */
let liveRunCount = 0
let finishLiveRun = (): void => undefined

beforeAll(async () => {
  liveRunCount = 0
  room = await openRoom({
    files,
    labs: ['00-hello'],
    record: async (file) => (file === 'recorded/one' ? Buffer.from('bytes') : undefined),
    runLive: () => new Promise((resolve) => ((finishLiveRun = () => resolve({ run: liveRunCount })), liveRunCount++)),
  })
})
afterAll(() => room.close())

const request = (path: string, init: RequestInit = {}) => fetch(room.url + path, { redirect: 'manual', ...init })
const asPresenter = (headers = {}): RequestInit => ({ headers: { cookie: room.presenterCookie, ...headers } })

test.each<[path: string, audienceStatus: number, presenterStatus: number, init?: RequestInit]>([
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
])('%s returns %i for the audience and %i for the presenter', async (path, audienceStatus, presenterStatus, init) => {
  expect((await request(path, init)).status, 'for the audience').toBe(audienceStatus)
  expect((await request(path, { ...init, ...asPresenter() })).status, 'for the presenter').toBe(presenterStatus)
})

/** Without an explicit content type, a browser could sniff user input as HTML. */
test.each<[path: string, type: string, isCacheable: boolean, init?: RequestInit]>([
  ['/', 'text/html; charset=utf-8', false],
  ['/nothing', 'text/html', true],
  ['/room.svg', 'image/svg+xml', false],
  [participantPath, 'application/json', false],
  [summaryPath, 'text/plain; charset=utf-8', true],
  [participantPath, 'text/plain; charset=utf-8', true, { method: 'POST', body: '{}' }],
  [labWorkPath, 'text/plain; charset=utf-8', true, { method: 'POST', body: '{}' }],
  [`/${progressPath}`, 'application/json', false],
  [`${recordedPath}one`, 'application/octet-stream', true],
])('%s has the content type %s and the expected cache policy', async (path, type, isCacheable, init) => {
  const { headers } = await request(path, init)
  expect(headers.get('content-type')).toBe(type)
  expect(headers.get('cache-control') !== 'no-store', 'browsers may cache it').toBe(isCacheable)
})

test("the home page redirects a participant's phone to the phone page, but the presenter's phone and slide links aren't redirected", async () => {
  const phone = { 'user-agent': 'Mozilla/5.0 (iPhone) Mobile' }
  const redirectOf = async (path: string, init: RequestInit) => (await request(path, init)).headers.get('location')
  expect(await redirectOf('/', { headers: phone }), "a participant's phone").toBe('/phone/')
  expect(await redirectOf('/', asPresenter(phone)), "the presenter's phone").toBeNull()
  expect(await redirectOf('/3', { headers: phone }), 'a link to a slide').toBeNull()
  expect(await redirectOf('/?key=the-leaders-key', { headers: phone }), 'the key, but no cookie').toBe('/index.html')
  expect(await redirectOf('/?key=other', { headers: phone }), 'a wrong key').toBe('/')
})

test("answers a disconnected participant's probe", async () => {
  expect((await request('/room', { method: 'POST' })).status).toBe(204)
})

test('a ?key= link sets the presenter cookie only if the token is valid, and the token is always removed from the URL', async () => {
  const right = await request('/3?key=the-leaders-key', { headers: { accept: 'text/html' } })
  const wrong = await request('/3?key=other')
  expect(right.headers.get('location'), 'with the right token').toBe('/3')
  expect(wrong.headers.get('location'), 'with a wrong token').toBe('/3')
  expect(right.headers.get('set-cookie')).toContain(`${room.presenterCookie};`)
  expect(wrong.headers.get('set-cookie')).toBeNull()
})

test('serves the deck at a slide’s URL, and marks only hashed assets as immutable', async () => {
  expect(await (await request('/12')).text()).toContain('<base href="/">')
  expect(await (await request('/')).text()).not.toContain('<base')
  const cacheControl = async (path: string) => (await request(path)).headers.get('cache-control')
  expect(await cacheControl('/')).toBe('no-store')
  expect(await cacheControl('/own.txt')).toBe('no-cache')
  expect(await cacheControl('/assets/a.js')).toContain('immutable')
})

test('only the presenter can start a live run, and concurrent requests share one run', async () => {
  const start = (init: RequestInit) => request(liveRunPath, { method: 'POST', ...init })
  for (const other of [{}, asPresenter({ origin: 'http://elsewhere.example' })])
    expect((await start(other)).status).toBe(403)
  expect(liveRunCount).toBe(0)
  for (const run of [1, 2]) {
    const both = [start(asPresenter()), start(asPresenter())]
    // Wait for one more round trip so that both requests have reached the server.
    await expect.poll(() => liveRunCount).toBe(run)
    await request('/')
    finishLiveRun()
    expect((await both[0]!).headers.get('content-type')).toBe('application/json')
    expect(await Promise.all(both.map(async (response) => (await response).json()))).toEqual([{ run }, { run }])
  }
})

test('serves the offline package unmodified to any client, and returns 404 if there is none', async () => {
  const session = await openRoom({ packed: import.meta.filename })
  onTestFinished(session.close)
  const response = await fetch(`${session.url}/peerlab.tgz`)
  expect(response.headers.get('content-length')).toBe(String(statSync(import.meta.filename).size))
  expect(await response.text()).toBe(readFileSync(import.meta.filename, 'utf8'))
  expect((await session.window()).state.get(packageEntry)).toBe(true)
  expect((await room.window()).state.get(packageEntry)).toBe(false)
  expect((await request('/peerlab.tgz')).status).toBe(404)
})

test('a custom scenario is served as a JavaScript module, and that module throws the build error if the scenario fails to build', async () => {
  let source: () => string = () => 'export default 1'
  const session = await openRoom({ scenario: async () => source() })
  onTestFinished(session.close)
  const read = async (path: string) => (await fetch(session.url + path)).text()
  expect(await read('/')).toContain(`<meta name="peerlab:scenario" content="${scenarioPath}">`)
  expect(await read(scenarioPath)).toBe('export default 1')
  source = () => {
    throw new Error('line 3: "x"')
  }
  expect(await read(scenarioPath)).toBe('throw new Error("line 3: \\"x\\"")')
})

test('in an unshared session, a window is a presenter only if its Host header is localhost or a loopback address', async () => {
  const session = await openRoom({ shared: undefined })
  onTestFinished(session.close)
  const leads = async (host: string) => (await session.window({ host })).welcome()!.leads
  for (const host of ['localhost:3030', '127.0.0.1', '[::1]:3030']) expect(await leads(host), host).toBe(true)
  for (const host of ['elsewhere.example', 'localhost.example', '127.0.0.1.example:3030'])
    expect(await leads(host), host).toBe(false)
  // The CLI is told how to enable sharing.
  const postResponse = await fetch(session.url + labWorkPath, {
    method: 'POST',
    body: JSON.stringify({ from: 'one', lab: '03-gossip' }),
  })
  expect(postResponse.status, 'POST').toBe(409)
  expect(await postResponse.text()).toContain('--share')
  expect(await (await fetch(session.url + labFilesPath)).text()).toContain('--share')
})
