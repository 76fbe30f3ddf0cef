import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import * as entries from '../../stage/messages.ts'
import { labCodePath, labWorkPath, newRoomPath } from '../../stage/messages.ts'
import { Store } from '../../stage/store.ts'
import { openRoom } from './support/room.ts'

const question = { id: 'fanout', slide: 8, title: 'How many?', text: 'Of 60', options: ['all', 'half'] }
const demo = { specs: [{ scenario: 'gossip', seed: 7 }], playhead: 40, isPlaying: true, speed: 1 }

function newFile() {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-restart-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'room.jsonl')
}

async function open(file: string) {
  const room = await openRoom({ store: (isNew) => new Store(isNew ? `${file}.next` : file), labs: ['03-gossip'] })
  onTestFinished(room.close)
  return room
}

test('a server that is started again knows all that it knew, and everybody is who they were', async () => {
  const file = newFile()
  const before = await open(file)
  const leader = await before.leader()
  const ann = before.phone()
  leader.say('place', { slide: 8, clicks: 0 })
  leader.say('demo 8', demo)
  leader.say('stroke 8 0', '<path/>')
  leader.say('question', question)
  await leader.until((seats) => seats !== undefined, entries.seatsEntry)
  await expect.poll(async () => (await ann.say({ vote: { question: 'fanout', option: 1 } })).status).toBe(200)
  await ann.say({ name: 'Ann', row: 3, ask: 'Why three?' })
  const work = {
    from: 'one',
    name: 'Bo',
    lab: '03-gossip',
    passed: ['spread'],
    files: { 'gossip.ts': 'export class Gossip { mine() {} }' },
  }
  await fetch(before.url + labWorkPath, { method: 'POST', body: JSON.stringify(work) })
  leader.say(entries.shownCodeEntry, { '03-gossip': 1 })
  leader.say('question', { ...question, right: 1 })
  await leader.until(({ asked }) => asked === 1, entries.turnoutEntry)
  const known = (await ann.me()) as object
  await before.close()

  const after = await open(file)
  const late = await after.leader()
  expect(late.known.get('place')).toEqual({ slide: 8, clicks: 0 })
  expect(late.known.get('demo 8')).toEqual({ ...demo, isPlaying: false })
  expect(late.known.get('stroke 8 0')).toBe('<path/>')
  expect(late.known.get(entries.votesEntry('fanout'))).toEqual([0, 1])
  expect(late.known.get(entries.audienceQuestionsEntry)).toMatchObject([{ text: 'Why three?', wanted: 1 }])
  expect(late.known.get(entries.roomInLabsEntry)).toMatchObject({ '03-gossip': { passed: { spread: 1 } } })
  expect(await (await fetch(`${after.url}/${labCodePath('03-gossip')}`)).text()).toContain('mine()')
  // The cookie is named by the port, which is the same after a restart, but not in this test.
  const cookie = ann.cookie().replace(/\d+=/, `${new URL(after.url).port}=`)
  expect(await after.phone(cookie).me()).toEqual(known)
  expect(await after.phone(cookie).say({ vote: { question: 'fanout', option: 0 } })).toMatchObject({ status: 409 })
})

test('a new group finds nothing of the last one, and only the leader begins it', async () => {
  const room = await open(newFile())
  const [leader, phone] = [await room.leader(), room.phone()]
  leader.say('place', { slide: 8, clicks: 0 })
  await phone.say({ name: 'Ann', ask: 'Why?' })
  const begin = (headers = {}) => fetch(room.url + newRoomPath, { method: 'POST', headers })
  const elsewhere = { cookie: room.leaderCookie, origin: 'http://elsewhere.example' }
  expect((await begin()).status, 'without the token').toBe(403)
  expect((await begin(elsewhere)).status, 'from another site').toBe(403)
  expect((await phone.me()).name).toBe('Ann')
  expect((await begin({ cookie: room.leaderCookie })).status).toBe(204)
  // Its windows lose their connection, and find another room when they come back.
  await expect.poll(() => leader.isOpen()).toBe(false)
  const next = await room.leader()
  expect(next.room()).not.toBe(leader.room())
  expect(next.known.get('place')).toBeUndefined()
  expect(next.known.get(entries.audienceQuestionsEntry)).toEqual([])
  expect(await phone.me()).toMatchObject({ number: 1, name: '' })
})

test('who led before the key changed is told so, and a participant is not', async () => {
  const room = await open(newFile())
  const cookie = room.leaderCookie.replace(/=.*/, '=yesterday')
  expect((await room.window({ cookie })).welcome()).toMatchObject({ leads: false, hasOldKey: true })
  expect((await room.window()).welcome()).toMatchObject({ leads: false, hasOldKey: false })
  expect((await room.leader()).welcome()).toMatchObject({ leads: true, hasOldKey: false })
})
