import { expect, test, vi } from 'vitest'
import { connectToStage, isServerDown, reconnectCount } from '../../../ui/room/connect-to-stage.ts'
import { pass } from '../support/page.ts'

/** Returns the sockets that the window creates. They stay in one state, and receive nothing. */
function connectSilently(readyState: number, probe = async (): Promise<Response> => new Response()) {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval'] })
  const sockets: SilentSocket[] = []
  class SilentSocket {
    static readonly CONNECTING = 0
    static readonly CLOSED = 3
    readonly readyState = readyState
    onmessage: (event: { data: string }) => void = () => {}
    constructor() {
      sockets.push(this)
    }
    close(): void {}
  }
  vi.stubGlobal('WebSocket', SilentSocket)
  vi.stubGlobal('fetch', probe)
  connectToStage(() => {})
  return sockets
}

test('reports that the server is down once reconnecting has failed, until the server responds again', async () => {
  const sockets = connectSilently(1)
  await pass(4000)
  expect([sockets.length, isServerDown.value]).toEqual([2, false])
  await pass(2000)
  expect([isServerDown.value, reconnectCount.value]).toEqual([true, 0])
  for (let i = 0; i < 2; i++) sockets.at(-1)!.onmessage({ data: '{"entries":[]}' })
  await pass(1000)
  expect([isServerDown.value, reconnectCount.value]).toEqual([false, 1])
})

test("waits out a browser's delay before it gives up on a new connection", async () => {
  const sockets = connectSilently(0)
  await pass(7000)
  expect([sockets.length, isServerDown.value]).toEqual([1, true])
  await pass(2000)
  expect(sockets.length).toBe(2)
})

test("a slow first connection isn't a reconnect, which would reload a window with a missing image forever", async () => {
  const before = reconnectCount.value
  const sockets = connectSilently(0)
  await pass(4000)
  sockets[0]!.onmessage({ data: '{"entries":[]}' })
  expect(reconnectCount.value).toBe(before)
})

test.each([
  ['refuses connections', 60, () => Promise.reject(new TypeError('Failed to fetch'))],
  ['is behind a proxy', 60, async () => new Response(null, { status: 502 })],
  ['never answers', 40, () => new Promise<Response>(() => {})],
])('while the server %s, a window probes %d times in two minutes and opens no socket', async (_, count, fail) => {
  const probe = vi.fn<() => Promise<Response>>(fail)
  const sockets = connectSilently(3, probe)
  for (let ms = 0; ms < 120_000; ms += 250) await pass(250)
  expect([probe.mock.calls.length, sockets.length]).toEqual([count, 1])
  probe.mockResolvedValue(new Response())
  await pass(3000)
  expect(sockets.length).toBe(2)
})

test('probes that stalled and then all succeed open only one socket', async () => {
  const response = Promise.withResolvers<Response>()
  const sockets = connectSilently(3, () => response.promise)
  await pass(7000)
  response.resolve(new Response())
  await pass(0)
  expect(sockets.length).toBe(2)
})
