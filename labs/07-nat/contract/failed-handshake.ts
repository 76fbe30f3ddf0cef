/** Explains a step of the handshake that a peer skipped or mistimed. */
import type { Millis, TracedEvent } from '@peerlab/engine'
import { ms, plural, violation, type SentPacket, type Violation } from '@peerlab/engine/judging'
import { describeSyncDelay, locateOverdue, type Exchange } from './diagnosis.ts'
import { alice, nodeLabel, other, relay, type PunchEvidence, type ReceivedCircuitMessage } from './evidence.ts'
import { listConnects } from './failed-retry.ts'

/** Finds a punch-connect that the dialer sent as its circuit opened. */
export function findEagerDialer(evidence: PunchEvidence): Violation | undefined {
  const opened = evidence.reportsOf(alice, 'circuit').map(({ cause }) => cause)
  const connect = listConnects(evidence, alice).find(({ cause }) => opened.includes(cause))
  if (connect === undefined) return undefined
  return violation('nat/dialer-waits', {
    should: 'Only Bob, the listener, should start the exchange',
    but: 'Alice, the dialer, started one too',
    at: connect.cause,
    packet: connect,
    mark: 'out of turn',
    fields: [],
    state: [],
    method: '#onCircuit',
  })
}

/** @param received a message that's known to be valid */
export function findFalseRejection(
  { reportedBy, options }: PunchEvidence,
  received: ReceivedCircuitMessage,
): Violation | undefined {
  const { event, message } = received
  if (reportedBy(event.number).every((report) => report.event !== 'malformed')) return undefined
  const isAtLimit = Array.isArray(message.addresses) && message.addresses.length === options.maxAddresses
  const detail = isAtLimit ? ` with ${plural(options.maxAddresses, 'address', 'addresses')} (\`maxAddresses\`)` : ''
  return violation('nat/accept-valid', {
    should: `${nodeLabel(event.node)} should accept a valid ${message.type}${detail}`,
    but: "it reported 'malformed'",
    at: event.number,
    report: 'malformed',
    fields: ['addresses'],
    method: null,
  })
}

/** @param type the message that was due */
export function describeMissingAnswer(
  { circuitSent, probes }: PunchEvidence,
  { node, number }: TracedEvent,
  type: string,
): Violation {
  const direct = probes.find(({ cause, message }) => cause === number && message.type === type)
  const instead = circuitSent.find(({ cause }) => cause === number)
  return violation('nat/answer-connect', {
    should:
      type === 'punch-sync'
        ? `${nodeLabel(node)}, the listener, should answer the reply with punch-sync`
        : `${nodeLabel(node)}, the dialer, should reply to every punch-connect with its own`,
    but: 'it sent nothing',
    at: number,
    packet: { to: relay, message: type },
    fields: ['nonce'],
    state: ['nonce'],
    method: null,
    ...(instead && { but: `it sent ${instead.message.type}`, packet: instead, fields: [], state: [] }),
    ...(direct && {
      but: 'it sent that directly',
      packet: direct,
      mark: 'not over the circuit',
      fields: [],
      state: [],
    }),
  })
}

export function describeDialerStart(
  evidence: PunchEvidence,
  sync: ReceivedCircuitMessage,
  probe: SentPacket | undefined,
): Violation {
  const { node, number, time } = sync.event
  const isEarly = probe !== undefined && probe.time < time
  return (
    findFalseRejection(evidence, sync) ??
    violation('nat/probe-on-sync', {
      should: `${nodeLabel(node)} should start probing when punch-sync arrives`,
      but: 'it sent no probe',
      at: number,
      packet: { to: other(node), message: 'probe' },
      ...(probe === undefined
        ? { fields: ['nonce'], state: ['nonce', 'candidate', 'address'], method: null }
        : {
            but: `it started ${ms(Math.abs(probe.time - time))} ${isEarly ? 'earlier' : 'later'}`,
            related: [number],
            ...markProbe(evidence, probe, time),
          }),
    })
  )
}

/** @param reply the event in which the listener sent punch-sync */
export function describeListenerStart(
  evidence: PunchEvidence,
  reply: TracedEvent,
  exchange: Exchange,
  probe: SentPacket | undefined,
): Violation {
  const { node, number, time } = reply
  const delay = (time - exchange.lastSent) / 2
  return violation('nat/wait-half-round-trip', {
    should: `${nodeLabel(node)} should probe half a round trip (${ms(delay)}) after punch-sync`,
    packet: { to: other(node), message: 'probe' },
    fields: [],
    ...(probe === undefined
      ? { ...locateOverdue(evidence, { cause: number, time }, delay), state: ['timers'] }
      : {
          but: probe.time < time ? 'it probed before that' : `it waited ${ms(probe.time - time)}`,
          note: describeSyncDelay(probe.time - time, exchange),
          ...markProbe(evidence, probe, time + delay),
          // The line that sets the timer isn't at fault if the send time was never updated.
          ...(usesStaleSendTime(probe.time - time, exchange) && { timer: false, method: null, state: ['sent'] }),
        }),
  })
}

function usesStaleSendTime(delay: Millis, { firstSent, answered }: Exchange): boolean {
  return [0, firstSent].some((sentAt) => Math.abs((answered - sentAt) / 2 - delay) < 0.01)
}

function markProbe({ trace }: PunchEvidence, probe: SentPacket, due: Millis): Partial<Violation> {
  return {
    at: probe.cause,
    packet: probe,
    mark: probe.time < due ? 'too early' : 'too late',
    timer: trace.event(probe.cause).kind === 'timer',
    fields: [],
    state: [],
    blamesCaller: true,
  }
}
