import type { RunSpec } from '@peerlab/engine'
import { gather, inject, LocalSubject } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { Libp2pNode } from '../../../../solutions/06c-wire/wire.ts'

function replay(changes: Partial<RunSpec>) {
  const { run, sent } = gather(
    { scenario: 'wire', seed: 7, ...changes },
    new LocalSubject({ Libp2pNode }),
    'Libp2pNode',
  )
  const messages = sent.filter(({ from }) => from === 1).map(({ message }) => message)
  const decoder = new wire.ConversationDecoder()
  const entries = messages.flatMap((message) => ('bytes' in message ? decoder.push(message.bytes as Uint8Array) : []))
  return { metrics: run.world.measures(), messages, frames: entries.flatMap(({ frame }) => frame ?? []) }
}

test.each([0, 12])('with %i cuts per burst, the solution pings and identifies the recorded peer', (cuts) => {
  expect(replay({ parameters: { cuts } }).metrics).toEqual({ identified: 1, pongs: 1, written: 588 })
})

test('the node acknowledges a keep-alive with the same value', () => {
  const bytes = wire.encodeFrame(wire.completeFrame({ type: 2, flags: 1, id: 0, length: 77 }))
  const { frames } = replay({ actions: [inject(1000, 0, 1, { type: 'bytes', bytes })] })
  expect(frames.at(-1)).toMatchObject({ type: 2, flags: 2, length: 77 })
})

test('after an invalid header, the node sends a protocol error, closes, and ignores the rest', () => {
  const { frames, messages } = replay({
    actions: [inject(150, 0, 1, { type: 'bytes', bytes: new Uint8Array(12).fill(9) })],
  })
  expect(frames).toMatchObject([{ type: 3, id: 0, length: 1 }])
  expect(messages.at(-1)).toEqual({ type: 'close' })
})
