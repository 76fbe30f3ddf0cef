/** Checks for path replication. */
import { brokenRule, fieldsOf, show } from '@peerlab/engine/judging'
import { describeReceiver } from './diagnosis.ts'
import type { Options, WalkProperty } from './evidence.ts'
import { describeEnding, rule } from './properties.ts'

export const routesHitBack = rule(
  'the first hit follows the first walker’s path in reverse',
  (delivery, { copying }, evidence) => {
    const { event, message, isOpen, previous, optionalHop, firstSeen } = delivery
    if (message.type !== 'hit' || isOpen || previous === undefined || copying === 0) return undefined
    const isDropped = evidence.sentBy(event.number).length === 0
    if (optionalHop !== undefined && (isDropped || previous === optionalHop)) return undefined
    const misrouted = evidence.sentBy(event.number).find(({ to }) => to !== previous)
    return {
      sends: { to: previous, message: { type: 'hit', id: message.id, item: message.item, holders: message.holders } },
      packets: 1,
      rule: 'search/reverse-path',
      fields: misrouted && [],
      should: `forward the hit to node ${previous}, which sent it this search's first walker`,
      related: [firstSeen],
      ...(misrouted
        ? {
            ...describeReceiver(evidence, delivery, misrouted.to),
            about: { search: message.id },
            nodes: [previous, misrouted.to],
            method: null,
          }
        : { forgot: { search: message.id } }),
    }
  },
)

export const cachesReplicas = rule(
  'the requester caches a replica, and so may a node that forwards the hit',
  (delivery, { copying }, { reportedBy }) => {
    const { message, isOpen, previous, hasItem } = delivery
    const copied = reportedBy(delivery.event.number).filter(({ event }) => event === 'copied')
    const isOnReturnPath = message.type === 'hit' && (isOpen || previous !== undefined)
    if (!isOnReturnPath || hasItem || copying === 0) {
      const reason =
        message.type !== 'hit'
          ? 'no hit has arrived'
          : hasItem
            ? 'it already has the item'
            : copying === 0
              ? 'options.copying is 0'
              : (describeEnding(delivery) ?? "it isn't on this search's return path")
      return {
        rule: 'search/needless-replica',
        neverReports: 'copied',
        should: 'not cache a replica',
        because: reason,
        mark: 'needless replica',
        state: [],
        fields: ['item'],
        related: [hasItem ? delivery.replica?.event : delivery.ending?.event],
      }
    }
    if ((copying < 1 || !isOpen) && copied.length === 0) return undefined
    if (copied.length === 0) {
      return brokenRule('search/missing-replica', {
        should: `Node ${delivery.event.node}, the requester, should cache ${show(message.item)}, because options.copying is 1`,
        but: "it didn't report 'copied'",
        report: 'copied',
        fields: ['item'],
        shows: ['line'],
      })
    }
    if (copied.length === 1 && fieldsOf(copied[0]!.detail).item === message.item) return undefined
    return {
      rule: 'search/cache-replica',
      reports: { name: 'copied', exactly: { item: message.item } },
      because: `options.copying is ${copying}`,
    }
  },
)

export const evictsOldReplica = rule(
  'a node stops answering for an item after evicting its replica',
  ({ message, hasItem, replica }) =>
    message.type === 'walk' &&
    !hasItem && {
      neverSends: { message: 'hit' },
      rule: 'search/evict-replica',
      should: `not answer for ${show(message.item)}`,
      note:
        replica === undefined
          ? "The item isn't in its options.items, and it never reported 'copied'."
          : `The cache holds only the latest replica, which is ${show(replica.item)}.`,
      mark: 'lacks the item',
      fields: ['item'],
      method: null,
      related: [replica?.event],
      about: { item: message.item },
      isStale: true,
    },
)

export const cachesAtConfiguredRate: WalkProperty = {
  title: 'at most a fraction options.copying of the hits leave a replica',
  check({ run, deliveries, reportedBy }) {
    const { copying } = run.parameters as Options
    const eligibleHits = deliveries.filter(
      ({ message, isOpen, previous, hasItem }) =>
        message.type === 'hit' && (isOpen || previous !== undefined) && !hasItem,
    )
    const kept = eligibleHits.filter(({ event }) =>
      reportedBy(event.number).some((report) => report.event === 'copied'),
    ).length
    // Allow four standard deviations, which a correct solution exceeds about once in 16,000 runs.
    const tolerance = 4 * Math.sqrt(copying * (1 - copying) * eligibleHits.length)
    const limit = copying * eligibleHits.length + tolerance
    if (kept <= limit) return undefined
    return brokenRule('search/replica-rate', {
      should: `Nodes should cache at most about ${Math.round(limit - tolerance)} replicas from ${eligibleHits.length} hits (options.copying is ${copying})`,
      but: `they cached ${kept}`,
      measured: { name: 'Replicas', value: kept, limit },
    })
  },
}
