import { expect, test, vi } from 'vitest'
import { connectToStage, isServerDown, reconnectCount } from '../../../ui/room/connect-to-stage.ts'
import { pass } from '../support/page.ts'

test('reports that the server is down once reconnecting has failed, until the server responds again', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval'] })
  const sockets: SilentSocket[] = []
  class SilentSocket {
    static readonly CLOSED = 3
    readonly readyState = 1
    onmessage: (event: { data: string }) => void = () => {}
    constructor() {
      sockets.push(this)
    }
    close(): void {}
  }
  vi.stubGlobal('WebSocket', SilentSocket)
  connectToStage(() => {})
  await pass(4000)
  expect([sockets.length, isServerDown.value]).toEqual([2, false])
  await pass(2000)
  expect([isServerDown.value, reconnectCount.value]).toEqual([true, 0])
  for (let i = 0; i < 2; i++) sockets.at(-1)!.onmessage({ data: '{"entries":[]}' })
  await pass(1000)
  expect([isServerDown.value, reconnectCount.value]).toEqual([false, 1])
})
