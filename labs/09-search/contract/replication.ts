/** Checks for path replication. */
import { fieldsOf, show, violation } from '@peerlab/engine/judging'
import type { WalkProperty } from './evidence.ts'
import { describeEnding, rule, type Options } from './properties.ts'

export const routesHitBack = rule(
  'the first hit follows the first walker’s path in reverse',
  ({ message, isOpen, previous, firstSeen }, { copying }) => {
    if (message.type !== 'hit' || isOpen || previous === undefined || copying === 0) return undefined
    return {
      sends: { to: previous, message },
      packets: 1,
      rule: 'search/reverse-path',
      should: `forward the hit to node ${previous}, which sent it this search's first walker`,
      related: [firstSeen],
      forgot: { search: message.id },
    }
  },
)

export const cachesReplicas = rule(
  'a node that forwards a hit may cache a replica, which evicts its previous one',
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
        related: [hasItem ? delivery.replica?.event : delivery.ending?.event],
      }
    }
    if (copying < 1 && copied.length === 0) return undefined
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
          : `Its latest replica is ${show(replica.item)}. The cache holds one replica, so a new one evicts the old one.`,
      related: [replica?.event],
      about: { item: message.item },
    },
)

export const cachesAtConfiguredRate: WalkProperty = {
  title: 'nodes cache replicas with probability options.copying',
  check({ run, deliveries: deliveries, reportedBy }) {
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
    if (Math.abs(kept - copying * eligibleHits.length) <= tolerance) return undefined
    return violation('search/replica-rate', {
      should: `Nodes should cache about ${Math.round(copying * eligibleHits.length)} replicas from ${eligibleHits.length} hits (options.copying is ${copying})`,
      but: `they cached ${kept}`,
      cause: 'Does the code call host.random.chance(options.copying) once per hit?',
      measured: {
        name: 'Replicas',
        value: kept,
        limit: copying * eligibleHits.length + Math.sign(kept - copying * eligibleHits.length) * tolerance,
      },
    })
  },
}
