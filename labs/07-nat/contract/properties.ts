import { ms, plural } from '@peerlab/engine/judging'
import type { Address } from '@peerlab/engine'
import { alice, bob, other, peers, who, type PunchEvidence, type PunchFields, type PunchProperty } from './evidence.ts'

export const leavesMessagesAlone: PunchProperty = {
  title: 'a handler does not change the message it gets',
  check({ changes, trace }) {
    const [change] = changes
    if (change === undefined) return undefined
    return {
      expected: 'a new message if you need a different one',
      happened:
        `at ${ms(trace.event(change.event).time)} ${who(change.node)} changed the message it received ` +
        `(message${change.difference}); its sender may hold the same object`,
      at: change.event,
    }
  },
}

/** A way is open when a packet went there and its answer came back; a packet that came in shows one direction only. */
export const claimsOnlyAnswered: PunchProperty = {
  title: 'a peer only reports a direct connection after an answer to its own probe',
  check({ trace, arrivals, tokensOf }) {
    for (const { node, event, cause, time } of trace.reports) {
      if (event !== 'direct') continue
      const answer = arrivals.find(
        ({ node: at, number, subject: { type, token } }) =>
          at === node && number <= cause && type === 'probe-reply' && tokensOf(node).has(token),
      )
      if (answer !== undefined) continue
      const came = arrivals
        .filter((each) => each.node === node && each.number <= cause)
        .map(({ subject }) => subject.type)
      const why = came.includes('probe-reply')
        ? ': the probe-reply had an unknown token, so a stranger had sent it'
        : came.includes('probe')
          ? ': an incoming probe shows that packets get in, not that yours arrive'
          : ''
      return {
        expected: `${who(node)} to wait for a probe-reply with its own token`,
        happened: `at ${ms(time)} ${who(node)} reported a direct connection, but nobody had answered it${why}`,
        at: cause,
      }
    }
    return undefined
  },
}

export const reportsOnce: PunchProperty = {
  title: 'a peer reports its direct connection once',
  check({ reportsOf }) {
    for (const node of peers) {
      const [first, second] = reportsOf(node, 'direct')
      if (first === undefined || second === undefined) continue
      return {
        expected: `${who(node)} to report 'direct' once: then it has a connection, and can stop`,
        happened: `it did at ${ms(first.time)}, and again at ${ms(second.time)}, after another probe-reply`,
        at: second.cause,
      }
    }
    return undefined
  },
}

/** DCUtR: the peer that was called sends the first CONNECT. */
export const callsBack: PunchProperty = {
  title: 'a peer that is called through the relay sends punch-connect at once',
  check({ calls, said }) {
    for (const { node, number, time } of calls) {
      const connect = said.find(({ cause, message }) => cause === number && message.type === 'punch-connect')
      if (connect?.message.attempt === 1) continue
      const early = said.find(({ from, message }) => from === other(node) && message.type === 'punch-connect')
      return {
        expected: `${who(node)} to send { type: 'punch-connect', attempt: 1, nonce, token, addresses } over the circuit`,
        happened:
          `at ${ms(time)} ${who(node)} was called (direction 'inbound'), but ` +
          (connect === undefined
            ? 'did not send it'
            : `sent it with the attempt ${inJson(connect.message.attempt)}: they start at 1 for each call`) +
          (early === undefined || connect !== undefined
            ? ''
            : `; ${who(other(node))}, the caller, did: the peer that was called starts`),
        at: number,
      }
    }
    return undefined
  },
}

/** What a host calls itself is worth nothing on the other side of its NAT. */
export const tellsItsPublicEndpoint: PunchProperty = {
  title: "a peer's punch-connect has the address at which the relay sees it",
  check({ said, observed, run }) {
    for (const { from, message, cause, time } of said) {
      if (message.type !== 'punch-connect') continue
      const right = observed(from, cause)
      const named = Array.isArray(message.addresses) ? (message.addresses as readonly Address[]) : []
      if (named.length === 1 && named[0] === right) continue
      const inside = run.session.simulation.addresses.addressOf(from)
      const did = named.includes(inside)
        ? `its own inside address (host.address, ${inside}), which cannot be reached from outside its NAT`
        : `${JSON.stringify(message.addresses) ?? 'no addresses'}`
      return {
        expected: `addresses: [${right}], where the relay sees ${who(from)}`,
        happened: `at ${ms(time)} ${who(from)} told ${who(other(from))} ${did}`,
        at: cause,
      }
    }
    return undefined
  },
}

export const answersConnect: PunchProperty = {
  title: 'the caller answers punch-connect with its own punch-connect, and gets punch-sync; all with the same nonce',
  check({ heard, said, calls }) {
    for (const { event, message, isHonest } of heard) {
      if (message.type !== 'punch-connect' || !isHonest) continue
      const { node, number, time } = event
      const wasCalled = calls.some((call) => call.node === node && call.number < number)
      const type = wasCalled ? 'punch-sync' : 'punch-connect'
      const answer = said.find((each) => each.cause === number && each.message.type === type)
      const fields = wasCalled ? (['nonce'] as const) : (['nonce', 'attempt'] as const)
      const wrong = fields.find((field) => answer?.message[field] !== message[field])
      if (answer !== undefined && wrong === undefined) continue
      const field = answer === undefined ? 'nonce' : wrong!
      const did =
        answer === undefined
          ? `did not send ${type}`
          : `sent ${type} with the ${field} ${inJson(answer.message[field])}`
      const rest = wasCalled ? '' : ', …'
      return {
        expected: `${who(node)} to answer with { type: '${type}', ${field}: ${inJson(message[field])}${rest} }`,
        happened: `at ${ms(time)} ${who(node)} got punch-connect with the ${field} ${inJson(message[field])} and ${did}`,
        at: number,
      }
    }
    return undefined
  },
}

/** An answer that was on its way for too long is one to an older question: its round trip says nothing about now. */
export const ignoresLateAnswers: PunchProperty = {
  title: 'punch-sync only follows the answer to the last punch-connect',
  check({ heard, said, calls }) {
    for (const { node } of calls) {
      for (const sync of said.filter(({ from, message }) => from === node && message.type === 'punch-sync')) {
        const answer = heard.find(({ event }) => event.number === sync.cause)?.message
        const asked = said.findLast(
          ({ from, message, time }) => from === node && message.type === 'punch-connect' && time <= sync.time,
        )
        if (answer === undefined || asked === undefined || answer.nonce === asked.message.nonce) continue
        return {
          expected: `${who(node)} to wait for a punch-connect with the nonce of its last one, ${inJson(asked.message.nonce)}`,
          happened: `at ${ms(sync.time)} ${who(node)} sent punch-sync after an answer with the older nonce ${inJson(answer.nonce)}`,
          at: sync.cause,
        }
      }
    }
    return undefined
  },
}

/** SYNC takes half of a round trip to arrive; so long its sender waits. For runs without jitter. */
export const beginsTogether: PunchProperty = {
  title: 'both peers send their first probe at the same moment: when punch-sync arrives',
  check({ heard, said, calls, probes }) {
    const called = calls[0]?.node ?? bob
    const caller = other(called)
    const answer = heard.find(({ event, message }) => event.node === called && message.type === 'punch-connect')
    // If an answer was lost, the time since the first question is no round trip.
    const connect = said.findLast(({ from, time }) => from === called && time < (answer?.event.time ?? Infinity))
    const sync = heard.find(({ event, message }) => event.node === caller && message.type === 'punch-sync')
    if (connect === undefined || answer === undefined || sync === undefined) return undefined
    const roundTrip = answer.event.time - connect.time
    const due = [
      { node: caller, time: sync.event.time, at: sync.event.number, why: 'punch-sync arrived' },
      {
        node: called,
        time: answer.event.time + roundTrip / 2,
        at: answer.event.number,
        why: `half of its round trip of ${ms(roundTrip)} after punch-sync was sent`,
      },
    ]
    for (const { node, time, at, why } of due) {
      const first = probes.find(({ from, message }) => from === node && message.type === 'probe')
      if (first !== undefined && Math.abs(first.time - time) <= 1) continue
      const late = (first?.time ?? 0) - time
      const did =
        first === undefined
          ? 'sent no probe'
          : `sent it at ${ms(first.time)}, ${ms(Math.abs(late))} too ${late < 0 ? 'early' : 'late'}`
      return {
        expected: `${who(node)} to send its first probe at ${ms(time)}: ${why}`,
        happened: `${who(node)} ${did}`,
        at,
      }
    }
    return undefined
  },
}

/** For runs in which no probe arrives. */
export const keepsTrying: PunchProperty = {
  title: 'a peer sends probes with random pauses until one is answered',
  check({ probes, run, options: { probeInterval } }) {
    const [least, most] = probeInterval
    for (const node of peers) {
      const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
      const times = [...new Set(own.map(({ time }) => time)), run.session.simulation.now]
      const pauses = times.slice(1).map((time, i) => time - times[i]!)
      const wrong = pauses.findIndex((pause, i) => pause > most + 1 || (pause < least - 1 && i < pauses.length - 1))
      const isRegular = pauses.length > 4 && new Set(pauses.slice(0, -1).map((pause) => pause.toFixed(1))).size === 1
      if (wrong < 0 && !isRegular) continue
      const pause = pauses[Math.max(wrong, 0)]!
      const did = isRegular
        ? `always paused for ${ms(pause)}`
        : wrong === pauses.length - 1
          ? `sent ${plural(times.length - 1, 'probe')}, the last at ${ms(times[wrong]!)}, and then no more`
          : `paused for ${ms(pause)} after ${ms(times[wrong]!)}, and probeInterval is [${least}, ${most}]`
      return {
        expected: isRegular
          ? `${who(node)} to choose a new random pause each time, from probeInterval[0] to probeInterval[1]`
          : `${who(node)} to continue with probes until ${ms(run.session.simulation.now)}: none was answered`,
        happened: `${who(node)} ${did}`,
        at: own.findLast(({ time }) => time <= (times[Math.max(wrong, 0)] ?? 0))?.cause ?? 0,
      }
    }
    return undefined
  },
}

/** For runs in which somebody names several addresses in Bob's name. */
export const probesEachAddress: PunchProperty = {
  title: 'probes go to each address from the other peer',
  check({ heard, sentBy }) {
    let last: PunchFields | undefined
    for (const { event, message, isHonest } of heard) {
      if (isHonest) continue
      if (message.type === 'punch-connect') last = message
      if (message.type !== 'punch-sync' || message.nonce !== last?.nonce) continue
      const named = (last!.addresses as readonly Address[]).length
      const probes = sentBy(event.number).filter((packet) => packet.message.type === 'probe').length
      if (probes === named) continue
      return {
        expected: `${plural(named, 'probe')} at once: the last punch-connect had this many addresses`,
        happened: `at ${ms(event.time)} ${who(event.node)} got punch-sync and sent ${plural(probes, 'probe')}`,
        at: event.number,
      }
    }
    return undefined
  },
}

/** For runs in which Bob's NAT moves him, and Alice's lets everybody in. */
export const answersWhereProbesComeFrom: PunchProperty = {
  title: 'an answer goes to the address from which the probe came',
  check({ arrivals, reportsOf }) {
    const probe = arrivals.find(({ node, subject }) => node === alice && subject.type === 'probe')
    if (probe === undefined || reportsOf(bob, 'direct').length > 0) return undefined
    return {
      expected: `${who(bob)} to get an answer to his probe, which came from a new port of his NAT`,
      happened: `from ${ms(probe.time)} on ${who(alice)} got his probes, but no answer reached him`,
      at: probe.number,
    }
  },
}

/** On the wire: where a probe came from, there its answer goes. */
export const answersProbes: PunchProperty = {
  title: 'a probe with the right token is answered, to the address it came from',
  check({ arrivals, sentBy, tokensOf }) {
    for (const { node, peer, number, time, subject } of arrivals) {
      if (subject.type !== 'probe' || !tokensOf(node).has(subject.token)) continue
      const reply = sentBy(number).find(({ message }) => message.type === 'probe-reply')
      const token = (reply?.message as { readonly token?: unknown } | undefined)?.token
      if (reply?.to === peer && tokensOf(peer).has(token)) continue
      const did =
        reply === undefined
          ? 'did not answer'
          : `answered ${who(reply.to)} with a token that is not ${who(peer)}'s: a packet must have its receiver's token`
      return {
        expected: `${who(node)} to send { type: 'probe-reply', token: the token of ${who(peer)} }`,
        happened: `at ${ms(time)} ${who(node)} got a probe from ${who(peer)}, but ${did}`,
        at: number,
      }
    }
    return undefined
  },
}

/** Exactly where RFC 5128 says so. */
export const findsTheWay: PunchProperty = {
  title: 'both peers get a direct connection if their NATs allow one',
  check(evidence) {
    const { run, reportsOf } = evidence
    if (run.world.measures()['predicted'] === 0) return undefined // whoever claims one there is not honest
    const node = peers.find((each) => reportsOf(each, 'direct').length === 0)
    if (node === undefined) return undefined
    const { text, at } = whyNoWay(evidence, node)
    const { alice: one, bob: two } = run.parameters as { readonly [name: string]: string }
    return {
      expected: `${who(node)} to report 'direct' by ${ms(run.session.simulation.now)}: with the NATs ${one} and ${two}, a direct connection is possible`,
      happened: `${who(node)} did not: ${text}`,
      at,
    }
  },
}

function whyNoWay(evidence: PunchEvidence, node: number): { readonly text: string; readonly at: number } {
  const { arrivals, probes, trace, tokensOf, said } = evidence
  const came = arrivals.filter((each) => each.node === node)
  const reply = came.find(({ subject }) => subject.type === 'probe-reply' && tokensOf(node).has(subject.token))
  if (reply !== undefined) {
    return { text: `its probe was answered at ${ms(reply.time)}, but it did not report that`, at: reply.number }
  }
  const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
  if (own.length === 0) {
    return { text: `it sent no probe${whatWasLost(evidence)}`, at: said.at(-1)?.cause ?? 0 }
  }
  if (own.every(({ message }) => !tokensOf(other(node)).has(message.token))) {
    const whose = own.some(({ message }) => tokensOf(node).has(message.token)) ? 'its own token' : 'a token'
    const text = `its probes have ${whose}, not the one from ${who(other(node))}: a packet must have its receiver's token`
    return { text, at: own[0]!.cause }
  }
  const probe = came.find(({ subject }) => subject.type === 'probe')
  const refused = trace.drops.filter(({ from, message }) => from === node && message.type === 'probe').length
  const got = arrivals.some((each) => each.node === other(node) && each.subject.type === 'probe')
  if (probe !== undefined && !got) {
    const text =
      `its probes were dropped, although one came in at ${ms(probe.time)}: a NAT has given ` +
      `${who(other(node))} a new port, but it never sent a probe to the address that one came from`
    return { text, at: probe.number }
  }
  return { text: `it sent ${plural(own.length, 'probe')}, of which ${refused} were dropped`, at: own.at(-1)!.cause }
}

function whatWasLost({ trace, said }: PunchEvidence): string {
  const drop = trace.drops.find(({ reason }) => reason === 'the relay')
  if (drop === undefined || said.some(({ time }) => time > drop.time)) return ''
  const { type } = (drop.message as unknown as { readonly message: PunchFields }).message
  return `: at ${ms(drop.time)} the relay lost ${type} on the way to ${who(drop.to)}, and then nobody sent anything more`
}

function inJson(value: unknown): string {
  return JSON.stringify(value) ?? 'undefined'
}
