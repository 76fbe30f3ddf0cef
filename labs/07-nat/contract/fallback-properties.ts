import { firstDifference } from '@peerlab/engine'
import { brokenRule, fieldsOf, ms, show } from '@peerlab/engine/judging'
import { describeDefect, locateOverdue } from './diagnosis.ts'
import { bob, isPeer, other, peers, relay, nodeLabel, type PunchEvidence, type PunchProperty } from './evidence.ts'
import { describeMissedKeepAlive, findExtraKeepAlive } from './failed-keep-alive.ts'
import { findClosedCircuit } from './failed-punch.ts'
import { describeMissedRetransmission, describeWrongAttempts, findLateAttempt, listConnects } from './failed-retry.ts'

/** Retries matter because both NATs and relays can drop packets. */
export const retriesFailedAttempts: PunchProperty = {
  title: 'the listener retries after each failed attempt until it has used them all',
  check(evidence) {
    const { inboundDials, options } = evidence
    const listener = inboundDials[0]?.node ?? bob
    const connects = listConnects(evidence, listener)
    const attempts = new Set(connects.map(({ message }) => message.attempt))
    const all = Array.from({ length: options.attempts }, (_, i) => i + 1)
    if (attempts.size === all.length && all.every((attempt) => attempts.has(attempt))) return undefined
    return describeWrongAttempts(evidence, listener)
  },
}

export const fallsBack: PunchProperty = {
  title: "both peers report 'relayed' and stop probing after the last attempt",
  check(evidence) {
    const { reportsOf, probes, circuitSent, run } = evidence
    const { attempts, attemptDuration } = evidence.options
    const last = circuitSent.find(({ message }) => message.type === 'punch-connect' && message.attempt === attempts)
    for (const node of peers.filter((each) => run.session.simulation.isUp(each))) {
      const [report] = reportsOf(node, 'relayed')
      if (report === undefined) {
        const [circuit] = reportsOf(node, 'circuit')
        return brokenRule('nat/fall-back', {
          should: `${nodeLabel(node)} should report 'relayed' ${ms(attempts * attemptDuration)} after the circuit opens`,
          but: 'it never did',
          report: 'relayed',
          ...(circuit && locateOverdue(evidence, circuit, attempts * attemptDuration)),
        })
      }
      if (last !== undefined && report.time < last.time + attemptDuration / 5) {
        const lateAttempt = findLateAttempt(evidence)
        if (lateAttempt !== undefined) return lateAttempt
        const waited = report.time - (reportsOf(node, 'circuit')[0]?.time ?? 0)
        return brokenRule('nat/early-fallback', {
          should: `${nodeLabel(node)} should report 'relayed' only after ${attempts} attempts of ${ms(attemptDuration)} each`,
          but: `it did so after ${ms(waited)}`,
          timer: true,
          at: report.cause,
          report: 'relayed',
          mark: 'too early',
          shows: ['line'],
        })
      }
      const reportedAttempts = fieldsOf(report.detail).attempts
      if (reportedAttempts !== attempts) {
        return brokenRule('nat/fallback-attempts', {
          should: `${nodeLabel(node)} should report 'relayed' with attempts: ${attempts}`,
          but: `it reported attempts: ${show(reportedAttempts)}`,
          fields: ['attempts'],
          at: report.cause,
          report: 'relayed',
          shows: ['line'],
        })
      }
      const late = probes.find(({ from, time }) => from === node && time > report.time)
      if (late === undefined) continue
      return brokenRule('nat/stop-after-fallback', {
        should: `${nodeLabel(node)} should stop probing after reporting 'relayed'`,
        but: `it sent another ${late.message.type}`,
        state: ['givenUp', 'gaveUp', 'relayed'],
        related: [report.cause],
        at: late.cause,
        packet: late,
        mark: 'after giving up',
      })
    }
    return undefined
  },
}

/** Catches leftover timers that start another attempt or report a fallback after the peers have connected. */
export const stopsPunchingWhenConnected: PunchProperty = {
  title: "a directly connected peer doesn't start another attempt or fall back to the relay",
  check(evidence) {
    const { reportsOf, circuitSent, inboundDials } = evidence
    for (const node of peers) {
      const circuits = reportsOf(node, 'circuit').map(({ time }) => time)
      const isListener = inboundDials.some((call) => call.node === node)
      for (const { time, cause } of reportsOf(node, 'direct')) {
        const end = circuits.find((each) => each > time) ?? Infinity
        const connect = circuitSent.find(
          (each) => each.from === node && each.message.type === 'punch-connect' && each.time > time && each.time < end,
        )
        const relayed = reportsOf(node, 'relayed').find((each) => each.time > time && each.time < end)
        const wrong = relayed ?? (isListener ? connect : undefined)
        if (wrong === undefined) continue
        return brokenRule(relayed === undefined ? 'nat/retry-when-connected' : 'nat/fallback-when-connected', {
          should: `${nodeLabel(node)} should stop hole punching once it's connected directly`,
          but: `it ${relayed === undefined ? 'sent punch-connect again' : "reported 'relayed'"}`,
          mark: 'already connected',
          related: [cause],
          at: wrong.cause > cause ? wrong.cause : cause,
          packet: relayed === undefined ? connect : undefined,
          report: 'relayed',
          shows: ['background'],
        })
      }
    }
    return undefined
  },
}

/** Also checks repeated retransmissions, since more than one reply can be lost. */
export const retransmitsConnect: PunchProperty = {
  title: 'punch-connect is retransmitted if, and only if, no reply arrives in time',
  check(evidence) {
    const { circuitReceived, inboundDials, run, reportsOf } = evidence
    const { connectTimeout } = evidence.options
    const listener = inboundDials[0]?.node ?? bob
    const connects = listConnects(evidence, listener)
    const end = reportsOf(listener, 'relayed')[0]?.time ?? run.session.simulation.now
    for (const [i, { time, cause, message }] of connects.entries()) {
      const next = connects[i + 1]
      // Allow for solutions that use exponential backoff.
      const due = time + 2 * Math.max(connectTimeout, time - (connects[i - 1]?.time ?? time)) + 1
      const answer = circuitReceived.find(
        ({ event, message: { nonce } }) => event.node === listener && nonce === message.nonce && event.time <= due,
      )
      const isRetransmission = next !== undefined && next.message.attempt === message.attempt
      if (answer !== undefined && isRetransmission && next.time > answer.event.time) {
        return brokenRule('nat/stop-retransmitting', {
          should: `${nodeLabel(listener)} should stop retransmitting punch-connect once the reply arrives`,
          but: 'it sent another one',
          related: [answer.event.number],
          at: next.cause,
          packet: next,
          mark: 'sent again',
        })
      }
      if (answer === undefined && due < end && (next === undefined || next.time > due)) {
        return describeMissedRetransmission(evidence, connects[i]!)
      }
      if (!isRetransmission || next.message.nonce !== message.nonce) continue
      return brokenRule('nat/retransmitted-nonce', {
        should: `${nodeLabel(listener)} should use a new nonce in each punch-connect`,
        but: 'its retransmission reused the previous nonce',
        fields: ['nonce'],
        related: [cause],
        at: next.cause,
        packet: next,
        mark: 'same nonce',
      })
    }
    return undefined
  },
}

/** Payloads must be delivered at every stage, both before and after the peers connect directly. */
export const deliversPayloads: PunchProperty = {
  title: 'talk messages are delivered directly if possible, and through the relay otherwise',
  check(evidence) {
    const { trace, arrivals, circuitReceived, reportsOf, sentBy, run } = evidence
    const commands = [...trace.events()].filter(
      ({ kind, node, subject }) => kind === 'command' && isPeer(node) && fieldsOf(subject).type === 'say',
    )
    for (const { node, number, time, subject } of commands) {
      const { payload } = fieldsOf(subject)
      const next = commands.find((each) => each.node === node && each.time > time)
      const deadline = Math.min(time + 1000, next?.time ?? run.session.simulation.now)
      const directs = reportsOf(node, 'direct').filter((report) => report.time <= time)
      const circuit = reportsOf(node, 'circuit').findLast((report) => report.time <= time)
      // A new circuit restarts hole punching, but we still accept payloads delivered over the previous direct
      // connection.
      const isDirect = directs.some((report) => report.time >= (circuit?.time ?? 0))
      const way = isDirect ? 'direct' : 'relay'
      const heard = reportsOf(other(node), 'heard').find((each) => each.time >= time && each.time < deadline)
      const delivery = fieldsOf(heard?.detail)
      const isRightWay = delivery.way === way || (directs.length > 0 && delivery.way === 'direct')
      if (isRightWay && firstDifference(payload, delivery.payload) === undefined) continue
      const [packet] = sentBy(number)
      const arrival = [...arrivals, ...circuitReceived.map(({ event }) => event)].find((each) =>
        trace.chain(each.number).some((step) => step.number === number),
      )
      const isSentDirectly = packet !== undefined && packet.to !== relay
      const needsCircuit = !isDirect && !isSentDirectly && heard === undefined
      const closed = needsCircuit && findClosedCircuit(evidence, trace.event(number), arrival?.number ?? number)
      const isSenderAtFault = arrival === undefined || isSentDirectly !== isDirect
      const path = isDirect ? 'directly' : 'through the relay'
      const sent = packet === undefined ? 'nothing' : isSentDirectly ? 'it directly' : 'it to the relay'
      const isLost = packet !== undefined && isSentDirectly === isDirect
      const sending = {
        should: `${nodeLabel(node)} should send data ${path} ${isDirect ? 'once' : 'until'} this circuit's punch succeeds`,
        but: isLost ? 'its talk never arrived' : `it sent ${sent}`,
        at: number,
        packet: packet ?? { to: isDirect ? other(node) : relay, message: 'talk' },
        mark: isLost ? 'never arrived' : 'wrong path',
        related: [isDirect ? directs.at(-1)?.cause : circuit?.cause],
        state: ['direct'],
      }
      const receiving = {
        should: `${nodeLabel(other(node))} should hear the payload ${show(payload)} ${path}`,
        but: heard
          ? `it reported ${show(delivery.payload)} with way: ${show(delivery.way)}`
          : "it didn't report 'heard'",
        note: payload ? undefined : 'That payload is falsy, but valid.',
        at: arrival?.number,
        report: 'heard',
        fields: ['payload', 'token'],
        state: isDirect && payload ? ['token'] : [],
      }
      return brokenRule(
        'nat/deliver-payload',
        closed || { ...(isSenderAtFault ? sending : receiving), shows: ['background'] },
      )
    }
    return undefined
  },
}

/** Injected packets must not trigger replies, reports of success, or traffic to third parties. */
export const ignoresInjectedPackets: PunchProperty = {
  title: 'a peer sends packets only to the relay and the other peer, even when it receives malicious input',
  check(evidence) {
    const { arrivals, circuitReceived, sentBy, reportedBy, probes } = evidence
    for (const { node, peer, number, subject } of arrivals) {
      if (isPeer(peer)) continue
      const sent = sentBy(number).length
      const claims = reportedBy(number).find(({ event }) => event === 'heard' || event === 'direct')
      if (sent === 0 && claims === undefined) continue
      return brokenRule('nat/check-token', {
        should: `${nodeLabel(node)} should ignore a ${subject.type} without its token`,
        but: sent > 0 ? 'it answered' : `it reported '${claims!.event}'`,
        fields: ['token'],
        state: ['ownToken'],
        mark: 'not ignored',
        method: 'onMessage',
        at: number,
        packet: sentBy(number)[0],
        report: claims?.event,
      })
    }
    for (const { event, message, isHonest } of circuitReceived) {
      if (isHonest) continue
      const reported = reportedBy(event.number)
      const reports = reported.map((report) => report.event)
      const sent = sentBy(event.number).length
      const type = fieldsOf(reported[0]?.detail).type
      if (sent === 0 && reports.length === 1 && reports[0] === 'malformed' && type === message.type) continue
      const { text, fields } = describeDefect(evidence, message)
      const isReported = reports.includes('malformed')
      const names = reports.map((name) => `'${name}'`).join(' and ') || 'nothing'
      return brokenRule('nat/reject-malformed', {
        should: `${nodeLabel(event.node)} should reject ${text} as 'malformed'`,
        but: sent > 0 ? `it ${isReported ? 'also ' : ''}answered` : `it reported ${names}`,
        at: event.number,
        packet: sentBy(event.number)[0],
        report: reports.find((name) => name !== 'malformed') ?? 'malformed',
        fields,
        ...(sent === 0 && reports.join() === 'malformed'
          ? {
              should: `The 'malformed' report should have \`type: ${show(message.type)}\``,
              but: `its \`type\` was ${show(type)}`,
            }
          : { mark: 'not rejected', method: null }),
        shows: ['line'],
      })
    }
    const stray = probes.find(({ from, to }) => to !== other(from))
    if (stray === undefined) return undefined
    return brokenRule('nat/stray-packet', {
      should: `${nodeLabel(stray.from)} should send only to the relay and to ${nodeLabel(other(stray.from))}`,
      but: `it sent ${stray.message.type} to ${stray.to < 0 ? 'an unassigned address' : nodeLabel(stray.to)}`,
      at: stray.cause,
      packet: stray,
      mark: 'wrong receiver',
      shows: ['line'],
    })
  },
}

/** A NAT mapping expires if no outbound packet uses it for a while. */
export const keepsMappingAlive: PunchProperty = {
  title: 'each peer sends a keep-alive before its NAT mapping expires',
  check(evidence) {
    const { reportsOf, probes, run } = evidence
    const lifetime = run.parameters['mappingLifetime'] as number
    for (const node of peers) {
      const [direct] = reportsOf(node, 'direct')
      if (direct === undefined) continue
      const own = probes.filter(({ from, time }) => from === node && time >= direct.time)
      const times = [direct.time, ...own.map(({ time }) => time), run.session.simulation.now]
      const silence = times.findIndex((time, i) => (times[i + 1] ?? time) - time >= lifetime)
      if (silence >= 0) return describeMissedKeepAlive(evidence, direct, times[silence]!)
    }
    return undefined
  },
}

export const closesCircuit: PunchProperty = {
  title: 'the circuit is closed after the peers connect directly',
  check(evidence) {
    const { trace, reportsOf, run } = evidence
    const { grace } = evidence.options
    const direct = Math.max(...peers.map((node) => reportsOf(node, 'direct')[0]?.time ?? Infinity))
    const closed = reportsOf(relay, 'circuit-closed')[0]?.time ?? Infinity
    const [first] = peers.flatMap((node) => reportsOf(node, 'direct')).toSorted((a, b) => a.time - b.time)
    const request = evidence.sent.find(({ from, message }) => isPeer(from) && message.type === 'circuit-close')
    const connected = request && reportsOf(request.from, 'direct').find(({ cause }) => cause <= request.cause)
    const closing = request &&
      connected && {
        but: `${nodeLabel(request.from)} closed it after ${ms(request.time - connected.time)}`,
        related: [connected.cause],
        at: request.cause,
        packet: request,
        mark: request.time - connected.time < grace ? 'too early' : 'too late',
        timer: trace.event(request.cause).kind === 'timer',
      }
    if (first !== undefined && closed < first.time + grace) {
      return brokenRule('nat/grace-period', {
        should: `The circuit should stay open for ${ms(grace)} (\`grace\`) after connecting`,
        but: `it was closed ${closed < first.time ? 'before that' : `after ${ms(closed - first.time)}`}`,
        at: first.cause,
        mark: 'closed too early',
        ...closing,
        shows: ['background'],
      })
    }
    if (direct === Infinity || closed <= direct + 2 * grace) return undefined
    return brokenRule('nat/close-circuit', {
      should: `A peer should close the circuit ${ms(grace)} (\`grace\`) after connecting`,
      packet: { to: relay, message: 'circuit-close' },
      ...(closing ?? locateOverdue(evidence, first!, grace)),
    })
  },
}

/** @param maxPackets the limit on direct packets between the peers, from the first probe to the end of the run */
export function costsAtMost(maxPackets: number): PunchProperty {
  return {
    title: `connecting and one minute of keep-alives take at most ${maxPackets} packets`,
    check(evidence) {
      const count = countPackets(evidence)
      if (count <= maxPackets) return undefined
      const extra = findExtraKeepAlive(evidence)
      return brokenRule('nat/cost', {
        should: `Connecting and a minute of keep-alives should take at most ${maxPackets} packets`,
        but: `the peers sent ${count}`,
        at: evidence.probes.at(-1)!.cause,
        ...(extra && { ...extra, note: `The peers sent ${count} packets, and the limit is ${maxPackets}.` }),
      })
    },
    measure: (evidence) => ({ name: 'Packets in one minute', value: countPackets(evidence), limit: maxPackets }),
  }
}

/** The number of probes that a peer repeats before its first reply depends on luck, so they and their replies are free. */
function countPackets({ probes, reportsOf }: PunchEvidence): number {
  const repeats = peers.flatMap((node) => {
    const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
    return own.filter(({ time }) => time > own[0]!.time && time < (reportsOf(node, 'direct')[0]?.time ?? 0))
  })
  return probes.length - 2 * repeats.length
}
