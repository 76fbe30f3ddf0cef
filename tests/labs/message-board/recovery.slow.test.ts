import { ping, PING_PROTOCOL } from '@libp2p/ping'
import { expect, onTestFinished, test, vi } from 'vitest'
import { syncProtocol } from '../../../labs/message-board/src/protocol.ts'
import { startRecovery } from '../../../labs/message-board/src/recovery.ts'
import { Store } from '../../../labs/message-board/src/store.ts'
import type { Board } from '../../../labs/message-board/src/types.ts'
import { addressOf, startPeer } from '../../../labs/message-board/test/support/nodes.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test("a connection survives if the DHT is pinging when libp2p's connection monitor is due", async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const node = await startPeer({ ping: ping() })
  await node.handle(syncProtocol, () => {})
  startRecovery({ node } as unknown as Board, Store.open(createTempDir()), () => {})
  const connection = await node.dial(addressOf(await startPeer({ ping: ping() })))
  await connection.newStream(PING_PROTOCOL)
  await vi.advanceTimersByTimeAsync(10_000)
  // This stream is negotiated after the monitor's would be.
  await connection.newStream('/ipfs/id/1.0.0')
  expect(connection.status).toBe('open')
})
