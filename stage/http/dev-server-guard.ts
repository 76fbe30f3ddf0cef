import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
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

/** Matches a file, or an endpoint of Vite or Slidev. */
const nonPagePath = /\/@|\/__|\.(?!html$)[a-z]+$/

/**
 * Refuses every request and WebSocket upgrade that doesn't come from this computer's commands or the server's own pages.
 *
 * We wrap `emit`, because a plugin can put its middleware first, and a listener can't stop the other listeners.
 */
export function guardDevServer(server: Server): void {
  const emit = server.emit.bind(server)
  server.emit = (event: string, ...args: unknown[]): boolean => {
    if (event === 'request' && !admitRequest(...(args as [IncomingMessage, ServerResponse]))) return true
    if (event === 'upgrade' && !admitUpgrade(...(args as [IncomingMessage, Duplex]))) return true
    return emit(event, ...args)
  }
}

/** Returns false if it has refused the request. */
function admitRequest(request: IncomingMessage, response: ServerResponse): boolean {
  forbidFraming(response)
  isolateFromOpener(response)
  const refusal = refusalOf(request)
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

function refusalOf(request: IncomingMessage): string | undefined {
  if (!isLocalRequest(request)) return remoteRefusal
  return isSameOrigin(request) && !hasUnknownInitiator(request) ? undefined : otherSiteRefusal
}

function isLinkToPage(request: IncomingMessage): boolean {
  const [path = ''] = (request.url ?? '').split('?')
  return isNavigation(request) && request.headers['sec-fetch-dest'] === 'document' && !nonPagePath.test(path)
}
