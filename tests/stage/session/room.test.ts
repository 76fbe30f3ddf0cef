/** Tests the session's state as windows connect, send updates, and disconnect. */
import { mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  addressEntry,
  heartbeatIntervalMs,
  demoEntry,
  newRoomPath,
  participantPath,
} from '../../../stage/protocol/messages.ts'
import { Store } from '../../../stage/session/store.ts'
import { openRoom } from '../support/room.ts'

const demo = { specs: [{ scenario: 'gossip', seed: 7 }], playhead: 40, isPlaying: true, speed: 1 }

test('only the controlling window can advance a demo, and closing that window pauses the demo and deletes its ephemeral entries', async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  const first = await room.presenter()
  const second = await room.presenter()
  const other = await room.window()
  first.send(demoEntry(3), demo)
  first.send('cursor', true)
  second.send(demoEntry(4), demo)
  await other.until((value) => value !== undefined, demoEntry(4))
  second.send(demoEntry(3), { ...demo, playhead: 50 }, true)
  second.send('barrier', true)
  await other.until((value) => value === true, 'barrier')
  expect(other.state.get(demoEntry(3))).toEqual(demo)
  first.send(demoEntry(3), { ...demo, playhead: 60 }, true)
  await other.until(({ playhead }) => playhead === 60, demoEntry(3))
  expect(other.state.get('cursor')).toBe(true)
  await first.leave()
  await other.until(({ isPlaying }) => !isPlaying, demoEntry(3))
  await other.until((value) => value === undefined, 'cursor')
  expect(other.state.get(demoEntry(3))).toEqual({ ...demo, playhead: 60, isPlaying: false })
  expect(other.state.get(demoEntry(4))).toEqual(demo)
})

test("the server keeps a window's connection open as long as the window responds to pings, and closes the connection otherwise", async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  onTestFinished(room.close)
  const window = await room.window()
  const asleep = await room.window({}, { autoPong: false })
  for (let beat = 0; beat < 50; beat++) {
    vi.advanceTimersByTime(heartbeatIntervalMs)
    await fetch(room.url + participantPath)
  }
  expect(window.isOpen()).toBe(true)
  await expect.poll(() => asleep.isOpen()).toBe(false)
})

test('the server publishes its new URL when it switches networks, and clears the URL when it goes offline', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  let host: string | undefined = '10.0.0.7'
  const room = await openRoom({ shared: { key: 'key', host: () => host } })
  onTestFinished(room.close)
  const window = await room.window()
  const port = new URL(room.url).port
  for (host of ['10.0.0.7', '192.168.1.5', undefined, '10.0.0.8']) {
    vi.advanceTimersByTime(2000)
    await window.until((value) => value === (host && `http://${host}:${port}/`), addressEntry)
    expect((await fetch(`${room.url}/room.svg`)).status).toBe(host === undefined ? 404 : 200)
  }
})

test('once the session state has the maximum number of keys, new keys are rejected but existing keys can still be updated', async () => {
  const store = new Store()
  const entries = store.table('entries')
  for (let i = 0; i < 20_000; i++) entries.set(`stroke ${i}`, '')
  const room = await openRoom({ store: () => store })
  onTestFinished(room.close)
  const presenter = await room.presenter()
  const other = await room.window()
  presenter.send('one more', 1)
  presenter.send('stroke 7', '<path/>')
  await other.until((stroke) => stroke === '<path/>', 'stroke 7')
  expect(other.state.has('one more')).toBe(false)
})

test('renews the presenter token only while a presenter window is connected', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  onTestFinished(room.close)
  const file = join(room.folder, '.peerlab', 'leader-key')
  mkdirSync(join(room.folder, '.peerlab'))
  writeFileSync(file, 'key')
  utimesSync(file, 1000, 1000)
  const isRenewed = (): boolean => {
    vi.advanceTimersByTime(600_000)
    return statSync(file).mtimeMs > 1_000_000
  }
  await room.window()
  expect(isRenewed()).toBe(false)
  await room.presenter()
  expect(isRenewed()).toBe(true)
})

test("a session's timers are cleared when the session is replaced or the server closes", async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  const running = vi.getTimerCount()
  expect(running).toBeGreaterThan(0)
  await fetch(room.url + newRoomPath, { method: 'POST', headers: { cookie: room.presenterCookie } })
  expect(vi.getTimerCount()).toBe(running)
  await room.close()
  expect(vi.getTimerCount()).toBe(0)
})
