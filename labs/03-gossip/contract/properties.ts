import { firstDifference, groupBy } from '@peerlab/engine'
import { distancesFrom, explainRumor } from '@peerlab/engine/measures'
import {
  each,
  fieldsOf,
  names,
  numberParameter,
  plural,
  reported,
  show,
  violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import { isInjection, payloadOf, pushesBy, type Receipt, type RumorEvidence, type RumorProperty } from './evidence.ts'

export const reportsOnlyReceived: RumorProperty = each(
  'a node reports a delivery only for a rumor that it has received, with the same payload',
  (evidence: RumorEvidence) => reported(evidence, 'delivered'),
  ({ node, event, detail: { id, payload } }, { receiptsAt, trace }) => {
    const copies = (typeof id === 'string' ? receiptsAt(node, id) : []).filter(
      (receipt) => receipt.event.number <= event.number,
    )
    if (copies.some((receipt) => firstDifference(payloadOf(receipt), payload) === undefined)) return undefined
    const { kind, subject, peer, cause } = trace.event(event.number)
    if (kind === 'message' && fieldsOf(subject).ttl === 0 && !isInjection(trace, cause)) {
      return violation('gossip/no-ttl-zero', {
        should: `Node ${peer} should not forward a rumor whose ttl has run out`,
        but: `it sent ${show(id)} to node ${node} with ttl 0`,
        note: `A ttl of 1 marks the last hop, and 0 is invalid. Node ${node} delivered the rumor anyway.`,
        packet: { to: node, message: { type: 'rumor', id }, cause },
        mark: 'sent with ttl 0',
      })
    }
    if (copies[0] === undefined) {
      return violation('gossip/deliver-only-received', {
        should: `Node ${node} should deliver only rumors that it has received`,
        but: `it delivered ${show(id)} without a valid copy`,
        note: kind === 'message' ? `It was handling ${show(subject)}.` : undefined,
        report: 'delivered',
      })
    }
    return violation('gossip/deliver-payload', {
      should: `Node ${node} should deliver ${copies[0].id} with its original payload`,
      but: 'it reported a different one',
      comparison: { name: 'payload', expected: show(payloadOf(copies[0])), actual: show(payload) },
      report: 'delivered',
    })
  },
)

export const deliversFirstCopies: RumorProperty = each(
  'a node reports each rumor as delivered when it first receives it',
  ({ receipts }) => receipts,
  ({ id, isFirst }) =>
    isFirst && {
      rule: 'gossip/deliver-new',
      reports: { name: 'delivered', fields: { id } },
      should: "call host.report('delivered', { id, payload })",
      because: `rumor ${id} is new to it`,
    },
)

export const sharesNoState: RumorProperty = {
  title: "nodes don't share state",
  check(evidence) {
    const [first, ...later] = evidence.receipts.filter(({ isFirst }) => isFirst)
    if (first === undefined || !deliveredIn(evidence, first)) return undefined
    const ignored = later.find((receipt) => receipt.id === first.id && !deliveredIn(evidence, receipt))
    if (ignored === undefined) return undefined
    return violation('gossip/own-state', {
      should: `Node ${ignored.event.node} should deliver ${ignored.id}, just as node ${first.event.node} did`,
      but: "it didn't deliver its first copy",
      cause: 'The seen IDs may be in a module-level or static variable, which all nodes share.',
      at: ignored.event.number,
      report: 'delivered',
    })
  },
}

export const deliversOnce: RumorProperty = {
  title: 'a node delivers each rumor only once',
  check({ trace, receiptsAt }) {
    const delivered = new Set<string>()
    const crashes = [...trace.events()].filter(({ kind }) => kind === 'crash')
    for (const { node, event, detail, cause } of trace.reports) {
      if (event !== 'delivered') continue
      const { id = '' } = (detail ?? {}) as { readonly id?: string }
      // A crash clears the node's memory, so it may deliver the same rumor again after restarting.
      const incarnation = crashes.filter((crash) => crash.node === node && crash.number < cause).length
      if (delivered.has(`${node}/${incarnation}/${id}`)) {
        const copies = receiptsAt(node, id).filter((receipt) => receipt.event.number <= cause)
        return violation('gossip/deliver-once', {
          should: `Node ${node} should deliver rumor ${id} only once`,
          but: `it reported ${id} as delivered again, on copy ${copies.length}`,
          at: cause,
          report: 'delivered',
          mark: 'delivered again',
          related: [copies[0]?.event.number],
          forgot: { rumor: id },
        })
      }
      delivered.add(`${node}/${incarnation}/${id}`)
    }
    return undefined
  },
}

export const dropsDuplicates: RumorProperty = each(
  "a node doesn't forward duplicates",
  ({ receipts }) => receipts,
  ({ id, isFirst }) =>
    !isFirst && {
      rule: 'gossip/drop-duplicates',
      neverSends: { message: { type: 'rumor', id } },
      should: `drop the copy, because it had already received rumor ${id}`,
      mark: 'duplicate forwarded',
      forgot: { rumor: id },
    },
)

export const neverEchoes: RumorProperty = each(
  'a node never sends a rumor back to the neighbor it came from',
  ({ receipts }) => receipts,
  ({ event: { node, peer, number }, id }, evidence) => {
    const packet = pushesBy(evidence, number, id).find(({ to }) => to === peer)
    if (packet === undefined) return undefined
    return violation('gossip/no-echo', {
      should: `Node ${node} should forward ${id} only to other neighbors`,
      but: `it sent ${id} back to node ${peer}`,
      packet,
      mark: 'sent back',
    })
  },
)

/** @param minShare the fraction of online nodes that must receive each rumor */
export function reaches(minShare: number): RumorProperty {
  return {
    title:
      minShare === 1
        ? 'every online node receives every rumor'
        : `at least ${100 * minShare}% of nodes receive each rumor`,
    check(evidence) {
      const { run, trace, spread } = evidence
      const { simulation } = run.session
      const up = Array.from({ length: simulation.size }, (_, node) => node).filter((node) => simulation.isUp(node))
      for (const id of spread.rumors.keys()) {
        const missing = up.filter((node) => !spread.has(node, id))
        if (missing.length <= (1 - minShare) * up.length) continue
        const { answer, steps } = explainRumor(trace, simulation.topology, missing[0]!, id)
        const needed = Math.ceil(minShare * up.length)
        return violation('gossip/reach', {
          should: `Rumor ${id} should reach ${minShare === 1 ? 'all' : 'at least'} ${needed} nodes`,
          but: answer,
          note: `Only ${up.length - missing.length} of ${up.length} nodes reported it as delivered.`,
          why: steps,
          ...whereItStopped(evidence, id, missing),
        })
      }
      return undefined
    },
  }
}

export const countsHops: RumorProperty = {
  title: "a node decrements the TTL when forwarding, and doesn't forward a rumor with ttl 1",
  check(evidence) {
    const limit = numberParameter(evidence, 'ttl')
    for (const { event, id, rumor, isFirst } of evidence.receipts) {
      if (!isFirst) continue
      const next = rumor === undefined ? limit : rumor.ttl - 1
      for (const { to, message } of pushesBy(evidence, event.number, id)) {
        if (next > 0 && message.ttl === next) continue
        const sent = {
          but: `it sent it with ttl ${message.ttl}`,
          at: event.number,
          packet: { to, message },
          mark: `sent with ttl ${message.ttl}`,
        }
        const { node } = event
        if (rumor === undefined)
          return violation('gossip/initial-ttl', {
            should: `Node ${node} should publish ${id} with ttl ${next} (options.ttl)`,
            ...sent,
          })
        const receipt = `Node ${node} received ${id} with ttl ${rumor.ttl}`
        return next > 0
          ? violation('gossip/decrement-ttl', { should: `${receipt} and should forward it with ttl ${next}`, ...sent })
          : violation('gossip/last-hop', { should: `${receipt} and should not forward it`, ...sent })
      }
    }
    return undefined
  },
}

/** Valid only if every node forwards to all of its neighbors. */
export const reachesWithinTtl: RumorProperty = {
  title: 'a rumor reaches the nodes within ttl hops of its publisher, and no others',
  check(evidence) {
    const { run, trace, spread } = evidence
    const limit = run.parameters['ttl'] as number
    const { topology } = run.session.simulation
    for (const { id, origin } of spread.rumors.values()) {
      const distances = distancesFrom(topology, origin)
      const wrong = distances.findIndex((distance, node) => spread.has(node, id) !== distance <= limit)
      if (wrong < 0) continue
      const { answer, steps } = explainRumor(trace, topology, wrong, id)
      const isInRange = distances[wrong]! <= limit
      return violation('gossip/ttl-range', {
        should: `With ttl ${limit}, ${id} should ${isInRange ? 'reach' : 'not reach'} node ${wrong}, ${plural(distances[wrong]!, 'hop')} away`,
        but: answer,
        why: steps,
        nodes: [wrong],
        ...(isInRange && whereItStopped(evidence, id, [wrong])),
      })
    }
    return undefined
  },
}

export const respectsFanout: RumorProperty = {
  title: 'a node immediately forwards a rumor to `fanout` distinct neighbors, or to all others if it has fewer',
  check(evidence) {
    const fanout = numberParameter(evidence, 'fanout')
    const { topology } = evidence.run.session.simulation
    for (const { event, id, rumor, isFirst } of evidence.receipts) {
      if (!isFirst || rumor?.ttl === 1) continue
      const others = topology.neighbors(event.node).filter((peer) => peer !== event.peer)
      const wanted = Math.min(fanout, others.length)
      const pushes = pushesBy(evidence, event.number, id)
      const recipients = new Set(pushes.map(({ to }) => to))
      if (pushes.length === wanted && recipients.size === wanted) continue
      const skipped = recipients.size < wanted ? others.find((peer) => !recipients.has(peer)) : undefined
      const repeated = pushes.find(({ to }, i) => pushes.findIndex((other) => other.to === to) < i)
      if (repeated !== undefined) {
        return violation('gossip/distinct-neighbors', {
          should: `Node ${event.node} should send ${id} to ${plural(wanted, 'different neighbor')}`,
          but: `it picked node ${repeated.to} more than once`,
          at: event.number,
          packet: repeated,
          mark: 'picked again',
          neglected: skipped === undefined ? undefined : { node: skipped, mark: 'skipped' },
        })
      }
      const flood = pushes.length > wanted && recipients.size === others.length ? ', which is flooding' : ''
      return violation('gossip/fanout', {
        should: `Node ${event.node} should send ${id} to ${plural(wanted, 'neighbor')}`,
        but: `it sent ${id} to ${plural(recipients.size, 'neighbor')}${flood}`,
        note: `options.fanout is ${fanout}, and the node has ${plural(others.length, 'neighbor')}${rumor ? ' besides the sender' : ''}.`,
        cause:
          rumor && recipients.size > 0 && recipients.size === wanted - 1
            ? 'Do you leave out the sender before you sample, or only after?'
            : undefined,
        at: event.number,
        packet: { to: skipped, message: { type: 'rumor', id } },
        mark: `to ${recipients.size} instead of ${wanted}`,
      })
    }
    return undefined
  },
}

export const choosesRandomPeers: RumorProperty = {
  title: 'a node chooses recipients at random',
  check(evidence) {
    const fanout = numberParameter(evidence, 'fanout')
    const { topology } = evidence.run.session.simulation
    const choices = evidence.receipts.flatMap(({ event, id, isFirst }) => {
      const others = [...topology.neighbors(event.node)].filter((peer) => peer !== event.peer)
      const recipients = isFirst ? pushesBy(evidence, event.number, id).map(({ to }) => to) : []
      if (recipients.length < fanout || others.length < 2 * fanout) return []
      return [{ event, isFixed: others.slice(0, fanout).every((peer) => recipients.includes(peer)) }]
    })
    const [first] = choices
    // With random selection, the chance that five nodes all pick the first neighbors in their lists is at most one in
    // three million.
    if (first === undefined || choices.length < 5 || choices.some(({ isFixed }) => !isFixed)) return undefined
    return violation('gossip/random-neighbors', {
      should: 'Nodes should pick recipients at random',
      but: `each of ${choices.length} nodes sent only to the first ${fanout} of host.neighbors`,
      note: 'That starves the end of the list. Use host.random.sample(others, options.fanout).',
      at: first.event.number,
      packet: 'rumor',
      mark: 'not random',
    })
  },
}

export const resamplesPerRumor: RumorProperty = {
  title: 'a node chooses new recipients for each rumor',
  check(evidence) {
    const fanout = numberParameter(evidence, 'fanout')
    const pushes = evidence.receipts.flatMap(({ event, id, isFirst }) => {
      const recipients = isFirst ? pushesBy(evidence, event.number, id).map(({ to }) => to) : []
      return recipients.length < fanout ? [] : [{ event, told: recipients }]
    })
    const forwarders = [...groupBy(pushes, ({ event }) => event.node).values()].filter(({ length }) => length > 2)
    const countRecipients = (nodePushes: typeof pushes): number =>
      new Set(nodePushes.flatMap(({ told: recipients }) => recipients)).size
    // About one node in fifty picks this few distinct neighbors by chance, so it's effectively impossible for all five
    // nodes to do so.
    if (forwarders.length < 5 || forwarders.some((nodePushes) => countRecipients(nodePushes) > fanout + 1))
      return undefined
    const [nodePushes] = forwarders
    const { event } = nodePushes!.at(-1)!
    return violation('gossip/resample', {
      should: `Node ${event.node} should pick new neighbors for each rumor`,
      but: `it sent all ${nodePushes!.length} rumors to only ${countRecipients(nodePushes!)} different neighbors`,
      note: 'The other nodes did likewise.',
      at: event.number,
      packet: 'rumor',
      mark: 'same neighbors',
    })
  },
}

/** Points at the step that should have brought a rumor to one of the nodes that never delivered it. */
function whereItStopped(evidence: RumorEvidence, id: string, missing: readonly number[]): Partial<ViolationFacts> {
  const { receipts, trace, run } = evidence
  const copies = receipts.filter((receipt) => receipt.id === id && receipt.isFirst)
  const ignored = copies.find(({ event }) => missing.includes(event.node))
  if (ignored !== undefined)
    return {
      but: `node ${ignored.event.node} received it and didn't deliver it`,
      at: ignored.event.number,
      report: 'delivered',
    }
  const lost = trace.drops.findLast(({ to, message }) => missing.includes(to) && fieldsOf(message).id === id)
  if (lost !== undefined)
    return {
      but: `the copy for node ${lost.to} was lost and never repaired`,
      packet: lost,
      mark: 'never repaired',
      method: null,
    }
  const { topology } = run.session.simulation
  for (const { event } of copies) {
    const to = missing.find((node) => topology.neighbors(event.node).includes(node))
    if (to === undefined) continue
    const receivers = pushesBy(evidence, event.number, id).map((packet) => packet.to)
    const did = receivers.length === 0 ? "didn't forward it" : `sent it only to ${names(receivers)}`
    return {
      packet: { to, message: { type: 'rumor', id }, cause: event.number },
      but: `node ${to}'s neighbor, node ${event.node}, ${did}`,
    }
  }
  return {}
}

export function deliveredIn({ reportedBy }: RumorEvidence, { event, id }: Receipt): boolean {
  return reportedBy(event.number).some((report) => report.event === 'delivered' && fieldsOf(report.detail).id === id)
}
