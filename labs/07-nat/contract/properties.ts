import { fieldsOf, leavesMessagesAlone, ms, plural, show, violation } from '@peerlab/engine/judging'
import type { Address, Scenario } from '@peerlab/engine'
import { alice, bob, nodeLabel, other, peers, relay, type PunchFields, type PunchProperty } from './evidence.ts'
import { describeFailedPunch, findMalformedMessage } from './failed-punch.ts'

export const keepsMessagesUnchanged = leavesMessagesAlone('your code to copy a message instead of modifying it')

/**
 * Only a reply proves that packets get through in both directions. An incoming probe only proves the inbound direction.
 */
export const reportsDirectAfterReply: PunchProperty = {
  title: 'a peer reports a direct connection only after a reply to its own probe',
  check({ trace, arrivals, tokensOf }) {
    for (const { node, event, cause } of trace.reports) {
      if (event !== 'direct') continue
      const answer = arrivals.find(
        ({ node: at, number, subject: { type, token } }) =>
          at === node && number <= cause && type === 'probe-reply' && tokensOf(node).has(token),
      )
      if (answer !== undefined) continue
      const last = arrivals.findLast((each) => each.node === node && each.number <= cause)?.subject
      return violation('nat/direct-needs-reply', {
        should: `${nodeLabel(node)} should report 'direct' only after a probe-reply with its own token`,
        but: 'no such reply had arrived',
        note: last === undefined ? 'It had received no direct packets.' : `Its last direct packet was ${show(last)}.`,
        cause:
          last?.type === 'probe'
            ? "Do you count a probe as a reply? It doesn't prove that your packets get through."
            : undefined,
        at: cause,
        report: 'direct',
        mark: 'too early',
        method: null,
      })
    }
    return undefined
  },
}

export const reportsOnce: PunchProperty = {
  title: 'a peer reports its direct connection exactly once',
  check({ reportsOf }) {
    for (const node of peers) {
      const [first, second] = reportsOf(node, 'direct')
      if (first === undefined || second === undefined) continue
      return violation('nat/report-once', {
        should: `${nodeLabel(node)} should report 'direct' only for the first probe-reply`,
        but: `it reported again ${ms(second.time - first.time)} later`,
        related: [first.cause],
        at: second.cause,
        report: 'direct',
        mark: 'reported again',
        method: null,
      })
    }
    return undefined
  },
}

/** In DCUtR, the inbound peer sends the first CONNECT. */
export const listenerSendsConnect: PunchProperty = {
  title: 'the listener sends punch-connect as soon as the circuit opens',
  check({ inboundDials, circuitSent }) {
    for (const { node, number } of inboundDials) {
      const connect = circuitSent.find(({ cause, message }) => cause === number && message.type === 'punch-connect')
      if (connect?.message.attempt === 1) continue
      if (connect !== undefined) {
        return violation('nat/first-attempt', {
          should: `${nodeLabel(node)} should start each circuit with attempt 1`,
          but: `its first punch-connect had attempt ${show(connect.message.attempt)}`,
          at: number,
          packet: connect,
          mark: 'wrong attempt',
        })
      }
      const nextDial = inboundDials.find((dial) => dial.number > number)?.number ?? Infinity
      const early = circuitSent.find(
        ({ from, message, cause }) =>
          from === other(node) && message.type === 'punch-connect' && cause > number && cause < nextDial,
      )
      return violation('nat/listener-starts', {
        should: `${nodeLabel(node)} should send punch-connect over an inbound circuit as soon as it opens`,
        but: 'it sent none over the circuit',
        note: early && `The dialer, ${nodeLabel(other(node))}, sent one, but the listener must go first.`,
        method: '#onCircuit',
        at: number,
        packet: { to: relay, message: 'punch-connect' },
      })
    }
    return undefined
  },
}

/** A private address is unreachable from outside the NAT. */
export const advertisesPublicEndpoint: PunchProperty = {
  title: 'punch-connect advertises the address that the relay observed',
  check({ circuitSent, observed, run }) {
    for (const { from, message, cause } of circuitSent) {
      if (message.type !== 'punch-connect') continue
      const expectedAddress = observed(from, cause)
      const advertised = Array.isArray(message.addresses) ? (message.addresses as readonly Address[]) : []
      if (advertised.length === 1 && advertised[0] === expectedAddress) continue
      const inside = run.session.simulation.addresses.addressOf(from)
      const isStale =
        advertised.length === 1 &&
        circuitSent.some((each) => each.cause < cause && observed(from, each.cause) === advertised[0])
      const did = advertised.includes(inside)
        ? 'its private address (host.address)'
        : `addresses: ${show(message.addresses)}`
      return violation('nat/public-address', {
        should: `${nodeLabel(from)} should advertise only the address that the relay observed`,
        but: `it sent ${did}`,
        comparison: { name: 'addresses', expected: show([expectedAddress]), actual: show(message.addresses) },
        cause: isStale
          ? 'The relay observed that address earlier. Do you read this.#relay.observed each time?'
          : undefined,
        at: cause,
        packet: 'punch-connect',
        mark: 'wrong address',
      })
    }
    return undefined
  },
}

export const answersConnect: PunchProperty = {
  title: 'the dialer replies with punch-connect and the listener follows with punch-sync, both echoing the nonce',
  check(evidence) {
    const { circuitReceived, circuitSent, inboundDials } = evidence
    for (const { event, message, isHonest } of circuitReceived) {
      if (message.type !== 'punch-connect' || !isHonest) continue
      const { node, number } = event
      const isListener = inboundDials.some((call) => call.node === node && call.number < number)
      const type = isListener ? 'punch-sync' : 'punch-connect'
      const answer = circuitSent.find((each) => each.cause === number && each.message.type === type)
      const fields = isListener ? (['nonce'] as const) : (['nonce', 'attempt'] as const)
      const wrong = fields.find((field) => answer?.message[field] !== message[field])
      if (answer !== undefined && wrong === undefined) continue
      const malformed = findMalformedMessage(evidence, number)
      if (malformed !== undefined) return malformed
      if (answer === undefined || wrong === undefined) {
        const exchange = isListener
          ? 'the reply to its punch-connect with punch-sync'
          : 'punch-connect with its own punch-connect'
        return violation('nat/answer-connect', {
          should: `${nodeLabel(node)} should answer ${exchange}`,
          but: 'it sent none over the circuit',
          at: number,
          packet: { to: relay, message: type },
          method: '#onCircuitMessage',
        })
      }
      return violation('nat/echo-fields', {
        should: `${nodeLabel(node)} should echo the ${wrong} that it received`,
        but: `its ${type} has a different ${wrong}`,
        comparison: { name: wrong, expected: show(message[wrong]), actual: show(answer.message[wrong]) },
        at: number,
        packet: answer,
        mark: `wrong ${wrong}`,
        blamesCaller: true,
      })
    }
    return undefined
  },
}

/** A late reply belongs to an earlier request, so using it would give the wrong round-trip time. */
export const ignoresStaleReplies: PunchProperty = {
  title: 'punch-sync is sent only after a reply to the latest punch-connect',
  check({ circuitReceived, circuitSent, inboundDials }) {
    for (const { node } of inboundDials) {
      for (const sync of circuitSent.filter(({ from, message }) => from === node && message.type === 'punch-sync')) {
        const answer = circuitReceived.find(({ event }) => event.number === sync.cause)?.message
        const request = circuitSent.findLast(
          ({ from, message, time }) => from === node && message.type === 'punch-connect' && time <= sync.time,
        )
        if (answer === undefined || request === undefined || answer.nonce === request.message.nonce) continue
        return violation('nat/stale-reply', {
          should: `${nodeLabel(node)} should wait for a reply with its latest nonce`,
          but: `it sent punch-sync after a reply with the nonce ${show(answer.nonce)}`,
          comparison: { name: 'Nonce in the reply', expected: show(request.message.nonce), actual: show(answer.nonce) },
          at: sync.cause,
          packet: sync,
          related: [request.cause],
        })
      }
    }
    return undefined
  },
}

/** The listener must wait half a round trip for SYNC to arrive. Only valid for runs without jitter. */
export const probesSimultaneously: PunchProperty = {
  title: 'both peers send their first probe at the time that punch-sync arrives',
  check({ circuitReceived, circuitSent, inboundDials, probes, run }) {
    const listener = inboundDials[0]?.node ?? bob
    const dialer = other(listener)
    const answer = circuitReceived.find(
      ({ event, message }) => event.node === listener && message.type === 'punch-connect',
    )
    // Measure from the most recent CONNECT, in case an earlier one or its reply was lost.
    const connect = circuitSent.findLast(
      ({ from, time }) => from === listener && time < (answer?.event.time ?? Infinity),
    )
    const sync = circuitReceived.find(({ event, message }) => event.node === dialer && message.type === 'punch-sync')
    if (connect === undefined || answer === undefined || sync === undefined) return undefined
    const roundTrip = answer.event.time - connect.time
    const due = [
      { node: dialer, time: sync.event.time, at: sync.event.number, why: 'when punch-sync arrived' },
      {
        node: listener,
        time: answer.event.time + roundTrip / 2,
        at: answer.event.number,
        why: `half of its ${ms(roundTrip)} round trip after punch-sync`,
      },
    ]
    for (const { node, time, at, why } of due) {
      const first = probes.find(({ from, message }) => from === node && message.type === 'probe')
      if (first !== undefined && Math.abs(first.time - time) <= 1) continue
      const late = (first?.time ?? 0) - time
      const did =
        first === undefined
          ? `had sent no probe by ${ms(run.session.simulation.now)}`
          : `probed ${ms(Math.abs(late))} too ${late < 0 ? 'early' : 'late'}`
      return violation(node === listener ? 'nat/wait-half-round-trip' : 'nat/probe-on-sync', {
        should: `${nodeLabel(node)} should probe at ${ms(time)}, ${why}`,
        but: `it ${did}`,
        note:
          node === listener
            ? `Its latest punch-connect left at ${ms(connect.time)}, and the reply arrived at ${ms(answer.event.time)}, ` +
              `so the delay should be ${ms(roundTrip / 2)}.`
            : undefined,
        at: first?.cause ?? at,
        mark: first && (late < 0 ? 'too early' : 'too late'),
        timer: first === undefined ? node === listener : first.cause !== at,
        due: first === undefined && node === listener ? time : undefined,
        packet: first ?? { to: other(node), message: 'probe' },
        related: [at],
        blamesCaller: true,
      })
    }
    return undefined
  },
}

/** Only valid for runs in which no probe gets through. */
export const keepsProbing: PunchProperty = {
  title: 'a peer keeps probing at random intervals until it gets a reply',
  check({ probes, run, options: { probeInterval } }) {
    const [minDelay, maxDelay] = probeInterval
    for (const node of peers) {
      const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
      const times = [...new Set(own.map(({ time }) => time)), run.session.simulation.now]
      const pauses = times.slice(1).map((time, i) => time - times[i]!)
      const wrong = pauses.findIndex(
        (pause, i) => pause > maxDelay + 1 || (pause < minDelay - 1 && i < pauses.length - 1),
      )
      const isRegular = pauses.length > 4 && new Set(pauses.slice(0, -1).map((pause) => pause.toFixed(1))).size === 1
      if (wrong < 0 && !isRegular) continue
      const pause = pauses[Math.max(wrong, 0)]!
      const at = own.findLast(({ time }) => time <= (times[Math.max(wrong, 0)] ?? 0))?.cause
      if (!isRegular && wrong === pauses.length - 1) {
        return violation('nat/keep-probing', {
          should: `${nodeLabel(node)} should keep probing until it gets a reply`,
          but: `it sent ${plural(own.length, 'probe')}, and then none for ${ms(pause)}`,
          at,
          packet: 'probe',
          mark: 'last probe',
          cause: 'Does every probe set a timer for the next one, and does onTimer handle it?',
          timer: true,
        })
      }
      return violation('nat/probe-interval', {
        should: `${nodeLabel(node)} should wait a random ${minDelay} to ${maxDelay} ms (probeInterval) between probes`,
        but: `it ${isRegular ? 'always ' : ''}waited ${ms(pause)}`,
        at: own.find(({ time }) => time === times[Math.max(wrong, 0) + 1])?.cause,
        packet: 'probe',
        mark: `after ${ms(pause)}`,
        related: [at],
        timer: true,
      })
    }
    return undefined
  },
}

/** For runs that inject a CONNECT from Bob with several addresses. */
export const probesEachAddress: PunchProperty = {
  title: 'a peer probes every address that the other peer advertised',
  check({ circuitReceived, sentBy }) {
    let last: PunchFields | undefined
    for (const { event, message, isHonest } of circuitReceived) {
      if (isHonest) continue
      if (message.type === 'punch-connect') last = message
      if (message.type !== 'punch-sync' || message.nonce !== last?.nonce) continue
      const advertised = (last!.addresses as readonly Address[]).length
      const probes = sentBy(event.number).filter((packet) => packet.message.type === 'probe').length
      if (probes === advertised) continue
      return violation('nat/probe-every-address', {
        should: `${nodeLabel(event.node)} should probe each of the ${advertised} advertised addresses when punch-sync arrives`,
        but: `it sent ${plural(probes, 'probe')}`,
        note: `The latest punch-connect listed ${show(last!.addresses)}.`,
        at: event.number,
        packet: 'probe',
        mark: `${probes} instead of ${advertised}`,
        method: null,
      })
    }
    return undefined
  },
}

/** For runs in which Bob has a symmetric NAT and Alice has a full cone NAT. */
export const repliesToProbeSource: PunchProperty = {
  title: "a probe-reply goes to the probe's source address",
  check({ arrivals, reportsOf }) {
    const probe = arrivals.find(({ node, subject }) => node === alice && subject.type === 'probe')
    if (probe === undefined || reportsOf(bob, 'direct').length > 0) return undefined
    const reply = arrivals.find(({ node, subject }) => node === bob && subject.type === 'probe-reply')
    const result = reply === undefined ? 'no reply reached him' : "he didn't report 'direct' when a reply arrived"
    return violation('nat/reply-to-source', {
      should: `${nodeLabel(bob)} should connect once his probes reach ${nodeLabel(alice)}`,
      but: result,
      note: 'His NAT sent the probes from a new port.',
      cause:
        reply === undefined
          ? "Do you reply to a probe's source address, rather than the advertised one?"
          : `Do you accept ${show(reply.subject)}?`,
      at: probe.number,
      packet: 'probe-reply',
    })
  },
}

/** Checks the reply's destination and token as it's sent, whether or not it arrives. */
export const answersProbes: PunchProperty = {
  title: 'a probe with a valid token gets a reply at its source address',
  check({ arrivals, sentBy, tokensOf }) {
    for (const { node, peer, number, subject } of arrivals) {
      if (subject.type !== 'probe' || !tokensOf(node).has(subject.token)) continue
      const reply = sentBy(number).find(({ message }) => message.type === 'probe-reply')
      const token = fieldsOf(reply?.message).token
      if (reply?.to === peer && tokensOf(peer).has(token)) continue
      if (reply?.to === peer) {
        return violation('nat/reply-token', {
          should: `${nodeLabel(node)} should put the receiver's token in a probe-reply`,
          but: `it sent ${tokensOf(node).has(token) ? 'its own token' : show(token)}`,
          comparison: { name: 'token', expected: show([...tokensOf(peer)].at(-1)), actual: show(token) },
          at: number,
          packet: reply,
          mark: 'wrong token',
        })
      }
      return violation('nat/answer-probe', {
        should: `${nodeLabel(node)} should answer a valid probe from ${nodeLabel(peer)}`,
        but:
          reply === undefined ? 'it sent no probe-reply directly' : `it sent the probe-reply to ${nodeLabel(reply.to)}`,
        at: number,
        packet: reply ?? { to: peer, message: 'probe-reply' },
      })
    }
    return undefined
  },
}

/** The chapter's name for a mapping-filtering pair, if it has one. */
function natName({ parameters }: Scenario, kind: string): string {
  const nat = parameters['alice']
  const label = nat?.type === 'choice' ? nat.names?.[kind] : undefined
  return label?.replace(`${kind}, `, '') ?? kind
}

/** RFC 5128 determines which NAT pairs allow a direct connection. */
export const connectsDirectly: PunchProperty = {
  title: 'both peers connect directly if their NATs allow it',
  check(evidence) {
    const { run, reportsOf } = evidence
    if (run.world.measures()['predicted'] === 0) return undefined // A separate check catches false reports.
    const node = peers.find((each) => reportsOf(each, 'direct').length === 0)
    if (node === undefined) return undefined
    const { alice: one, bob: two } = run.parameters as { readonly [name: string]: string }
    const nats = `The NATs (${natName(run.scenario, one!)} and ${natName(run.scenario, two!)}) allow a direct connection.`
    return findMalformedMessage(evidence) ?? describeFailedPunch(evidence, node, nats)
  },
}
