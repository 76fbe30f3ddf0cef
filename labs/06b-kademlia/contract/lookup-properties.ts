import type { TracedEvent } from '@peerlab/engine'
import { closestContacts, idToHex } from '@peerlab/engine/protocols'
import type { Lookup } from '@peerlab/engine/scenarios'
import { fieldsOf, plural, show, violation, type Property } from '@peerlab/engine/judging'
import { hex, type KademliaEvidence } from './evidence.ts'
import { wellFormedLookups } from './shapes.ts'
import { explainStall, checkResponder, describeOrder, describeMissing } from './diagnosis.ts'

type KademliaProperty = Property<KademliaEvidence>

export const completesLookups: KademliaProperty = {
  title: 'each lookup finishes with one report that contains the target and the addresses found',
  check(evidence) {
    const malformed = wellFormedLookups.check(evidence)
    if (malformed !== undefined) return malformed
    const { lookups, trace, isUnderTest } = evidence
    const reports = trace.reports.filter(({ event, node }) => event === 'lookup' && isUnderTest(node))
    const open = lookups.find(({ report }) => report === 0)
    if (open !== undefined) {
      const { node, target, asks, event } = open
      const answered = asks.filter(({ answer }) => answer > 0).length
      const targets = new Set<unknown>(lookups.map((lookup) => idToHex(lookup.target)))
      const other = reports.find((report) => report.node === node && !targets.has(fieldsOf(report.detail).target))
      if (other !== undefined) {
        return violation('kademlia/report-target', {
          should: `Node ${node} should report the target as a hex string from toHex`,
          but: `it reported ${show(fieldsOf(other.detail).target)}`,
          comparison: { name: 'target', expected: show(idToHex(target)), actual: show(fieldsOf(other.detail).target) },
          at: other.cause,
          report: 'lookup',
          mark: 'wrong target',
        })
      }
      const silent = asks.findLast(({ answer, to }) => answer === 0 && to >= 0)
      const timeout = silent && findLastTimeout(evidence, node, silent)
      return violation('kademlia/finish-lookup', {
        should: `Node ${node} should finish its lookup for ${hex(target)}`,
        but: `it never reported a result, after ${plural(asks.length, 'request')} and ${plural(answered, 'response')}`,
        cause: explainStall(evidence, open),
        nodes: silent && [silent.to],
        related: [silent ? sendEventOf(evidence.sent, node, silent) : asks.at(-1)?.answer],
        method: 'onCommand',
        at: event,
        mark: 'never finishes',
        ...(timeout && { at: timeout.number, mark: 'no result follows', method: null }),
      })
    }
    if (reports.length <= lookups.length) return undefined
    const again = reports.find(
      ({ cause }) =>
        reports.filter((other) => other.cause === cause).length >
        lookups.filter(({ report }) => report === cause).length,
    )!
    return violation('kademlia/report-once', {
      should: 'Each lookup should be reported once',
      but: `there were ${reports.length} reports for ${plural(lookups.length, 'lookup')}`,
      mark: 'reported again',
      cause: 'Can a late response or a timeout finish a lookup a second time?',
      at: again.cause,
      report: 'lookup',
    })
  },
}

/** Compares each result with an oracle that has a global view of the network. */
export const findsTheClosest: KademliaProperty = {
  title: 'a lookup finds the k nodes closest to the target, sorted closest first',
  check(evidence) {
    for (const lookup of evidence.lookups) {
      const { node, found, report } = lookup
      const goal = oracle(evidence, lookup)
      const wrong = goal.findIndex((each, i) => found[i] !== each)
      if (wrong < 0 && found.length <= evidence.k) continue
      if (wrong < 0) {
        return violation('kademlia/result-size', {
          should: `Node ${node} should report at most k = ${evidence.k} addresses`,
          but: `it reported ${found.length}`,
          mark: 'too many',
          at: report,
          report: 'lookup',
        })
      }
      const missing = goal[wrong]!
      const result = {
        at: report,
        report: 'lookup',
        comparison: {
          name: 'Closest nodes',
          expected: formatAddresses(goal),
          actual: formatAddresses(found.slice(0, goal.length)),
        },
      }
      if (found.includes(missing as never)) {
        return violation('kademlia/result-order', {
          should: `Node ${node} should rank nodes by their distance to the target`,
          mark: 'wrong order',
          ...describeOrder(evidence, lookup, found[wrong]!, missing),
          ...result,
        })
      }
      return violation(
        lookup.asks.some(({ to }) => to === missing) ? 'kademlia/result-omits-queried' : 'kademlia/never-queried',
        {
          should: `Node ${node} should find node ${missing}, one of the ${evidence.k} closest`,
          mark: `omits node ${missing}`,
          ...describeMissing(evidence, lookup, missing),
          ...result,
        },
      )
    }
    return undefined
  },
}

/** Verifies each reported address against the trace, so that a submission can't just claim a result. */
export const reportsOnlyResponders: KademliaProperty = {
  title: 'a lookup reports only nodes that responded with the expected ID',
  check(evidence) {
    for (const lookup of evidence.lookups) {
      const { node, found, report } = lookup
      for (const address of found) {
        const problem = checkResponder(evidence, lookup, address)
        if (problem === undefined) continue
        return violation('kademlia/only-responders', {
          should: `Node ${node} should report only distinct, valid responders`,
          ...problem,
          at: report,
          report: 'lookup',
          mark: `includes node ${address}`,
          nodes: address < evidence.contacts.length ? [address] : [],
        })
      }
    }
    return undefined
  },
}

/** The alpha limit applies to each lookup separately. */
export const keepsAlphaInFlight: KademliaProperty = {
  title: 'a lookup starts with alpha requests and never has more than that in flight',
  check({ lookups, alpha, totalTimeoutMs, sent, sentBy, initialContacts, k }) {
    for (const { node, event, asks } of lookups) {
      for (const { time } of asks) {
        const waiting = asks.filter(
          (ask) => ask.time <= time && !(ask.answered <= time) && ask.time + totalTimeoutMs > time,
        )
        if (waiting.length <= alpha) continue
        return violation('kademlia/alpha-limit', {
          should: `Node ${node} should have at most alpha = ${alpha} requests in flight per lookup`,
          but: `it had ${waiting.length}`,
          at: sendEventOf(sent, node, waiting.at(-1)!),
          packet: 'find-node',
          mark: `${waiting.length} in flight`,
          cause: 'Do you count each request as soon as you send it, and stop when the count reaches alpha?',
          method: 'onCommand',
        })
      }
      const first = sentBy(event).filter(({ message }) => message.type === 'find-node').length
      const wanted = Math.min(alpha, k, initialContacts(node).length)
      if (first === wanted) continue
      return violation('kademlia/alpha-at-start', {
        should: `Node ${node} should start a lookup with ${plural(wanted, 'concurrent request')} (alpha is ${alpha})`,
        but: `it sent ${first}`,
        at: event,
        packet: 'find-node',
        mark: `${first} instead of ${wanted}`,
        method: 'onCommand',
      })
    }
    return undefined
  },
}

export const queriesEachContactOnce: KademliaProperty = {
  title: 'a lookup queries each contact only once',
  check({ lookups, sent }) {
    for (const { node, target, asks } of lookups) {
      const again = asks.find(({ to }, i) => to >= 0 && asks.findIndex((ask) => ask.to === to) < i)
      if (again === undefined) continue
      const first = asks.find(({ to }) => to === again.to)!
      return violation('kademlia/query-once', {
        should: `Node ${node} should query each contact once per lookup`,
        but: `it queried node ${again.to} for ${hex(target)} a second time`,
        related: [sendEventOf(sent, node, first)],
        cause:
          'Do you mark a contact as queried right away, and recognize it in later responses by the bytes of its ID?',
        at: sendEventOf(sent, node, again),
        packet: { to: again.to, message: 'find-node' },
        mark: 'queried again',
        method: 'onCommand',
      })
    }
    return undefined
  },
}

/**
 * Each step at least halves the distance, so ceil(log2 N) + c steps are enough (Maymounkov and Mazières, 2002, section
 * 3). We use c = 1. Each of the first log2(N / k) steps queries alpha nodes. After that, only k nodes remain in range,
 * and the lookup has to query all of them anyway.
 */
export const staysWithinCostLimits: KademliaProperty = {
  title: 'a lookup takes at most ceil(log2 N) + 1 hops and k + alpha · ceil(log2(N / k)) requests',
  check(evidence) {
    const { lookups, contacts, k, alpha, sent } = evidence
    const steps = ceilLog2(contacts.length)
    const requestLimit = maxRequests(evidence)
    for (const lookup of lookups) {
      const { node, target, asks, event } = lookup
      const hops = hopsOf(lookup)
      if (hops > steps + 1) {
        return violation('kademlia/hops', {
          should: `Node ${node} should reach the closest of ${contacts.length} nodes in at most ${steps + 1} hops`,
          but: `it took ${hops}`,
          method: null,
          at: event,
          measured: { name: 'Hops', value: hops, limit: steps + 1 },
        })
      }
      if (asks.length > requestLimit) {
        return violation('kademlia/cost', {
          should: `Node ${node} should send at most ${k} + ${alpha} · ${(requestLimit - k) / alpha} = ${requestLimit} requests per lookup`,
          but: `it queried ${asks.length} nodes for ${hex(target)}`,
          packet: 'find-node',
          cause: 'Do you query only contacts that are among the k closest so far, closest first?',
          at: sendEventOf(sent, node, asks[requestLimit]!),
          measured: { name: 'Requests in one lookup', value: asks.length, limit: requestLimit },
        })
      }
    }
    return undefined
  },
  measure: (evidence) => ({
    name: 'Requests per lookup',
    value: evidence.lookups.reduce((sum, { asks }) => sum + asks.length, 0) / Math.max(evidence.lookups.length, 1),
    limit: maxRequests(evidence),
  }),
}

/** Returns the number of the event whose handler sent the query. */
function sendEventOf(sent: KademliaEvidence['sent'], node: number, query: Lookup['asks'][number]): number {
  return sent.find(
    ({ from, time, message }) =>
      from === node && time === query.time && Object.is(fieldsOf(message).requestId, query.requestId),
  )!.cause
}

function findLastTimeout(
  { trace }: KademliaEvidence,
  node: number,
  { requestId }: Lookup['asks'][number],
): TracedEvent | undefined {
  return [...trace.events()].findLast(
    (event) => event.kind === 'timer' && event.node === node && event.subject === `request/${String(requestId)}`,
  )
}

function maxRequests({ contacts, k, alpha }: KademliaEvidence): number {
  return k + alpha * ceilLog2(Math.ceil(contacts.length / k))
}

/** Returns those of the k closest nodes that were up when the lookup ended and send well-formed responses. */
function oracle({ run, contacts, k, wasUp }: KademliaEvidence, { node, target, report }: Lookup): number[] {
  const { world, parameters } = run
  const sendsValidResponses = (each: number): boolean =>
    parameters['lies'] !== 'garbage' || !(world.inspect(each) as { readonly lies: boolean }).lies
  const others = contacts.filter(({ address }) => address !== contacts[node]!.address)
  return closestContacts(others, target, k)
    .map(({ address }) => address as number)
    .filter((each) => wasUp(each, report) && sendsValidResponses(each))
}

function ceilLog2(size: number): number {
  return 32 - Math.clz32(size - 1)
}

function hopsOf({ asks, found }: Lookup): number {
  return asks.find(({ to }) => to === found[0])?.hops ?? 0
}

function formatAddresses(nodes: readonly number[]): string {
  return nodes.join(', ') || 'no nodes'
}
