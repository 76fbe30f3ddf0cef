/** Finds the step at which hole punching went wrong. */
import { address, listOf, shapeOf, whole, type TracedEvent } from '@peerlab/engine'
import { brokenRule, fieldsOf, plural, wellFormed, type RuleFacts, type Violation } from '@peerlab/engine/judging'
import { stepsTo } from '@peerlab/engine/measures'
import { describeClose, findClose, nameSecret } from './diagnosis.ts'
import { alice, bob, nodeLabel, other, relay, type PunchEvidence } from './evidence.ts'
import { findMissedRetry } from './failed-retry.ts'

const secret = shapeOf<number>('a number', Number.isFinite)

const handshake = wellFormed({
  messages: {
    'punch-connect': { attempt: whole(1), nonce: secret, token: secret, addresses: listOf(address, 0, Infinity) },
    'punch-sync': { nonce: secret },
    probe: { token: secret },
    'probe-reply': { token: secret },
  },
})

/** A peer is right to ignore a malformed message, so look for one before blaming the receiver. */
export function findMalformedMessage(evidence: PunchEvidence, beforeEvent = Infinity): Violation | undefined {
  const sent = [...evidence.circuitSent, ...evidence.probes].filter(({ cause }) => cause < beforeEvent)
  return handshake.check({ ...evidence, sent })
}

export function describeProbeToken(evidence: PunchEvidence, probe: PunchEvidence['probes'][number]): Violation {
  const { from, cause, message } = probe
  return brokenRule('nat/probe-token', {
    should: `${nodeLabel(from)} should probe with ${nodeLabel(other(from))}'s token`,
    but: `it sent ${nameSecret(evidence, from, message.token)}`,
    fields: ['token'],
    state: ['token'],
    // Any other value may have been stored wrongly during the handshake.
    ...(!evidence.tokensOf(from).has(message.token) && { method: null }),
    at: cause,
    packet: probe,
    mark: 'wrong token',
    shows: ['line'],
  })
}

/** Describes how far a peer that never reported 'direct' got on its latest circuit. */
export function describeFailedPunch(evidence: PunchEvidence, node: number): Violation {
  const { tokensOf, circuitReceived } = evidence
  const redial = evidence.reportsOf(node, 'circuit').slice(1).at(-1)?.cause ?? 0
  const arrivals = evidence.arrivals.filter(({ number }) => number >= redial)
  const probes = evidence.probes.filter(({ cause }) => cause >= redial)
  const peer = other(node)
  const arrived = (at: number, type: string) =>
    arrivals.filter((each) => each.node === at && each.peer === other(at) && each.subject.type === type)
  const reply = arrived(node, 'probe-reply').find(({ subject }) => tokensOf(node).has(subject.token))
  if (reply !== undefined)
    return brokenRule('nat/report-direct', {
      should: `${nodeLabel(node)} should report 'direct' when a probe-reply with its token arrives`,
      but: 'it never did',
      at: reply.number,
      report: 'direct',
      fields: ['token'],
      state: ['direct', 'ownToken'],
    })
  const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
  if (own.length === 0)
    return (
      findMissedRetry(evidence, bob) ??
      brokenRule('nat/never-probes', {
        should: `${nodeLabel(node)} should finish the exchange and probe ${nodeLabel(peer)}`,
        but: `it never sent a probe${redial > 0 ? ' on this circuit' : ''}`,
        at: circuitReceived.findLast(({ event }) => event.node === node)?.event.number,
        packet: { to: peer, message: 'probe' },
        fields: ['nonce'],
        state: ['nonce'],
      })
    )
  if (own.every(({ message }) => !tokensOf(peer).has(message.token))) return describeProbeToken(evidence, own[0]!)
  const delivered = arrived(peer, 'probe').length
  const [incoming] = arrived(node, 'probe')
  const later = own.filter(({ cause }) => incoming !== undefined && cause > incoming.number)
  const isPeerSymmetric = evidence.run.parameters[peer === alice ? 'alice' : 'bob'] === 'APD-APD'
  if (incoming !== undefined && isPeerSymmetric && delivered === 0 && later.length > 1)
    return brokenRule('nat/probe-source-address', {
      should: `${nodeLabel(node)} should also probe the new port that ${nodeLabel(peer)}'s probe came from`,
      but: 'it never did',
      at: incoming.number,
      packet: { to: peer, message: 'probe' },
      due: later[0]!.time,
    })
  // The last probe may still be in flight, and the diagram would show it arriving.
  const marked = delivered === 0 ? own[0]! : own.at(-1)!
  return brokenRule('nat/no-probe-reply', {
    should: `${nodeLabel(node)}'s probes should ${delivered === 0 ? 'reach' : 'get a reply from'} ${nodeLabel(peer)}`,
    but: `it sent ${plural(own.length, 'probe')}, and none did`,
    state: delivered === 0 ? ['candidate', 'address'] : [],
    at: marked.cause,
    packet: marked,
    mark: delivered === 0 ? 'never arrived' : 'no valid reply',
  })
}

/**
 * The provided code can't relay a payload once the circuit is closed, so look for that before blaming it.
 *
 * @param until the event in which the payload arrived, or else `say` itself
 */
export function findClosedCircuit(evidence: PunchEvidence, say: TracedEvent, until: number): RuleFacts | undefined {
  const { trace, reportsOf, nodeNames } = evidence
  const close = findClose(evidence, say.node, until)
  if (close === undefined) return undefined
  const notice = [...trace.events()].find(
    ({ node, number, subject }) =>
      node === say.node && number > close.cause && number < until && fieldsOf(subject).type === 'circuit-close',
  )
  const opened = reportsOf(say.node, 'circuit').findLast(({ cause }) => cause < until)!.cause
  const isConnected = (node: number): boolean => reportsOf(node, 'direct').some(({ cause }) => cause > opened)
  const punch = isConnected(other(say.node)) && !isConnected(say.node) && describeFailedPunch(evidence, say.node)
  const name = nodeLabel(say.node)
  const closing = stepsTo(trace, notice?.number ?? close.cause, nodeNames).slice(notice ? -3 : -1)
  return {
    should: `${name} should have a direct path or an open circuit for its data`,
    but: `${describeClose(close)}, ${close.from === say.node ? 'without connecting' : `and ${name} hadn't connected`} directly`,
    cause: punch ? `${punch.expected}, but ${punch.sentence!.but}.` : undefined,
    at: until,
    why: [...closing, ...stepsTo(trace, until, nodeNames)].toSorted((a, b) => a.time - b.time),
    related: [close.cause, notice?.cause, notice?.number],
    nodes: [relay],
    mark: 'no path',
    state: ['direct'],
  }
}
