import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import * as entries from '../../../stage/protocol/messages.ts'
import { labTrackEntry } from '../../../stage/protocol/lab-board.ts'
import { labCodePath, labWorkPath, newRoomPath } from '../../../stage/protocol/messages.ts'
import { Store } from '../../../stage/session/store.ts'
import { openRoom } from '../support/room.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const question = { id: 'fanout', slide: 8, title: 'How many?', text: 'Of 60', kind: 'choice', options: ['all', 'half'] }
const demo = { specs: [{ scenario: 'gossip', seed: 7 }], playhead: 40, isPlaying: true, speed: 1 }

function newFile() {
  const folder = createTempDir()
  return join(folder, 'room.jsonl')
}

async function open(file: string) {
  const room = await openRoom({ store: (isNew) => new Store(isNew ? `${file}.next` : file), labs: ['03-gossip'] })
  onTestFinished(room.close)
  return room
}

test('restores the slide, votes, questions, lab work, and participant identities after a restart', async () => {
  const file = newFile()
  const before = await open(file)
  const presenter = await before.presenter()
  const ann = before.phone()
  presenter.send('place', { slide: 8, clicks: 0 })
  presenter.send('demo 8', demo)
  presenter.send('stroke 8 0', '<path/>')
  presenter.send('question', question)
  await presenter.until((seats) => seats !== undefined, entries.seatsEntry)
  await expect.poll(async () => (await ann.send({ vote: { question: 'fanout', option: 1 } })).status).toBe(200)
  await ann.send({ name: 'Ann', row: 3, ask: 'Why three?' })
  const work = {
    from: 'one',
    name: 'Bo',
    lab: '03-gossip',
    passed: ['spread'],
    files: { 'gossip.ts': 'export class Gossip { mine() {} }' },
  }
  await fetch(before.url + labWorkPath, { method: 'POST', body: JSON.stringify(work) })
  presenter.send(entries.shownCodeEntry, { '03-gossip': 1 })
  presenter.send('question', { ...question, right: 1 })
  await presenter.until(({ asked }) => asked === 1, entries.turnoutEntry)
  const stateBeforeRestart = (await ann.me()) as object
  await before.close()

  const after = await open(file)
  const late = await after.presenter()
  expect(late.state.get('place')).toEqual({ slide: 8, clicks: 0 })
  expect(late.state.get('demo 8')).toEqual({ ...demo, isPlaying: false })
  expect(late.state.get('stroke 8 0')).toBe('<path/>')
  expect(late.state.get(entries.votesEntry('fanout'))).toEqual([0, 1])
  expect(late.state.get(entries.audienceQuestionsEntry)).toMatchObject([{ text: 'Why three?', wanted: 1 }])
  expect(late.state.get(labTrackEntry('03-gossip'))).toMatchObject({ tasksPassed: 1 })
  expect(await (await fetch(`${after.url}/${labCodePath('03-gossip')}`)).text()).toContain('mine()')
  // The cookie's name includes the port, which stays the same in a real restart but changes in this test.
  const cookie = ann.cookie().replace(/\d+=/, `${new URL(after.url).port}=`)
  expect(await after.phone(cookie).me()).toEqual(stateBeforeRestart)
  expect(await after.phone(cookie).send({ vote: { question: 'fanout', option: 0 } })).toMatchObject({ status: 409 })
})

test('only the presenter can start a new session, which has none of the previous session’s state', async () => {
  const room = await open(newFile())
  const presenter = await room.presenter()
  const phone = room.phone()
  presenter.send('place', { slide: 8, clicks: 0 })
  await phone.send({ name: 'Ann', ask: 'Why?' })
  const startNewSession = (headers = {}) => fetch(room.url + newRoomPath, { method: 'POST', headers })
  const elsewhere = { cookie: room.presenterCookie, origin: 'http://elsewhere.example' }
  expect((await startNewSession()).status, 'without the token').toBe(403)
  expect((await startNewSession(elsewhere)).status, 'from another site').toBe(403)
  expect((await phone.me()).name).toBe('Ann')
  expect((await startNewSession({ cookie: room.presenterCookie })).status).toBe(204)
  // Windows are disconnected, and get a different session ID when they reconnect.
  await expect.poll(() => presenter.isOpen()).toBe(false)
  const next = await room.presenter()
  expect(next.room()).not.toBe(presenter.room())
  expect(next.state.get('place')).toBeUndefined()
  expect(next.state.get(entries.audienceQuestionsEntry)).toEqual([])
  expect(await phone.me()).toMatchObject({ number: 1, name: '' })
})

test("the welcome message flags the presenter token as expired only if it has expired, not if it's missing or valid", async () => {
  const room = await open(newFile())
  const cookie = room.presenterCookie.replace(/=.*/, '=yesterday')
  expect((await room.window({ cookie })).welcome()).toMatchObject({ leads: false, hasOldKey: true })
  expect((await room.window()).welcome()).toMatchObject({ leads: false, hasOldKey: false })
  expect((await room.presenter()).welcome()).toMatchObject({ leads: true, hasOldKey: false })
})
