/** Tests origin checks, input sanitizing, and how the site's pages are served. */
import { mkdirSync, writeFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { servedDeck } from '../../cli/present/start/running-server.ts'
import { serveInstallRequest } from '../../stage/http/install-page.ts'
import { installPath } from '../../stage/protocol/messages.ts'
import { isLoopbackAddress } from '../../stage/http/loopback-address.ts'
import { isSameOrigin } from '../../stage/session/room.ts'
import { sanitizeLine } from '../../stage/http/parse-request.ts'
import { ProgressFile } from '../../cli/labs/progress.ts'
import { sendBrowserProgress } from '../../ui/labs/terminal-labs.ts'
import { progressFileIn, type WorkspaceProgress } from '../../stage/labs/lab-progress.ts'
import type { Room } from '../../stage/session/room.ts'
import { createTempDir } from '../support/temp-dir.ts'
import { openRoom } from './support/room.ts'

const request = (url: string, headers: IncomingMessage['headers'] = {}) => ({ url, headers }) as IncomingMessage

test('accepts requests from the same origin or with no Origin header, and rejects all others', () => {
  const host = '192.168.1.5:3030'
  const isAllowed = (origin?: string): boolean =>
    isSameOrigin(request('/', { host, ...(origin !== undefined && { origin }) }))
  expect(isAllowed(), 'no Origin header').toBe(true)
  expect(isAllowed(`http://${host}`), 'the same origin').toBe(true)
  for (const origin of ['http://192.168.1.5', `http://${host}.example`, 'null', '', 'file://']) {
    expect(isAllowed(origin), `Origin: ${origin}`).toBe(false)
  }
})

test('recognizes IPv4, IPv6, and IPv4-mapped loopback addresses, and no others', () => {
  const loopback = ['127.0.0.1', '127.8.0.9', '::1', '::ffff:127.0.0.1']
  const others = ['192.168.1.27', '10.127.0.1', '::ffff:10.0.0.127', 'fe80::1', '::11', '1270::1', '', undefined]
  expect([...loopback, ...others].filter(isLoopbackAddress)).toEqual(loopback)
})

test('tailors the install page’s commands to the client’s platform and Host header', () => {
  const page = (headers: IncomingMessage['headers'], file: string | undefined = import.meta.filename): string => {
    let text = ''
    const response = {
      writeHead: (status: number) => ((text = `${status} `), response),
      end: (more: string) => (text += more),
    }
    expect(serveInstallRequest(file, request(installPath, headers), response as unknown as ServerResponse)).toBe(true)
    return text
  }
  expect(page({ host: 'ann.local:3030' })).toMatch(/^200 [^]*\nnpx peerlab init[^]*PowerShell/)
  expect(page({ host: 'ann.local:3030' })).toContain(' http://ann.local:3030/peerlab.tgz\n')
  expect(page({ host: 'a', 'user-agent': 'Mozilla/5.0 (Windows NT 10.0)' })).toMatch(/\nnpx\.cmd peerlab init/)
  expect(page({ host: '"><script>' })).toContain(' http://localhost/peerlab.tgz\n')
  expect(page({}, join(import.meta.dirname, 'nothing'))).toMatch(/^404 /)
  expect(serveInstallRequest('', request('/else'), {} as ServerResponse)).toBe(false)
})

test('sanitizeLine() collapses input to one line, truncates it by code point, and rejects text that the presenter has removed', () => {
  const room = { get: () => ['Rude'] } as unknown as Room
  expect(sanitizeLine(room, ' a \u0000\n\t b\u202e ', 24)).toBe('a b')
  expect(sanitizeLine(room, '🦉🦉🦉', 2)).toBe('🦉🦉')
  expect(() => sanitizeLine(room, ' rude\n', 24)).toThrow('removed')
})

test('the page served to a local browser includes the slidev:entry meta tag', async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  expect(await (await fetch(room.url)).text()).toContain('<meta property="slidev:entry" content="slides.md">')
})

test("a second command recognizes a server whose decks aren't built", async () => {
  const room = await openRoom({ entry: import.meta.filename, decks: () => Promise.reject(new Error('Not built')) })
  onTestFinished(room.close)
  expect(await servedDeck(room.url)).toBe(import.meta.filename)
})

test('serves each app with or without a trailing slash', async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  for (const app of ['read', 'practice', 'embed']) {
    const { status, url } = await fetch(`${room.url}/${app}`)
    expect(status, app).toBe(200)
    expect(url).toBe(`${room.url}/${app}/`)
  }
  expect((await fetch(`${room.url}/reading`)).status).toBe(404)
})

test("adds the slash to a chapter's URL, so that its relative links work", async () => {
  const book = createTempDir()
  mkdirSync(join(book, '03-gossip'))
  writeFileSync(join(book, '03-gossip', 'index.html'), 'Gossip')
  const room = await openRoom({ read: async () => book })
  onTestFinished(room.close)
  expect((await fetch(`${room.url}/read/03-gossip?from=chat`)).url).toBe(`${room.url}/read/03-gossip/?from=chat`)
})

test('builds an app once on its first request, and returns the error if the build fails', async () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  let buildCount = 0
  const fails = async (): Promise<string> => {
    throw new Error('no space on the disk')
  }
  const built = createTempDir()
  const files = ['a.js', 'b.js']
  for (const file of files) writeFileSync(join(built, file), '')
  const room = await openRoom({ practice: async () => (buildCount++, built), read: fails })
  onTestFinished(room.close)
  expect(buildCount).toBe(0)
  for (const file of files) expect((await fetch(`${room.url}/practice/${file}`)).status).toBe(200)
  expect(buildCount).toBe(1)
  const response = await fetch(`${room.url}/read/`)
  expect(response.status).toBe(500)
  expect(await response.text()).toBe('no space on the disk')
})

test('serves the workspace’s lab progress to a local browser', async () => {
  const room = await openRoom({ labs: ['03-gossip'] })
  onTestFinished(room.close)
  const { labs } = (await (await fetch(`${room.url}/lab-progress.json`)).json()) as WorkspaceProgress
  expect(labs['03-gossip']).toMatchObject({ passed: 0, maxPoints: 100 })
})

test('a pass in a local browser shows in the terminal, but doesn’t vouch for the lab’s files', async () => {
  const room = await openRoom({ labs: ['03-gossip'], shared: undefined })
  onTestFinished(room.close)
  await sendBrowserProgress(`${room.url}/`, '03-gossip', ['push'])
  const progress = new ProgressFile(progressFileIn(room.folder))
  expect([progress.bestOf('03-gossip').passed, progress.of('03-gossip').passed]).toEqual([['push'], []])
})
