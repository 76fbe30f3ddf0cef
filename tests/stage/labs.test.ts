import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import {
  dayPath,
  labCodePath,
  labEntry,
  labWorkPath,
  removedEntry,
  roomInLabsEntry,
  shownCodeEntry,
} from '../../stage/messages.ts'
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
const served = async () => (await (await fetch(`${room.url}/${labCodePath(lab)}`)).json()) as LabCode

beforeAll(async () => {
  room = await openRoom({ labs: [lab] })
  leader = await room.leader()
})
afterAll(() => room.close())

test('slides run the file of the volunteer whom the leader has chosen, then the leader’s own again', async () => {
  const own = (await served()) as LabCode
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

test('the leader sees how many have which task, with the names of those who gave one', async () => {
  await tell({ passed: ['spread', 'once'] })
  await tell({ from: 'two', passed: ['spread', 'spread'] })
  const told = { computers: 2, passed: { spread: 2, once: 1 } }
  await leader.until((labs) => labs?.[lab]?.computers === 2, roomInLabsEntry)
  expect(leader.known.get(roomInLabsEntry)).toEqual({ [lab]: { ...told, named: { Ann: 2 } } })
  // The second one has handed over no file.
  expect((leader.known.get(volunteersEntry) as Volunteer[]).map(({ number }) => number)).toEqual([1])
  leader.say(removedEntry, ['Ann'])
  await leader.until((labs) => labs[lab].named.Ann === undefined, roomInLabsEntry)
})

test('a computer that sends again is the same one, and people with two computers are as far as the better one', async () => {
  const files = { 'gossip.ts': 'export class Gossip {}' }
  const isThird = { status: 200, text: '{"number":3}' }
  expect(await tell({ from: 'three', name: 'Cem', passed: ['spread', 'once'] })).toEqual(isThird)
  expect(await tell({ from: 'three', name: 'Cem', files })).toEqual(isThird)
  expect(await tell({ from: 'four', name: 'Cem', passed: ['spread'] })).toEqual({ status: 200, text: '{"number":4}' })
  await leader.until((labs) => labs[lab].computers === 4, roomInLabsEntry)
  expect(leader.known.get(roomInLabsEntry)).toMatchObject({ [lab]: { passed: { spread: 4 }, named: { Cem: 2 } } })
  const phone = room.phone()
  await phone.say({ name: 'Cem' })
  const day = await fetch(room.url + dayPath, { headers: { cookie: phone.cookie() } })
  expect(await day.json()).toMatchObject({ labs: [{ lab, passed: 2 }] })
})

test('a phone is told the progress of its own name only, and of nobody’s as long as it has no name', async () => {
  await tell({ from: 'five', name: 'Dee', passed: ['spread'] })
  const progressOf = async (name?: string) => {
    const phone = room.phone()
    await phone.say(name === undefined ? {} : { name })
    const day = await fetch(room.url + dayPath, { headers: { cookie: phone.cookie() } })
    return ((await day.json()) as { labs: unknown }).labs
  }
  expect(await progressOf('Dee')).toEqual([{ lab, passed: 1 }])
  expect(await progressOf()).toEqual([{ lab, passed: 0 }])
})

test('a folder without a lab in it has no code to show', async () => {
  const empty = await openRoom({ files: { 'labs/notes/todo.txt': '' } })
  onTestFinished(empty.close)
  const response = await fetch(`${empty.url}/${labCodePath('notes')}`)
  expect([response.status, await response.json()]).toEqual([404, null])
})

test('when the room has as many computers as it takes, those that are in it go on', async () => {
  const store = new Store()
  const computers = store.table('computers')
  for (let number = 1; number < 400; number++) computers.set(`computer ${number}`, { number, name: '' })
  const full = await openRoom({ labs: [lab], store: () => store })
  onTestFinished(full.close)
  const statuses: number[] = []
  for (const from of ['last', 'one more', 'last'])
    statuses.push((await tell({ from, name: from, passed: [] }, full.url)).status)
  expect(statuses).toEqual([200, 409, 200])
})
