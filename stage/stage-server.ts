import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Presented, StageOptions } from './stage-options.ts'
import { Audience } from './audience/audience.ts'
import { contain, messageOf, reportFailure } from '../shared/contain.ts'
import { SessionLabs } from './labs/session-labs.ts'
import { SessionNetwork } from './session/session-network.ts'
import { networkPath } from '../network/wire/link.ts'
import { hasPresenterToken, renewPresenterToken, presenterCookie } from './http/presenter-token.ts'
import { addressEntry, packageEntry, privateLabsEntry, roomPath } from './protocol/messages.ts'
import { isLocalRequest } from './http/loopback-address.ts'
import { slidesVersionName } from './protocol/presentation.ts'
import { hasHandoutEntry } from './protocol/summary.ts'
import { Room } from './session/room.ts'
import { RejectedRequestError } from './http/parse-request.ts'
import { createRouter, sendText } from './http/router.ts'
import { isPhone, routes } from './http/routes.ts'
import { forbidFraming, isNavigation, isSameOrigin, refuseUpgrade } from './http/same-origin.ts'
import { audienceOrigin, needsPublicUrl, notSharedRefusal } from './http/sharing.ts'
import { Site } from './http/site.ts'
import { Store } from './session/store.ts'
import { watchWorkspace } from './labs/workspace.ts'

/** The state that belongs to one audience, and that's replaced when the presenter starts a new session. */
interface Session {
  readonly presented: Presented
  readonly room: Room
  readonly audience: Audience
  readonly labs: SessionLabs
  readonly network: SessionNetwork | undefined
  readonly end: () => void
}

const addressPollIntervalMs = 2000
/** The presenter token is renewed at this interval while a presenter window is connected. */
const tokenRenewalIntervalMs = 600_000

const dispatch = createRouter(routes)

/** Serves the built decks and synchronizes the session's state across windows. */
export class StageServer {
  readonly #options: StageOptions
  readonly #server: Server
  readonly #site: Site
  #liveRun: Promise<unknown> | undefined
  #session: Session | undefined
  #hasReportedProxy = false

  constructor(options: StageOptions) {
    this.#options = options
    this.#site = new Site(options, () => this.#session!.presented)
    this.#server = createServer(
      contain(
        'answer a request',
        (request: IncomingMessage, response: ServerResponse) => this.#handleRequest(request, response),
        failRequest,
      ),
    )
  }

  /** Resolves once the server is accepting connections. */
  async listen(): Promise<void> {
    const { port, shared, workspace, resumedPlan = '' } = this.#options
    this.#session = this.#openSession(this.#loadPresented(resumedPlan), { isNew: false })
    this.#server.on(
      'upgrade',
      contain('connect a node', this.#handleUpgrade.bind(this), (_error, _request, socket) => socket.destroy()),
    )
    const timers = [
      setInterval(
        contain('look up the network address', () => this.#publishAddress()),
        addressPollIntervalMs,
      ),
      setInterval(
        contain('renew the presenter token', () => this.#session!.room.hasPresenter && renewPresenterToken(workspace)),
        tokenRenewalIntervalMs,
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
    this.#session?.end()
    this.#server.closeAllConnections()
    await isClosed
  }

  /** @param plan an offered plan's ID, or an empty string for the slides that the server was started with */
  #loadPresented(plan: string): Presented {
    if (plan === '') return this.#options
    const load = this.#options.offeredPlans?.get(plan)
    if (load === undefined) throw new RejectedRequestError(`This server doesn't offer the plan "${plan}".`)
    return load()
  }

  #openSession(presented: Presented, { isNew }: { readonly isNew: boolean }): Session {
    const { workspace, packed } = this.#options
    const store = presented.store?.(isNew) ?? new Store()
    const room = new Room((request) => this.#isPresenter(request), store)
    const submissionLog = presented.submissions?.(store, isNew)
    const labs = new SessionLabs({ ...this.#options, submissionLog }, room, store)
    const audience = new Audience(room, store, labs)
    const network = this.#options.network && new SessionNetwork(this.#options.network, room, store)
    const cleanups = [
      room.open(this.#server, this.#options.shared?.publicOrigin),
      watchWorkspace(workspace, room),
      () => labs.end(),
      () => network?.end(),
    ]
    if (this.#options.shared !== undefined) room.publishEntry(privateLabsEntry, true)
    room.publishEntry(packageEntry, packed !== undefined && existsSync(packed))
    room.publishEntry(hasHandoutEntry, presented.handout === undefined ? null : true)
    room.publishEntry(slidesVersionName, presented.page?.version ?? null)
    const session: Session = { presented, room, audience, labs, network, end: () => cleanups.forEach((end) => end()) }
    this.#publishAddress(session)
    return session
  }

  /** The address is polled because it changes when a laptop switches networks. */
  #publishAddress({ room } = this.#session!): void {
    const { port, shared } = this.#options
    const origin = audienceOrigin(shared, port)
    if (shared !== undefined) room.publishEntry(addressEntry, origin === undefined ? null : `${origin}/`)
  }

  /** A shared session requires the presenter token. Otherwise, only this computer's own browsers can present. */
  #isPresenter(request: IncomingMessage): boolean {
    const { shared } = this.#options
    if (!isSameOrigin(request, shared?.publicOrigin) && !isNavigation(request)) return false
    return shared === undefined ? isLocalRequest(request) : hasPresenterToken(request, shared.key)
  }

  /** The room handles its own path. */
  async #handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    if (request.url === roomPath) return
    const { network } = this.#session!
    const { shared } = this.#options
    if (!isSameOrigin(request, shared?.publicOrigin)) return refuseUpgrade(socket)
    if (shared === undefined && !isLocalRequest(request)) return refuseUpgrade(socket, notSharedRefusal)
    if (request.url !== networkPath || network === undefined)
      return refuseUpgrade(socket, "There's no WebSocket at this path.")
    await network.upgrade(request, socket, head)
  }

  async #handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // If a file disappears while it's being streamed, abort only that response.
    response.on('pipe', (file) => file.once('error', () => response.destroy()))
    forbidFraming(response)
    const url = parseTarget(request.url ?? '/')
    if (url === undefined) {
      response.writeHead(400).end()
      return
    }
    if (needsPublicUrl(request, this.#options.shared)) this.#reportProxy()
    const { pathname, searchParams } = url
    const key = searchParams.get('key')
    if (key !== null && ['GET', 'HEAD'].includes(request.method!)) return this.#signIn(request, response, pathname, key)
    const { audience, labs, network, presented } = this.#session!
    await dispatch(
      {
        request,
        response,
        pathname,
        isPresenter: this.#isPresenter(request),
        isSameOrigin: isSameOrigin(request, this.#options.shared?.publicOrigin),
      },
      {
        options: this.#options,
        site: this.#site,
        audience,
        labs,
        network,
        handout: presented.handout,
        runLive: () => (this.#liveRun ??= this.#options.runLive().finally(() => (this.#liveRun = undefined))),
        startNewSession: () => this.#replaceSession(this.#session!.presented, { isNew: true }),
        present: (plan) => this.#present(plan),
      },
    )
  }

  #reportProxy(): void {
    if (!this.#hasReportedProxy) this.#options.onUnexpectedProxy?.()
    this.#hasReportedProxy = true
  }

  #present(plan: string): void {
    const presented = this.#loadPresented(plan)
    if (presented.shows !== this.#session!.presented.shows) this.#replaceSession(presented, { isNew: false })
  }

  /** Disconnects every window. The windows then reconnect to the other session, and reload. */
  #replaceSession(presented: Presented, options: { readonly isNew: boolean }): void {
    // Open the new session first, so that the current session survives if opening fails.
    const next = this.#openSession(presented, options)
    this.#session!.end()
    this.#session = next
  }

  /** Exchanges a valid `?key=` token for a cookie. Only an HTTP redirect also hides the token in Firefox's history. */
  #signIn(request: IncomingMessage, response: ServerResponse, pathname: string, key: string): void {
    const isValidToken = key === this.#options.shared?.key
    if (isValidToken) response.setHeader('set-cookie', presenterCookie(request, key))
    // After another site's link, the next request lacks the cookie, so `/` would take a phone for a participant's.
    const location = isValidToken && pathname === '/' && isPhone(request) ? '/index.html' : pathname
    response.writeHead(302, { location }).end()
  }
}

/** Returns undefined unless the request target is a path on this server. */
function parseTarget(target: string): URL | undefined {
  const url = target.startsWith('/') ? URL.parse(target, 'http://stage') : null
  // In a redirect, a path that starts with two slashes would send the browser to another host.
  return url?.host === 'stage' && !url.pathname.startsWith('//') ? url : undefined
}

/** Only local clients get the error message, because it can contain file paths. */
function failRequest(error: unknown, request: IncomingMessage, response: ServerResponse): void {
  if (response.headersSent) {
    response.destroy()
    return
  }
  const reason = isLocalRequest(request) ? messageOf(error) : "The server couldn't answer this request."
  sendText(response, 500, reason)
}
