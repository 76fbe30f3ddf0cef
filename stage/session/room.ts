import type { IncomingMessage, Server } from 'node:http'
import type { Duplex } from 'node:stream'
import * as v from 'valibot'
import { WebSocketServer, type WebSocket } from 'ws'
import { contain } from '../../shared/contain.ts'
import { hasPresenterCookie } from '../http/presenter-token.ts'
import { isSameOrigin, refuseUpgrade } from '../http/same-origin.ts'
import {
  heartbeatIntervalMs,
  isPresenterOnly,
  isEphemeral,
  roomPath,
  type EntryChange,
  type EntryName,
  type Entry,
  type ServerMessage,
} from '../protocol/messages.ts'
import { Store } from './store.ts'
import { isValidEntry } from '../protocol/valid-entry.ts'

export { isSameOrigin, refuseUpgrade } from '../http/same-origin.ts'

/**
 * This payload limit only bounds memory use. A smaller entry can still be too large, but validation rejects it and
 * responds to the sender.
 */
const maxPresenterPayloadBytes = 64_000_000
/** Audience windows have no reason to send messages. */
const maxAudiencePayloadBytes = 1000
/** Enough for every slide, demo, and prediction in the course, plus a full day of pen strokes. */
const maxEntries = 20_000
/** A window that misses this many pings in a row is disconnected. The usual cause is a phone that went to sleep. */
const maxMissedPings = 30
/**
 * A window with this much unsent data has stopped reading, so we disconnect it. The window reconnects when its device
 * wakes up.
 */
const maxBufferedBytes = 8_000_000

const changeSchema = v.object({
  entry: v.pipe(v.array(v.unknown()), v.length(2), v.strictTuple([v.string(), v.unknown()])),
  goesOn: v.exactOptional(v.boolean()),
})

/**
 * Holds the shared session state, such as the current slide, demo playback, and vote counts. Each entry is
 * last-write-wins in server arrival order, and changes are broadcast to every window. A new connection gets a snapshot,
 * so a window that joins late, wakes up, or reloads catches up immediately.
 */
export class Room {
  readonly #store: Store
  /** Entries that windows have set and that survive a restart. */
  readonly #saved: Map<string, unknown>
  /** Entries that last only as long as the window or server process that set them. */
  readonly #ephemeral = new Map<string, unknown>()
  /** The names of entries that the server owns and that browser windows can't change. */
  readonly #serverOwned = new Set<string>()
  /** For each entry, the window that last changed it. The record is removed when that window disconnects. */
  readonly #lastWriters = new Map<string, WebSocket>()
  readonly #presenterSockets = new WebSocketServer({ noServer: true, maxPayload: maxPresenterPayloadBytes })
  readonly #audienceSockets = new WebSocketServer({ noServer: true, maxPayload: maxAudiencePayloadBytes })
  readonly #isPresenter: (request: IncomingMessage) => boolean
  readonly #watchers: (readonly [name: string, onSaid: (value: unknown) => void])[] = []
  /** The number of consecutive pings that each window has missed. */
  readonly #missedPings = new WeakMap<WebSocket, number>()
  readonly #connectListeners: ((request: IncomingMessage) => () => void)[] = []

  /**
   * @param isPresenter decides whether a connecting window may change entries
   * @param store the state saved before a restart (default: a new in-memory session)
   */
  constructor(isPresenter: (request: IncomingMessage) => boolean, store = new Store()) {
    this.#isPresenter = isPresenter
    this.#store = store
    this.#saved = store.table('entries')
    for (const [name, value] of this.#saved)
      if (needsPause(value)) this.#saved.set(name, { ...value, isPlaying: false })
  }

  /**
   * Handles WebSocket upgrades at {@link roomPath} and ignores all others. Returns a function that detaches from the
   * server and closes every connection.
   *
   * @param publicOrigin see {@link isSameOrigin}
   */
  open(server: Server, publicOrigin?: string): () => void {
    const onUpgrade = contain(
      'accept a connection',
      (request: IncomingMessage, socket: Duplex, head: Buffer) => {
        // Node removes its own error listener from every socket that requests a WebSocket upgrade, regardless of the
        // path.
        socket.on('error', () => socket.destroy())
        if (request.url !== roomPath) return
        // Without this check, a page on another site could connect using the presenter's cookie.
        if (!isSameOrigin(request, publicOrigin)) return refuseUpgrade(socket)
        const windows = this.#isPresenter(request) ? this.#presenterSockets : this.#audienceSockets
        windows.handleUpgrade(request, socket, head, (window) => this.#onConnection(window, request))
      },
      (_error, _request, socket) => socket.destroy(),
    )
    server.on('upgrade', onUpgrade)
    const heartbeatTimer = setInterval(
      contain('send a heartbeat', () => this.#sendHeartbeat()),
      heartbeatIntervalMs,
    )
    return () => {
      server.off('upgrade', onUpgrade)
      clearInterval(heartbeatTimer)
      for (const window of this.#windows()) window.terminate()
    }
  }

  /** True while at least one presenter window is connected. */
  get hasPresenter(): boolean {
    return this.#presenterSockets.clients.size > 0
  }

  /** Returns an entry's current value, or undefined if it isn't set. */
  get<Value>(name: EntryName<Value>): Value | undefined {
    return (this.#saved.get(name) ?? this.#ephemeral.get(name)) as Value | undefined
  }

  /** Subscribes to changes to an entry. A name that ends with a space matches every entry with that prefix. */
  watch<Value>(name: EntryName<Value>, onChange: (value: Value | null) => void): void {
    this.#watchers.push([name, onChange as (value: unknown) => void])
  }

  /** @param listener called for each new connection, and returns a callback to run when that connection closes */
  onConnect(listener: (request: IncomingMessage) => () => void): void {
    this.#connectListeners.push(listener)
  }

  /**
   * Sets an entry that the server owns. Unchanged values are skipped, because each update goes to hundreds of phones.
   */
  publishEntry<Value>(name: EntryName<Value>, value: NoInfer<Value> | null): void {
    this.#serverOwned.add(name)
    // A window may already have set an entry with this name, and that value would hide the server's value.
    this.#saved.delete(name)
    if (JSON.stringify(value) !== JSON.stringify(this.get(name) ?? null)) this.#set([name, value])
  }

  /** Changes an entry on the presenter's behalf. Unlike {@link publishEntry}, this leaves it for windows to change. */
  changeEntry<Value>(name: EntryName<Value>, value: NoInfer<Value> | null): void {
    this.#set([name, value])
  }

  /** Moves a value that a window has set to another name, if there is one. */
  renameEntry<Value>(from: EntryName<Value>, to: EntryName<Value>): void {
    const value = this.get(from)
    if (value === undefined) return
    this.#set([to, value])
    this.#set([from, null])
  }

  *#windows(): Iterable<WebSocket> {
    yield* this.#presenterSockets.clients
    yield* this.#audienceSockets.clients
  }

  #sendHeartbeat(): void {
    this.#broadcast({ entries: [] })
    for (const window of this.#windows()) {
      const missed = this.#missedPings.get(window) ?? 0
      this.#missedPings.set(window, missed + 1)
      if (missed >= maxMissedPings) window.terminate()
      else window.ping()
    }
  }

  #onConnection(window: WebSocket, request: IncomingMessage): void {
    window.on('error', () => window.terminate())
    const leads = this.#presenterSockets.clients.has(window)
    const entries = [...this.#saved, ...this.#ephemeral].filter(([name]) => leads || !isPresenterOnly(name))
    const message: ServerMessage = {
      entries,
      welcome: { leads, hasOldKey: !leads && hasPresenterCookie(request), room: this.#store.header.id },
    }
    window.send(JSON.stringify(message))
    window.on('pong', () => this.#missedPings.set(window, 0))
    for (const listener of this.#connectListeners) window.on('close', contain('close a connection', listener(request)))
    if (!leads) return
    window.on(
      'message',
      contain('handle a message', (data) => this.#handleMessage(window, (data as Buffer).toString())),
    )
    window.on(
      'close',
      contain('close a connection', () => this.#onPresenterClose(window)),
    )
  }

  #handleMessage(window: WebSocket, text: string): void {
    const change = v.parse(changeSchema, JSON.parse(text))
    const [name] = change.entry
    let isAccepted = false
    try {
      if (!this.#shouldAccept(window, change)) return
      this.#set(change.entry, window)
      this.#lastWriters.set(name, window)
      isAccepted = true
    } finally {
      // The window ignores updates to this entry until it gets an acknowledgment, so we must also acknowledge a failed
      // change.
      const entries: Entry[] = isAccepted ? [] : [[name, this.get(name) ?? null]]
      window.send(JSON.stringify({ entries, answers: name } satisfies ServerMessage))
    }
  }

  #shouldAccept(window: WebSocket, { entry, goesOn }: EntryChange): boolean {
    const [name] = entry
    if (this.#serverOwned.has(name) || !isValidEntry(entry)) return false
    if (this.#saved.size >= maxEntries && !this.#saved.has(name)) return false
    return goesOn !== true || this.#lastWriters.get(name) === window
  }

  /**
   * Deletes the window's ephemeral entries, and pauses the demos that it was playing so that all screens stop together.
   */
  #onPresenterClose(window: WebSocket): void {
    for (const [name, writer] of this.#lastWriters) {
      if (writer !== window) continue
      this.#lastWriters.delete(name)
      const value = this.get(name)
      if (isEphemeral(name)) this.#set([name, null])
      else if (needsPause(value)) this.#set([name, { ...value, isPlaying: false }])
    }
  }

  /** If this throws, the entry is restored to its previous value and the new value isn't broadcast. */
  #set(entry: Entry, from?: WebSocket): void {
    const [name] = entry
    const previous = this.get(name) ?? null
    try {
      this.#apply(entry)
      this.#broadcast({ entries: [entry] }, from)
    } catch (error) {
      this.#apply([name, previous])
      throw error
    }
  }

  #apply([name, value]: Entry): void {
    const entries = this.#serverOwned.has(name) || isEphemeral(name) ? this.#ephemeral : this.#saved
    if (value === null) entries.delete(name)
    else entries.set(name, value)
    for (const [watched, onChange] of this.#watchers)
      if (watched === name || (watched.endsWith(' ') && name.startsWith(watched))) onChange(value)
  }

  #broadcast(message: ServerMessage, except?: WebSocket): void {
    const text = JSON.stringify(message)
    const isPrivate = message.entries.some(([name]) => isPresenterOnly(name))
    for (const window of isPrivate ? this.#presenterSockets.clients : this.#windows()) {
      if (window === except || window.readyState !== window.OPEN) continue
      if (window.bufferedAmount > maxBufferedBytes) window.terminate()
      else window.send(text)
    }
  }
}

/** A beat isn't paused, because the next presenter window to show it plays it to its end. */
const needsPause = (value: unknown): value is { readonly isPlaying: true } =>
  typeof value === 'object' && value !== null && 'isPlaying' in value && value.isPlaying === true && !('beat' in value)
