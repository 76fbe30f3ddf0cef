/** Rules for the search, which hold however late a message is. */
import { firstDifference } from '@peerlab/engine'
import { brokenRule, fieldsOf, show } from '@peerlab/engine/judging'
import { alice, bob, nodeLabel, peers, type PunchProperty } from './evidence.ts'
import { answersConnect } from './properties.ts'

/** For runs with one circuit that stays open, and with distinct payloads. A peer may discard a duplicate. */
export const hearsEveryTalk: PunchProperty = {
  title: 'a peer reports every talk that reaches it, on either path',
  check({ arrivals, circuitReceived, reportsOf }) {
    const direct = arrivals.map((event) => ({ event, message: event.subject }))
    for (const { event, message } of [...direct, ...circuitReceived]) {
      const { node, number } = event
      if (message.type !== 'talk' || reportsOf(node, 'circuit').every(({ cause }) => cause > number)) continue
      const heard = reportsOf(node, 'heard').map(({ detail }) => fieldsOf(detail).payload)
      if (heard.some((payload) => firstDifference(payload, message.payload) === undefined)) continue
      const isConnected = reportsOf(node, 'direct').some(({ cause }) => cause < number)
      return brokenRule('nat/hear-either-path', {
        should: `${nodeLabel(node)} should hear ${show(message.payload)} on either path`,
        but: "it didn't report 'heard'",
        note: `The talk arrived ${isConnected ? 'after' : 'before'} it had connected directly.`,
        at: number,
        report: 'heard',
        shows: ['line'],
      })
    }
    return undefined
  },
}

/** For runs with one circuit. A peer may ignore an outdated nonce, and anything after its punch has ended. */
export const answersLatestConnect: PunchProperty = {
  title: answersConnect.title,
  check(evidence) {
    const { circuitReceived, circuitSent, reportsOf } = evidence
    const requests = circuitSent.filter(({ from, message }) => from === bob && message.type === 'punch-connect')
    const due = circuitReceived.filter(({ event: { node, number }, message: { nonce } }) => {
      const hasReported = (name: string): boolean => reportsOf(node, name).some(({ cause }) => cause < number)
      const isPunching = hasReported('circuit') && !hasReported('direct') && !hasReported('relayed')
      const latest = requests.findLast(({ cause }) => cause < number)
      return isPunching && nonce === latest?.message.nonce
    })
    return answersConnect.check({ ...evidence, circuitReceived: due })
  },
}

/** Messages can be reordered, so the latest nonce is the one that the dialer last echoed. */
export const ignoresStaleSyncs: PunchProperty = {
  title: 'a punch-sync counts only with the latest nonce',
  check({ circuitReceived, circuitSent, probes }) {
    const replies = circuitSent.filter(({ from, message }) => from === alice && message.type === 'punch-connect')
    const requests = circuitSent.filter(({ from, message }) => from === bob && message.type === 'punch-connect')
    const rank = (nonce: unknown): number => requests.findIndex(({ message }) => message.nonce === nonce)
    for (const { event, message } of circuitReceived) {
      if (event.node !== alice || message.type !== 'punch-sync') continue
      const latest = replies.findLast(({ cause }) => cause < event.number)
      const probe = probes.find(({ cause }) => cause === event.number)
      if (latest === undefined || probe === undefined || rank(message.nonce) >= rank(latest.message.nonce)) continue
      return brokenRule('nat/stale-sync', {
        should: `${nodeLabel(alice)} should ignore a punch-sync with an earlier nonce`,
        but: 'it sent a probe',
        at: event.number,
        packet: probe,
        fields: ['nonce'],
        related: [latest.cause],
        shows: ['line'],
      })
    }
    return undefined
  },
}

/** For runs whose last circuit is free of faults, apart from late packets of an earlier one. */
export const punchesAfresh: PunchProperty = {
  title: "a new circuit starts over, and connects through a reply with that circuit's token",
  check({ arrivals, circuitSent, reportsOf }) {
    for (const node of peers) {
      const circuit = reportsOf(node, 'circuit').at(-1)
      if (circuit === undefined) continue
      const direct = reportsOf(node, 'direct').find(({ cause }) => cause > circuit.cause)
      const reply = arrivals.find(({ number }) => number === direct?.cause)
      const earlier = circuitSent.filter(({ from, cause }) => from === node && cause < circuit.cause)
      const isStale = reply !== undefined && earlier.some(({ message }) => message.token === reply.subject.token)
      if (direct !== undefined && !isStale) continue
      return brokenRule('nat/punch-afresh', {
        should: `${nodeLabel(node)} should connect again on a new circuit, with its new token`,
        but: isStale ? 'it accepted a packet with its old token' : "it never reported 'direct' again",
        at: (direct ?? circuit).cause,
        report: 'direct',
        related: [circuit.cause],
        shows: ['line'],
      })
    }
    return undefined
  },
}
