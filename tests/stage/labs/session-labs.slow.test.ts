import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { labServices } from '../../../cli/present/start/lab-services.ts'
import { summaryPath, labCodePath, labEntry, labWorkPath, shownCodeEntry } from '../../../stage/protocol/messages.ts'
import { volunteersEntry, type LabWork, type Volunteer } from '../../../stage/protocol/messages.ts'
import type { LabCode } from '../../../compiler/labs/lab-code.ts'
import { codeChosenEntry, labBoardPath, labBoardsEntry, labTrackEntry } from '../../../stage/protocol/lab-board.ts'
import { Store } from '../../../stage/session/store.ts'
import { offeredLabs, openRoom } from '../support/room.ts'
import { ForegroundPool } from '../../cli/support/foreground-pool.ts'

const lab = '03-gossip'
const file = (value: string) => ({
  'gossip.ts': `import { value } from './lib/helper.ts'\nexport class Gossip { ${value} }`,
})

const workers = new ForegroundPool()
let room: Awaited<ReturnType<typeof openRoom>>
let presenter: Awaited<ReturnType<typeof room.presenter>>

async function postWork(work: Partial<LabWork> | string, url = room.url) {
  const body = typeof work === 'string' ? work : JSON.stringify({ from: 'one', lab, ...work })
  const response = await fetch(url + labWorkPath, { method: 'POST', body })
  return { status: response.status, text: await response.text() }
}
const fetchCode = ({ url }: typeof room, cookie = '') => fetch(`${url}/${labCodePath(lab)}`, { headers: { cookie } })
const served = async () => (await (await fetchCode(room)).json()) as LabCode

beforeAll(async () => {
  const { buildUpload } = labServices(workers)
  room = await openRoom({
    labs: [lab],
    buildUpload,
    starterCode: async () => ({ name: 'starter', className: 'Gossip' }),
  })
  presenter = await room.presenter()
})
afterAll(() => Promise.all([room.close(), workers.close()]))

test("the server serves the selected volunteer's code, and returns to the starter when the volunteer is deselected", async () => {
  const session = (await (await fetchCode(room, room.presenterCookie)).json()) as LabCode
  const files = { ...file('first() { return value }'), 'lib/helper.ts': 'export const value = 7' }
  expect(await postWork({ files, name: 'Ann' })).toEqual({ status: 200, text: '{"number":1}' })
  const [ann] = (await presenter.until((all) => all?.length === 1, volunteersEntry)) as Volunteer[]
  expect(ann).toMatchObject({ name: 'Ann', labs: [lab] })
  expect(await served()).toEqual(session)

  presenter.send(shownCodeEntry, { [lab]: ann!.id })
  const before = await presenter.until((state) => state?.startsWith('shown'), labEntry(lab))
  expect(await served()).toMatchObject({ className: session.className, code: expect.stringContaining('first()') })
  await postWork({ files: { ...files, ...file('second() {}') } })
  const after = await presenter.until((state) => state !== before, labEntry(lab))
  expect((await served()).code).toContain('second()')

  presenter.send(shownCodeEntry, {})
  await presenter.until((state) => state !== after, labEntry(lab))
  expect(await served()).toEqual(session)
})

test('serves a compiled submission without keeping the module in the saved session', async () => {
  const compiled: string[] = []
  const buildUpload = async (_lab: string, files: Readonly<Record<string, string>>) => {
    compiled.push(files['gossip.rs']!)
    return { name: 'gossip.rs', className: 'Gossip', source: files['gossip.rs']!, module: `module ${compiled.length}` }
  }
  const own = await openRoom({ labs: [lab], buildUpload })
  onTestFinished(() => own.close())
  const window = await own.presenter()
  expect((await postWork({ files: { 'gossip.rs': 'fn a() {}' } }, own.url)).status).toBe(200)
  window.send(shownCodeEntry, { [lab]: 1 })
  await window.until((state) => state?.startsWith('shown'), labEntry(lab))
  expect(await (await fetchCode(own)).json()).toEqual({
    name: 'gossip.rs',
    className: 'Gossip',
    source: 'fn a() {}',
    module: 'module 2',
  })
  await fetchCode(own)
  expect(compiled, 'every window gets the same build').toHaveLength(2)
})

test("runs a volunteer's code for a lab that the presenter's workspace has no copy of", async () => {
  const own = await openRoom({ offered: offeredLabs([lab]) })
  onTestFinished(own.close)
  await postWork({ files: { 'gossip.ts': 'mine' } }, own.url)
  await (await own.presenter()).sendRaw(JSON.stringify({ entry: [shownCodeEntry, { [lab]: 1 }] }))
  expect(await (await fetchCode(own)).json()).toMatchObject({ code: 'mine' })
})

test("dismissed code leaves the slides, and the volunteer's next code doesn't take its place", async () => {
  const own = await openRoom({ labs: [lab], starterCode: async () => ({ name: '', className: '', code: 'starter' }) })
  onTestFinished(own.close)
  const window = await own.presenter()
  for (const from of ['Ann', 'Bo']) await postWork({ from, name: from, files: { 'gossip.ts': from } }, own.url)
  window.send(codeChosenEntry(lab), true)
  await window.sendRaw(JSON.stringify({ entry: [shownCodeEntry, { [lab]: 1 }] }))
  const [{ sentCode }] = await window.until((all) => all[0]?.sentCode.length === 2, labBoardsEntry)
  const body = JSON.stringify({ action: 'dismiss-code', id: sentCode[0].id })
  await fetch(own.url + labBoardPath, { method: 'POST', body, headers: { cookie: own.presenterCookie } })
  expect(await window.until((all) => all.length === 1, volunteersEntry)).toMatchObject([{ name: 'Bo' }])
  expect(window.state.has(codeChosenEntry(lab)), 'the demo picks the best code again').toBe(false)
  await postWork({ from: 'Ann', files: { 'gossip.ts': 'again' } }, own.url)
  expect(await (await fetchCode(own)).json()).toMatchObject({ code: 'starter' })
})

test.each(['../escaped.ts', '.hidden/a.ts', 'notes.txt', 'a\\b.ts', 'Gossip.ts', 'a.rs/b.rs'])(
  'the projector, the arena, and a submission all refuse the file %s by name',
  async (path) => {
    const own = await openRoom({ labs: [lab], arena: { labs: [lab], play: async () => '{}' } })
    onTestFinished(own.close)
    const files = { 'gossip.ts': '', 'a.rs': '', [path]: '' }
    const uses = [{ files }, { files, plays: true }, { submission: { name: 'Ada', files: { [lab]: files } } }]
    const refusal = { status: 409, text: expect.stringContaining(`"${path}"`) }
    expect(await Promise.all(uses.map((work) => postWork(work, own.url)))).toEqual([refusal, refusal, refusal])
  },
)

test('says why a submission doesn’t compile, including imports of the presenter’s files', async () => {
  const submissions = [
    [{ files: file('first() { return value }') }, 'gossip.ts:1:23: can\'t import "./lib/helper.ts"'],
    [{ files: { 'gossip.ts': "import '../../../stage/room.ts'" } }, 'may import only'],
    [{ files: { 'gossip.ts': "import 'node:fs'" } }, 'may import only'],
    [{ files: { 'gossip.ts': '{'.repeat(40_000) } }, 'brackets'],
    [{ files: { 'gossip.ts': 'class {' } }, 'gossip.ts:1:'],
  ] as const
  const responses = await Promise.all(submissions.map(([work]) => postWork(work)))
  expect(responses.map(({ text }) => JSON.parse(text))).toEqual(
    submissions.map(([, reason]) => ({ number: 1, problem: expect.stringContaining(reason) })),
  )
})

test('rejects an invalid request with a reason', async () => {
  const invalidRequests = [
    [{ files: { 'other.ts': '' } }, 'missing'],
    [{ files: { 'gossip.ts': ' '.repeat(200_000) } }, 'too long'],
    [{ lab: '../..' }, "doesn't have the lab"],
    ['{', 'Invalid request'],
  ] as const
  const responses = await Promise.all(invalidRequests.map(([work]) => postWork(work)))
  expect(responses).toEqual(
    invalidRequests.map(([, reason]) => ({ status: 409, text: expect.stringContaining(reason) })),
  )
})

test('counts each known task once per computer, and ignores a name that comes without code', async () => {
  await postWork({ name: 'Ann', passed: ['spread', 'once'] })
  await postWork({ from: 'two', name: 'Bo', passed: ['once'] })
  await postWork({ from: 'two', passed: ['spread', 'spread', 'constructor'] })
  await presenter.until((track) => track?.tasksPassed === 4, labTrackEntry(lab))
  // The second computer reported progress but submitted no code.
  expect((presenter.state.get(volunteersEntry) as Volunteer[]).map(({ number }) => number)).toEqual([1])
})

test("a participant can't see another participant's progress by using the same name", async () => {
  await postWork({ from: 'five', name: 'Dee', passed: ['spread'] })
  const phone = room.phone()
  await phone.send({ name: 'Dee' })
  const day = await fetch(room.url + summaryPath, { headers: { cookie: phone.cookie() } })
  expect(((await day.json()) as { labs: unknown }).labs).toEqual([{ lab }])
})

test("the saved session doesn't link a computer's progress to the name on its submission", async () => {
  const store = new Store()
  const session = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(session.close)
  await postWork({ from: 'shy', name: 'Bo', passed: [] }, session.url)
  await postWork({ name: 'Dana', passed: ['spread'] }, session.url)
  await postWork({ name: 'Dana', files: file('') }, session.url)
  expect([...store.table('computers').values()]).toEqual([{ number: 1, name: 'Dana' }])
  const [named] = store.table('computers').keys()
  expect(named).not.toBe('one')
  expect([...store.table(`passed ${lab}`).keys()]).not.toContain(named)
})

test('counts a computer only once in a session saved by an earlier release', async () => {
  const store = new Store()
  store.table('computers').set('one', { number: 1, name: 'Ann' })
  store.table(`passed ${lab}`).set('one', [])
  const session = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(session.close)
  await postWork({ passed: ['spread'] }, session.url)
  expect([...store.table(`passed ${lab}`).values()]).toEqual([['spread']])
})

test("the audience never sees the presenter's progress", async () => {
  const follower = await room.window()
  expect([...follower.state.keys()].filter((name) => name.includes('progress'))).toEqual([])
})

test('returns 404 for the code of a directory that isn’t a lab', async () => {
  const empty = await openRoom({ files: { 'labs/notes/todo.txt': '' } })
  onTestFinished(empty.close)
  const response = await fetch(`${empty.url}/${labCodePath('notes')}`, { headers: { cookie: empty.presenterCookie } })
  expect(response.status).toBe(404)
  expect(await response.json()).toBeNull()
})

test('a full session rejects new computers, but still accepts requests from computers that have already joined', async () => {
  const store = new Store()
  for (let number = 1; number < 400; number++) store.table(`passed ${lab}`).set(`computer ${number}`, [])
  const full = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(full.close)
  const statuses: number[] = []
  for (const from of ['last', 'one more', 'last'])
    statuses.push((await postWork({ from, name: from, passed: [] }, full.url)).status)
  expect(statuses).toEqual([200, 409, 200])
})
