import { once } from 'node:events'
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { startNetwork } from '../../../network/host/hosted-network.ts'
import { decodeMessage, encodeMessage } from '../../../network/wire/codec.ts'
import { networkChainEntry, networkFaultsEntry, networkFeedPath } from '../../../stage/protocol/network-messages.ts'
import { networkPath } from '../../../network/wire/link.ts'
import { Store } from '../../../stage/session/store.ts'
import { joinFrame } from '../../cli/support/network.ts'
import { openRoom, type RoomOptions } from '../support/room.ts'
import { createTempDir } from '../../support/temp-dir.ts'

async function openNetwork(options: RoomOptions = {}) {
  const room = await openRoom({ network: async () => startNetwork, ...options })
  const connect = (headers = {}) => new WebSocket(room.url + networkPath, { headers })
  const faults = async () => (await (await fetch(room.url + networkFeedPath)).json()).faults
  return { ...room, connect, faults }
}

const nextFrame = async (socket: WebSocket) => decodeMessage((await once(socket, 'message'))[0])
const setFaults = (value: unknown) => JSON.stringify({ entry: [networkFaultsEntry, value] })

test('applies only valid faults, and only from the presenter', async () => {
  const room = await openNetwork()
  onTestFinished(room.close)
  const presenter = await room.presenter()
  await (await room.window()).sendRaw(setFaults({ isPartitioned: true }))
  await presenter.sendRaw(setFaults({ isPartitioned: 'yes' }))
  expect(await room.faults()).toEqual({})
  await presenter.sendRaw(setFaults({ isPartitioned: true }))
  expect(await room.faults()).toEqual({ isPartitioned: true })
})

test("keeps the faults, the genesis block, and a node's address when the server restarts", async () => {
  const file = join(createTempDir(), 'session.jsonl')
  const runServer = async (faults?: object) => {
    const room = await openNetwork({ store: () => new Store(file) })
    if (faults !== undefined) await (await room.presenter()).sendRaw(setFaults(faults))
    const socket = room.connect()
    socket.send(encodeMessage(joinFrame((await nextFrame(socket)).nonce, 'Ada')))
    const { address, genesis } = await nextFrame(socket)
    return { address, validators: genesis.validators, faults: await room.faults().finally(room.close) }
  }
  const before = await runServer({ isBootnodeDown: true })
  expect(await runServer()).toEqual(before)
})

test('explains why it drops a node that sends a text message', async () => {
  const room = await openNetwork()
  onTestFinished(room.close)
  const socket = room.connect()
  await nextFrame(socket)
  socket.send('{}')
  expect(await nextFrame(socket)).toMatchObject({ reason: 'malformed', detail: expect.stringContaining('binary') })
})

test('refuses a connection from a page with another origin', async () => {
  const room = await openNetwork()
  onTestFinished(room.close)
  await expect(nextFrame(room.connect({ origin: 'null' }))).rejects.toThrow('403')
})

test('explains a damaged registry once, and starts as soon as the presenter has moved it away', async () => {
  const file = join(createTempDir(), 'session.jsonl')
  mkdirSync(`${file}.network`)
  writeFileSync(join(`${file}.network`, 'registry.log'), 'damaged\n')
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => printed.mockRestore())
  const room = await openNetwork({ store: () => new Store(file) })
  onTestFinished(room.close)
  for (let i = 0; i < 2; i++) expect((await fetch(room.url + networkFeedPath)).status).toBe(409)
  expect(printed).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('registry.log: line 1 is damaged'))
  renameSync(`${file}.network`, `${file}.old`)
  expect(await room.faults()).toEqual({})
})

test('answers 1,000 pings in a minute, and drops the node for one more', async () => {
  const room = await openNetwork()
  onTestFinished(room.close)
  const socket = room.connect()
  const { nonce } = await nextFrame(socket)
  for (let i = 0; i < 1000; i++) socket.ping()
  socket.send(encodeMessage(joinFrame(nonce, 'Ada')))
  expect((await nextFrame(socket)).type).toBe('welcome')
  const frames = []
  socket.on('message', (bytes) => frames.push(decodeMessage(bytes))).ping()
  await once(socket, 'close')
  expect(frames.at(-1)).toMatchObject({ reason: 'flooding' })
})

test("only the presenter can start a fresh chain, which keeps a node's address and clears the result", async () => {
  const store = new Store(join(createTempDir(), 'session.jsonl'))
  const recoveries = store.table('recoveries').set('1', { address: 1, name: 'Bo', isBot: false, attack: 3 })
  const room = await openNetwork({ store: () => store })
  onTestFinished(room.close)
  const joinAfterRequestFrom = async (window) => {
    await window.sendRaw(JSON.stringify({ entry: [networkChainEntry, 1] }))
    const socket = room.connect()
    socket.send(encodeMessage(joinFrame((await nextFrame(socket)).nonce, 'Ada')))
    return await nextFrame(socket)
  }
  const before = await joinAfterRequestFrom(await room.window())
  expect(recoveries.size).toBe(1)
  const after = await joinAfterRequestFrom(await room.presenter())
  expect(after.genesis).not.toEqual(before.genesis)
  expect(after.address).toBe(before.address)
  expect(recoveries.size).toBe(0)
})
