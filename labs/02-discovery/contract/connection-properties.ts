import { brokenRule, fieldsOf, ms, plural, who, type SentPacket } from '@peerlab/engine/judging'
import type { Address } from '@peerlab/engine'
import { findForgottenPeer } from './diagnosis.ts'
import type { DiscoveryProperty } from './evidence.ts'

/** Both ends have to agree that a connection is closed. */
export const endsWithBye: DiscoveryProperty = {
  title: 'a node closes the connection when it receives bye',
  check: ({ walk, run }) =>
    walk(
      ({ event: { peer }, nodeState, message }) =>
        message?.type === 'bye' &&
        nodeState.connections.has(peer) && {
          reports: { name: 'disconnected', fields: { peer: run.session.simulation.addresses.addressOf(peer) } },
          rule: 'discovery/close-on-bye',
          should: `report 'disconnected' when node ${peer} sends bye`,
          state: ['conn'],
        },
    ),
}

/**
 * In a simultaneous dial, the `hello` messages open the connection, so it's already open when the `welcome` messages
 * arrive.
 */
export const handlesSimultaneousDial: DiscoveryProperty = {
  title: 'two nodes that dial each other simultaneously stay connected',
  check: ({ walk }) =>
    walk(({ event: { peer }, nodeState, message }) => {
      const connection = nodeState.connections.get(peer)
      if (message?.type !== 'welcome' || connection === undefined) return undefined
      return {
        rule: 'discovery/simultaneous-dial',
        neverSends: { to: peer, message: 'bye' },
        should: 'ignore a welcome from a peer that is already connected',
        related: [connection.event],
        mark: 'already connected',
        fields: [],
        state: [],
      }
    }),
}

export const suggestsPeersWhenFull: DiscoveryProperty = {
  title: 'a full node suggests other addresses',
  check: ({ walk }) =>
    walk(({ event, node, nodeState, sent }) => {
      const full = sent.find(isTo(event.peer, 'full'))
      if (full === undefined || listIn(full.message).length > 0) return undefined
      const other = [...nodeState.confirmedPeers].find((peer) => peer !== event.peer && nodeState.connections.has(peer))
      if (other === undefined) return undefined
      return brokenRule('discovery/suggest-when-full', {
        should: `Node ${node} should suggest other peers, such as node ${other}`,
        but: `it sent full with an empty list to node ${event.peer}`,
        packet: full,
        mark: 'empty list',
        shows: ['line', 'fields'],
      })
    }),
}

/** We compare this many full-length lists, over at least as many rounds, since a node may reuse a sample for a while. */
const minListsToCompare = 4

/** Lists that are cut from one fixed sequence never disagree about which of two addresses comes first. */
function variesInOrder([first = [], ...others]: readonly (readonly Address[])[]): boolean {
  return others.some((list) => {
    const positions = list.map((address) => first.indexOf(address)).filter((position) => position >= 0)
    return positions.some((position, i) => position < (positions[i - 1] ?? 0))
  })
}

export const sharesRandomSample: DiscoveryProperty = {
  title: 'a node shares a random sample of its addresses',
  check(evidence) {
    const { walk, nodeAt } = evidence
    const { maxShared, period } = evidence.options
    const lists = new Map<number, SentPacket[]>()
    return walk(({ event, node, nodeState, sent }) => {
      // We can detect a bias only if the node has more addresses than fit in one list.
      if (nodeState.confirmedPeers.size < maxShared + 4) return undefined
      const replies = [...(lists.get(node) ?? []), ...sent].filter(
        ({ message }) => listIn(message).length === maxShared,
      )
      lists.set(node, replies)
      if (replies.length < minListsToCompare) return undefined
      if (replies.at(-1)!.time - replies[0]!.time < minListsToCompare * period) return undefined
      const fullLists = replies.map(({ message }) => listIn(message))
      const distinct = new Set(fullLists.flat())
      // The requester is excluded from each list, so even a fixed prefix can cover maxShared + 1 addresses.
      if (distinct.size > maxShared + 1) return undefined
      const forgotten = variesInOrder(fullLists) ? findForgottenPeer(evidence) : undefined
      if (forgotten !== undefined) return forgotten
      const shared = [...distinct].map((address) => nodeAt(address))
      const omitted = [...nodeState.confirmedPeers].find((peer) => peer !== event.peer && !shared.includes(peer))!
      return brokenRule('discovery/random-sample', {
        should: `Node ${node} should share a random sample of its ${nodeState.confirmedPeers.size} verified peers`,
        but: `its ${fullLists.length} lists covered only ${distinct.size} addresses`,
        note: 'The addresses always came in the same order.',
        packet: sent.find(({ message }) => listIn(message).length > 0),
        mark: 'not a random sample',
        ...(variesInOrder(fullLists) && {
          note: `Their order varies, but none has node ${omitted}.`,
          about: { node: omitted },
          method: null,
        }),
        shows: ['line', 'fields'],
      })
    })
  },
}

/** A single ping can be lost, so a node has to keep pinging for the whole idle timeout before it drops a peer. */
export const waitsForIdleTimeout: DiscoveryProperty = {
  title: 'a node pings an idle peer every round and drops it only after `silence`',
  check: ({ walk, nodeAt, sent: all, options: { silence, period } }) =>
    walk(({ event, node, nodeState, message, sent, reports }) => {
      for (const { event: name, detail } of reports) {
        const peer = name === 'disconnected' ? nodeAt(fieldsOf(detail).peer) : -1
        const held = nodeState.connections.get(peer)
        if (held === undefined || message?.type === 'bye' || sent.some(isTo(peer, 'bye'))) continue
        const last = Math.max(nodeState.lastPacketFrom.get(peer) ?? 0, held.since)
        const idleMs = event.time - last
        const pings = all.filter(
          (packet) =>
            packet.from === node && packet.time > last && packet.time < event.time && isTo(peer, 'ping')(packet),
        ).length
        // Allow for the first and last rounds falling outside the interval.
        const minPings = Math.floor((2 * silence) / 3 / period) - 2
        if (idleMs >= silence - 1 && pings >= minPings) continue
        if (idleMs < silence - 1) {
          return brokenRule('discovery/idle-timeout', {
            should: `Node ${node} should keep an idle peer for ${ms(silence)} (options.silence)`,
            but: `it dropped node ${peer} after ${ms(Math.round(idleMs))} of idle time and ${plural(pings, 'ping')}`,
            report: { event: name, detail },
            mark: 'too early',
            blamesCaller: true,
            nodes: [peer],
            shows: ['line', 'fields'],
          })
        }
        return brokenRule('discovery/ping-every-round', {
          should: `Node ${node} should ping an idle peer every round`,
          but: `it dropped node ${peer} after ${ms(Math.round(idleMs))} of idle time and ${plural(pings, 'ping')}`,
          note: `Pings start after ${ms(silence / 3)} of idle time, and any of them can be lost.`,
          report: { event: name, detail },
          mark: 'too few pings',
          blamesCaller: true,
          nodes: [peer],
          shows: ['line'],
        })
      }
      return undefined
    }),
}

/** Unverified addresses may be fake, so they shouldn't be persisted. */
export const persistsOnlyVerified: DiscoveryProperty = {
  title: 'a restarted node dials only addresses that it had verified',
  check({ walk, roles }) {
    const restarted = new Map<number, number>()
    return walk(({ event, node, nodeState, sent }) => {
      if (event.kind === 'restart') restarted.set(node, event.number)
      const dial = sent.find(({ to, message }) => message.type === 'hello' && !nodeState.addressSources.has(to))
      if (dial === undefined || !restarted.has(node) || roles[dial.to] === 'bootnode') return undefined
      return brokenRule('discovery/save-only-verified', {
        should: `Node ${node} should save only verified addresses`,
        but: `after restarting it dialed ${who(dial.to)}, which had never sent it a packet`,
        state: ['storage'],
        related: [restarted.get(node)],
        packet: dial,
        mark: 'never verified',
      })
    })
  },
}

function isTo(peer: number, type: string): (packet: SentPacket) => boolean {
  return ({ to, message }) => to === peer && message.type === type
}

function listIn(message: object): readonly Address[] {
  const { peers } = fieldsOf(message)
  return Array.isArray(peers) ? (peers as readonly Address[]) : []
}
