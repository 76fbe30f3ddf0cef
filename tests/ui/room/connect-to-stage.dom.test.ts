import { expect, test, vi } from 'vitest'
import { connectToStage, isServerDown, reconnectCount } from '../../../ui/room/connect-to-stage.ts'
import { pass } from '../support/page.ts'

/** Returns the sockets that the window creates. They stay in one state, and receive nothing. */
function connectSilently(readyState: number) {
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
