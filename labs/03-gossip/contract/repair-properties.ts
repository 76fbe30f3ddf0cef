import { firstDifference, groupBy, type TracedEvent } from '@peerlab/engine'
import type { Rumor } from '@peerlab/engine/protocols'
import { ms, plural, received, show, violation, type SentPacket, type Violation } from '@peerlab/engine/judging'
import { idsOf, payloadOf, pushesBy, type RumorEvidence, type RumorProperty } from './evidence.ts'

export const repairDisabledAtZero: RumorProperty = {
  title: 'repair is disabled when repairInterval is 0',
  check({ sent, run }) {
    const first = run.parameters['repairRounds'] === 0 ? sent.find(({ message }) => message.type === 'have') : undefined
    if (first === undefined) return undefined
    return violation('gossip/repair-off', {
      should: `Node ${first.from} should send no have messages, because options.repairInterval is 0`,
      but: `it sent one to node ${first.to}`,
      at: first.cause,
      packet: first,
      timer: true,
    })
  },
}

/**
 * @param grace returns how long packets may continue after the last publication, restart, or first delivery, in
 * milliseconds
 */
export function fallsSilent(grace: (evidence: RumorEvidence) => number): RumorProperty {
  return {
    title: 'the network goes idle once all IDs have been announced',
    check(evidence) {
      const { trace, sent, run } = evidence
      const externalEvents = [...trace.events()].filter(({ kind }) => kind === 'command' || kind === 'restart')
      // A node that receives a rumor late through repair still announces that rumor for the full number of rounds.
      const lastDelivery = evidence.receipts.findLast(({ isFirst }) => isFirst)?.event
      const last = Math.max(externalEvents.at(-1)?.time ?? 0, lastDelivery?.time ?? 0)
      const limit = last + grace(evidence)
      const late = sent.findLast(({ time }) => time > limit)
      if (late === undefined) return undefined
      return violation('gossip/go-idle', {
        should: `The network should be idle after ${ms(limit)}`,
        but: `node ${late.from} was still sending ${late.message.type} at ${ms(late.time)}`,
        note: `Each ID is announced for only ${Number(run.parameters['repairRounds'])} rounds. The last message was ${show(late.message)}.`,
        at: late.cause,
        packet: late,
        mark: 'still sending',
      })
    },
  }
}

export const announcesIds: RumorProperty = {
  title: 'nodes announce their rumor IDs',
  check({ sent, run, spread, trace, receipts }) {
    if (sent.some(({ message }) => message.type === 'have')) return undefined
    const timer = [...trace.events()].findLast(({ kind }) => kind === 'timer')
    const missing = [...spread.rumors.values()].flatMap(({ times }) => [...times]).filter(Number.isNaN).length
    return violation('gossip/announce', {
      should: 'Nodes should announce their rumor IDs in each repair round',
      but: `no node had sent a have message by ${ms(run.session.simulation.lastEventTime)}`,
      note: missing === 0 ? undefined : `The nodes missed ${plural(missing, 'delivery', 'deliveries')}.`,
      at: (timer ?? receipts[0]?.event)?.number,
      packet: timer && 'have',
      mark: 'no timer follows',
    })
  },
}

/** Also catches code that resets the announcement count whenever a new rumor or a duplicate arrives. */
export const announcesForRepairRounds: RumorProperty = {
  title: "a node announces each rumor's ID for `repairRounds` rounds",
  check({ run, trace, sent, receipts, receiptsAt }) {
    const { repairRounds, period } = run.parameters as { readonly [name: string]: number }
    const announcements = announcementsByRumor(sent)
    const unannounced = receipts.find(({ event, id, isFirst }) => isFirst && !announcements.has(`${event.node}/${id}`))
    for (const [first, ...more] of announcements.values()) {
      const { from, id, cause, time } = first!
      const rounds = new Set([first!, ...more].map((packet) => packet.cause)).size
      if (!receiptsAt(from, id).some(({ event }) => event.number <= cause)) {
        return violation('gossip/announce-only-received', {
          should: `Node ${from} should announce only rumors that it has received`,
          but: `it announced the ID ${show(id)}`,
          at: cause,
          packet: 'have',
          about: { ID: id },
        })
      }
      const last = more.at(-1) ?? first!
      // Allow one round more or fewer, since floating-point rounding can move a round across the boundary.
      if (Math.abs(rounds - repairRounds!) <= 1) continue
      return violation('gossip/repair-rounds', {
        should: `Node ${from} should announce each ID for ${repairRounds} rounds (options.repairRounds)`,
        but: `it announced rumor ${id} for ${plural(rounds, 'round')}`,
        note: `The rounds ran from ${ms(time)} to ${ms(last.time)}, and should be ${period} ms apart.`,
        cause: "Does the ID's stored count go down by 1 in each round, and do you stop at 0?",
        at: last.cause,
        packet: 'have',
        mark: `round ${rounds}`,
        related: [cause],
      })
    }
    if (unannounced === undefined) return undefined
    const { node, time, number } = unannounced.event
    const nextRound = [...trace.events()].find(
      (event) => event.node === node && event.kind === 'timer' && event.number > number,
    )
    return violation('gossip/announce-every-rumor', {
      should: `Node ${node} should announce ${unannounced.id}, which it received at ${ms(time)}`,
      but: nextRound ? 'its next round left it out' : 'no timer fired after that',
      at: nextRound?.number ?? number,
      packet: nextRound && 'have',
      mark: nextRound ? `omits ${unannounced.id}` : 'no timer follows',
      related: [number],
      timer: nextRound === undefined,
    })
  },
}

/** Groups the `have` packets by sender and rumor ID, with keys such as `3/m0`. */
function announcementsByRumor(sent: RumorEvidence['sent']): Map<string, (SentPacket & { readonly id: string })[]> {
  const haves = sent.filter(({ message }) => message.type === 'have')
  const announced = haves.flatMap((packet) => idsOf(packet.message).map((id) => ({ ...packet, id })))
  return groupBy(announced, ({ from, id }) => `${from}/${id}`)
}

/** A new rumor must be announced in the round that's already scheduled, without postponing that round. */
export const announcesInNextRound: RumorProperty = {
  title: 'a node announces a new rumor in its next round',
  check({ run, sent, receipts }) {
    const period = run.parameters['period'] as number
    const announcements = announcementsByRumor(sent)
    for (const { event, id, isFirst } of receipts) {
      const first = isFirst ? announcements.get(`${event.node}/${id}`)?.[0] : undefined
      if (first === undefined || first.time <= event.time + period + 0.01) continue
      return violation('gossip/next-round', {
        should: `Node ${event.node} should announce ${id} within ${period} ms (options.repairInterval)`,
        but: `it took ${ms(first.time - event.time)}`,
        cause: 'Does each new rumor restart the timer, or is the delay too long?',
        at: first.cause,
        packet: 'have',
        mark: 'too late',
        related: [event.number],
        timer: true,
      })
    }
    return undefined
  },
}

export const announcesOncePerRound: RumorProperty = {
  title: 'a node sends at most one have message per round',
  check({ run, sent }) {
    const period = run.parameters['period'] as number
    const haves = sent.filter(({ message }) => message.type === 'have')
    for (const [node, nodeHaves] of groupBy(haves, ({ from }) => from)) {
      const [first, last] = [nodeHaves[0]!, nodeHaves.at(-1)!]
      // Allow one packet per interval, plus the first packet, plus one more in case a new rumor restarted the timer.
      const maxHaves = (last.time - first.time) / period + 2
      if (nodeHaves.length <= maxHaves + 0.01) continue
      return violation('gossip/one-have-per-round', {
        should: `Node ${node} should send one have message every ${period} ms (options.repairInterval)`,
        but: `it sent ${nodeHaves.length} in ${ms(last.time - first.time)}`,
        at: last.cause,
        packet: last,
        mark: 'too often',
        timer: nodeHaves.at(-2)!.cause !== last.cause,
      })
    }
    return undefined
  },
}

/**
 * With three neighbors, a node picks the same neighbor eight times in a row about once in 2000 runs. To avoid false
 * failures, we report a violation only if every node does so.
 */
const minRoundsToCompare = 8

export const announcesToRandomPeers: RumorProperty = {
  title: 'a node picks a random neighbor for each announcement',
  check({ run, sent }) {
    const { topology } = run.session.simulation
    const haves = sent.filter(({ message }) => message.type === 'have')
    const announcers = [...groupBy(haves, ({ from }) => from)].filter(
      ([node, nodeHaves]) => nodeHaves.length >= minRoundsToCompare && topology.neighbors(node).length > 2,
    )
    const isStuck =
      announcers.length > 2 && announcers.every(([, nodeHaves]) => nodeHaves.every(({ to }) => to === nodeHaves[0]!.to))
    if (!isStuck) return undefined
    const [node, nodeHaves] = announcers[0]!
    return violation('gossip/random-announcement', {
      should: `Node ${node} should pick a random neighbor in every round`,
      but: `it sent all ${nodeHaves.length} have messages to node ${nodeHaves[0]!.to}`,
      note: 'The other nodes did likewise. Use host.random.pick(host.neighbors).',
      at: nodeHaves.at(-1)!.cause,
      packet: 'have',
      mark: 'same neighbor',
    })
  },
}

/** Also checks that a node doesn't request rumors that it already has. */
export const requestsMissingRumors: RumorProperty = {
  title: 'a node requests an announced rumor if and only if it is missing',
  check({ trace, sent, receiptsAt }) {
    const wants = sent.filter(({ message }) => message.type === 'want')
    for (const { from, to, message, cause } of wants) {
      const ids = idsOf(message)
      const known = ids.find((id) => receiptsAt(from, id).some(({ event }) => event.number <= cause))
      if (ids.length > 0 && known === undefined) continue
      const trigger = trace.event(cause)
      const offered = trigger.kind === 'message' ? idsOf(trigger.subject as typeof message) : []
      const wantsAll = ids.length > 1 && ids.join() === offered.join()
      return violation('gossip/want-only-missing', {
        should: `Node ${from} should request only missing rumors`,
        but: `it sent node ${to} a want ${known === undefined ? 'with no IDs' : `for rumor ${known}, which it had already received`}`,
        at: cause,
        packet: { to, message },
        mark: 'not needed',
        cause: wantsAll
          ? 'The want repeats every ID in the have. Do you send only the IDs that you have never received?'
          : undefined,
        related: known === undefined ? [] : [receiptsAt(from, known)[0]!.event.number],
        forgot: known === undefined || wantsAll ? undefined : { rumor: known },
      })
    }
    const wanted = new Set(wants.flatMap(({ from, message }) => idsOf(message).map((id) => `${from}/${id}`)))
    for (const { node, from: peer, event, message } of received({ trace }, 'have')) {
      const missed = idsOf(message).find((id) => receiptsAt(node, id).length === 0 && !wanted.has(`${node}/${id}`))
      if (missed === undefined) continue
      return violation('gossip/want-missing', {
        should: `Node ${node} should request ${missed}, which it lacks and node ${peer} announced`,
        but: 'it never did',
        at: event.number,
        packet: { to: peer, message: 'want' },
        mark: `omits ${missed}`,
        about: { rumor: missed },
      })
    }
    return undefined
  },
}

/**
 * The response must contain the first copy of the rumor that the node received, with a TTL that stops the requester
 * from forwarding the rumor.
 */
export const servesRequestedRumors: RumorProperty = {
  title: 'a node responds to want with exactly the requested rumors, each with ttl 1',
  check(evidence) {
    for (const { node, from: peer, event, message } of received(evidence, 'want')) {
      for (const id of idsOf(message)) {
        const problem = responseProblem(evidence, { node, peer, number: event.number, id })
        if (problem !== undefined) return problem
      }
    }
    return findUnsolicitedRumor(evidence)
  },
}

function responseProblem(
  evidence: RumorEvidence,
  { node, peer, number, id }: Pick<TracedEvent, 'node' | 'peer' | 'number'> & { readonly id: string },
): Violation | undefined {
  const [first] = evidence.receiptsAt(node, id).filter(({ event }) => event.number < number)
  if (first === undefined) return undefined
  const answer = pushesBy(evidence, number, id).find(({ to }) => to === peer)
  const response = { at: number, packet: { to: peer, message: { type: 'rumor', id } } }
  if (answer === undefined) {
    return violation('gossip/answer-want', {
      should: `Node ${node} should send ${id} to node ${peer}, which asked for it`,
      but: "it didn't send it to that node",
      ...response,
      related: [first.event.number],
      forgot: { rumor: id },
    })
  }
  const { ttl, payload } = answer.message
  if (ttl !== 1) {
    return violation('gossip/answer-ttl', {
      should: `Node ${node} should answer the want for ${id} with ttl 1`,
      but: `it sent it with ttl ${ttl}`,
      ...response,
      mark: `sent with ttl ${ttl}`,
    })
  }
  if (firstDifference(payloadOf(first), payload) === undefined) return undefined
  return violation('gossip/answer-payload', {
    should: `Node ${node} should answer with its first copy of ${id}`,
    but: 'it sent a different payload',
    cause: 'Do you store the wrong value, or let a duplicate replace the stored rumor?',
    comparison: { name: 'payload', expected: show(payloadOf(first)), actual: show(payload) },
    ...response,
    about: { rumor: id },
  })
}

/**
 * Detects rumors sent on a timer or in reply to `have`. After the initial push, a node may only send a rumor in reply
 * to `want`.
 */
function findUnsolicitedRumor({ trace, sent }: RumorEvidence): Violation | undefined {
  for (const { from, to, message, cause } of sent) {
    const { kind, subject } = trace.event(cause)
    const isRepairEvent =
      kind === 'timer' || (kind === 'message' && (subject as { readonly type: string }).type === 'have')
    if (message.type !== 'rumor' || !isRepairEvent) continue
    return violation('gossip/only-on-request', {
      should: `During repair, node ${from} should send a rumor only on request`,
      but: `it sent ${String((message as Partial<Rumor>).id)} while handling ${kind === 'timer' ? 'a timer' : 'a have message'}`,
      at: cause,
      packet: { to, message },
      mark: 'not requested',
    })
  }
  return undefined
}

/** @param maxPackets the packet budget per delivery */
export function costsAtMost(maxPackets: number): RumorProperty {
  return {
    title: `a delivery costs at most ${maxPackets} packets`,
    check({ spread, sent }) {
      const cost = sent.length / Math.max(spread.deliveries, 1)
      if (cost <= maxPackets) return undefined
      const counts = new Map<string, number>()
      for (const { message } of sent) counts.set(message.type, (counts.get(message.type) ?? 0) + 1)
      const parts = [...counts].map(([type, count]) => `${count} ${type}`).join(', ')
      return violation('gossip/cost', {
        should: `A delivery should cost at most ${maxPackets} packets`,
        but: `it cost ${cost.toFixed(2)}`,
        note: `${spread.deliveries} deliveries took ${sent.length} packets (${parts}).`,
        cause:
          (counts.get('have') ?? 0) > sent.length / 2
            ? 'Does each round send a single have, with all of the IDs, to one neighbor?'
            : undefined,
      })
    },
    measure: ({ spread, sent }) => ({
      name: 'Packets per delivery',
      value: sent.length / Math.max(spread.deliveries, 1),
      limit: maxPackets,
    }),
  }
}
