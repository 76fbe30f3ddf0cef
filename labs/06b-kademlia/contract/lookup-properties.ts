import { closestContacts, idToHex } from '@peerlab/engine/protocols'
import type { Lookup } from '@peerlab/engine/scenarios'
import {
  brokenRule,
  fieldsOf,
  plural,
  show,
  who,
  type Property,
  type Slot,
  type Violation,
} from '@peerlab/engine/judging'
import type { KademliaEvidence } from './evidence.ts'
import { drawNodes, toRow } from './figures.ts'
import { findSendEvent } from './requests.ts'
import { wellFormedLookups } from './shapes.ts'
import {
  explainStall,
  checkResponder,
  describeOrder,
  describeMissing,
  explainRepeat,
  findWrongTarget,
} from './diagnosis.ts'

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
      const { node, target } = open
      const targets = new Set<unknown>(lookups.map((lookup) => idToHex(lookup.target)))
      const other = reports.find((report) => report.node === node && !targets.has(fieldsOf(report.detail).target))
      if (other !== undefined) {
        return brokenRule('kademlia/report-target', {
          should: `Node ${node} should report the target as a hex string from toHex`,
          but: `it reported ${show(fieldsOf(other.detail).target)}`,
          comparison: { name: 'target', expected: show(idToHex(target)), actual: show(fieldsOf(other.detail).target) },
          at: other.cause,
          report: 'lookup',
          mark: 'wrong target',
          shows: ['line', 'fields'],
        })
      }
      return (
        findWrongTarget(evidence, open) ??
        brokenRule('kademlia/finish-lookup', {
          mark: 'no result follows',
          ...explainStall(evidence, open),
        })
      )
    }
    if (reports.length <= lookups.length) return undefined
    const again = reports.find(
      ({ cause }) =>
        reports.filter((other) => other.cause === cause).length >
        lookups.filter(({ report }) => report === cause).length,
    )!
    const first = reports.find(
      ({ node, detail }) => node === again.node && fieldsOf(detail).target === fieldsOf(again.detail).target,
    )
    const trigger = trace.event(again.cause).kind === 'timer' ? 'a late timeout' : 'a response'
    return brokenRule('kademlia/report-once', {
      should: 'Each lookup should be reported once',
      but: `node ${again.node} reported one again after ${trigger}`,
      related: [first?.cause],
      mark: 'reported again',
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
      if (wrong < 0) return oversizedResult(evidence, lookup)
      const missing = goal[wrong]!
      const result = { at: report, report: 'lookup' }
      if (found.includes(missing as never)) {
        return brokenRule('kademlia/result-order', {
          ...result,
          should: `Node ${node} should sort its result by distance`,
          figure: drawNodes(goal, found, { wrong: [found[wrong]!] }),
          ...describeOrder(evidence, lookup, found[wrong]!, missing),
        })
      }
      const rule = lookup.asks.some(({ to }) => to === missing)
        ? 'kademlia/result-omits-queried'
        : 'kademlia/never-queried'
      return brokenRule(rule, {
        ...result,
        should: `Node ${node} should find node ${missing}, one of the ${evidence.k} closest`,
        figure: drawNodes(goal, found, { missing: goal.filter((each) => !found.includes(each as never)) }),
        ...describeMissing(evidence, lookup, missing),
      })
    }
    return undefined
  },
}

function oversizedResult({ k }: KademliaEvidence, { node, found, report }: Lookup): Violation {
  return brokenRule('kademlia/result-size', {
    should: `Node ${node} should report only the k = ${k} closest nodes`,
    but: `it reported ${found.length}`,
    at: report,
    report: 'lookup',
    measured: { name: 'Nodes in the result', value: found.length, limit: k },
    shows: ['line'],
  })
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
        if (found.length > evidence.k) return oversizedResult(evidence, lookup)
        return (
          findWrongTarget(evidence, lookup) ??
          brokenRule('kademlia/only-responders', {
            should: `Node ${node} should report only nodes that responded`,
            at: report,
            report: 'lookup',
            mark: `includes node ${address}`,
            nodes: address < evidence.contacts.length ? [address] : [],
            ...problem,
          })
        )
      }
    }
    return undefined
  },
}

/** The limit applies to each lookup separately. Times are rounded, so we allow 0.01 ms around a timeout. */
export const keepsAlphaInFlight: KademliaProperty = {
  title: 'a lookup starts with alpha requests and never has more than that in flight',
  check({ lookups, alpha, totalTimeoutMs, sent, initialContacts, k }) {
    for (const { node, event, asks } of lookups) {
      for (const { time } of asks) {
        const waiting = asks.filter(
          (ask) => ask.time <= time && !(ask.answered <= time) && ask.time + totalTimeoutMs - 0.01 > time,
        )
        if (waiting.length <= alpha) continue
        const slots = waiting.map((ask, i): Slot => ({
          label: who(ask.to),
          detail: ask.time === time ? 'just sent' : 'pending',
          ...(i >= alpha && { emphasis: 'wrong' }),
        }))
        return brokenRule('kademlia/alpha-limit', {
          should: `Node ${node} should have at most alpha = ${alpha} requests in flight`,
          but: time === asks[0]!.time ? `it started with ${waiting.length}` : `it later had ${waiting.length}`,
          figure: { kind: 'slots', name: "The lookup's requests", rows: [toRow('in flight', slots)] },
          at: findSendEvent(sent, node, waiting.at(-1)!),
          packet: 'find-node',
          mark: `${waiting.length} in flight`,
        })
      }
      const first = asks.filter(({ time }) => !asks.some(({ answered }) => answered <= time)).length
      const wanted = Math.min(alpha, k, initialContacts(node).length)
      if (first >= wanted) continue
      return brokenRule('kademlia/alpha-at-start', {
        should: `Node ${node} should start a lookup with ${plural(wanted, 'concurrent request')} (alpha is ${alpha})`,
        but: `it sent ${first} before its first response`,
        at: event,
        mark: `${first} instead of ${wanted}`,
      })
    }
    return undefined
  },
}

export const queriesEachContactOnce: KademliaProperty = {
  title: 'a lookup queries each contact only once',
  check(evidence) {
    for (const lookup of evidence.lookups) {
      const { node, asks } = lookup
      const again = asks.find(({ to }, i) => to >= 0 && asks.findIndex((ask) => ask.to === to) < i)
      if (again === undefined) continue
      return brokenRule('kademlia/query-once', {
        should: `Node ${node} should query each contact once`,
        ...explainRepeat(evidence, lookup, again),
        mark: 'queried again',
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
    const { lookups, contacts, sent } = evidence
    const steps = ceilLog2(contacts.length)
    const requestLimit = maxRequests(evidence)
    for (const lookup of lookups) {
      const { node, asks, event } = lookup
      const hops = hopsOf(lookup)
      if (hops > steps + 1) {
        return brokenRule('kademlia/hops', {
          should: `Node ${node} should reach the closest of ${contacts.length} nodes in at most ${steps + 1} hops`,
          but: `it took ${hops}`,
          at: event,
          measured: { name: 'Hops', value: hops, limit: steps + 1 },
        })
      }
      if (asks.length > requestLimit) {
        return brokenRule('kademlia/cost', {
          should: `Node ${node} should send at most ${requestLimit} requests per lookup`,
          but: `it sent ${asks.length}`,
          packet: 'find-node',
          at: findSendEvent(sent, node, asks[requestLimit]!),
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
