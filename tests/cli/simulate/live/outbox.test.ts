/** What one node sends to another over a stream that may be slow, break, or not be there. */
import type { Stream } from '@libp2p/interface'
import { expect, test } from 'vitest'
import { bodyOf, encodeFrame } from '../../../../cli/simulate/live/codec.ts'
import { maxWaiting, Outbox, type Sent } from '../../../../cli/simulate/live/outbox.ts'

/** A stream that a test fills up and breaks. */
class Wire extends EventTarget {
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

const sent = (id: number): Sent => ({ frame: encodeFrame({ type: `m${id}` }), packet: { id } as never })

/** An outbox whose streams are `wires`, one after the other; where there is none, opening fails. */
function outboxWith(...wires: Wire[]) {
  const lost: string[] = []
  const outbox = new Outbox({
    open: async () => {
      const next = wires.shift()
      if (next === undefined) throw new Error('nobody there')
      return next as unknown as Stream
    },
    onLost: (all, reason) => void lost.push(`${all.length} ${reason}`),
  })
  return { outbox, lost }
}

const settled = () => new Promise((resolve) => setImmediate(resolve))

test('messages go in their order once the stream is there, and arrive in it', async () => {
  const wire = new Wire()
  const { outbox, lost } = outboxWith(wire)
  const all = [1, 2, 3].map(sent)
  for (const each of all) outbox.write(each)
  expect(outbox.size).toBe(3)
  expect(wire.sent).toHaveLength(0)
  await settled()
  expect(wire.sent).toEqual(all.map(({ frame }) => frame))
  expect(outbox.arrived(bodyOf(all[1]!.frame))).toBeUndefined()
  expect(all.map(({ frame }) => outbox.arrived(bodyOf(frame)))).toEqual(all)
  expect(outbox.size).toBe(0)
  expect(outbox.arrived(bodyOf(all[0]!.frame))).toBeUndefined()
  expect(lost).toEqual([])
})

test('a stream that is full gets the rest when it has drained, and what finds no place to wait is lost', async () => {
  const wire = new Wire()
  wire.writableNeedsDrain = true
  const { outbox, lost } = outboxWith(wire)
  await outbox.open()
  for (let i = 0; i <= maxWaiting; i++) outbox.write(sent(i))
  expect(wire.sent).toHaveLength(0)
  expect(outbox.size).toEqual(maxWaiting)
  expect(lost).toEqual(['1 queue full'])
  wire.writableNeedsDrain = false
  wire.dispatchEvent(new Event('drain'))
  expect(wire.sent).toHaveLength(maxWaiting)
})

test('a stream that breaks loses what is on its way, and the next message opens another one', async () => {
  const [first, second] = [new Wire(), new Wire()]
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
