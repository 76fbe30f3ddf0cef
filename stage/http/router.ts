import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { RejectedRequestError } from './parse-request.ts'
import { otherSiteRefusal } from './same-origin.ts'

/**
 * A route's access rule. `same-origin` rejects requests from other sites, and `presenter` additionally requires the
 * presenter's credentials.
 */
export type Access = 'anyone' | 'same-origin' | 'presenter'

export interface Exchange {
  readonly request: IncomingMessage
  readonly response: ServerResponse
  /** The normalized path that selected the route. */
  readonly pathname: string
  readonly isPresenter: boolean
  /** False if a page on another site sent the request. */
  readonly isSameOrigin: boolean
}

export interface Route<Context> {
  /** A `GET` route also answers `HEAD`. */
  readonly method: 'GET' | 'POST'
  /** `*` matches any text, and `:number` matches digits. */
  readonly path: string
  readonly access: Access
  /** The text of the 403 response. If it's omitted, an unauthorized client gets a 404 with a general reason. */
  readonly refusal?: string
  /** May throw {@link RejectedRequestError}, which becomes a 409 response. */
  readonly handle: (exchange: Exchange, context: Context) => unknown
}

const notFoundPage = readFileSync(new URL('./not-found.html', import.meta.url))

/**
 * Returns a function that finds a request's route, checks its access rule, and calls its handler. The route with the
 * most specific path wins, so the order of `routes` doesn't matter.
 */
export function createRouter<Context>(
  routes: readonly Route<Context>[],
): (exchange: Exchange, context: Context) => Promise<void> {
  const candidates = routes
    .toSorted((a, b) => literalLength(b.path) - literalLength(a.path) || a.path.length - b.path.length)
    .map((route) => ({ ...route, pattern: patternOf(route.path) }))

  return async (exchange, context) => {
    const { request, response, pathname } = exchange
    const requestMethod = request.method === 'HEAD' ? 'GET' : request.method
    const route = candidates.find(({ method, pattern }) => method === requestMethod && pattern.test(pathname))
    if (route === undefined) {
      response.writeHead(405).end()
      return
    }
    if (!isAllowed(route.access, exchange)) {
      if (route.refusal !== undefined) return sendText(response, 403, route.refusal)
      return sendText(response, 404, exchange.isSameOrigin ? 'Only the presenter can read this.' : otherSiteRefusal)
    }
    try {
      await route.handle(exchange, context)
    } catch (error) {
      if (!(error instanceof RejectedRequestError)) throw error
      sendText(response, 409, error.message)
    }
  }
}

function isAllowed(access: Access, { isSameOrigin, isPresenter }: Exchange): boolean {
  return access === 'anyone' || (isSameOrigin && (access === 'same-origin' || isPresenter))
}

function literalLength(path: string): number {
  return path.replaceAll('*', '').length
}

function patternOf(path: string): RegExp {
  const escaped = path.replaceAll(/[^\w/*:]/g, '\\$&')
  return new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll(':number', '\\d+')}$`)
}

export function sendJson(response: ServerResponse, value: unknown): void {
  const body = JSON.stringify(value)
  response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' }).end(body)
}

export function sendText(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(text)
}

export function sendNotFound(response: ServerResponse): void {
  response.writeHead(404, { 'content-type': 'text/html' }).end(notFoundPage)
}
