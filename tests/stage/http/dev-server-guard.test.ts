import { once } from 'node:events'
import { createServer, type OutgoingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { guardDevServer } from '../../../stage/http/dev-server-guard.ts'
import { linkHeaders, sendRequest, upgradeHeaders } from '../support/send-request.ts'

const otherSite =
  '403 This development server only answers its own pages. A link or a typed URL can open a slide, but not a file.'
const remote = `403 This development server only answers its own computer, at localhost and without a proxy.
To present to other devices, run: npx peerlab start --share`

/** The server's listeners come before the guard, and echo the path that they get. */
async function serve(): Promise<string> {
  const httpServer = createServer(({ url }, response) => response.end(url))
  httpServer.on('upgrade', ({ url }, socket) => socket.end(`HTTP/1.1 200 OK\r\n\r\n${url}`))
  guardDevServer(httpServer)
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => httpServer.close().closeAllConnections())
  return `http://127.0.0.1:${(httpServer.address() as AddressInfo).port}`
}

test.each<[client: string, headers: OutgoingHttpHeaders, answer: string]>([
  ['a command', {}, '200 /new'],
  ['its own page', { host: 'localhost:1', origin: 'http://localhost:1' }, '200 /new'],
  ["its own page's script tag", { 'sec-fetch-site': 'same-origin' }, '200 /new'],
  ['another site', { origin: 'https://other.example' }, otherSite],
  ['a sandboxed frame', { origin: 'null' }, otherSite],
  ["another port's script tag", { 'sec-fetch-site': 'same-site' }, otherSite],
  ['a request that names no site', { 'sec-fetch-site': 'none' }, otherSite],
  ["another site's frame", { ...linkHeaders, 'sec-fetch-dest': 'iframe' }, otherSite],
  ['a rebound domain', { host: 'other.example', origin: 'http://other.example' }, remote],
  ['a link through a proxy', { ...linkHeaders, 'x-forwarded-for': '192.0.2.1' }, remote],
])('decides before any route or WebSocket whether to answer %s', async (_, headers, answer) => {
  const url = `${await serve()}/new`
  expect(await sendRequest(url, headers)).toBe(answer)
  expect(await sendRequest(url, { ...headers, ...upgradeHeaders })).toBe(answer)
})

test.each([
  ['GET', '/presenter/3?clicks=1.x', '200 /'],
  ['GET', '/index.html', '200 /'],
  ['GET', '/__open-in-editor?file=slides', otherSite],
  ['GET', '/@server-ref/nav', otherSite],
  ['GET', '/slides.md', otherSite],
  ['POST', '/3', otherSite],
])("a link, a form, a typed URL, or a prefetch gets only the app's page: %s %s", async (method, path, answer) => {
  const url = (await serve()) + path
  expect(await sendRequest(url, linkHeaders, method)).toBe(answer)
  expect(await sendRequest(url, { ...linkHeaders, 'sec-fetch-site': 'none' }, method)).toBe(answer)
})

test('forbids frames and window handles from other sites', async () => {
  expect(Object.fromEntries((await fetch(await serve())).headers)).toMatchObject({
    'content-security-policy': "frame-ancestors 'self'",
    'cross-origin-opener-policy': 'same-origin',
  })
})

test.each([
  ['POST', '/__slidev/slides/2.json', 403],
  ['POST', '/@server-reactive/snapshots', 403],
  ['POST', '/__mcp', 403],
  ['PUT', '/unlisted', 403],
  ['GET', '/__slidev/slides/2.json', 200],
  ['POST', '/@server-reactive/nav', 200],
  ['POST', '/@server-reactive/drawings', 200],
  ['POST', '/room', 200],
])('its own page can read and sync, but not write: %s %s gets %i', async (method, path, status) => {
  const origin = await serve()
  expect((await fetch(origin + path, { method, headers: { origin } })).status).toBe(status)
})
