/** The parts of a browser that the slides use, for one test. Each helper undoes its changes when the test ends. */
import { setImmediate } from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'
import { createRenderer, nextTick } from 'vue'
import type * as RoomState from '../../../slides/theme/stage-client/room-state.ts'
import type { Change, News } from '../../../stage/messages.ts'
import { load } from './load.ts'

let hasStubs = false

/** They stay until everything that began after the first call has ended. */
export function stubGlobals(globals: { readonly [name: string]: unknown }): void {
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  if (hasStubs) return
  hasStubs = true
  onTestFinished(() => {
    vi.unstubAllGlobals()
    hasStubs = false
  })
}

/** From now on, time passes only by {@link pass}. */
export function stopTime(): void {
  if (vi.isFakeTimers()) return
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
}

/** What components have thrown. If Vue throws it itself, its queue may stay blocked for all later tests. */
const thrown: unknown[] = []

function rethrow(): void {
  if (thrown.length > 0) throw thrown.splice(0)[0]
}

/** Lets watchers and promises do all that they can do without waiting. */
export async function settle(): Promise<void> {
  await nextTick()
  await setImmediate()
  rethrow()
}

export async function pass(millis: number): Promise<void> {
  await settle()
  vi.advanceTimersByTime(millis)
  await settle()
}

/** How a promise has ended so far; empty while it waits. A test that reads this never hangs. */
export function outcomeOf<Value>(promise: Promise<Value>): { value?: Value; error?: Error } {
  const outcome: { value?: Value; error?: Error } = {}
  promise.then(
    (value) => (outcome.value = value),
    (error: Error) => (outcome.error = error),
  )
  return outcome
}

/** Calls a composable as a component does. `leave` removes that component. */
export function mount<Value>(setup: () => Value): { readonly used: Value; readonly leave: () => void } {
  const nothing = (): null => null
  const host = {
    createComment: () => ({}),
    insert: nothing,
    remove: nothing,
    parentNode: nothing,
    nextSibling: nothing,
  }
  let used: Value | undefined
  const app = createRenderer(host as never).createApp({
    setup() {
      used = setup()
      return nothing
    },
  })
  app.config.errorHandler = (error) => void thrown.push(error)
  app.mount({})
  let isMounted = true
  const unmount = (): void => {
    if (isMounted) app.unmount()
    isMounted = false
  }
  onTestFinished(() => {
    try {
      unmount()
    } catch {
      // Tests of the end call `leave`. An error here would keep the globals from being restored.
    }
    thrown.length = 0
  })
  const leave = (): void => {
    unmount()
    rethrow()
  }
  rethrow()
  return { used: used!, leave }
}

/** An event target that takes plain objects as events. */
export class Listeners {
  all: { readonly type: string; readonly listener: (event: object) => void; readonly captures: boolean }[] = []

  readonly addEventListener = (type: string, listener: (event: object) => void, captures = false): void =>
    void this.all.push({ type, listener, captures })

  readonly removeEventListener = (type: string, listener: unknown, captures = false): void => {
    this.all = this.all.filter((each) => each.type !== type || each.listener !== listener || each.captures !== captures)
  }

  /** @param isStopped an element stops the event, so it reaches only listeners that capture */
  fire(type: string, event: object = {}, isStopped = false): void {
    for (const each of this.all)
      if (each.type === type && (each.captures || !isStopped)) each.listener({ type, ...event })
  }
}

export function stubWindow(): Listeners {
  const window = new Listeners()
  stubGlobals({ addEventListener: window.addEventListener, removeEventListener: window.removeEventListener })
  return window
}

/** A media query whose answer the test changes. */
export function stubMedia(matches: boolean) {
  const query = Object.assign(new Listeners(), { matches })
  stubGlobals({ matchMedia: () => query })
  const change = (now: boolean): void => {
    query.matches = now
    query.fire('change')
  }
  return { query, change }
}

/** A window in a room, where the test is the server. `state` is the stand-in for `room-state.ts`. */
export async function joinRoom(leads = true) {
  stopTime()
  const state = await load<typeof RoomState>('theme/stage-client/room-state.ts')
  const said: Change[] = []
  let hear: (news: News) => void = () => undefined
  void state.joinRoom((hears) => {
    hear = hears
    return (change) => void said.push(change)
  })
  hear({ entries: [], welcome: { leads, hasOldKey: false, room: 'a' } })
  return {
    state,
    room: state.room,
    /** What the window has said since the last call. */
    takeSaid: async (): Promise<Change[]> => {
      await settle()
      return said.splice(0)
    },
    /** The server, or a different window, says it. */
    tell: async (name: string, value: unknown): Promise<void> => {
      hear({ entries: [[name, value]] })
      await settle()
    },
  }
}

/** A worker that keeps what it is asked, and answers when the test wants it. */
export class FakeWorker {
  readonly asked: { readonly [name: string]: unknown }[] = []
  isEnded = false
  onmessage: ((event: object) => void) | null = null
  onerror: ((event: object) => void) | null = null

  postMessage(request: { readonly [name: string]: unknown }): void {
    this.asked.push(request)
  }

  terminate(): void {
    this.isEnded = true
  }

  async say(data: object): Promise<void> {
    this.onmessage!({ data })
    await settle()
  }

  /** To its last request. */
  answer(data: object): Promise<void> {
    return this.say({ id: this.asked.at(-1)!['id'], ...data })
  }

  async fail(message: string): Promise<void> {
    this.onerror!({ message, preventDefault: () => undefined })
    await settle()
  }
}
