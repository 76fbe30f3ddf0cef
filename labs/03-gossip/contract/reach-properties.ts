/** Checks how far a rumor spreads, and traces a shortfall back to the step that went wrong. */
import { distancesFrom, explainRumor } from '@peerlab/engine/measures'
import { brokenRule, fieldsOf, names, numberParameter, plural, type RuleFacts } from '@peerlab/engine/judging'
import { pushesBy, type RumorEvidence, type RumorProperty } from './evidence.ts'
import { findFixedRecipients } from './properties.ts'
import { findRepairFault } from './repair-properties.ts'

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
        return brokenRule('gossip/reach', {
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

/** Like {@link reaches}, but blames a fault in the repair rounds if there is one. No node may crash with a rumor. */
export function reachesWithRepair(minShare: number): RumorProperty {
  const reach = reaches(minShare)
  return {
    title: reach.title,
    check(evidence) {
      const shortfall = reach.check(evidence)
      return shortfall && (findRepairFault(evidence) ?? shortfall)
    },
  }
}

/**
 * Like {@link reaches}, but for the average rumor, because a single one can die out by bad luck. It blames the
 * forwarders' choice of recipients if that's never random.
 */
export function reachesAtRandom(minShare: number): RumorProperty {
  return {
    title: `on average, at least ${100 * minShare}% of nodes receive a rumor`,
    check(evidence) {
      const { receipts, spread, run } = evidence
      const deliveries = receipts.filter((receipt) => receipt.isFirst && spread.has(receipt.event.node, receipt.id))
      if (deliveries.length >= minShare * spread.rumors.size * run.session.simulation.size) return undefined
      const forwarded = receipts.filter(({ rumor }) => rumor !== undefined)
      return findFixedRecipients(evidence, forwarded) ?? reaches(minShare).check(evidence)
    },
  }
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
      return brokenRule('gossip/ttl-range', {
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

/** Points at the step that should have brought a rumor to one of the nodes that never delivered it. */
function whereItStopped(evidence: RumorEvidence, id: string, missing: readonly number[]): Partial<RuleFacts> {
  const { receipts, trace, run, reportedBy } = evidence
  const copies = receipts.filter((receipt) => receipt.id === id && receipt.isFirst)
  const ignored = copies.find(({ event }) => missing.includes(event.node))?.event
  if (ignored !== undefined) {
    const [report] = reportedBy(ignored.number)
    return {
      should: `Node ${ignored.node} should deliver its first copy of ${id}`,
      but: report === undefined ? 'it reported nothing' : `it reported '${report.event}'`,
      note: undefined,
      at: ignored.number,
      report: 'delivered',
    }
  }
  const lost = trace.drops.findLast(({ to, message }) => missing.includes(to) && fieldsOf(message).id === id)
  if (lost !== undefined)
    return {
      but: `the copy for node ${lost.to} was lost and never repaired`,
      packet: lost,
      mark: 'never repaired',
    }
  for (const { event, rumor } of copies) {
    const neighbors = run.session.simulation.topology.neighbors(event.node)
    const to = missing.find((node) => neighbors.includes(node))
    if (to === undefined || rumor?.ttl === 1) continue
    const receivers = pushesBy(evidence, event.number, id).map((packet) => packet.to)
    // A node that has used up its fanout is right to skip the other neighbors.
    if (receivers.length >= numberParameter(evidence, 'fanout')) continue
    const duty =
      rumor === undefined
        ? `published ${id} and should send`
        : `received ${id} with ttl ${rumor.ttl} and should forward`
    return {
      should: `Node ${event.node} ${duty} it to node ${to}`,
      but: receivers.length === 0 ? 'it sent no copies' : `it sent it only to ${names(receivers)}`,
      note: undefined,
      packet: { to, message: { type: 'rumor', id }, cause: event.number },
      nodeOrder: [event.peer, event.node, to],
    }
  }
  return { neglected: { node: missing[0]!, mark: `never gets ${id}` } }
}
