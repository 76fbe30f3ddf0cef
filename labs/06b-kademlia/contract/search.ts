import type { ActionInput, Random, Recorded, RunSpec } from '@peerlab/engine'
import {
  act,
  captureMessages,
  fieldsOf,
  type Property,
  type SearchTarget,
  type SentPacket,
} from '@peerlab/engine/judging'
import { busyBucket, listsContactsOnce } from './busy-bucket.ts'
import type { KademliaEvidence } from './evidence.ts'
import {
  completesLookups,
  findsTheClosest,
  keepsAlphaInFlight,
  queriesEachContactOnce,
  reportsOnlyResponders,
} from './lookup-properties.ts'
import {
  addressesIn,
  answersRequests,
  doesNotMutateMessages,
  keepsLiveContacts,
  pingsTheOldest,
  returnsOnlyVerifiedContacts,
  sendsOnlyToKnownAddresses,
} from './properties.ts'
import { afterLookup, concurrentNewcomers, fullBucket, lookups, run } from './runs.ts'
import { tracksContacts } from './table-history.ts'

const always = [doesNotMutateMessages, sendsOnlyToKnownAddresses]

/** A request and its reply can both be this late without a timeout, which the core tasks don't have to handle. */
const slowNetwork = { until: 10_000, delay: 200, duplicate: true, affects: involvesLabNode }
const lossyNetwork = { ...slowNetwork, delay: 500, drop: true }

export const searchTarget: SearchTarget<KademliaEvidence> = {
  runs: 700,
  optional: ['alpha', 'dead', 'bad-input', 'eviction'],
  cases({ seed, random, draw, passes }) {
    const network = {
      size: 12 + random.integer(24),
      k: 3 + random.integer(2),
      alpha: 2 + random.integer(2),
      interval: 60,
    }
    const spec = lookups(seed, network, 2)
    const lookupRules = [...always, queriesEachContactOnce, completesLookups, reportsOnlyResponders]
    const rules = [...lookupRules, ...(passes('alpha') ? [keepsAlphaInFlight] : [])]
    return [
      { spec, safety: rules, progress: [findsTheClosest], faults: slowNetwork, weight: 2 },
      { spec: afterLookup(draw), safety: [...always, answersRequests], faults: slowNetwork },
      {
        needs: ['dead'],
        spec,
        safety: [...rules, keepsClosestResponders],
        faults: { ...lossyNetwork, delay: 900 },
        weight: 3,
      },
      {
        needs: ['dead', 'eviction'],
        spec: fullBucket(seed, 2 + random.integer(3)),
        safety: [...always, pingsTheOldest, answersRequests],
        // More faults could leave two newcomers waiting for one slot, and the README lets either have it.
        faults: { ...lossyNetwork, limit: 2 },
      },
      {
        needs: ['eviction'],
        spec: concurrentNewcomers(seed),
        safety: [...always, keepsLiveContacts],
        faults: slowNetwork,
      },
      {
        needs: ['dead'],
        spec: auditedLookups(seed, random),
        safety: [
          ...lookupRules,
          keepsClosestResponders,
          listsContactsOnce,
          returnsOnlyVerifiedContacts,
          tracksContacts,
        ],
        faults: { ...lossyNetwork, until: 2000, delay: 900 },
        generators: [drawTimeouts],
        weight: 3,
      },
      busyBucket(seed, lossyNetwork),
      { needs: ['bad-input'], spec, safety: always, overhear: (evidence) => captureMessages(evidence, [0]), weight: 3 },
    ]
  },
}

/** Two lookups overlap, and a third repeats the first. Before and after it, a peer asks node 0 for every node. */
function auditedLookups(seed: number, random: Random): RunSpec {
  const size = 12
  const audit = (time: number): Recorded<ActionInput>[] =>
    Array.from({ length: size - 2 }, (_, i) => act(time, 'find', { from: 1, to: 0, key: i + 2, isNode: true }))
  return run(seed, { size, k: 3 + random.integer(2), tables: 'sparse' }, [
    act(10, 'lookup', { node: 0, key: 1 }),
    act(20 + random.integer(600), 'lookup', { node: 0, key: 2 }),
    ...audit(8000),
    act(9000, 'lookup', { node: 0, key: 1 }),
    ...audit(12_000),
  ])
}

/** Drops both attempts of some requests. */
function drawTimeouts({ sent }: KademliaEvidence, random: Random): Recorded<ActionInput>[] {
  const queried = sent.filter(({ from, message }) => from === 0 && message.type === 'find-node').map(({ to }) => to)
  return random.sample([...new Set(queried)], 1 + random.integer(3)).flatMap((to) =>
    random
      .pick([
        [1, 2],
        [1, 3],
        [2, 3],
        [1, 2, 3, 4],
      ])
      .map((nth) => act(0, 'drop-packet', { from: 0, to, type: 'find-node', nth })),
  )
}

function involvesLabNode({ from, to }: SentPacket): boolean {
  return from === 0 || to === 0
}

/** Timeouts can hide nodes from a lookup, so this only expects the ones that it learned of and that didn't time out. */
const keepsClosestResponders: Property<KademliaEvidence> = {
  title: findsTheClosest.title,
  check(evidence) {
    for (const lookup of evidence.lookups) {
      const end = evidence.trace.event(lookup.report).time
      const live = lookup.asks.filter(({ time, answered }) => {
        const deadline = time + evidence.totalTimeoutMs - 0.01
        return answered < deadline + 0.01 || end < deadline
      })
      const unqueried = lookup.asks
        .filter(
          ({ time, answer, answered }) => answer <= lookup.report && answered < time + evidence.totalTimeoutMs - 0.01,
        )
        .flatMap(({ answer }) => addressesIn(fieldsOf(evidence.trace.event(answer).subject).contacts))
        .filter((node) => lookup.asks.every(({ to }) => to !== node))
      const found = findsTheClosest.check({
        ...evidence,
        lookups: [lookup],
        wasUp: (node) => unqueried.includes(node) || live.some(({ to }) => to === node),
      })
      if (found !== undefined) return found
    }
    return undefined
  },
}
