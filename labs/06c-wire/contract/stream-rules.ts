/** Compares a session's output with the model. The rules are about each stream's bytes, so any valid framing passes. */
import { plural, show, type SlotRow, type ViolationFacts } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { describeWrongBytes, joinBytes, markEnding } from './pipe-rules.ts'
import { violation, type Expectation, type Marks, type Output, type Step, type StepViolation } from './script.ts'
import { isFinDue, isLive, sendable, type StreamModel } from './stream-model.ts'

/** `frames` and `reports` cover only the rule's stream. */
export type StreamRule = (stream: StreamModel, output: Output, all: readonly StreamModel[]) => StepViolation | undefined

const minUpdateBytes = 1024
const has = (flag: string) => (frame: wire.FrameMessage) => frame.flags.includes(flag)

const isEnding = ({ frame, command }: Step): boolean =>
  frame === undefined ? command?.type === 'close' : has('FIN')(frame) || has('RST')(frame)
const isWriteOrCredit = ({ frame, command }: Step): boolean =>
  command?.type === 'write' || (frame?.type === 'WINDOW_UPDATE' && frame.length > 0)
const isReading = ({ frame, command }: Step): boolean =>
  frame?.type === 'DATA' || ['read', 'stall', 'close'].includes(command?.type ?? '')

function countSent({ frames }: Output, id: number): number {
  return joinBytes(frames.filter((frame) => frame.id === id).map(({ payload }) => payload)).length
}

export function matchesModel(streams: readonly StreamModel[], extraRules: readonly StreamRule[]): Expectation {
  return (output) => {
    const stray = findStray(streams, output)
    if (stray !== undefined) return stray
    for (const stream of streams) {
      const frames = output.frames.filter(({ id }) => id === stream.id)
      const reports = (name: string) => output.reports(name).filter(({ id }) => id === stream.id)
      const rules = stream.isRefused ? [refuses] : [accepts, opens, delivers, ends, sendsData, sendsFin, ...extraRules]
      for (const rule of rules) {
        const found = rule(stream, { ...output, frames, reports }, streams)
        if (found !== undefined) return found
      }
    }
    return undefined
  }
}

/** @param lastId The stream of the previous step. */
export function holdsLiveStreams(streams: readonly StreamModel[], lastId: number | undefined): Expectation {
  const expected = streams.filter(isLive).length
  return ({ reports }) => {
    const actual = reports('streams').at(-1)?.['count']
    if (actual === expected) return undefined
    const hasExtra = typeof actual === 'number' && actual > expected
    const suspect = streams.find((stream) => stream.id === lastId && isLive(stream) !== hasExtra)
    const reason = suspect === undefined ? '' : ` now that stream ${suspect.id} ${describeEnding(suspect)}`
    return violation('wire/forget-finished-streams', {
      should: `\`streams\` should ${hasExtra ? '' : 'still '}hold ${plural(expected, 'stream')}${reason}`,
      but: `it holds ${show(actual)}`,
      missing: hasExtra && suspect !== undefined ? `streams.delete(${suspect.id})` : undefined,
      mark: hasExtra ? 'keeps an extra stream' : 'holds too few streams',
      isEvidence: isEnding,
    })
  }
}

function describeEnding(stream: StreamModel): string {
  if (stream.isRefused) return 'was refused'
  if (stream.wasReset) return 'was reset'
  if (isFinDue(stream)) return stream.isEnded ? 'has both FINs' : 'has only your FIN'
  if (stream.isClosed) return 'is closed with bytes left to send'
  return stream.isEnded ? "has only the peer's FIN" : 'is open'
}

/** Counts what a session might compare with its limit when a new stream arrives. */
function countStreams(all: readonly StreamModel[], newId: number): SlotRow {
  const streams = all.filter(({ id, isRefused }) => id !== newId && !isRefused)
  const live = streams.filter(isLive)
  const inbound = live.filter(({ isInbound }) => isInbound).length
  const finished = streams.length - live.length
  return {
    label: 'streams',
    slots: [
      { label: `${inbound} inbound`, detail: `limit ${wire.maxInboundStreams}`, emphasis: 'subject' },
      { label: `${live.length - inbound} outbound` },
      ...(finished > 0 ? [{ label: `${finished} finished` }] : []),
    ],
  }
}

/** Marks a frame that shouldn't have been sent, and the line that sent it instead of the step's entry point. */
function blameFrame(message: wire.FrameMessage) {
  return { wrong: message.type, packet: { message }, method: undefined }
}

/** The spec doesn't forbid answering a frame for an unknown stream with RST. */
function findStray(streams: readonly StreamModel[], { frames, reports }: Output): StepViolation | undefined {
  const isUnknown = (id: unknown): boolean => streams.every((stream) => stream.id !== id)
  const accepted = reports('accepted').find(({ id }) => isUnknown(id))
  if (accepted !== undefined) {
    return violation('wire/ignore-unknown-streams', {
      should: `Your session should ignore a frame without SYN for the unknown stream ${show(accepted['id'])}`,
      but: 'it accepted that stream',
      wrong: 'accept',
    })
  }
  const lateSyns = frames.filter((sent, i) => has('SYN')(sent) && frames.slice(0, i).some(({ id }) => id === sent.id))
  const opened = streams.findLast(({ id, isInbound }) => !isInbound && frames.every((sent) => sent.id !== id))
  const reused = opened && lateSyns.find((sent) => streams.some(({ id, isRefused }) => id === sent.id && !isRefused))
  const frame = frames.find(({ id, flags }) => isUnknown(id) && !flags.includes('RST')) ?? reused
  if (frame === undefined) return undefined
  return violation('wire/stream-ids', {
    should:
      opened === undefined
        ? 'Your session should send frames only on streams that have been opened'
        : `Your session should give its new stream the ID ${opened.id}`,
    but: `it used ${frame.id}`,
    mark: 'wrong ID',
    wrong: frame.type,
  })
}

const refuses: StreamRule = ({ id }, { frames, reports }, all) => {
  const isAccepted = reports('accepted').length > 0
  if (!isAccepted && frames.some(has('RST'))) return undefined
  return violation('wire/limit-streams', {
    should: `With ${wire.maxInboundStreams} inbound streams open, your session should refuse another`,
    but: isAccepted ? `it ${frames.some(has('RST')) ? 'sent RST and still ' : ''}accepted it` : 'it sent no RST',
    wrong: 'accept',
    missing: 'RST',
    given: countStreams(all, id),
  })
}

const accepts: StreamRule = ({ id, isInbound }, { frames, reports }, all) => {
  const count = reports('accepted').length
  if (count === Number(isInbound)) return undefined
  if (count === 0 && frames.some(has('RST'))) {
    return violation('wire/accept-within-limit', {
      should: `Your session should accept an inbound stream within the limit of ${wire.maxInboundStreams}`,
      but: 'it sent RST',
      given: countStreams(all, id),
      ...blameFrame(frames.find(has('RST'))!),
    })
  }
  return violation('wire/accept-on-syn', {
    should: isInbound
      ? `Your session should call link.onStream() ${count === 0 ? '' : 'only '}for the SYN of stream ${id}`
      : `Your session should not call link.onStream() for its own stream ${id}`,
    but: count === 0 ? 'it never made that call' : `it called it ${plural(count, 'time')}`,
    wrong: 'accept',
    missing: 'onStream()',
    method: isInbound ? 'Session.onFrame' : null,
    isEvidence: isEnding,
  })
}

/** A RST needs no opening flag, because it may answer a frame for a stream that the session has already forgotten. */
const opens: StreamRule = ({ id, isInbound }, { frames: all, reports, before }) => {
  const frames = all.filter((frame) => !has('RST')(frame))
  const flag = isInbound ? 'ACK' : 'SYN'
  const opening = frames.map(({ flags }) => flags.filter((name) => name === 'SYN' || name === 'ACK').join('+'))
  const wrong = opening.findIndex((flags, i) => flags !== (i === 0 ? flag : ''))
  if (wrong < 0) return undefined
  const isNew =
    reports('accepted').length > 0 &&
    before()
      .reports('accepted')
      .every((report) => report['id'] !== id)
  const isLate = wrong === 0 && isNew && frames[0]!.type === 'DATA' && opening.includes('ACK')
  return violation('wire/opening-flag', {
    should: `${wrong === 0 ? 'Your' : 'Only your'} first frame on stream ${id} should carry ${flag}`,
    but: wrong === 0 ? `it has ${opening[0] || `no ${flag}`}` : `a later one has ${opening[wrong]}`,
    wrong: frames[wrong]!.type,
    ...(wrong === 0 && { method: isInbound ? 'Session.onFrame' : 'Session.open' }),
    isEvidence: ({ frame, command }) => command?.type === 'open' || (frame !== undefined && has('SYN')(frame)),
    ...(isLate && lateAck),
  })
}

const lateAck: Partial<ViolationFacts> & Marks = {
  but: 'the application wrote during onStream(), before your ACK',
  report: 'accepted',
  method: undefined,
  lineNote: 'The application wrote here',
  response: [
    { label: 'onStream()', detail: 'application writes' },
    { label: 'DATA', detail: 'no ACK', emphasis: 'wrong' },
    { label: 'ACK', detail: 'too late' },
  ],
}

const delivers: StreamRule = ({ id, read }, { reports, before }) => {
  const actual = joinBytes(reports('read').map(({ payload }) => payload))
  const expected = wire.sampleBytes(id, 0, read)
  if (wire.equalBytes(actual, expected)) return undefined
  const earlierReads = before()
    .reports('read')
    .filter((report) => report['id'] === id)
  const start = joinBytes(earlierReads.map(({ payload }) => payload)).length
  const isCutShort = actual.length === start && reports('ended').length > 0
  return violation('wire/deliver-bytes', {
    should: `The application should receive ${plural(read - start, 'byte')} on stream ${id}`,
    but: isCutShort
      ? 'its input ended without them'
      : `it got ${describeWrongBytes(actual.subarray(start), expected.subarray(start))}`,
    ...(actual.length < read ? { missing: 'pipe.receive()' } : { mark: 'delivers other bytes' }),
    method: null,
    isEvidence: isEnding,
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
    ...markEnding(actual, expected),
    method: null,
    isEvidence: isEnding,
  })
}

const sendsData: StreamRule = (stream, { frames, before }) => {
  const { id, credit, written } = stream
  const actual = joinBytes(frames.map(({ payload }) => payload))
  const expected = wire.sampleBytes(id, 0, sendable(stream))
  if (wire.equalBytes(actual, expected)) return undefined
  const start = countSent(before(), id)
  // After an update, the output doesn't show whether adding credit or spending it went wrong.
  const pointers = { wrong: 'DATA', isEvidence: isWriteOrCredit, ...(credit > wire.initialWindow && { method: null }) }
  if (actual.length > credit) {
    return violation('wire/respect-window', {
      should: `Stream ${id} should send at most its remaining credit of ${plural(credit - start, 'byte')}`,
      but: `it sent ${actual.length - start}`,
      mark: 'over the credit',
      ...pointers,
      ...(credit === wire.initialWindow &&
        blameFrame(frames.findLast(({ payload }) => joinBytes([payload]).length > 0)!)),
    })
  }
  const limit = written > wire.initialWindow ? ` with its remaining credit of ${credit - start}` : ''
  return violation('wire/send-bytes', {
    should: `Stream ${id} should send ${plural(expected.length - start, 'waiting byte')}${limit}`,
    but: `it sent ${describeWrongBytes(actual.subarray(start), expected.subarray(start))}`,
    missing: 'DATA',
    ...pointers,
  })
}

const sendsFin: StreamRule = (stream, { frames }) => {
  const { id, isClosed } = stream
  if (isLive(stream) && frames.some(has('RST')))
    return violation('wire/keep-stream', {
      should: `Stream ${id} should stay open`,
      but: 'your session sent RST',
      ...blameFrame(frames.find(has('RST'))!),
    })
  const count = frames.filter(has('FIN')).length
  const fin = frames.findLast(has('FIN'))
  const lastData = frames.findLastIndex(({ type, length }) => type === 'DATA' && length > 0)
  if (count > 0 && (!isFinDue(stream) || frames.findIndex(has('FIN')) < lastData)) {
    return violation('wire/fin-last', {
      should: `Stream ${id} should send FIN only ${isClosed ? 'after its last byte' : 'when the application closes it'}`,
      but: 'it sent FIN before that',
      ...blameFrame(fin!),
      isEvidence: isWriteOrCredit,
      mark:
        stream.written > stream.credit ? `${stream.written - stream.credit} bytes still wait for credit` : 'early FIN',
    })
  }
  if (count === Number(isFinDue(stream))) return undefined
  return violation('wire/send-fin', {
    should: `The closed stream ${id} should send one FIN after its last byte`,
    but: `it sent ${count || 'none'}`,
    ...(fin && blameFrame(fin)),
    missing: 'FIN',
    mark: 'FIN again',
    isEvidence: isEnding,
  })
}

export const returnsCredit: StreamRule = ({ id, read, isEnded, wasReset }, { frames }) => {
  const updates = frames.filter(({ type, length }) => type === 'WINDOW_UPDATE' && length > 0)
  const returned = updates.reduce((sum, { length }) => sum + length, 0)
  if (returned > read) {
    return violation('wire/credit-on-read', {
      should: `Stream ${id} should return credit only for the ${read} bytes read`,
      but: updates.length > 1 ? `its updates add up to ${returned}` : `it returned ${returned}`,
      mark: `${plural(returned - read, 'byte')} too many`,
      ...blameFrame(updates.at(-1)!),
      isEvidence: isReading,
    })
  }
  const least = read - wire.initialWindow / 2
  if (returned < least && !isEnded && !wasReset) {
    return violation('wire/return-credit', {
      should: `Stream ${id} should return credit once it owes over half the window`,
      but: `it returned ${returned || 'none'} of the ${read} bytes read`,
      wrong: 'WINDOW_UPDATE',
      missing: 'WINDOW_UPDATE',
      isEvidence: isReading,
      method: 'Stream.onRead',
    })
  }
  const small = updates.find(({ length }) => length < minUpdateBytes)
  if (small === undefined) return undefined
  return violation('wire/batch-credit', {
    should: `A window update should return at least ${minUpdateBytes} bytes`,
    but: `stream ${id} returned ${small.length}`,
    wrong: 'WINDOW_UPDATE',
    method: 'Stream.onRead',
  })
}
