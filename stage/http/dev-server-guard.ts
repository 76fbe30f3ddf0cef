import { EventEmitter } from 'node:events'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { parseJsonLine } from '../../shared/append-only-file.ts'
import { roomPath } from '../protocol/messages.ts'
import { isLocalRequest } from './loopback-address.ts'
import { sendText } from './router.ts'
import {
  forbidFraming,
  hasUnknownInitiator,
  isNavigation,
  isolateFromOpener,
  isSameOrigin,
  refuseUpgrade,
} from './same-origin.ts'

const remoteRefusal = `This development server only answers its own computer, at localhost and without a proxy.
To present to other devices, run: npx peerlab start --share`
const otherSiteRefusal =
  'This development server only answers its own pages. A link or a typed URL can open a slide, but not a file.'
const readOnlyRefusal = `This development server doesn't accept changes from a browser.
To change a deck, edit its slides.md in your text editor.`

/** The POSTs that keep windows in sync. Slidev writes drawings only to the directory that `drawings.persist` names. */
const syncPaths = new Set([roomPath, '/@server-reactive/nav', '/@server-reactive/drawings'])
/** Matches the events that a page sends for hot reloading. */
const reloadEvent = /^(?:vite|unocss):/

/** Matches a file, or an endpoint of Vite or Slidev. */
const nonPagePath = /\/@|\/__|\.(?!html$)[a-z]+$/

/**
 * Refuses every request and WebSocket upgrade that doesn't come from this computer's commands or the server's own pages.
 * Even those can only read and sync, because Slidev's editors overwrite what a text editor has saved.
 *
 * We wrap `emit`, because a plugin can put its middleware first, and a listener can't stop the other listeners.
 */
export function guardDevServer(server: Server): void {
  const emit = server.emit.bind(server)
  server.emit = (event: string, ...args: unknown[]): boolean => {
    if (event === 'request' && !admitRequest(...(args as [IncomingMessage, ServerResponse]))) return true
    if (event === 'upgrade' && !admitUpgrade(...(args as [IncomingMessage, Duplex]))) return true
    const hasListeners = emit(event, ...args)
    if (event === 'upgrade') guardHotReload(...(args as [IncomingMessage, Duplex]))
    return hasListeners
  }
}

/** Returns false if it has refused the request. */
function admitRequest(request: IncomingMessage, response: ServerResponse): boolean {
  forbidFraming(response)
  isolateFromOpener(response)
  const { method = '', url = '' } = request
  const isHarmless = ['GET', 'HEAD'].includes(method) || syncPaths.has(url)
  const refusal = refusalOf(request) ?? (isHarmless ? undefined : readOnlyRefusal)
  if (refusal === undefined) return true
  if (refusal === otherSiteRefusal && isLinkToPage(request)) {
    // A link or a typed URL reaches no route but the app's page, whose router reads the slide from the address bar.
    request.url = '/'
    return true
  }
  sendText(response, 403, refusal)
  return false
}

function admitUpgrade(request: IncomingMessage, socket: Duplex): boolean {
  const refusal = refusalOf(request)
  if (refusal !== undefined) refuseUpgrade(socket, refusal)
  return refusal === undefined
}

/** Drops a page's other messages to Vite, such as Monaco's save. Vite's copy of `ws` keeps its object on the socket. */
function guardHotReload({ headers }: IncomingMessage, socket: Duplex): void {
  if (headers['sec-websocket-protocol'] !== 'vite-hmr') return
  const key = Object.getOwnPropertySymbols(socket).find(({ description }) => description === 'websocket')
  const webSocket: unknown = key && Reflect.get(socket, key)
  if (!(webSocket instanceof EventEmitter)) return void socket.destroy()
  const emit = webSocket.emit.bind(webSocket)
  webSocket.emit = (name: string, ...args: unknown[]): boolean => {
    if (name !== 'message') return emit(name, ...args)
    const { event } = (parseJsonLine(String(args[0])) ?? {}) as { readonly event?: unknown }
    return typeof event === 'string' && reloadEvent.test(event) && emit(name, ...args)
  }
}

function refusalOf(request: IncomingMessage): string | undefined {
  if (!isLocalRequest(request)) return remoteRefusal
  return isSameOrigin(request) && !hasUnknownInitiator(request) ? undefined : otherSiteRefusal
}

function isLinkToPage(request: IncomingMessage): boolean {
  const [path = ''] = (request.url ?? '').split('?')
  return isNavigation(request) && request.headers['sec-fetch-dest'] === 'document' && !nonPagePath.test(path)
}
