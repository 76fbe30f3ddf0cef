import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { PlayArena } from './arena-of-room.ts'
import { Audience } from './audience.ts'
import { contain, messageOf, reportFailure } from './contain.ts'
import type { BundleFile, BundleSent } from './lab-code.ts'
import { LabsOfRoom } from './labs-of-room.ts'
import { hasKey, keepLeaderKey, keyCookie } from './leader-key.ts'
import { addressEntry, packageEntry, roomPath } from './messages.ts'
import { isOwnAddress } from './own-address.ts'
import type { MakeRecording } from './recorded.ts'
import { refuseUpgrade, Room } from './room.ts'
import { createRouter, sendText } from './router.ts'
import { routes } from './routes.ts'
import { Site } from './site.ts'
import { Store } from './store.ts'
import { watchWorkspace } from './workspace.ts'

export interface StageOptions {
  /** The folder of the built decks. */
  readonly site: string
  /** Where the folder of the built practice site is; asked when somebody wants it. */
  readonly practice: () => Promise<string>
  /** The same for the demos that other pages show in a frame. */
  readonly embed: () => Promise<string>
  /** And for the course to read alone. */
  readonly read: () => Promise<string>
  /** The folder of the built page for phones. */
  readonly phone: string
  /** Makes the recorded run of a demo, where the folder does not have it. */
  readonly record: MakeRecording
  /** Runs nodes on real connections. One run at a time. */
  readonly runLive: () => Promise<unknown>
  /** Bundles the lab files in the workspace. */
  readonly bundleFile: BundleFile
  /** Bundles the lab files that participants hand over. */
  readonly bundleSent: BundleSent
  /** Plays the games of labs. Default: there are none. */
  readonly arena?: PlayArena | undefined
  /** Where the labs and the progress are. */
  readonly workspace: string
  readonly port: number
  /** What is shown of the decks: the id of a module or of a workshop. Default: all. */
  readonly shows?: string | undefined
  /** The markdown file that the slides come from. Only this computer is told it, to find out who serves what. */
  readonly entry: string
  /** Makes the module of a scenario of one's own, which the playground then has as well. Throws with what is wrong with the file. */
  readonly scenario?: (() => Promise<string>) | undefined
  /** Others in the network may follow. */
  readonly shared?: Shared | undefined
  /** The package that others may install from here; it need not be there. */
  readonly packed?: string | undefined
  /**
   * Where the room is kept, for the next start. Default: in memory.
   *
   * @param isNew the leader begins with a new group; otherwise the last one may go on
   */
  readonly store?: (isNew: boolean) => Store
}

/** One group of people, from the first to the last of them. */
interface Group {
  readonly room: Room
  readonly audience: Audience
  readonly labs: LabsOfRoom
  readonly end: () => void
}

/** How often this computer's address is looked up, in ms. */
const addressMillis = 2000
/** While a window leads, the leader's key is renewed this often, in ms. */
const keyMillis = 600_000

export interface Shared {
  /** Who has it leads; see leader-key.ts. */
  readonly key: string
  /** This computer, as others in its network reach it now. Undefined where it is in none. */
  readonly host: () => string | undefined
}

const dispatch = createRouter(routes)

/** Shows built decks, and holds where the room is. */
export class StageServer {
  readonly #options: StageOptions
  readonly #server: Server
  readonly #site: Site
  #live: Promise<unknown> | undefined
  #group: Group | undefined

  constructor(options: StageOptions) {
    this.#options = options
    this.#site = new Site(options)
    this.#server = createServer(
      contain(
        'answer a request',
        (request: IncomingMessage, response: ServerResponse) => this.#answer(request, response),
        failRequest,
      ),
    )
  }

  /** Resolves when it can be reached. */
  async listen(): Promise<void> {
    const { port, shared, workspace } = this.#options
    this.#group = this.#open(false)
    this.#server.on('upgrade', ({ url }, socket) => {
      if (url !== roomPath) refuseUpgrade(socket)
    })
    const timers = [
      setInterval(
        contain('look up the network address', () => this.#sayAddress()),
        addressMillis,
      ),
      setInterval(
        contain('renew the presenter token', () => this.#group!.room.isLed && keepLeaderKey(workspace)),
        keyMillis,
      ),
    ]
    this.#server.once('close', () => timers.forEach(clearInterval))
    this.#server.listen(port, shared === undefined ? 'localhost' : undefined)
    await once(this.#server, 'listening')
    this.#server.on('error', (error) => reportFailure('accept a connection', error))
  }

  async close(): Promise<void> {
    const isClosed = once(this.#server, 'close')
    this.#server.close()
    this.#group!.end()
    this.#server.closeAllConnections()
    await isClosed
  }

  #open(isNew: boolean): Group {
    const { workspace, packed, store: openStore = () => new Store() } = this.#options
    const store = openStore(isNew)
    const room = new Room((request) => this.#mayLead(request), store)
    const labs = new LabsOfRoom(this.#options, room, store)
    const audience = new Audience(room, store, labs)
    const ends = [room.open(this.#server), watchWorkspace(workspace, room)]
    room.say(packageEntry, packed !== undefined && existsSync(packed))
    const group: Group = { room, audience, labs, end: () => ends.forEach((end) => end()) }
    this.#sayAddress(group)
    return group
  }

  /** A laptop that joins a different network has a different address there. */
  #sayAddress({ room } = this.#group!): void {
    const { port, shared } = this.#options
    const host = shared?.host()
    if (shared !== undefined) room.say(addressEntry, host === undefined ? null : `http://${host}:${port}/`)
  }

  /** The one rule: only the leader's key may change where the room is. Where nobody else can come, nobody needs one. */
  #mayLead(request: IncomingMessage): boolean {
    const { shared } = this.#options
    return shared === undefined ? isLocal(request) : hasKey(request, shared.key)
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // A file can vanish while it is sent: then this answer ends, and nothing else.
    response.on('pipe', (file) => file.once('error', () => response.destroy()))
    const url = parseTarget(request.url ?? '/')
    if (url === undefined) return void response.writeHead(400).end()
    const { pathname, searchParams } = url
    const key = searchParams.get('key')
    if (key !== null && ['GET', 'HEAD'].includes(request.method!)) return this.#letIn(request, response, pathname, key)
    const { audience, labs } = this.#group!
    await dispatch(
      { request, response, pathname, isPresenter: this.#mayLead(request) },
      {
        options: this.#options,
        site: this.#site,
        audience,
        labs,
        runLive: () => (this.#live ??= this.#options.runLive().finally(() => (this.#live = undefined))),
        startNewGroup: () => this.#startNewGroup(),
      },
    )
  }

  /** All windows lose their connection. They come back to the new room, and begin at the first slide. */
  #startNewGroup(): void {
    // The current group goes on if the new one can't be opened.
    const next = this.#open(true)
    this.#group!.end()
    this.#group = next
  }

  /** A link with the key makes the browser the leader's, and is then forgotten. */
  #letIn(request: IncomingMessage, response: ServerResponse, pathname: string, key: string): void {
    const isRight = key === this.#options.shared?.key
    response.writeHead(302, { location: pathname, ...(isRight ? { 'set-cookie': keyCookie(request, key) } : {}) }).end()
  }
}

/** Returns undefined unless the request target is a path on this server. */
function parseTarget(target: string): URL | undefined {
  const url = target.startsWith('/') ? URL.parse(target, 'http://stage') : null
  // In a redirect, a path that starts with two slashes would send the browser to another host.
  return url?.host === 'stage' && !url.pathname.startsWith('//') ? url : undefined
}

/** Only this computer gets the reason, because error messages can contain its paths. */
function failRequest(error: unknown, request: IncomingMessage, response: ServerResponse): void {
  if (response.headersSent) return void response.destroy()
  const reason = isOwnAddress(request.socket.remoteAddress)
    ? messageOf(error)
    : "The server couldn't answer this request."
  sendText(response, 500, reason)
}

/**
 * Asked for under a name of this computer: a site elsewhere that gives its own name this address gets nothing by it.
 */
function isLocal({ headers: { host = '' } }: IncomingMessage): boolean {
  return /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/.test(host)
}
