/** Tests the send queue against streams that are slow, break, or fail to open. */
import type { Stream } from '@libp2p/interface'
import { expect, test } from 'vitest'
import { frameBody, encodeFrame } from '../../../../network/wire/codec.ts'
import { maxQueuedMessages, Outbox, type OutgoingPacket } from '../../../../cli/simulate/live/outbox.ts'

/** A fake stream that tests can fill up or break. */
class FakeStream extends EventTarget {
  readonly sent: Uint8Array[] = []
  writableNeedsDrain = false
  isBroken = false

  send(frame: Uint8Array): void {
    if (this.isBroken) throw new Error('broken')
    this.sent.push(frame)
  }

  abort(): void {
    this.dispatchEvent(new Event('close'))
  }
}

const sent = (id: number): OutgoingPacket => ({ frame: encodeFrame({ type: `m${id}` }), packet: { id } as never })

/** Creates an outbox that opens `streams` in order. Once they run out, opening fails. */
function outboxWith(...streams: FakeStream[]) {
  const lost: string[] = []
  const outbox = new Outbox({
    open: async () => {
      const next = streams.shift()
      if (next === undefined) throw new Error('no stream available')
      return next as unknown as Stream
    },
    onLost: (all, reason) => void lost.push(`${all.length} ${reason}`),
  })
  return { outbox, lost }
}

const settled = () => new Promise((resolve) => setImmediate(resolve))

test('Outbox sends queued messages in order once the stream opens, and rejects out-of-order acknowledgments', async () => {
  const stream = new FakeStream()
  const { outbox, lost } = outboxWith(stream)
  const all = [1, 2, 3].map(sent)
  for (const each of all) outbox.write(each)
  expect(outbox.size).toBe(3)
  expect(stream.sent).toHaveLength(0)
  await settled()
  expect(stream.sent).toEqual(all.map(({ frame }) => frame))
  expect(outbox.acknowledge(frameBody(all[1]!.frame))).toBeUndefined()
  expect(all.map(({ frame }) => outbox.acknowledge(frameBody(frame)))).toEqual(all)
  expect(outbox.size).toBe(0)
  expect(outbox.acknowledge(frameBody(all[0]!.frame))).toBeUndefined()
  expect(lost).toEqual([])
})

test('Outbox queues messages under backpressure, drops the overflow, and flushes on drain', async () => {
  const stream = new FakeStream()
  stream.writableNeedsDrain = true
  const { outbox, lost } = outboxWith(stream)
  await outbox.open()
  for (let i = 0; i <= maxQueuedMessages; i++) outbox.write(sent(i))
  expect(stream.sent).toHaveLength(0)
  expect(outbox.size).toEqual(maxQueuedMessages)
  expect(lost).toEqual(['1 queue full'])
  stream.writableNeedsDrain = false
  stream.dispatchEvent(new Event('drain'))
  expect(stream.sent).toHaveLength(maxQueuedMessages)
})

test('Outbox reports in-flight messages as lost when a stream breaks, and opens a new stream for the next message', async () => {
  const first = new FakeStream()
  const second = new FakeStream()
  const { outbox, lost } = outboxWith(first, second)
  outbox.write(sent(1))
  await settled()
  first.isBroken = true
  outbox.write(sent(2))
  expect(outbox.size).toBe(0)
  expect(lost).toEqual(['2 connection closed'])
  outbox.write(sent(3))
  await settled()
  expect(first.sent).toHaveLength(1)
  expect(second.sent).toHaveLength(1)
  second.abort()
  outbox.write(sent(4))
  await settled()
  expect(outbox.size).toBe(0)
  expect(lost.slice(1)).toEqual(['1 connection closed', '1 not connected'])
})
