/** Tests a window's copy of the session state, including reconnects and new sessions. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { EntryChange, ServerMessage, Welcome } from '../../../stage/protocol/messages.ts'

interface RoomState {
  readonly room: {
    readonly leads: { readonly value: boolean }
    readonly hasLostLead: { readonly value: boolean }
    get(name: string): unknown
    say(name: string, value: unknown, goesOn?: boolean): void
    save(name: string, value: unknown): void
  }
  joinRoom(connect: (hear: (message: ServerMessage) => void) => (change: EntryChange) => void): Promise<void>
}

let windows = 0

/** Imports a fresh copy of the module for each window. */
async function open() {
  const file = new URL(`../../../ui/room/room-state.ts?window=${windows++}`, import.meta.url).href
  const { room, joinRoom } = (await import(file)) as RoomState
  const sent: EntryChange[] = []
  let hear: (message: ServerMessage) => void = () => undefined
  const join = () =>
    joinRoom((listener) => {
      hear = listener
      return (change) => void sent.push(change)
    })
  const welcome = (entries: ServerMessage['entries'], more: Partial<Welcome> = {}) =>
    hear({ entries, welcome: { leads: true, hasOldKey: false, room: 'a', ...more } })
  const acknowledge = (name: string) => hear({ entries: [], answers: name })
  return { room, sent, join, welcome, acknowledge, hear: (...entries: ServerMessage['entries']) => hear({ entries }) }
}

const reload = vi.fn<() => void>()
const replaceState = vi.fn<(state: null, title: string, address: string) => void>()

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  vi.stubGlobal('history', { replaceState })
  vi.stubGlobal('location', { hash: '#/presenter/12?clicks=3', href: 'http://room/', reload })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.clearAllMocks()
})

test('a window can change the shared state before it joins a session, but needs presenter access to do so after joining', async () => {
  const { room, sent, join, welcome, hear } = await open()
  room.say('place', 1)
  expect(room.get('place')).toBe(1)
  expect(room.leads.value).toBe(true)
  void join()
  room.say('place', 2)
  expect(room.get('place')).toBe(1)
  expect(sent).toEqual([])
  welcome([['place', 3]])
  room.say('place', 4)
  room.say('demo', 5, true)
  room.say('place', null)
  hear(['demo', 6], ['other', 7])
  hear(['other', null])
  expect(['place', 'demo', 'other'].map(room.get)).toEqual([undefined, 6, undefined])
  expect(sent).toEqual([
    { entry: ['place', 4], goesOn: false },
    { entry: ['demo', 5], goesOn: true },
    { entry: ['place', null], goesOn: false },
  ])
})

test("a window that reconnects replaces its state with the server's, and detects if it has lost presenter access", async () => {
  const { room, join, welcome } = await open()
  void join()
  welcome([['demo', 1]])
  welcome([['place', 2]], { leads: false, hasOldKey: true })
  expect(room.get('demo')).toBeUndefined()
  expect(room.get('place')).toBe(2)
  expect(room.leads.value).toBe(false)
  expect(room.hasLostLead.value).toBe(true)
  expect(reload).not.toHaveBeenCalled()
})

test('when a new session starts, the window reloads at the first slide and stays in the same view', async () => {
  const { join, welcome } = await open()
  void join()
  welcome([])
  welcome([], { room: 'b' })
  expect(replaceState.mock.lastCall?.[2]).toBe('#/presenter/1')
  expect(reload).toHaveBeenCalledOnce()
})

test.each([
  ['none of it', 5, {}, [1, 12], 12],
  ['its first digit', 1, {}, [12], 12],
  ['all of it', 12, {}, [], 12],
  ['a count from another window', 7, {}, [], 7],
  ['revoked this window’s access', 5, { leads: false }, [], 5],
  ['started a new session', 5, { room: 'b' }, [], 12],
])('after an outage, resends only the missing input if the server has %s', async (_, held, more, resent, shown) => {
  const { room, sent, join, welcome } = await open()
  void join()
  welcome([['hands', 5]])
  for (const count of [1, 12]) room.save('hands', count)
  room.say('place', 2)
  sent.length = 0
  welcome([['hands', held]], more)
  expect(sent.map(({ entry }) => entry)).toEqual(resent.map((count) => ['hands', count]))
  expect(room.get('hands')).toBe(shown)
})

test('does not resend acknowledged input that another window has undone during an outage', async () => {
  const { room, join, welcome, acknowledge } = await open()
  void join()
  welcome([])
  room.save('hands', 12)
  acknowledge('hands')
  welcome([])
  expect(room.get('hands')).toBeUndefined()
})

test('joining resolves when the server responds, or after two seconds', async () => {
  const shown: string[] = []
  const quick = await open()
  const slow = await open()
  void quick.join().then(() => shown.push('quick'))
  void slow.join().then(() => shown.push('slow'))
  quick.welcome([])
  await vi.advanceTimersByTimeAsync(1999)
  expect(shown).toEqual(['quick'])
  await vi.advanceTimersByTimeAsync(1)
  expect(shown).toEqual(['quick', 'slow'])
})

/** A fake WebSocket, with the test acting as the server. */
class Socket {
  static readonly OPEN = 1
  static readonly CLOSED = 3
  static readonly all: Socket[] = []
  readyState = Socket.OPEN
  readonly sent: string[] = []
  readonly url: string
  onmessage: (event: { readonly data: string }) => void = () => undefined
  constructor(url: URL) {
    this.url = url.href
    Socket.all.push(this)
  }
  send = (text: string): void => void this.sent.push(text)
  close = (): void => void (this.readyState = Socket.CLOSED)
  tell = (message: ServerMessage): void => this.onmessage({ data: JSON.stringify(message) })
}

test('a window ignores stale server values until its own changes are acknowledged, and reconnects when the connection is lost', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'Date'] })
  const visibilityListeners: (() => void)[] = []
  vi.stubGlobal('WebSocket', Socket)
  vi.stubGlobal('fetch', async () => ({ ok: true }))
  vi.stubGlobal('location', { href: 'https://room/7' })
  vi.stubGlobal('document', {
    addEventListener: (_type: string, listener: () => void) => visibilityListeners.push(listener),
  })
  const file = new URL('../../../ui/room/connect-to-stage.ts', import.meta.url).href
  const { connectToStage } = (await import(file)) as {
    connectToStage(hear: (message: ServerMessage) => void): (change: EntryChange) => void
  }
  const received: ServerMessage['entries'][number][] = []
  const say = connectToStage(({ entries }) => received.push(...entries))
  const [first] = Socket.all as [Socket]
  expect(first.url).toBe('wss://room/room')
  for (const value of [1, 2]) say({ entry: ['place', value] })
  expect(first.sent).toEqual(['{"entry":["place",1]}', '{"entry":["place",2]}'])
  // The server processed another window's change before ours.
  const message: ServerMessage = { entries: [['place', 0]] }
  first.tell({
    entries: [
      ['place', 0],
      ['demo', 1],
    ],
  })
  first.tell({ ...message, answers: 'place' })
  expect(received).toEqual([['demo', 1]])
  first.tell({ ...message, answers: 'place' })
  expect(received).toEqual([
    ['demo', 1],
    ['place', 0],
  ])

  await vi.advanceTimersByTimeAsync(3000)
  expect(Socket.all).toHaveLength(1)
  await vi.advanceTimersByTimeAsync(250)
  const [, second] = Socket.all as [Socket, Socket]
  expect(first.readyState).toEqual(Socket.CLOSED)
  expect(Socket.all).toHaveLength(2)
  first.tell({ entries: [['old', 1]] })
  expect(received).toHaveLength(2)
  // A hidden window reconnects as soon as it's visible. Changes made while disconnected are dropped.
  second.close()
  say({ entry: ['place', 3] })
  vi.setSystemTime(Date.now() + 1000)
  visibilityListeners[0]!()
  await vi.advanceTimersByTimeAsync(0)
  expect(second.sent).toEqual([])
  expect(Socket.all).toHaveLength(3)
  Socket.all[2]!.tell(message)
  expect(received.at(-1)).toEqual(['place', 0])
  expect(received).toHaveLength(3)
})
