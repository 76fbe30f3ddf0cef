/** Finds the step at which hole punching went wrong. */
import { address, listOf, shapeOf, whole } from '@peerlab/engine'
import { fieldsOf, ms, plural, show, violation, wellFormed, type Violation } from '@peerlab/engine/judging'
import { nodeLabel, other, type PunchEvidence } from './evidence.ts'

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

/**
 * Describes how far a peer that never reported 'direct' got.
 *
 * @param nats a sentence that names both NATs
 */
export function describeFailedPunch(evidence: PunchEvidence, node: number, nats: string): Violation {
  const { arrivals, probes, tokensOf, circuitSent } = evidence
  const peer = other(node)
  const arrived = (at: number, type: string) =>
    arrivals.filter((each) => each.node === at && each.peer === other(at) && each.subject.type === type)
  const reply = arrived(node, 'probe-reply').find(({ subject }) => tokensOf(node).has(subject.token))
  if (reply !== undefined)
    return violation('nat/report-direct', {
      should: `${nodeLabel(node)} should report 'direct' when a probe-reply with its token arrives`,
      but: 'it never did',
      at: reply.number,
      report: 'direct',
    })
  const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
  if (own.length === 0)
    return violation('nat/never-probes', {
      should: `${nodeLabel(node)} should connect directly`,
      but: 'it never sent a direct probe',
      note: describeRelayDrop(evidence) ?? nats,
      at: circuitSent.at(-1)?.cause,
      packet: circuitSent.at(-1),
      mark: 'last message',
      neglected: { node: peer, mark: 'never probed' },
      method: null,
      cause:
        describeRelayDrop(evidence) &&
        'Does the listener repeat a lost punch-connect, and start the next attempt even if nothing arrives?',
    })
  if (own.every(({ message }) => !tokensOf(peer).has(message.token))) {
    const { token } = own[0]!.message
    const carried = tokensOf(node).has(token) ? 'its own token' : `the token ${show(token)}`
    return violation('nat/probe-token', {
      should: `${nodeLabel(node)} should probe with the token from ${nodeLabel(peer)}`,
      but: `its first probe carried ${carried}`,
      comparison: { name: 'token', expected: show([...tokensOf(peer)][0]), actual: show(token) },
      at: own[0]!.cause,
      packet: own[0],
      mark: 'wrong token',
    })
  }
  const [delivered, received] = [arrived(peer, 'probe').length, arrived(node, 'probe').length]
  // The last probe may still be in flight, and the diagram would show it arriving.
  const marked = delivered === 0 ? own[0]! : own.at(-1)!
  return violation('nat/no-probe-reply', {
    should: `${nodeLabel(node)} should connect directly`,
    but: `it got no valid reply to ${plural(own.length, 'probe')}, of which ${delivered} reached ${nodeLabel(peer)}`,
    note: `It received ${plural(received, 'probe')}. ${nats}`,
    cause:
      received > 0 && delivered === 0
        ? 'Do you also probe the source address of each incoming probe, which may have a new port?'
        : undefined,
    at: marked.cause,
    packet: marked,
    mark: 'no valid reply',
    method: null,
  })
}

function describeRelayDrop({ trace, circuitSent }: PunchEvidence): string | undefined {
  const drop = trace.drops.find(({ reason }) => reason === 'the relay')
  if (drop === undefined || circuitSent.some(({ time }) => time > drop.time)) return undefined
  const { type } = fieldsOf(drop.message).message as { readonly type: string }
  return `At ${ms(drop.time)} the relay dropped a ${type} for ${nodeLabel(drop.to)}, and neither peer used the circuit after that.`
}
