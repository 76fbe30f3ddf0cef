import { firstDifference } from '@peerlab/engine'
import { fieldsOf, ms, plural, show, violation } from '@peerlab/engine/judging'
import { bob, isPeer, other, peers, relay, nodeLabel, type PunchEvidence, type PunchProperty } from './evidence.ts'

/** Retries matter because both NATs and relays can drop packets. */
export const retriesFailedAttempts: PunchProperty = {
  title: 'the listener retries after each failed attempt until it has used them all',
  check({ circuitSent, inboundDials, options }) {
    const listener = inboundDials[0]?.node ?? bob
    const connects = circuitSent.filter(({ from, message }) => from === listener && message.type === 'punch-connect')
    const attempts = new Set(connects.map(({ message }) => message.attempt))
    const last = connects.at(-1)
    const all = Array.from({ length: options.attempts }, (_, i) => i + 1)
    if (attempts.size === all.length && all.every((attempt) => attempts.has(attempt))) return undefined
    const numbers = [...attempts].map((each) => show(each)).join(', ')
    return violation('nat/retry-attempts', {
      should: `${nodeLabel(listener)} should make attempts 1 to ${options.attempts} (options.attempts) while there's no direct connection`,
      but: last === undefined ? 'it never sent punch-connect' : `its attempts were ${numbers}`,
      comparison: { name: 'Attempts', expected: all.join(', '), actual: numbers || 'none' },
      at: last?.cause ?? 0,
      packet: last,
      mark: 'last attempt',
      method: null,
    })
  },
}

export const fallsBack: PunchProperty = {
  title: "both peers report 'relayed' and stop probing after the last attempt",
  check({ reportsOf, probes, circuitSent, run, options: { attempts, attemptDuration } }) {
    const last = circuitSent.find(({ message }) => message.type === 'punch-connect' && message.attempt === attempts)
    for (const node of peers) {
      const [report] = reportsOf(node, 'relayed')
      if (report === undefined) {
        const [circuit] = reportsOf(node, 'circuit')
        return violation('nat/fall-back', {
          should: `${nodeLabel(node)} should report 'relayed' ${ms(attempts * attemptDuration)} after the circuit opens`,
          but: `it still hadn't by ${ms(run.session.simulation.now)}`,
          at: circuit?.cause,
          report: 'relayed',
          due: circuit && circuit.time + attempts * attemptDuration,
          method: null,
          timer: true,
          cause: 'Does each peer notice by itself that the last attempt has run out?',
        })
      }
      if (last !== undefined && report.time < last.time + attemptDuration / 5) {
        return violation('nat/early-fallback', {
          should: `${nodeLabel(node)} should give the last attempt ${ms(attemptDuration)}`,
          but: `it reported 'relayed' ${ms(Math.abs(report.time - last.time))} ${report.time < last.time ? 'before' : 'after'} that attempt started`,
          timer: true,
          at: report.cause,
          report: 'relayed',
          mark: 'too early',
        })
      }
      const reportedAttempts = fieldsOf(report.detail).attempts
      if (reportedAttempts !== attempts) {
        return violation('nat/fallback-attempts', {
          should: `${nodeLabel(node)} should report 'relayed' with attempts: ${attempts}`,
          but: `it reported attempts: ${show(reportedAttempts)}`,
          at: report.cause,
          report: 'relayed',
        })
      }
      const late = probes.find(({ from, time }) => from === node && time > report.time)
      if (late === undefined) continue
      return violation('nat/stop-after-fallback', {
        should: `${nodeLabel(node)} should stop probing after reporting 'relayed'`,
        but: `it still sent ${late.message.type} to ${nodeLabel(late.to)}`,
        cause: 'Is a probe still scheduled when you fall back?',
        related: [report.cause],
        at: late.cause,
        packet: late,
        mark: 'still sending',
        method: null,
      })
    }
    return undefined
  },
}

/** Catches leftover timers that start another attempt or report a fallback after the peers have connected. */
export const stopsPunchingWhenConnected: PunchProperty = {
  title: "a directly connected peer doesn't start another attempt or fall back to the relay",
  check({ reportsOf, circuitSent, inboundDials }) {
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
        return violation(relayed === undefined ? 'nat/retry-when-connected' : 'nat/fallback-when-connected', {
          should: `${nodeLabel(node)} should stop hole punching once it's connected directly`,
          but: `it ${relayed === undefined ? 'sent punch-connect again' : "reported 'relayed'"}`,
          mark: 'already connected',
          related: [cause],
          cause: 'Is a retry or a deadline still pending when you connect?',
          at: wrong.cause > cause ? wrong.cause : cause,
          packet: relayed === undefined ? connect : undefined,
          report: 'relayed',
          method: null,
        })
      }
    }
    return undefined
  },
}

/** Also checks repeated retransmissions, since more than one reply can be lost. */
export const retransmitsConnect: PunchProperty = {
  title: 'punch-connect is retransmitted if, and only if, no reply arrives in time',
  check({ circuitSent, circuitReceived, inboundDials, run, reportsOf, options: { connectTimeout } }) {
    const listener = inboundDials[0]?.node ?? bob
    const connects = circuitSent.filter(({ from, message }) => from === listener && message.type === 'punch-connect')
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
        return violation('nat/stop-retransmitting', {
          should: `${nodeLabel(listener)} should stop retransmitting punch-connect once the reply arrives`,
          but: `it sent another one ${ms(next.time - answer.event.time)} later`,
          related: [answer.event.number],
          cause: 'Do you accept the reply, and is a retransmission still scheduled afterward?',
          at: next.cause,
          packet: next,
          mark: 'sent again',
          method: null,
        })
      }
      if (answer === undefined && due < end && (next === undefined || next.time > due)) {
        return violation('nat/retransmit', {
          should: `${nodeLabel(listener)} should retransmit an unanswered punch-connect after ${ms(connectTimeout)} (options.connectTimeout)`,
          but: next === undefined ? 'it never retransmitted this one' : `it waited ${ms(next.time - time)}`,
          note: `This was its punch-connect number ${i + 1}.`,
          at: cause,
          packet: 'punch-connect',
          mark: 'not retransmitted in time',
          method: null,
        })
      }
      if (!isRetransmission || next.message.nonce !== message.nonce) continue
      return violation('nat/retransmitted-nonce', {
        should: `${nodeLabel(listener)} should use a new nonce in each punch-connect`,
        but: 'its retransmission reused the previous nonce',
        note: 'The nonce tells it which request a reply belongs to.',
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
  check({ trace, reportsOf, sentBy, run }) {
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
      const drop = trace.drops.find(({ cause, from }) => cause === number && from === node)
      const sent = packet === undefined ? 'nothing' : `${show(packet.message)} to ${nodeLabel(packet.to)}`
      const result =
        heard === undefined
          ? "it didn't report 'heard'"
          : `it reported ${show(delivery.payload)} with way: ${show(delivery.way)}`
      const staleConnection =
        !isDirect && directs.length > 0 ? ' Its direct connection belongs to an earlier circuit.' : ''
      return violation('nat/deliver-payload', {
        should: `${nodeLabel(other(node))} should hear ${show(payload)} ${isDirect ? 'directly' : 'through the relay'}`,
        but: result,
        note: `${nodeLabel(node)} sent ${sent}${drop === undefined ? '' : `, and the packet was dropped (${drop.reason})`}.${staleConnection}`,
        packet: packet ?? { to: isDirect ? other(node) : relay, message: 'talk' },
        cause: payload ? undefined : `Do you treat ${show(payload)} as a missing payload? Only undefined is missing.`,
        at: number,
        mark: heard === undefined ? 'never heard' : 'heard differently',
        related: [heard?.cause],
        method: packet === undefined ? '#sendPayload' : null,
      })
    }
    return undefined
  },
}

/** Injected packets must not trigger replies, reports of success, or traffic to third parties. */
export const ignoresInjectedPackets: PunchProperty = {
  title: 'a peer sends packets only to the relay and the other peer, even when it receives malicious input',
  check({ arrivals, circuitReceived, sentBy, reportedBy, probes }) {
    for (const { node, peer, number, subject } of arrivals) {
      if (isPeer(peer)) continue
      const sent = sentBy(number).length
      const claims = reportedBy(number).find(({ event }) => event === 'heard' || event === 'direct')
      if (sent === 0 && claims === undefined) continue
      return violation('nat/check-token', {
        should: `${nodeLabel(node)} should ignore an unknown host's ${subject.type}, whose token doesn't match`,
        but: sent > 0 ? `it sent ${plural(sent, 'packet')}` : `it reported '${claims!.event}'`,
        note: `The message was ${show(subject)}.`,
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
      const did =
        sent > 0
          ? `sent ${plural(sent, 'packet')}`
          : reports.length === 0
            ? "didn't report it"
            : `reported ${reported.map((each) => `'${each.event}' with ${show(each.detail)}`).join(', and ')}`
      return violation('nat/reject-malformed', {
        should: `${nodeLabel(event.node)} should only report 'malformed' with { type: ${show(message.type)} }`,
        but: `it ${did}`,
        note: `The message was ${show(message)}.`,
        at: event.number,
        packet: sentBy(event.number)[0],
        report: 'malformed',
        blamesCaller: true,
      })
    }
    const stray = probes.find(({ from, to }) => to !== other(from))
    if (stray === undefined) return undefined
    return violation('nat/stray-packet', {
      should: `${nodeLabel(stray.from)} should send only to the relay and to ${nodeLabel(other(stray.from))}`,
      but: `it sent ${stray.message.type} to ${stray.to < 0 ? 'an unassigned address' : nodeLabel(stray.to)}`,
      at: stray.cause,
      packet: stray,
      mark: 'wrong receiver',
    })
  },
}

/** A NAT mapping expires if no outbound packet uses it for a while. */
export const keepsMappingAlive: PunchProperty = {
  title: 'each peer sends a keep-alive before its NAT mapping expires',
  check({ reportsOf, probes, run, options, trace }) {
    const lifetime = run.parameters['mappingLifetime'] as number
    for (const node of peers) {
      const [direct] = reportsOf(node, 'direct')
      if (direct === undefined) continue
      const own = probes.filter(({ from, time }) => from === node && time >= direct.time)
      const times = [direct.time, ...own.map(({ time }) => time), run.session.simulation.now]
      const silence = times.findIndex((time, i) => (times[i + 1] ?? time) - time >= lifetime)
      if (silence < 0) continue
      const lastTimed = own.slice(0, silence).findLast(({ cause }) => trace.event(cause).kind === 'timer')
      return violation('nat/keep-alive', {
        should: `${nodeLabel(node)} should send a probe every ${ms(options.keepAlive)} (options.keepAlive)`,
        but: `it sent nothing directly from ${ms(times[silence]!)} to ${ms(times[silence + 1]!)}`,
        note: `It connected at ${ms(direct.time)}, and its NAT mapping expires after ${ms(lifetime)} without traffic.`,
        method: null,
        at: direct.cause,
        measured: { name: 'Time without a packet (ms)', value: times[silence + 1]! - times[silence]!, limit: lifetime },
        cause: 'Once connected, what triggers each further probe?',
        ...(lastTimed && {
          at: lastTimed.cause,
          cause: 'A timer fires only once. Do you set it again for options.keepAlive?',
        }),
      })
    }
    return undefined
  },
}

export const closesCircuit: PunchProperty = {
  title: 'the circuit is closed after the peers connect directly',
  check({ trace, reportsOf, run, options: { grace } }) {
    const direct = Math.max(...peers.map((node) => reportsOf(node, 'direct')[0]?.time ?? Infinity))
    const closed = reportsOf(relay, 'circuit-closed')[0]?.time ?? Infinity
    const [first] = peers.flatMap((node) => reportsOf(node, 'direct')).toSorted((a, b) => a.time - b.time)
    if (first !== undefined && closed < first.time + grace) {
      return violation('nat/grace-period', {
        should: `The circuit should stay open for ${ms(grace)} (options.grace) after a peer connects directly`,
        but: `it was closed ${closed < first.time ? 'before that' : `after ${ms(closed - first.time)}`}`,
        method: null,
        at: first.cause,
        mark: 'grace period starts',
      })
    }
    if (direct === Infinity || closed <= direct + 2 * grace) return undefined
    return violation('nat/close-circuit', {
      should: `One peer should close the circuit ${ms(grace)} (options.grace) after connecting directly`,
      but: `the circuit was still open after ${ms(Math.min(closed, run.session.simulation.now) - direct)}`,
      method: null,
      at: trace.reports.findLast(({ event }) => event === 'direct')!.cause,
      mark: 'circuit stays open',
      cause: 'What closes the circuit once options.grace has passed?',
    })
  },
}

/** @param maxPackets the limit on direct packets between the peers, from the first probe to the end of the run */
export function costsAtMost(maxPackets: number): PunchProperty {
  return {
    title: `connecting and one minute of keep-alives take at most ${maxPackets} packets`,
    check(evidence) {
      const { probes, reportsOf } = evidence
      if (probes.length <= maxPackets) return undefined
      const connectedAt = Math.max(...peers.map((node) => reportsOf(node, 'direct')[0]?.time ?? Infinity))
      const later = probes.filter(({ time }) => time > connectedAt).length
      return violation('nat/cost', {
        should: `Connecting and a minute of keep-alives should take at most ${maxPackets} packets`,
        but: `the peers sent ${probes.length}`,
        note: `They sent ${later} after both had connected directly at ${ms(connectedAt)}.`,
        cause: 'Once connected, do you probe only every options.keepAlive?',
        packet: probes[maxPackets],
        at: probes[maxPackets]!.cause,
      })
    },
    measure: ({ probes }: PunchEvidence) => ({
      name: 'Packets in one minute',
      value: probes.length,
      limit: maxPackets,
    }),
  }
}
