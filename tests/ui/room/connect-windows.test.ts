/** Tests syncing between the windows of one browser on a site without a server. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { EntryChange, ServerMessage } from '../../../stage/protocol/messages.ts'

/** Imported by URL, because the module needs DOM types that this test's compiler settings don't include. */
const file = new URL('../../../ui/room/connect-windows.ts', import.meta.url).href
const { connectWindows } = (await import(file)) as {
  connectWindows(listener: (news: ServerMessage) => void): (change: EntryChange) => void
}

/** A fake BroadcastChannel that delivers messages synchronously. */
class Channel {
  static readonly all: Channel[] = []
  #listener: (event: object) => void = () => undefined
  constructor() {
    Channel.all.push(this)
  }
  addEventListener(_type: string, listener: (event: object) => void): void {
    this.#listener = listener
  }
  postMessage(data: unknown): void {
    for (const other of Channel.all) if (other !== this) other.#listener({ data: structuredClone(data) })
  }
}

const stored = new Map<string, string>()
const storage = { getItem: (name: string) => stored.get(name) ?? null, setItem: stored.set.bind(stored) }

beforeEach(() => {
  stored.clear()
  Channel.all.length = 0
  vi.stubGlobal('BroadcastChannel', Channel)
  vi.stubGlobal('sessionStorage', storage)
})
afterEach(() => vi.unstubAllGlobals())

async function open() {
  const known = new Map<string, unknown>()
  const change = connectWindows(({ entries }) => entries.forEach(([name, value]) => known.set(name, value)))
  await Promise.resolve()
  const say = (name: string, value: unknown, goesOn = false): void => change({ entry: [name, value], goesOn })
  return { known: () => Object.fromEntries(known), say }
}

test('a window that opens later receives the current state and subsequent changes', async () => {
  const first = await open()
  first.say('place', 3)
  first.say('demo', { playhead: 7 })
  stored.clear() // A new tab has its own session storage.
  const second = await open()
  expect(second.known()).toEqual({ place: 3, demo: { playhead: 7 } })
  second.say('place', 4)
  expect(first.known()).toEqual({ place: 4 })
})

test("a window's follow-up update to a shared state key is ignored once another window has written to that key", async () => {
  const first = await open()
  const second = await open()
  const other = await open()
  first.say('demo', 1)
  first.say('demo', 2, true)
  expect(other.known()).toEqual({ demo: 2 })
  second.say('demo', 3)
  first.say('demo', 4, true)
  expect(other.known()).toEqual({ demo: 3 })
  first.say('demo', 5)
  expect(other.known()).toEqual({ demo: 5 })
})

test("every window has the presenter role, and sending the state to a new window doesn't affect the other windows", async () => {
  const first = await open()
  const second = await open()
  first.say('demo', 1)
  const listener = vi.fn<(news: ServerMessage) => void>()
  connectWindows(listener)
  await Promise.resolve()
  first.say('demo', 2, true)
  expect(second.known()).toEqual({ demo: 2 })
  expect(listener.mock.calls.slice(-2).flat()).toMatchObject([
    { welcome: { leads: true, hasOldKey: false } },
    { entries: [['demo', 2]] },
  ])
})

test('restores the state after a reload, and still syncs if storage is blocked', async () => {
  const before = await open()
  before.say('place', 3)
  Channel.all.length = 0
  expect((await open()).known()).toEqual({ place: 3 })
  const throwSecurityError = (): never => {
    throw new Error('SecurityError')
  }
  vi.stubGlobal('sessionStorage', { getItem: throwSecurityError, setItem: throwSecurityError })
  Channel.all.length = 0
  const alone = await open()
  const other = await open()
  alone.say('place', 5)
  expect(alone.known()).toEqual({})
  expect(other.known()).toEqual({ place: 5 })
})
