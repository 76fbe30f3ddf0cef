/** Compares a session's output with the model. The rules are about each stream's bytes, so any valid framing passes. */
import { plural, show, violation, type Violation } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { describeWrongBytes, joinBytes } from './pipe-rules.ts'
import type { Expectation, Output } from './script.ts'
import { isFinDue, isLive, sendable, type StreamModel } from './stream-model.ts'

/** Gets only the frames and reports of its stream. */
export type StreamRule = (stream: StreamModel, output: Pick<Output, 'frames' | 'reports'>) => Violation | undefined

const minUpdateBytes = 1024
const has = (flag: string) => (frame: wire.FrameMessage) => frame.flags.includes(flag)

export function matchesModel(streams: readonly StreamModel[], extraRules: readonly StreamRule[]): Expectation {
  return (output) => {
    const stray = findStray(streams, output)
    if (stray !== undefined) return stray
    for (const stream of streams) {
      const frames = output.frames.filter(({ id }) => id === stream.id)
      const reports = (name: string) => output.reports(name).filter(({ id }) => id === stream.id)
      const rules = stream.isRefused ? [refuses] : [accepts, opens, delivers, ends, sendsData, sendsFin, ...extraRules]
      for (const rule of rules) {
        const found = rule(stream, { frames, reports })
        if (found !== undefined) return found
      }
    }
    return undefined
  }
}

export function holdsLiveStreams(streams: readonly StreamModel[]): Expectation {
  const expected = streams.filter(isLive).length
  return ({ reports }) => {
    const actual = reports('streams').at(-1)?.['count']
    if (actual === expected) return undefined
    return violation('wire/forget-finished-streams', {
      should: `\`streams\` should hold ${plural(expected, 'unfinished stream')}`,
      but: `it holds ${show(actual)}`,
      note: 'A stream is finished after a RST, or once both sides have sent FIN.',
    })
  }
}

/** The spec doesn't forbid answering a frame for an unknown stream with RST. */
function findStray(streams: readonly StreamModel[], { frames, reports }: Output): Violation | undefined {
  const isUnknown = (id: unknown): boolean => streams.every((stream) => stream.id !== id)
  const accepted = reports('accepted').find(({ id }) => isUnknown(id))
  if (accepted !== undefined) {
    return violation('wire/ignore-unknown-streams', {
      should: `Your session should ignore a frame without SYN for the unknown stream ${show(accepted['id'])}`,
      but: 'it accepted that stream',
    })
  }
  const frame = frames.find(({ id, flags }) => isUnknown(id) && !flags.includes('RST'))
  if (frame === undefined) return undefined
  const opened = streams.findLast(({ id, isInbound }) => !isInbound && frames.every((sent) => sent.id !== id))
  return violation('wire/stream-ids', {
    should:
      opened === undefined
        ? 'Your session should send frames only on streams that have been opened'
        : `Your session should give its new stream the ID ${opened.id}`,
    but: `it sent a frame on stream ${frame.id}`,
    note: 'The dialer opens 1, 3, 5, and the listener 2, 4, 6.',
    packet: frame.type,
  })
}

const refuses: StreamRule = ({ id }, { frames, reports }) => {
  const isAccepted = reports('accepted').length > 0
  if (!isAccepted && frames.some(has('RST'))) return undefined
  return violation('wire/limit-streams', {
    should: `With ${wire.maxInboundStreams} of the peer's streams open, your session should refuse stream ${id} with RST`,
    but: isAccepted ? 'it gave the stream to the application' : 'it sent no RST',
  })
}

const accepts: StreamRule = ({ id, isInbound }, { frames, reports }) => {
  const count = reports('accepted').length
  if (count === Number(isInbound)) return undefined
  const missing = frames.some(has('RST')) ? 'it refused a stream within the limit' : "it didn't"
  return violation('wire/accept-on-syn', {
    should: isInbound
      ? `Your session should call link.onStream() once, for the SYN of stream ${id}`
      : `Your session should not call link.onStream() for its own stream ${id}`,
    but: count === 0 ? missing : `it called it ${plural(count, 'time')}`,
  })
}

const opens: StreamRule = ({ id, isInbound }, { frames }) => {
  const flag = isInbound ? 'ACK' : 'SYN'
  const opening = frames.map(({ flags }) => flags.filter((name) => name === 'SYN' || name === 'ACK').join('+'))
  const wrong = opening.findIndex((flags, i) => flags !== (i === 0 ? flag : ''))
  if (wrong < 0) return undefined
  return violation('wire/opening-flag', {
    should: `Your first frame on stream ${id}, and no other, should carry ${flag}`,
    but: wrong === 0 ? `it has ${opening[0] || `no ${flag}`}` : `a later one has ${opening[wrong]}`,
    cause: wrong > 0 && opening[wrong] === 'SYN' ? 'Does open() reuse an ID?' : undefined,
    packet: frames[wrong]!.type,
  })
}

const delivers: StreamRule = ({ id, read }, { reports }) => {
  const actual = joinBytes(reports('read').map(({ payload }) => payload))
  const expected = wire.sampleBytes(id, 0, read)
  if (wire.equalBytes(actual, expected)) return undefined
  return violation('wire/deliver-bytes', {
    should: `The application should have received ${plural(read, 'byte')} on stream ${id}`,
    but: `it got ${describeWrongBytes(actual, expected)}`,
  })
}

const ends: StreamRule = ({ id, isEnded, wasReset }, { reports }) => {
  const expected = wasReset ? 'reset' : isEnded ? 'ended' : 'open'
  const actual = ['reset', 'ended'].find((name) => reports(name).length > 0) ?? 'open'
  if (actual === expected) return undefined
  const reason = { reset: "After the peer's RST", ended: "After the peer's FIN", open: "Until the peer's FIN or RST" }
  return violation('wire/deliver-end', {
    should: `${reason[expected]}, the input of stream ${id} should be ${expected}`,
    but: `it's ${actual}`,
  })
}

const sendsData: StreamRule = (stream, { frames }) => {
  const { id, credit, written, wasReset } = stream
  const actual = joinBytes(frames.map(({ payload }) => payload))
  const expected = wire.sampleBytes(id, 0, sendable(stream))
  if (wire.equalBytes(actual, expected)) return undefined
  if (actual.length > credit) {
    return violation('wire/respect-window', {
      should: `Stream ${id} should send at most its ${credit} bytes of credit`,
      but: `it sent ${actual.length}`,
      note: wasReset ? 'A RST adds no credit, and nor does any frame after it.' : undefined,
      packet: 'DATA',
    })
  }
  return violation('wire/send-bytes', {
    should: `Stream ${id} should have sent the application's first ${plural(expected.length, 'byte')}`,
    but: `it sent ${describeWrongBytes(actual, expected)}`,
    note:
      written > wire.initialWindow
        ? `The application wrote ${written} bytes, and the credit totals ${credit}.`
        : undefined,
  })
}

const sendsFin: StreamRule = (stream, { frames }) => {
  const { id, isClosed } = stream
  if (isLive(stream) && frames.some(has('RST')))
    return violation('wire/keep-stream', { should: `Stream ${id} should stay open`, but: 'your session sent RST' })
  const count = frames.filter(has('FIN')).length
  const lastData = frames.findLastIndex(({ type, length }) => type === 'DATA' && length > 0)
  if (count > 0 && (!isFinDue(stream) || frames.findIndex(has('FIN')) < lastData)) {
    return violation('wire/fin-last', {
      should: `Stream ${id} should send FIN only ${isClosed ? 'after its last byte' : 'when the application closes it'}`,
      but: 'it sent FIN before that',
    })
  }
  if (count === Number(isFinDue(stream))) return undefined
  return violation('wire/send-fin', {
    should: `The closed stream ${id} should send one FIN after its last byte`,
    but: `it sent ${count || 'none'}`,
  })
}

export const returnsCredit: StreamRule = ({ id, read, isEnded, wasReset }, { frames }) => {
  const updates = frames.filter(({ type, length }) => type === 'WINDOW_UPDATE' && length > 0)
  const returned = updates.reduce((sum, { length }) => sum + length, 0)
  if (returned > read) {
    return violation('wire/credit-on-read', {
      should: `Stream ${id} should return credit only for the ${read} bytes that the application has read`,
      but: `it returned ${returned}`,
      packet: 'WINDOW_UPDATE',
    })
  }
  const least = read - wire.initialWindow / 2
  if (returned < least && !isEnded && !wasReset) {
    return violation('wire/return-credit', {
      should: `With ${read} bytes read, stream ${id} should have returned at least ${plural(least, 'byte')} of credit`,
      but: `it returned ${returned}`,
      method: 'Stream.onRead',
    })
  }
  const small = updates.find(({ length }) => length < minUpdateBytes)
  if (small === undefined) return undefined
  return violation('wire/batch-credit', {
    should: `A window update should return at least ${minUpdateBytes} bytes`,
    but: `stream ${id} returned ${small.length}`,
    packet: 'WINDOW_UPDATE',
    method: 'Stream.onRead',
  })
}
