import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { LabCode } from '../../../compiler/labs/lab-code.ts'
import { codeChosenEntry } from '../../../stage/protocol/lab-board.ts'
import { labCodePath, labEntry, newRoomPath, ownCodeQuery } from '../../../stage/protocol/messages.ts'
import { privateLabsEntry, shownCodeEntry } from '../../../stage/protocol/messages.ts'
import { Store } from '../../../stage/session/store.ts'
import { openRoom, type RoomOptions } from '../support/room.ts'

const lab = '03-gossip'

async function open(options: RoomOptions = {}) {
  const room = await openRoom({
    labs: [lab],
    starterCode: async () => ({ name: '', className: '', source: 'starter' }),
    bundleFile: async (dir, file) => ({ code: readFileSync(join(dir, file), 'utf8') }),
    ...options,
  })
  onTestFinished(room.close)
  const presenter = await room.presenter()
  const save = (text: string): void => writeFileSync(join(room.folder, 'labs', lab, 'gossip.ts'), text)
  save('solved')
  async function sourceFor(cookie: string, query = ''): Promise<string | undefined> {
    const response = await fetch(`${room.url}/${labCodePath(lab)}${query}`, { headers: { cookie } })
    return ((await response.json()) as LabCode).source
  }
  return {
    room,
    presenter,
    save,
    sourceFor,
    choose: (choice?: string) => presenter.sendRaw(JSON.stringify({ entry: [shownCodeEntry, { [lab]: choice }] })),
    /** What a slide runs on the projector, and then in the audience. */
    slides: async () => [await sourceFor(room.presenterCookie), await sourceFor('')],
  }
}

function storeWith(entries: object): () => Store {
  const store = new Store()
  for (const [name, value] of Object.entries(entries)) store.table('entries').set(name, value)
  return () => store
}

test("a shared slide doesn't get the presenter's file by default, even on the projector", async () => {
  expect(await (await open()).slides()).toEqual(['starter', 'starter'])
})

test("only the presenter's playground gets their file", async () => {
  const { room, sourceFor } = await open()
  expect(await sourceFor(room.presenterCookie, ownCodeQuery)).toBe('solved')
  expect(await sourceFor('', ownCodeQuery)).toBe('starter')
})

test("every window reloads with the presenter's file once they share it", async () => {
  const { room, choose, slides } = await open()
  const reloaded = (await room.window()).until((state) => state.startsWith('shown'), labEntry(lab))
  await choose('own 1')
  await reloaded
  expect(await slides()).toEqual(['solved', 'solved'])
})

test('a later save stays private until the presenter shares again', async () => {
  const { choose, save, slides } = await open()
  await choose('own 1')
  save('later')
  expect(await slides()).toEqual(['solved', 'solved'])
  await choose('own 2')
  expect(await slides()).toEqual(['later', 'later'])
})

test('another choice withdraws the file', async () => {
  const { choose, slides } = await open()
  await choose('own 1')
  await choose(undefined)
  expect(await slides()).toEqual(['starter', 'starter'])
})

test('a new session withdraws the file', async () => {
  const { room, choose, slides } = await open()
  await choose('own 1')
  await fetch(room.url + newRoomPath, { method: 'POST', headers: { cookie: room.presenterCookie } })
  expect(await slides()).toEqual(['starter', 'starter'])
})

test("a restart withdraws the file, and keeps other labs' volunteers", async () => {
  const { presenter, slides } = await open({ store: storeWith({ [shownCodeEntry]: { [lab]: 'own 1', other: 2 } }) })
  expect(presenter.state.get(shownCodeEntry)).toEqual({ other: 2 })
  expect(await slides()).toEqual(['starter', 'starter'])
})

test('"My lab file" in a session that an earlier release saved shares nothing', async () => {
  const { slides } = await open({ store: storeWith({ [shownCodeEntry]: {}, [codeChosenEntry(lab)]: true }) })
  expect(await slides()).toEqual(['starter', 'starter'])
})

test.each([
  [{}, 'solved'],
  [{ [privateLabsEntry]: true }, 'starter'],
])('an unshared server with the entries %j runs the %s code', async (entries, source) => {
  const { sourceFor } = await open({ shared: undefined, store: storeWith(entries) })
  expect(await sourceFor('')).toBe(source)
})
