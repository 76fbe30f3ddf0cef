import type { IncomingMessage, Server } from 'node:http'
import type { Duplex } from 'node:stream'
import * as v from 'valibot'
import { WebSocketServer, type WebSocket } from 'ws'
import { contain } from './contain.ts'
import { hasSomeKey } from './leader-key.ts'
import { beatMillis, isForLeaders, isOfWindow, roomPath, type Change, type Entry, type News } from './messages.ts'
import { Store } from './store.ts'
import { isValidEntry } from './valid-entry.ts'

/** In bytes. What is too much for the room is refused with an answer, so this only guards the memory. */
const maxOfLeader = 64_000_000
/** In bytes. Nobody else has anything to say. */
const maxOfFollower = 1000
/** More names than a course has slides, demos and predictions, and strokes of a day. */
const maxEntries = 20_000
/** A window that answers none of so many beats has lost its connection, as a phone that sleeps. */
const maxSilentBeats = 30
/** In bytes: a window for which so much is waiting does not read any more. It comes back when it wakes up. */
const maxWaiting = 8_000_000

const changeShape = v.object({
  entry: v.pipe(v.array(v.unknown()), v.length(2), v.strictTuple([v.string(), v.unknown()])),
  goesOn: v.exactOptional(v.boolean()),
})

/**
 * Where the room is: slide, click, demos, hands. It holds what was said last under each name, in the order in which the
 * server heard it, and tells every window. So whoever comes late, wakes up or reloads is where all others are.
 */
export class Room {
  readonly #store: Store
  /** What windows say, and what holds on after them. */
  readonly #saved: Map<string, unknown>
  /** What holds only while somebody is there who says it: a window, or the server. */
  readonly #passing = new Map<string, unknown>()
  /** What the server itself says: no window changes that. */
  readonly #own = new Set<string>()
  /** The window that changed an entry last, while it is there. */
  readonly #authors = new Map<string, WebSocket>()
  readonly #leaders = new WebSocketServer({ noServer: true, maxPayload: maxOfLeader })
  readonly #followers = new WebSocketServer({ noServer: true, maxPayload: maxOfFollower })
  readonly #mayLead: (request: IncomingMessage) => boolean
  readonly #watchers: (readonly [name: string, onSaid: (value: unknown) => void])[] = []
  /** How many beats a window has not answered. */
  readonly #silentBeats = new WeakMap<WebSocket, number>()
  readonly #greeters: ((request: IncomingMessage) => () => void)[] = []

  /**
   * @param mayLead whether the window that asks to come in may change what holds
   * @param store what the room knew before the server was started again; default: a new room, in memory
   */
  constructor(mayLead: (request: IncomingMessage) => boolean, store = new Store()) {
    this.#mayLead = mayLead
    this.#store = store
    this.#saved = store.table('entries')
    for (const [name, value] of this.#saved) if (isPlaying(value)) this.#saved.set(name, { ...value, isPlaying: false })
  }

  /** Takes the windows' connections from a server, and leaves it all others. Returns what ends that, and all connections. */
  open(server: Server): () => void {
    const take = contain(
      'accept a connection',
      (request: IncomingMessage, socket: Duplex, head: Buffer) => {
        // Node removes its own error listener from every socket that asks for an upgrade, whatever the path.
        socket.on('error', () => socket.destroy())
        if (request.url !== roomPath) return
        // A page of another site could otherwise speak with the leader's cookie.
        if (!isOwnPage(request)) return refuseUpgrade(socket)
        const windows = this.#mayLead(request) ? this.#leaders : this.#followers
        windows.handleUpgrade(request, socket, head, (window) => this.#welcome(window, request))
      },
      (_error, _request, socket) => socket.destroy(),
    )
    server.on('upgrade', take)
    const beat = setInterval(
      contain('send a heartbeat', () => this.#beat()),
      beatMillis,
    )
    return () => {
      server.off('upgrade', take)
      clearInterval(beat)
      for (const window of this.#windows()) window.terminate()
    }
  }

  /** A window that leads is there. */
  get isLed(): boolean {
    return this.#leaders.clients.size > 0
  }

  /** What was said last under this name; undefined where nothing holds. */
  get(name: string): unknown {
    return this.#saved.get(name) ?? this.#passing.get(name)
  }

  /** Calls back whenever something is said under this name, or under one that begins so, if it ends with a space. */
  watch(name: string, onSaid: (value: unknown) => void): void {
    this.#watchers.push([name, onSaid])
  }

  /** @param onCome is called for each window that comes, and returns what is to be called when it has gone */
  greet(onCome: (request: IncomingMessage) => () => void): void {
    this.#greeters.push(onCome)
  }

  /** Says something for the server, where it is new: each word goes to hundreds of phones. */
  say(name: string, value: unknown): void {
    this.#own.add(name)
    // A window may have used the name first, and its value would hide the server's.
    this.#saved.delete(name)
    if (JSON.stringify(value) !== JSON.stringify(this.get(name) ?? null)) this.#set([name, value])
  }

  *#windows(): Iterable<WebSocket> {
    yield* this.#leaders.clients
    yield* this.#followers.clients
  }

  #beat(): void {
    this.#tell({ entries: [] })
    for (const window of this.#windows()) {
      const silent = this.#silentBeats.get(window) ?? 0
      this.#silentBeats.set(window, silent + 1)
      if (silent >= maxSilentBeats) window.terminate()
      else window.ping()
    }
  }

  #welcome(window: WebSocket, request: IncomingMessage): void {
    window.on('error', () => window.terminate())
    const leads = this.#leaders.clients.has(window)
    const entries = [...this.#saved, ...this.#passing].filter(([name]) => leads || !isForLeaders(name))
    const news: News = {
      entries,
      welcome: { leads, hasOldKey: !leads && hasSomeKey(request), room: this.#store.header.id },
    }
    window.send(JSON.stringify(news))
    window.on('pong', () => this.#silentBeats.set(window, 0))
    for (const onCome of this.#greeters) window.on('close', contain('close a connection', onCome(request)))
    if (!leads) return
    window.on(
      'message',
      contain('handle a message', (data) => this.#hear(window, (data as Buffer).toString())),
    )
    window.on(
      'close',
      contain('close a connection', () => this.#leave(window)),
    )
  }

  #hear(window: WebSocket, text: string): void {
    const change = v.parse(changeShape, JSON.parse(text))
    const [name] = change.entry
    let isAccepted = false
    try {
      if (!this.#counts(window, change)) return
      this.#set(change.entry, window)
      this.#authors.set(name, window)
      isAccepted = true
    } finally {
      // The window ignores all updates to this entry until it gets an answer, so a failed change needs one too.
      const entries: Entry[] = isAccepted ? [] : [[name, this.get(name) ?? null]]
      window.send(JSON.stringify({ entries, answers: name } satisfies News))
    }
  }

  #counts(window: WebSocket, { entry, goesOn }: Change): boolean {
    const [name] = entry
    if (this.#own.has(name) || !isValidEntry(entry)) return false
    if (this.#saved.size >= maxEntries && !this.#saved.has(name)) return false
    return goesOn !== true || this.#authors.get(name) === window
  }

  /** A demo that this window played has nobody who moves it on: it stands still for all, at the same moment. */
  #leave(window: WebSocket): void {
    for (const [name, author] of this.#authors) {
      if (author !== window) continue
      this.#authors.delete(name)
      const value = this.get(name)
      if (isOfWindow(name)) this.#set([name, null])
      else if (isPlaying(value)) this.#set([name, { ...value, isPlaying: false }])
    }
  }

  /** If this throws, the entry has its previous value again and no window has seen the new one. */
  #set(entry: Entry, from?: WebSocket): void {
    const [name] = entry
    const previous = this.get(name) ?? null
    try {
      this.#apply(entry)
      this.#tell({ entries: [entry] }, from)
    } catch (error) {
      this.#apply([name, previous])
      throw error
    }
  }

  #apply([name, value]: Entry): void {
    const entries = this.#own.has(name) || isOfWindow(name) ? this.#passing : this.#saved
    if (value === null) entries.delete(name)
    else entries.set(name, value)
    for (const [watched, onSaid] of this.#watchers)
      if (watched === name || (watched.endsWith(' ') && name.startsWith(watched))) onSaid(value)
  }

  #tell(news: News, except?: WebSocket): void {
    const text = JSON.stringify(news)
    const isPrivate = news.entries.some(([name]) => isForLeaders(name))
    for (const window of isPrivate ? this.#leaders.clients : this.#windows()) {
      if (window === except || window.readyState !== window.OPEN) continue
      if (window.bufferedAmount > maxWaiting) window.terminate()
      else window.send(text)
    }
  }
}

/** Answers a client that is no window of ours. */
export function refuseUpgrade(socket: Duplex): void {
  socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n')
}

export function isOwnPage({ headers: { origin, host } }: IncomingMessage): boolean {
  return origin === undefined || (URL.canParse(origin) && new URL(origin).host === host)
}

const isPlaying = (value: unknown): value is { readonly isPlaying: true } =>
  typeof value === 'object' && value !== null && 'isPlaying' in value && value.isPlaying === true
