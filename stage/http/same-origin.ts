import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { isLocalRequest } from './loopback-address.ts'

export const otherSiteRefusal = "Cross-origin requests aren't allowed."

/**
 * Returns false if a page from another origin sent the request. A script tag, an image, or a link sends no Origin
 * header, so we then check Sec-Fetch-Site. Clients other than browsers send neither.
 *
 * @param publicOrigin an origin that also counts as ours, because a tunnel may replace the Host header
 */
export function isSameOrigin({ headers }: IncomingMessage, publicOrigin?: string): boolean {
  const { origin, host, 'sec-fetch-site': site = 'none' } = headers
  if (origin === undefined) return site === 'same-origin' || site === 'none'
  return origin === publicOrigin || (URL.canParse(origin) && new URL(origin).host === host)
}

/**
 * Whether the browser names no site as the request's source. That's usually a typed URL or a bookmark, but Fetch Metadata
 * keeps the value `none` through another site's redirect, and Chromium sends it with another site's prefetch. Neither can
 * read the response, so {@link isSameOrigin} accepts them, but they mustn't cause a side effect.
 */
export function hasUnknownInitiator({ headers }: IncomingMessage): boolean {
  return headers['sec-fetch-site'] === 'none'
}

/** Whether a browser is opening the URL as a page, which the site that linked to it can't read. */
export function isNavigation({ method, headers }: IncomingMessage): boolean {
  return method === 'GET' && headers['sec-fetch-mode'] === 'navigate'
}

/** Keeps other sites from showing a page in a frame. */
export function forbidFraming(response: ServerResponse): void {
  response.setHeader('content-security-policy', "frame-ancestors 'self'")
}

/** Undoes {@link forbidFraming}. */
export function allowFraming(response: ServerResponse): void {
  response.removeHeader('content-security-policy')
}

/**
 * Keeps other sites from changing a page's URL (and thus the slide) through a window handle. Use it only for pages that
 * can present or edit, because browsers then block a link from a sandboxed frame, even if the response is a redirect.
 */
export function isolateFromOpener(response: ServerResponse): void {
  // Over plain HTTP on a network, browsers ignore this header and log an error.
  if (isSecureContext(response.req)) response.setHeader('cross-origin-opener-policy', 'same-origin')
}

/** Rejects a WebSocket upgrade with a 403. */
export function refuseUpgrade(socket: Duplex, reason = otherSiteRefusal): void {
  socket.on('error', () => socket.destroy())
  socket.end(`HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n${reason}`)
}

/** Whether the browser uses localhost or HTTPS. Only then does it send Sec-Fetch-Site, unless it's too old to. */
function isSecureContext(request: IncomingMessage): boolean {
  const { headers } = request
  return isLocalRequest(request) || 'sec-fetch-site' in headers || headers['x-forwarded-proto'] === 'https'
}
