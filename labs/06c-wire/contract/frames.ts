import type { Random } from '@peerlab/engine'
import { plural, show, violation, type AnyFields } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { describeWrongBytes } from './pipe-rules.ts'
import type { Expectation, Part, Script, Step } from './script.ts'

const { DATA, WINDOW_UPDATE, PING, GO_AWAY } = wire.frameTypes
const { SYN, ACK, FIN, RST } = wire.frameFlags
const start: Step = { command: { type: 'readFrames' } }
const headerFields = ['type', 'flags', 'id', 'length'] as const

export function frameScripts(random: Random): Script[] {
  const recorded = wire.decodeFrames(wire.recording.confirmations)
  const id = 2 ** 31 + 2 * random.integer(2 ** 29)
  const body = (least: number): Uint8Array => wire.sampleBytes(random.integer(251), 0, least + random.integer(20))
  return [
    parses('These bytes were recorded from js-libp2p.', [recorded.slice(0, 1), recorded.slice(1)]),
    parses('Go sends flags on window updates, whose length is credit or an error code.', [
      [{ type: WINDOW_UPDATE, flags: SYN, id: 2 }],
      [
        { type: WINDOW_UPDATE, flags: ACK, id: 1, length: 20 },
        { type: DATA, id: 2, body: body(20) },
      ],
      [
        { type: WINDOW_UPDATE, id: 1, length: 2 ** 24 + random.integer(1000) },
        { type: WINDOW_UPDATE, flags: RST, id: 2, length: 4097 },
      ],
    ]),
    parses('Rust sends several frames at once, and puts flags on DATA frames, which can be empty.', [
      [
        { type: DATA, flags: SYN, id, body: body(256) },
        { type: DATA, flags: FIN, id },
        { type: DATA, flags: ACK | FIN, id: 1, body: Uint8Array.of(0) },
      ],
      [{ type: DATA, flags: RST, id: 3 }],
    ]),
    parses('The length of a PING is a value to echo, and that of a GO_AWAY is an error code.', [
      [{ type: PING, flags: SYN, id: 0, length: 2 ** 31 + random.integer(2 ** 31) }],
      [
        { type: DATA, id: 1, body: body(1) },
        { type: GO_AWAY, id: 0, length: 2 },
      ],
    ]),
  ]
}

/** Sends only headers, so that a parser that waits for the body fails. */
export function headerLimitScripts(random: Random): Script[] {
  const base = { title: 'only an invalid header ends the connection', target: 'readFrames' }
  const header = (type: number, length: number): Part =>
    toParts({ type, flags: 0, id: 1, length, body: new Uint8Array() })[0]!
  const valid = header(WINDOW_UPDATE, 2 ** 24)
  const rejects = (violates: string, part: Part): Script => ({
    ...base,
    steps: [start, { send: [valid, part], violates }],
  })
  const version = 1 + random.integer(255)
  return [
    ...[2 ** 32 - 1, wire.initialWindow + 1].map((length) =>
      rejects(`a header that announces a body of ${length} bytes`, header(DATA, length)),
    ),
    ...[valid, header(DATA, 9)].map((part) =>
      rejects(`a header with version ${version}`, {
        ...part,
        content: `version ${version}`,
        bytes: part.bytes.with(0, version),
      }),
    ),
    ...[4, 5 + random.integer(251)].map((type) => rejects(`a header with type ${type}`, header(type, 0))),
    {
      ...base,
      steps: [start, { send: [valid] }, { send: [header(PING, 2 ** 32 - 1)] }, { send: [header(GO_AWAY, 0)] }],
    },
    { ...base, steps: [start, { send: [header(DATA, wire.initialWindow)], expect: [passesOn([])] }] },
  ]
}

/** Generates valid frames whose header fields have edge-case values. */
export function randomFrameScript(random: Random): Script {
  const drawField = (): number => random.pick([0, 1, 12, 255, 256, 65_536, 2 ** 31, 2 ** 32 - 1])
  const drawFrame = (): wire.OutgoingFrame => {
    const header = { type: random.integer(4), flags: random.integer(16), id: drawField() }
    if (header.type !== DATA) return { ...header, length: drawField() }
    return { ...header, body: wire.sampleBytes(0, 0, random.pick([0, 1, 11, 12, 13])) }
  }
  return parses('The fuzzer chose these header fields.', [Array.from({ length: 3 }, drawFrame)])
}

function parses(note: string, outgoing: readonly (readonly wire.OutgoingFrame[])[]): Script {
  const bursts = outgoing.map((burst) => burst.map(wire.completeFrame))
  const steps = bursts.map((burst, i) => ({
    send: burst.flatMap(toParts),
    expect: [passesOn(bursts.slice(0, i + 1).flat())],
  }))
  return {
    title: 'the same frames come out, however the bytes are cut',
    target: 'readFrames',
    note,
    steps: [start, ...steps],
  }
}

function toParts(frame: wire.YamuxFrame): Part[] {
  const bytes = wire.encodeFrame(frame).slice(0, wire.headerBytes)
  const header = { label: `${wire.frameName(frame)} header`, content: `id ${frame.id}, length ${frame.length}`, bytes }
  return frame.body.length === 0 ? [header] : [header, { label: 'body', bytes: frame.body }]
}

function passesOn(expected: readonly wire.YamuxFrame[]): Expectation {
  return ({ reports }) => {
    const actual = reports('frame')
    for (const [i, frame] of expected.entries()) {
      const name = `frame ${i + 1} (${wire.frameName(frame)}, id ${frame.id})`
      const found = actual[i]
      if (found === undefined) {
        return violation('wire/every-frame', {
          should: `readFrames() should pass on ${name} once it has arrived`,
          but: i === 0 ? 'it passed on nothing' : `it stopped after frame ${i}`,
          cause: frame.type !== DATA && frame.length > 0 ? 'Does it wait for a body? Only DATA has one.' : undefined,
        })
      }
      if (formatHeader(found) !== formatHeader(frame)) {
        return violation('wire/frame-header', {
          should: `readFrames() should pass on ${name} next`,
          but: 'it passed on a different header',
          comparison: { expected: formatHeader(frame), actual: formatHeader(found) },
        })
      }
      const { body } = found
      if (body instanceof Uint8Array && wire.equalBytes(body, frame.body)) continue
      return violation('wire/frame-body', {
        should: `The body of ${name} should be ${frame.body.length === 0 ? 'an empty Uint8Array' : `the ${plural(frame.length, 'byte')} after its header`}`,
        but: `readFrames() passed on ${body instanceof Uint8Array ? describeWrongBytes(body, frame.body) : show(body)}`,
      })
    }
    if (actual.length === expected.length) return undefined
    return violation('wire/only-whole-frames', {
      should: `readFrames() should have passed on ${plural(expected.length, 'frame')}`,
      but: `it passed on ${actual.length}`,
    })
  }
}

function formatHeader(frame: AnyFields): string {
  return headerFields.map((field) => `${field} ${show(frame[field])}`).join(', ')
}
