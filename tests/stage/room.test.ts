/** Windows of the slides that come, go on and go. */
import { mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { addressEntry, beatMillis, countdownEntry, demoEntry, newRoomPath, ownPath } from '../../stage/messages.ts'
import { Store } from '../../stage/store.ts'
import { openRoom } from './support/room.ts'

const demo = { specs: [{ scenario: 'gossip', seed: 7 }], playhead: 40, isPlaying: true, speed: 1 }
const countdown = { question: 'fanout', left: 9 }

test('a window moves on what it began, and when it closes, its demo stands still and its countdown ends', async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  const [first, second, other] = [await room.leader(), await room.leader(), await room.window()]
  first.say(demoEntry(3), demo)
  first.say(countdownEntry, countdown)
  second.say(demoEntry(4), demo)
  await other.until((said) => said !== undefined, demoEntry(4))
  second.say(demoEntry(3), { ...demo, playhead: 50 }, true)
  second.say('said', true)
  await other.until((said) => said === true, 'said')
  expect(other.known.get(demoEntry(3))).toEqual(demo)
  first.say(demoEntry(3), { ...demo, playhead: 60 }, true)
  await other.until(({ playhead }) => playhead === 60, demoEntry(3))
  expect(other.known.get(countdownEntry)).toEqual(countdown)
  await first.leave()
  await other.until(({ isPlaying }) => !isPlaying, demoEntry(3))
  await other.until((said) => said === undefined, countdownEntry)
  expect(other.known.get(demoEntry(3))).toEqual({ ...demo, playhead: 60, isPlaying: false })
  expect(other.known.get(demoEntry(4))).toEqual(demo)
})

test('a window that answers stays connected all day, and one that sleeps does not', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  onTestFinished(room.close)
  const [window, asleep] = [await room.window(), await room.window({}, { autoPong: false })]
  for (let beat = 0; beat < 50; beat++) {
    vi.advanceTimersByTime(beatMillis)
    await fetch(room.url + ownPath)
  }
  expect(window.isOpen()).toBe(true)
  await expect.poll(() => asleep.isOpen()).toBe(false)
})

test('a laptop that joins a different network tells the room its address there, or that it has none', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  let host: string | undefined = '10.0.0.7'
  const room = await openRoom({ shared: { key: 'key', host: () => host } })
  onTestFinished(room.close)
  const window = await room.window()
  const port = new URL(room.url).port
  for (host of ['10.0.0.7', '192.168.1.5', undefined, '10.0.0.8']) {
    vi.advanceTimersByTime(2000)
    await window.until((said) => said === (host && `http://${host}:${port}/`), addressEntry)
    expect((await fetch(`${room.url}/room.svg`)).status).toBe(host === undefined ? 404 : 200)
  }
})

test('a room that is full of entries takes no new name, and changes those it has', async () => {
  const store = new Store()
  const entries = store.table('entries')
  for (let i = 0; i < 20_000; i++) entries.set(`stroke ${i}`, '')
  const room = await openRoom({ store: () => store })
  onTestFinished(room.close)
  const [leader, other] = [await room.leader(), await room.window()]
  leader.say('one more', 1)
  leader.say('stroke 7', '<path/>')
  await other.until((stroke) => stroke === '<path/>', 'stroke 7')
  expect(other.known.has('one more')).toBe(false)
})

test('the key of a leader is kept for another day while somebody leads, and not before', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  onTestFinished(room.close)
  const file = join(room.folder, '.peerlab', 'leader-key')
  mkdirSync(join(room.folder, '.peerlab'))
  writeFileSync(file, 'key')
  utimesSync(file, 1000, 1000)
  const isKept = (): boolean => {
    vi.advanceTimersByTime(600_000)
    return statSync(file).mtimeMs > 1_000_000
  }
  await room.window()
  expect(isKept()).toBe(false)
  await room.leader()
  expect(isKept()).toBe(true)
})

test('a room that has ended does nothing any more, whether another one follows it or not', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const room = await openRoom()
  const running = vi.getTimerCount()
  expect(running).toBeGreaterThan(0)
  await fetch(room.url + newRoomPath, { method: 'POST', headers: { cookie: room.leaderCookie } })
  expect(vi.getTimerCount()).toBe(running)
  await room.close()
  expect(vi.getTimerCount()).toBe(0)
})
