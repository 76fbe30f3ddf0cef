import { once } from 'node:events'
import { request, type IncomingMessage } from 'node:http'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { servedWorkspace } from '../../../cli/present/start/running-server.ts'
import {
  remotePageName,
  workspaceIdName,
  workspacePaths,
  type LabWorkspace,
} from '../../../stage/protocol/lab-workspace.ts'
import { openRoom } from '../support/room.ts'

type Headers = Record<string, string>

const change = { lab: 'one', revision: '1', needsBackup: false, work: { files: {}, passed: [], hints: {} } }

describe.each([
  { server: 'a shared', isShared: true, options: {} },
  { server: 'an unshared', isShared: false, options: { shared: undefined } },
])('$server server', ({ isShared, options }) => {
  const write = vi.fn<LabWorkspace['write']>(async () => ({ kind: 'written' }))
  let room: Awaited<ReturnType<typeof openRoom>>

  beforeAll(async () => {
    room = await openRoom({ ...options, labWorkspace: { id: 'mine', read: async () => [], write, replace: write } })
  })
  afterAll(() => room.close())

  /** Doesn't use fetch, which can't set the Host header. */
  async function post(path: string, body: unknown, overrides: Headers): Promise<number | undefined> {
    const headers = { origin: room.url, cookie: room.presenterCookie, [workspaceIdName]: 'mine', ...overrides }
    const sent = request(room.url + path, { method: 'POST', headers }).end(JSON.stringify(body))
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    return response.resume().statusCode
  }

  test.each<[client: string, status: number, headers: Headers]>([
    ["the user's page", 200, {}],
    ['a loopback client without the presenter token', isShared ? 403 : 200, { cookie: '' }],
    ['a proxy', 403, { 'x-forwarded-for': '192.0.2.1' }],
    ['another site', 403, { origin: 'http://elsewhere.example' }],
    ['a page on another port', 403, { origin: 'http://localhost:1' }],
    ['a rebound domain', 403, { origin: 'http://elsewhere.example', host: 'elsewhere.example' }],
    ['sandboxed code', 403, { origin: 'null' }],
    ["another workspace's page", 412, { [workspaceIdName]: 'other' }],
  ])('answers %s with %i', async (_, status, headers) => {
    write.mockClear()
    expect(await post(workspacePaths.read, ['one'], headers)).toBe(status)
    expect(await post(workspacePaths.write, change, headers)).toBe(status)
    expect(await post(workspacePaths.replace, { ...change, files: {}, expectedHashes: [] }, headers)).toBe(status)
    expect(write).toHaveBeenCalledTimes(status === 200 ? 2 : 0)
  })

  test.each(['/practice/', '/practice/index.html'])(
    "%s has a workspace only for the local user, and can't be framed",
    async (path) => {
      const own = await fetch(room.url + path, { headers: { cookie: room.presenterCookie } })
      expect(await own.text()).toContain(`<meta name="${workspaceIdName}" content="mine">`)
      expect(own.headers.get('content-security-policy')).toBe("frame-ancestors 'self'")
      expect(own.headers.get('cross-origin-opener-policy')).toBe('same-origin')
      const proxied = await fetch(room.url + path, { headers: { via: 'tunnel' } })
      const checks = isShared ? '<meta name="peerlab:checks" content="&#123;&#125;">' : ''
      const remotePage = `<head><meta name="${remotePageName}" content="">${checks}</head>`
      expect(await proxied.text()).toBe(isShared ? `<head>${checks}</head>` : remotePage)
      const presenter = await fetch(room.url + path, { headers: { via: 'tunnel', cookie: room.presenterCookie } })
      expect(await presenter.text()).toBe(remotePage)
    },
  )

  test('tells a second command which workspace it serves', async () => {
    expect(await servedWorkspace(room.url)).toEqual({ id: 'mine', isShared })
  })
})
