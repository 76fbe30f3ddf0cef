import type { IncomingMessage, ServerResponse } from 'node:http'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createRouter } from '../../../stage/http/router.ts'
import { routes } from '../../../stage/http/routes.ts'
import { openRoom } from '../support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => {
  room = await openRoom({ files: { 'notes.json': 'notes', 'notes.json.gz': gzipSync('notes') } })
})
afterAll(() => room.close())

const examplePath = (path: string): string => path.replaceAll('*', '').replace(':number', '1')
const presenterRoutes = routes.filter(({ access }) => access === 'presenter')
const otherSite = 'http://elsewhere.example'
const requiredBodies = new Map([['/lab-board', '{"action":"show-slide"}']])

async function statusOf(method: string, path: string, headers: Record<string, string> = {}): Promise<number> {
  return (await fetch(room.url + examplePath(path), { method, headers, body: requiredBodies.get(path) })).status
}

test('only the presenter can read the presenter token, read the speaker notes, or control the session', () => {
  expect(presenterRoutes.map(({ path }) => path)).toEqual(
    expect.arrayContaining(['/leader.svg', '/*notes.json*', '/live-run', '/new-room']),
  )
})

test.each(presenterRoutes)(
  '$method $path is forbidden for everyone except the presenter',
  async ({ method, path, refusal }) => {
    const phone = room.phone()
    await phone.me()
    const clients = {
      'a client without cookies': {},
      'a participant': { cookie: phone.cookie() },
      'a client with the wrong token': { cookie: `${room.presenterCookie}x` },
      "another site in the presenter's browser": { cookie: room.presenterCookie, origin: otherSite },
    }
    for (const [client, headers] of Object.entries(clients))
      expect(await statusOf(method, path, headers), client).toBe(refusal === undefined ? 404 : 403)
    expect(await statusOf(method, path, { cookie: room.presenterCookie }), 'the presenter').toBeLessThan(300)
  },
)

test.each(['/notes.json.gz', '/notes.json/', '/notes%2Ejson', '/notes.json?x', '/read/notes.json.gz'])(
  "the audience can't read the speaker notes at %s",
  async (path) => expect(await statusOf('GET', path)).toBe(404),
)

test.each(routes.filter(({ method }) => method === 'POST'))(
  'POST $path rejects cross-site requests',
  async ({ path }) => {
    expect(await statusOf('POST', path, { origin: otherSite })).toBe(403)
  },
)

test('every route is reachable regardless of its position in the route table', async () => {
  const recording = routes.map((route) => ({
    ...route,
    handle: (_: unknown, called: string[]) => called.push(route.path),
  }))
  for (const dispatch of [createRouter(recording), createRouter(recording.toReversed())]) {
    for (const { method, path } of routes) {
      const called: string[] = []
      const request = { method, headers: {} } as IncomingMessage
      const pathname = path.replaceAll('*', 'x').replace(':number', '1')
      await dispatch(
        { request, response: {} as ServerResponse, pathname, isPresenter: true, isSameOrigin: true },
        called,
      )
      expect(called, `${method} ${pathname}`).toEqual([path])
    }
  }
})
