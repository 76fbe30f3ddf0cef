import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { join } from 'node:path'
import sirv from 'sirv'
import { renderSVG } from 'uqr'
import { html } from '../shared/html.ts'
import type { PlayArena } from './arena-of-room.ts'
import { Audience } from './audience.ts'
import { contain, messageOf, reportFailure } from './contain.ts'
import { answerInstall } from './install-page.ts'
import type { BundleSent } from './lab-code.ts'
import { readLabProgress } from './lab-progress.ts'
import { LabsOfRoom } from './labs-of-room.ts'
import { hasKey, keepLeaderKey, keyCookie } from './leader-key.ts'
import {
  addressEntry,
  liveRunPath,
  newRoomPath,
  notesPath,
  packageEntry,
  phonePath,
  progressPath,
  roomPath,
  scenarioPath,
  scenarioTag,
  stageTag,
} from './messages.ts'
import { isOwnAddress } from './own-address.ts'
import { answerRecorded, type MakeRecording } from './recorded.ts'
import { markPhone } from './phones.ts'
import { isOwnPage, refuseUpgrade, Room } from './room.ts'
import { Store } from './store.ts'
import { answerLabCode, watchWorkspace } from './workspace.ts'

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
  /** Runs nodes on real connections; see {@link liveRunPath}. One run at a time. */
  readonly runLive: () => Promise<unknown>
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

/** Parts of the site that are built when somebody wants them. */
const laterParts = ['practice', 'embed', 'read'] as const

/** Pages that the slides have a route for. */
const routes = /^\/(?:\d+|presenter|notes|notes-edit|overview|entry|print|export|playground|glossary|systems)(?:\/|$)/

/**
 * One page has all routes, and looks for them behind a #. What stands there already, such as the link to a run, stays.
 */
const toRoute = `<base href="/">
<script>history.replaceState(null, '', '/#' + location.pathname + location.search + location.hash)</script>`

const notFound = readFileSync(new URL('./not-found.html', import.meta.url))

/** Shows built decks, and holds where the room is. */
export class StageServer {
  readonly #options: StageOptions
  readonly #server: Server
  readonly #site: ReturnType<typeof sirv>
  readonly #phone: ReturnType<typeof sirv>
  /** What is built when somebody asks for it. */
  readonly #later = new Map<(typeof laterParts)[number], ReturnType<typeof sirv>>()
  #live: Promise<unknown> | undefined
  #group: Group | undefined

  constructor(options: StageOptions) {
    this.#options = options
    this.#site = files(options.site)
    this.#phone = files(options.phone)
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
    const { method = '', url = '/' } = request
    if (method === 'POST' && url === liveRunPath) return this.#runLive(request, response)
    if (method === 'POST' && url === newRoomPath) return this.#beginAnew(request, response)
    const { audience, labs } = this.#group!
    if (await audience.answer(request, response)) return
    if (await labs.answer(request, response, this.#options.shared !== undefined)) return
    if (!['GET', 'HEAD'].includes(method)) return void response.writeHead(405).end()
    if (!url.startsWith('/') || !URL.canParse(url, 'http://stage')) return void response.writeHead(400).end()
    const { host, pathname, searchParams } = new URL(url, 'http://stage')
    // A path that begins with two slashes is an address elsewhere, once a browser is sent there.
    if (host !== 'stage' || pathname.startsWith('//')) return void response.writeHead(400).end()
    const key = searchParams.get('key')
    if (key !== null) return this.#letIn(request, response, pathname, key)
    if (pathname === '/' && isPhone(request) && !this.#mayLead(request))
      return void response.writeHead(302, { location: phonePath, 'cache-control': 'no-store' }).end()
    if (pathname === '/' || pathname === '/index.html') return this.#showPage(request, response)
    if (routes.test(pathname)) return this.#showPage(request, response, toRoute)
    if (pathname === '/room.svg' || pathname === '/leader.svg') return this.#showCode(request, response, pathname)
    if (pathname === scenarioPath && this.#options.scenario !== undefined) return this.#sendScenario(response)
    if (pathname === `/${progressPath}`) {
      // That of this computer is nobody else's.
      const isOwn = isOwnAddress(request.socket.remoteAddress)
      const progress = isOwn ? readLabProgress(this.#options.workspace) : { isReadable: true, labs: {} }
      response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' })
      return void response.end(JSON.stringify(progress))
    }
    if (answerInstall(this.#options.packed, request, response)) return
    const isGranted = (lab: string): boolean => labs.grantsCode(lab, this.#mayLead(request))
    if (await answerLabCode(this.#options.workspace, request, response, (lab) => labs.shown(lab), isGranted)) return
    const refuse = (): void => void response.writeHead(404, { 'content-type': 'text/html' }).end(notFound)
    // No file has an escape in its name: this would be another spelling of one that only the leader gets.
    if (pathname.includes('%') || (pathname.includes(notesPath) && !this.#mayLead(request))) return refuse()
    if (pathname.startsWith(phonePath)) {
      markPhone(request, response)
      request.url = url.slice(phonePath.length - 1)
      return this.#phone(request, response, refuse)
    }
    const part = laterParts.find((name) => `${pathname}/`.startsWith(`/${name}/`))
    // Its files are found from the folder.
    if (pathname === `/${part}`) return void response.writeHead(302, { location: `${pathname}/` }).end()
    if (part === undefined) {
      if (sendFile(this.#site, request, response)) return
      return (await answerRecorded(this.#options.record, request, response)) ? undefined : refuse()
    }
    const shown = this.#later.get(part) ?? files(await this.#options[part]())
    this.#later.set(part, shown)
    request.url = url.slice(part.length + 1)
    shown(request, response, refuse)
  }

  /** A file that is broken since it was saved last is a module that says so. */
  async #sendScenario(response: ServerResponse): Promise<void> {
    const module = await this.#options.scenario!().catch(
      (error: unknown) => `throw new Error(${JSON.stringify(messageOf(error))})`,
    )
    response
      .writeHead(200, { 'content-type': 'text/javascript; charset=utf-8', 'cache-control': 'no-store' })
      .end(module)
  }

  /** All windows lose their connection. They come back to the new room, and begin at the first slide. */
  #beginAnew(request: IncomingMessage, response: ServerResponse): void {
    const isAllowed = isOwnPage(request) && this.#mayLead(request)
    if (!isAllowed) return void response.writeHead(403).end('Only the leader can begin with a new group.')
    // The current group goes on if the new one can't be opened.
    const next = this.#open(true)
    this.#group!.end()
    this.#group = next
    response.writeHead(204).end()
  }

  async #runLive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const isAllowed = isOwnPage(request) && this.#mayLead(request)
    if (!isAllowed) return void response.writeHead(403).end('Only the leader can start nodes.')
    this.#live ??= this.#options.runLive().finally(() => (this.#live = undefined))
    const run = JSON.stringify(await this.#live)
    response.writeHead(200, { 'content-type': 'application/json' }).end(run)
  }

  /** A link with the key makes the browser the leader's, and is then forgotten. */
  #letIn(request: IncomingMessage, response: ServerResponse, pathname: string, key: string): void {
    const isRight = key === this.#options.shared?.key
    response.writeHead(302, { location: pathname, ...(isRight ? { 'set-cookie': keyCookie(request, key) } : {}) }).end()
  }

  #showPage(request: IncomingMessage, response: ServerResponse, first = ''): void {
    markPhone(request, response)
    const { site, shows = '', entry, scenario } = this.#options
    const tags = [metaTag('name', stageTag, shows)]
    if (scenario !== undefined) tags.push(metaTag('name', scenarioTag, scenarioPath))
    if (isOwnAddress(request.socket.remoteAddress)) {
      tags.push(metaTag('property', 'slidev:entry', entry))
    }
    const page = readFileSync(join(site, 'index.html'), 'utf8').replace('<head>', () =>
      ['<head>', first, ...tags].join('\n'),
    )
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }).end(page)
  }

  /** The room's address as a QR code; for the leader's phone the one with the key, which only the leader gets. */
  #showCode(request: IncomingMessage, response: ServerResponse, path: string): void {
    const { shared, port } = this.#options
    const isForLeader = path === '/leader.svg'
    const host = shared?.host()
    if (host === undefined || (isForLeader && !this.#mayLead(request))) return void response.writeHead(404).end()
    const address = `http://${host}:${port}/${isForLeader ? `presenter?key=${shared!.key}` : ''}`
    response.writeHead(200, { 'content-type': 'image/svg+xml', 'cache-control': 'no-store' }).end(renderSVG(address))
  }
}

/** Only this computer gets the reason, because error messages can contain its paths. */
function failRequest(error: unknown, request: IncomingMessage, response: ServerResponse): void {
  if (response.headersSent) return void response.destroy()
  const reason = isOwnAddress(request.socket.remoteAddress)
    ? messageOf(error)
    : "The server couldn't answer this request."
  response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' }).end(reason)
}

/** Returns false if there is no such file. */
function sendFile(directory: ReturnType<typeof sirv>, request: IncomingMessage, response: ServerResponse): boolean {
  let isFound = true
  directory(request, response, () => void (isFound = false))
  return isFound
}

function metaTag(attribute: 'name' | 'property', key: string, content: string): string {
  // oxfmt-ignore
  return html`<meta ${attribute}="${key}" content="${content}">`.text
}

/** Files whose names change with what is in them are asked for once. */
function files(folder: string): ReturnType<typeof sirv> {
  return sirv(folder, {
    etag: true,
    gzip: true,
    setHeaders: (response, path) => {
      response.setHeader('cache-control', path.includes('/assets/') ? 'max-age=31536000, immutable' : 'no-cache')
    },
  })
}

/** Who scans the room's code with a phone wants to take part; the slides are a link away from there. */
function isPhone({ headers }: IncomingMessage): boolean {
  return /Mobi/.test(headers['user-agent'] ?? '')
}

/**
 * Asked for under a name of this computer: a site elsewhere that gives its own name this address gets nothing by it.
 */
function isLocal({ headers: { host = '' } }: IncomingMessage): boolean {
  return /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/.test(host)
}
