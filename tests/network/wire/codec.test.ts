import type { Data, Message } from '@peerlab/engine'
import { encode } from 'cborg'
import { describe, expect, it } from 'vitest'
import {
  frameBody,
  decodeMessage,
  encodeFrame,
  FrameReader,
  MalformedFrame,
  maxMessageBytes,
} from '../../../network/wire/codec.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

const lengthBytes = 4
const message: fc.Arbitrary<Message> = fc
  .tuple(fc.string(), plainData)
  .map(([type, value]) => ({ type, value }) as Message)

function fromHex(hex: string): Uint8Array {
  return Buffer.from(hex.replaceAll(' ', ''), 'hex')
}

/** Builds a frame with the given length prefix and a possibly incomplete body. */
function frameOf(length: number, body: Uint8Array = new Uint8Array(0)): Uint8Array {
  const frame = new Uint8Array(lengthBytes + body.length)
  new DataView(frame.buffer).setUint32(0, length)
  frame.set(body, lengthBytes)
  return frame
}

function read(reader: FrameReader, bytes: Uint8Array): Uint8Array[] {
  return [...reader.push(bytes)].map((body) => Uint8Array.from(body))
}

describe('the live wire codec', () => {
  it('round-trips any message and preserves key order', async () => {
    await fc.assert(
      fc.property(message, (sent) => {
        expect(toExactJson(decodeMessage(frameBody(encodeFrame(sent))))).toBe(toExactJson(sent))
      }),
      cases(500),
    )
  })

  it('keeps a byte order mark at the start of a string', () => {
    const sent = { type: 'post', text: '\ufeff\ufeffhello' }
    expect(decodeMessage(frameBody(encodeFrame(sent)))).toEqual(sent)
  })

  it("an encoded frame isn't affected by later changes to the original message", () => {
    const sent = { type: 'rumor', ids: ['a'], bytes: new Uint8Array([1]) }
    const frame = encodeFrame(sent)
    sent.ids.push('b')
    sent.bytes[0] = 9
    expect(decodeMessage(frameBody(frame))).toEqual({ type: 'rumor', ids: ['a'], bytes: new Uint8Array([1]) })
  })

  it.each([
    ['a message with no type', { id: 1 }],
    ['a numeric type', { type: 1 }],
    ['undefined', { type: 'a', value: undefined }],
    ['Infinity', { type: 'a', value: Infinity }],
    ['a function', { type: 'a', value: () => 1 }],
    ['a class instance', { type: 'a', value: new Map() }],
    ['a __proto__ key', JSON.parse('{"type":"a","__proto__":1}')],
    ['a lone surrogate', { type: 'a', value: '\ud800' }],
    ['a lone surrogate in a key', { type: 'a', '\ud800': 1 }],
  ])('refuses to encode %s', (_what, value) => {
    expect(() => encodeFrame(value as Message)).toThrow(/message/)
  })

  it("encodes a message at the size limit and rejects one that's a byte larger", () => {
    const withBytes = (length: number): Message => ({ type: 'a', value: new Uint8Array(length) }) as Message
    const overhead = frameBody(encodeFrame(withBytes(maxMessageBytes / 2))).length - maxMessageBytes / 2
    expect(() => encodeFrame(withBytes(maxMessageBytes - overhead + 1))).toThrow(
      /is 1048577 bytes.+split it into smaller messages/,
    )
    const frame = encodeFrame(withBytes(maxMessageBytes - overhead))
    expect(frame.length).toBe(lengthBytes + maxMessageBytes)
    expect(() => decodeMessage(frameBody(frame))).not.toThrow()
  })

  it('reassembles frames from arbitrary chunk boundaries', async () => {
    await fc.assert(
      fc.property(
        fc.array(message, { maxLength: 5 }),
        fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 }),
        (sent, sizes) => {
          const bytes = Buffer.concat(sent.map(encodeFrame))
          const reader = new FrameReader()
          const received: Data[] = []
          for (let at = 0, i = 0; at < bytes.length; at += sizes[i++ % sizes.length]!) {
            const chunk = bytes.subarray(at, at + sizes[i % sizes.length]!)
            for (const body of reader.push(chunk)) received.push(decodeMessage(body) as unknown as Data)
          }
          expect(toExactJson(received)).toBe(toExactJson(sent))
        },
      ),
      cases(200),
    )
  })

  it('buffers a partial frame and throws on a length over the limit', () => {
    const reader = new FrameReader()
    expect(read(reader, frameOf(2, new Uint8Array([7])))).toEqual([])
    expect(read(reader, new Uint8Array([8]))).toEqual([new Uint8Array([7, 8])])
    expect(read(reader, frameOf(maxMessageBytes))).toEqual([])
    expect(() => read(new FrameReader(), frameOf(maxMessageBytes + 1))).toThrow(MalformedFrame)
  })

  it.each([
    ['an empty body', ''],
    ['a truncated header', 'a2 64'],
    ['trailing bytes', 'a1 64 74797065 61 61 00'],
    ["a value that isn't an object", '83 01 02 03'],
    ['no type', 'a1 61 61 01'],
    ['a byte string as its type', 'a1 64 74797065 41 61'],
    ['a numeric key', 'a2 64 74797065 61 61 01 02'],
    ['a duplicate key', 'a2 64 74797065 61 61 64 74797065 61 62'],
    ['a __proto__ key', 'a2 64 74797065 61 61 69 5f5f70726f746f5f5f 80'],
    ['undefined', 'a2 64 74797065 61 61 61 62 f7'],
    ['NaN', 'a2 64 74797065 61 61 61 62 fb7ff8000000000000'],
    ['Infinity', 'a2 64 74797065 61 61 61 62 fb7ff0000000000000'],
    ['an integer over 2^53', 'a2 64 74797065 61 61 61 62 1bffffffffffffffff'],
    ['a tag', 'a2 64 74797065 61 61 61 62 c1 01'],
    ['an indefinite-length array', 'a2 64 74797065 61 61 61 62 9f ff'],
    ['a non-minimal integer encoding', 'a2 64 74797065 61 61 61 62 18 01'],
    ['an integer encoded as a float', 'a2 64 74797065 61 61 61 62 fb3ff0000000000000'],
    ['invalid UTF-8', 'a2 64 74797065 61 61 61 62 61 c3'],
    ['33 levels of nesting', `a2 64 74797065 61 61 61 62 ${'81'.repeat(31)} 80`],
    ['nesting deep enough to overflow the stack', `a2 64 74797065 61 61 61 62 ${'81'.repeat(500_000)} 01`],
    ['an array of four billion items', 'a2 64 74797065 61 61 61 62 9affffffff'],
  ])('rejects a frame with %s', (_what, hex) => {
    expect(() => decodeMessage(fromHex(hex))).toThrow(MalformedFrame)
  })

  it('accepts 32 levels of nesting, like the simulator', () => {
    expect(() => decodeMessage(fromHex(`a2 64 74797065 61 61 61 62 ${'81'.repeat(30)} 80`))).not.toThrow()
  })

  it('decoding arbitrary bytes either returns a canonical message or throws MalformedFrame', async () => {
    const anyBytes = fc.oneof(
      fc.uint8Array({ maxLength: 60 }),
      // Corrupting one byte of a real message yields input that's almost valid.
      fc.tuple(message, fc.nat(), fc.integer({ min: 1, max: 255 })).map(([sent, at, change]) => {
        const body = encode(sent)
        body[at % body.length]! ^= change
        return body
      }),
    )
    await fc.assert(
      fc.property(anyBytes, (bytes) => {
        let decoded: Message
        try {
          decoded = decodeMessage(bytes)
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedFrame)
          return
        }
        expect([...frameBody(encodeFrame(decoded))]).toEqual([...bytes])
      }),
      cases(1000),
    )
  })
})
