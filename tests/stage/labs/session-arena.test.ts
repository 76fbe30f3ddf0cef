/** Tests how participants' submissions enter the arena and trigger reruns. */
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import type { ArenaPlayer, ArenaRunner } from '../../../stage/labs/session-arena.ts'
import {
  arenaEntry,
  arenaPath,
  labWorkPath,
  removedEntry,
  type ArenaState,
  type LabWork,
} from '../../../stage/protocol/messages.ts'
import { labBoardPath, labBoardsEntry } from '../../../stage/protocol/lab-board.ts'
import { Store } from '../../../stage/session/store.ts'
import { openRoom } from '../support/room.ts'

const lab = '10-swarm'
const file = { 'tit-for-tat.ts': 'export class TitForTat {}' }

async function arenaRoom(play: ArenaRunner['play'], store = new Store()) {
  const room = await openRoom({
    labs: [lab, '04-partitions'],
    arena: { labs: [lab], play },
    store: () => store,
  })
  onTestFinished(room.close)
  return {
    ...room,
    send: (work: Partial<LabWork>) =>
      fetch(room.url + labWorkPath, { method: 'POST', body: JSON.stringify({ from: 'a', lab, ...work }) }),
    table: () => fetch(`${room.url}/${arenaPath(lab)}`),
  }
}

test("a submission enters the arena under its author's name, and updating the submission reruns the arena", async () => {
  const played: (readonly ArenaPlayer[])[] = []
  const room = await arenaRoom(async (_lab, players) => JSON.stringify({ game: played.push(players) }))
  const window = await room.window()
  const settled = (players: number) =>
    window.until((state?: ArenaState) => state?.players === players && !state.isPlaying, arenaEntry(lab))
  await room.send({ name: 'Ann', files: file, plays: true })
  await settled(1)
  await room.send({ from: 'b', files: file, plays: true })
  await settled(2)
  expect(played.at(-1)!.map(({ name }) => name)).toEqual(['Ann', 'number 2'])
  const changed = { 'tit-for-tat.ts': '// better' }
  const games = played.length
  await room.send({ files: changed, plays: true })
  await window.until((state?: ArenaState) => state!.version > games && !state!.isPlaying, arenaEntry(lab))
  expect(played.at(-1)![0]!.files).toEqual(changed)
  expect(await (await room.table()).json()).toEqual({ game: played.length })
})

test("code shared only for the projector isn't added to the arena, and submissions for a lab without an arena are rejected", async () => {
  const room = await arenaRoom(async () => '{}')
  await room.send({ files: file })
  const window = await room.window()
  expect(window.state.has(arenaEntry(lab))).toBe(false)
  const refused = await room.send({ lab: '04-partitions', files: { 'registers.ts': '' }, plays: true })
  expect(refused.status).toBe(409)
  expect(await refused.text()).toBe("Lab 04-partitions doesn't have an arena.")
})

test("rejects an entry that doesn't compile", async () => {
  const room = await arenaRoom(async () => '{}')
  const refused = await room.send({ files: { 'tit-for-tat.ts': '{' }, plays: true })
  expect(refused.status).toBe(409)
  expect(await refused.text()).toContain("Your file doesn't compile: Unexpected end")
})

test('starts the arena on the first request for standings, and keeps the last standings if a run fails', async () => {
  let games = 0
  const room = await arenaRoom(async () => {
    if (++games > 2) throw new Error('no memory')
    return '{"game":1}'
  })
  const window = await room.window()
  expect((await room.table()).status).toBe(204)
  await window.until((state?: ArenaState) => state?.version === 2 && !state.isPlaying, arenaEntry(lab))
  await room.send({ files: file, plays: true })
  await window.until((state?: ArenaState) => state?.problem === 'no memory' && !state.isPlaying, arenaEntry(lab))
  expect(await (await room.table()).text()).toBe('{"game":1}')
})

test('saves the standings without their replays, and updates them when the presenter removes a name', async () => {
  const store = new Store()
  const score = { label: 'pieces', unit: '', better: 'more' }
  const standingsOf = (name: string) => ({
    seeds: [1],
    tables: [{ title: 'Peers', score, rows: [{ name, isSample: false, places: [1, 1], score: 3 }] }],
  })
  const room = await arenaRoom(
    async (_, [player]) => JSON.stringify({ ...standingsOf(player!.name), replays: [] }),
    store,
  )
  const presenter = await room.presenter()
  await room.send({ name: 'Rude', files: file, plays: true })
  await presenter.until((state?: ArenaState) => state?.version === 2, arenaEntry(lab))
  expect(store.table('standings').get(lab)).toEqual(standingsOf('Rude'))
  presenter.send(removedEntry, ['Rude'])
  await expect.poll(() => store.table('standings').get(lab)).toEqual(standingsOf('number 1'))
})

test('dismissed code leaves the arena, unless its author joined with other code', async () => {
  const room = await arenaRoom(async (_lab, players) => JSON.stringify(players.map(({ name }) => name)))
  const presenter = await room.presenter()
  for (const name of ['Ann', 'Bo']) await room.send({ from: name, name, files: file, plays: true })
  await room.send({ from: 'Ann', files: file })
  await room.send({ from: 'Bo', files: { 'tit-for-tat.ts': '// an experiment' } })
  const [{ sentCode }] = await presenter.until((all) => all[0]?.sentCode.length === 2, labBoardsEntry)
  for (const { id } of sentCode) {
    const body = JSON.stringify({ action: 'dismiss-code', id })
    await fetch(room.url + labBoardPath, { method: 'POST', body, headers: { cookie: room.presenterCookie } })
  }
  await presenter.until((state?: ArenaState) => state?.players === 1 && !state.isPlaying, arenaEntry(lab))
  expect(await (await room.table()).json()).toEqual(['Bo'])
})

test('closing the server stops the match in progress and starts no other', async () => {
  const matches: Promise<unknown>[] = []
  const room = await arenaRoom(async (_lab, _players, _seeds, { signal }) => {
    matches.push(once(signal, 'abort'))
    await matches.at(-1)
    throw new Error('stopped')
  })
  await room.table()
  await room.close()
  expect(await Promise.all(matches)).toHaveLength(1)
})
