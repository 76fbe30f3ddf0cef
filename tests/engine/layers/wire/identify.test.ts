import { wire } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

test('decodes the answer that js-libp2p sent', () => {
  const input = new wire.ByteQueue()
  input.push(wire.decodeFrames(wire.recording.answers)[0]!.body)
  expect(wire.decodeIdentify(input.takePrefixed()!)).toMatchObject({
    publicKey: wire.sampleRemote.publicKey,
    listenAddresses: [wire.sampleRemote.address],
    protocols: ['/ipfs/id/1.0.0', '/ipfs/ping/1.0.0'],
  })
})

test.each([
  ['varint', [0x48, 0x80, 1]],
  ['32-bit', [0x4d, 1, 2, 3, 4]],
  ['64-bit', [0x49, 1, 2, 3, 4, 5, 6, 7, 8]],
  ['length-delimited', [0x4a, 2, 1, 2]],
])('skips an unknown %s field, unless it is truncated', (_, field) => {
  expect(wire.decodeIdentify(Uint8Array.of(...field, ...wire.encodeIdentify({ agent: 'a' })))).toEqual({ agent: 'a' })
  expect(wire.decodeIdentify(Uint8Array.from(field.slice(0, -1)))).toBeUndefined()
})
