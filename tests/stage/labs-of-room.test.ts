import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { dayPath, labCodePath, labEntry, labWorkPath, roomInLabsEntry, shownCodeEntry } from '../../stage/messages.ts'
import { volunteersEntry, type LabWork, type Volunteer } from '../../stage/messages.ts'
import type { LabCode } from '../../stage/lab-code.ts'
import { Store } from '../../stage/store.ts'
import { openRoom } from './support/room.ts'

const lab = '03-gossip'
const file = (says: string) => ({ 'gossip.ts': `import { says } from './helper.ts'\nexport class Gossip { ${says} }` })

let room: Awaited<ReturnType<typeof openRoom>>
let leader: Awaited<ReturnType<typeof room.leader>>

async function tell(work: Partial<LabWork> | string, url = room.url) {
  const body = typeof work === 'string' ? work : JSON.stringify({ from: 'one', lab, ...work })
  const response = await fetch(url + labWorkPath, { method: 'POST', body })
  return { status: response.status, text: await response.text() }
}
const askForCode = ({ url }: typeof room, cookie = '') => fetch(`${url}/${labCodePath(lab)}`, { headers: { cookie } })
const served = async () => (await (await askForCode(room)).json()) as LabCode

beforeAll(async () => {
  room = await openRoom({ labs: [lab] })
  leader = await room.leader()
})
afterAll(() => room.close())

test('slides run the file of the volunteer whom the leader has chosen, then the leader’s own again', async () => {
  const own = (await (await askForCode(room, room.leaderCookie)).json()) as LabCode
  const files = { ...file('first() { return says }'), 'helper.ts': 'export const says = 7' }
  expect(await tell({ files, name: 'Ann' })).toEqual({ status: 200, text: '{"number":1}' })
  const [ann] = (await leader.until((all) => all?.length === 1, volunteersEntry)) as Volunteer[]
  expect(ann).toMatchObject({ name: 'Ann', labs: [lab] })
  expect(await served()).toEqual(own)

  leader.say(shownCodeEntry, { [lab]: ann!.id })
  const before = await leader.until((state) => state?.startsWith('shown'), labEntry(lab))
  expect(await served()).toMatchObject({ className: own.className, code: expect.stringContaining('first()') })
  await tell({ files: { ...files, ...file('second() {}') } })
  const after = await leader.until((state) => state !== before, labEntry(lab))
  expect((await served()).code).toContain('second()')

  leader.say(shownCodeEntry, {})
  await leader.until((state) => state !== after, labEntry(lab))
  expect(await served()).toEqual(own)
})

test('a file that cannot be shown is refused with the reason, and gets nothing of the leader’s computer', async () => {
  const refused = [
    [{ files: file('first() { return says }') }, 'gossip.ts:1:22: imports "./helper.ts"'],
    [{ files: { 'gossip.ts': "import '../../../stage/room.ts'" } }, 'may import only'],
    [{ files: { 'gossip.ts': "import 'node:fs'" } }, 'may import only'],
    [{ files: { 'gossip.ts': "import './../escaped.ts'", '../escaped.ts': '' } }, 'may import only'],
    [{ files: { 'gossip.ts': '{'.repeat(40_000) } }, 'brackets'],
    [{ files: { 'gossip.ts': 'class {' } }, 'gossip.ts:1:'],
    [{ files: { 'other.ts': '' } }, 'missing'],
    [{ files: { 'gossip.ts': ' '.repeat(200_000) } }, 'too long'],
    [{ lab: '../..' }, 'no lab'],
    ['{', 'does not understand'],
  ] as const
  const answers = await Promise.all(refused.map(([work]) => tell(work)))
  expect(answers).toEqual(refused.map(([, reason]) => ({ status: 409, text: expect.stringContaining(reason) })))
})

test('the presenter sees how many computers pass each task, and no names', async () => {
  await tell({ name: 'Ann', passed: ['spread', 'once'] })
  await tell({ from: 'two', name: 'Bo', passed: ['once'] })
  await tell({ from: 'two', passed: ['spread', 'spread', 'constructor'] })
  await leader.until((labs) => labs?.[lab]?.passed.spread === 2, roomInLabsEntry)
  const passed = { spread: 2, once: 1, constructor: 1 }
  expect(leader.known.get(roomInLabsEntry)).toEqual({ [lab]: { computers: 2, passed } })
  // The second one has handed over no file.
  expect((leader.known.get(volunteersEntry) as Volunteer[]).map(({ number }) => number)).toEqual([1])
})

test("a phone can't look up someone's progress by taking their name", async () => {
  await tell({ from: 'five', name: 'Dee', passed: ['spread'] })
  const phone = room.phone()
  await phone.say({ name: 'Dee' })
  const day = await fetch(room.url + dayPath, { headers: { cookie: phone.cookie() } })
  expect(((await day.json()) as { labs: unknown }).labs).toEqual([{ lab }])
})

test("the saved room doesn't link a computer's progress to the name on its file", async () => {
  const store = new Store()
  const own = await openRoom({ labs: [lab], store: () => store, bundleSent: async () => ({ code: '' }) })
  onTestFinished(own.close)
  await tell({ from: 'shy', name: 'Bo', passed: [] }, own.url)
  await tell({ name: 'Dana', passed: ['spread'] }, own.url)
  await tell({ name: 'Dana', files: file('') }, own.url)
  expect([...store.table('computers').values()]).toEqual([{ number: 1, name: 'Dana' }])
  const [named] = store.table('computers').keys()
  expect(named).not.toBe('one')
  expect([...store.table(`passed ${lab}`).keys()]).not.toContain(named)
})

test('a computer in a room from an earlier release is still counted once', async () => {
  const store = new Store()
  store.table('computers').set('one', { number: 1, name: 'Ann' })
  store.table(`passed ${lab}`).set('one', [])
  const own = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(own.close)
  await tell({ passed: ['spread'] }, own.url)
  expect([...store.table(`passed ${lab}`).values()]).toEqual([['spread']])
})

test("the audience gets the starter code until the presenter has run their own file, and never the presenter's progress", async () => {
  const own = await openRoom({ labs: [lab], files: { [labCodePath(lab)]: '"starter"' } })
  onTestFinished(own.close)
  const follower = await own.window()
  expect([...follower.known.keys()].filter((name) => name.includes('progress'))).toEqual([])
  expect(await (await askForCode(own)).json()).toBe('starter')
  const presented = await askForCode(own, own.leaderCookie)
  expect(presented.headers.get('cache-control')).toBe('no-store')
  await follower.until((state) => state.startsWith('shown'), labEntry(lab))
  expect(await (await askForCode(own)).json()).toEqual(await presented.json())
})

test('a folder without a lab in it has no code to show', async () => {
  const empty = await openRoom({ files: { 'labs/notes/todo.txt': '' } })
  onTestFinished(empty.close)
  const response = await fetch(`${empty.url}/${labCodePath('notes')}`, { headers: { cookie: empty.leaderCookie } })
  expect(response.status).toBe(404)
  expect(await response.json()).toBeNull()
})

test('when the room has as many computers as it takes, those that are in it go on', async () => {
  const store = new Store()
  for (let number = 1; number < 400; number++) store.table(`passed ${lab}`).set(`computer ${number}`, [])
  const full = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(full.close)
  const statuses: number[] = []
  for (const from of ['last', 'one more', 'last'])
    statuses.push((await tell({ from, name: from, passed: [] }, full.url)).status)
  expect(statuses).toEqual([200, 409, 200])
})
