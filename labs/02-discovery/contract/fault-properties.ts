import { discoverySchema } from '@peerlab/engine/protocols'
import { brokenRule, describeMalformed, fieldsOf, ms, plural, received, who } from '@peerlab/engine/judging'
import { type Address } from '@peerlab/engine'
import { describeOverQuota, listedNodes, listsWrongNode, traceExtraDial } from './diagnosis.ts'
import { isSolicited, mayBePending, isConnectedReport, type DiscoveryProperty } from './evidence.ts'

/**
 * A node may dial an unresponsive address this many times in a row. The count resets when the node learns the address
 * again.
 */
const maxFailedDials = 3

export const forgetsDeadAddresses: DiscoveryProperty = {
  title: "a node forgets an address that doesn't respond",
  check({ walk, roles, nodeAt }) {
    const failedDials = new Map<string, number>()
    return walk(({ event, node, nodeState, message, sent }) => {
      if (event.kind === 'restart')
        for (const key of failedDials.keys()) if (key.startsWith(`${node}>`)) failedDials.delete(key)
      if (message !== undefined) {
        failedDials.delete(`${node}>${event.peer}`)
        if (isSolicited(nodeState, message, event.peer)) {
          for (const each of message.peers ?? []) failedDials.delete(`${node}>${nodeAt(each)}`)
        }
      }
      for (const { to, message: packet } of sent) {
        if (packet.type !== 'hello' || roles[to] === 'bootnode' || to < 0) continue
        const count = (failedDials.get(`${node}>${to}`) ?? 0) + 1
        failedDials.set(`${node}>${to}`, count)
        if (count <= maxFailedDials) continue
        return brokenRule('discovery/forget-dead-address', {
          should: `Node ${node} should forget node ${to} when a dial times out`,
          but: `it dialed it ${count} times in a row without a response`,
          state: ['known', 'address'],
          related: [nodeState.pendingDials.get(to)?.event],
          packet: { to, message: 'hello' },
          mark: 'dialed again',
        })
      }
      return undefined
    })
  },
}

export const neverDialsTwice: DiscoveryProperty = {
  title: "a node doesn't dial a peer that is already connected or has a dial pending",
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, node, nodeState, message: input, sent, reports }) => {
      // A node may dial a peer again in the very event that ends their connection or dial.
      const closed = reports
        .filter((report) => report.event === 'disconnected')
        .map(({ detail }) => nodeAt(fieldsOf(detail).peer))
      if (input?.type === 'bye' || input?.type === 'full') closed.push(event.peer)
      const dialed = new Set<number>()
      for (const { to, message } of sent) {
        if (message.type !== 'hello' || to < 0) continue
        const dial = nodeState.pendingDials.get(to)
        const isPending = dial !== undefined && event.time < dial.deadline && !closed.includes(to)
        const connection = closed.includes(to) ? undefined : nodeState.connections.get(to)
        if (connection === undefined && !isPending && !dialed.has(to)) {
          dialed.add(to)
          continue
        }
        const redial = { packet: { to, message }, mark: 'dialed again' }
        if (connection !== undefined) {
          return brokenRule('discovery/dial-connected-peer', {
            should: `Node ${node} should skip peers that are already connected`,
            but: `it dialed node ${to}`,
            state: ['conn'],
            related: [connection.event],
            ...redial,
          })
        }
        return brokenRule('discovery/dial-pending-peer', {
          should: `Node ${node} should wait ${ms(options.dialTimeout)} (dialTimeout) for an answer`,
          but: `it dialed node ${to} again ${dialed.has(to) ? 'in the same handler' : `after ${ms(Math.floor(event.time - dial!.time))}`}`,
          ...(isPending && { related: [dial.event], forgot: { node: to } }),
          ...redial,
        })
      }
      return undefined
    }),
}

export const refusesLateWelcomes: DiscoveryProperty = {
  title: 'a node answers a late welcome with bye',
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, node, nodeState, message, sent, reports }) => {
      const { peer, time } = event
      if (
        message?.type !== 'welcome' ||
        nodeState.connections.has(peer) ||
        mayBePending(options, nodeState, peer, time)
      )
        return undefined
      const reportedConnected = reports.some((report) => isConnectedReport(report, peer, nodeAt))
      if (!reportedConnected && sent.some(({ to, message: { type } }) => to === peer && type === 'bye'))
        return undefined
      const dial = nodeState.pendingDials.get(peer)
      const late =
        dial === undefined
          ? 'with no unanswered dial to that node'
          : `${ms(Math.round(time - dial.time))} after dialing (dialTimeout is ${options.dialTimeout} ms)`
      return brokenRule('discovery/late-welcome', {
        should: `Node ${node} should answer node ${peer}'s ${dial === undefined ? 'unexpected' : 'late'} welcome with bye`,
        but: `it ${reportedConnected ? 'accepted the connection' : "didn't send bye"}`,
        note: `The welcome arrived ${late}.`,
        packet: { to: peer, message: 'bye' },
        related: [dial?.event],
        shows: ['line'],
      })
    }),
}

export const keepsLimits: DiscoveryProperty = {
  title: 'a node has at most `target` outbound and `limit - target` inbound connections',
  check: (evidence) =>
    evidence.walk(({ event, node, nodeState, sent, completesDial }) => {
      const { target } = evidence.options
      if (!completesDial) return undefined
      const outgoing = [...nodeState.connections].filter(([, { isOutgoing }]) => isOutgoing)
      const ended = outgoing.filter(([peer]) => sent.some(({ to, message: { type } }) => to === peer && type === 'bye'))
      const isRefused = sent.some(({ to, message: { type } }) => to === event.peer && type === 'bye')
      const count = outgoing.length - ended.length + (isRefused ? 0 : 1)
      if (count <= target) return undefined
      return brokenRule('discovery/outbound-limit', {
        should: `Node ${node} should have at most ${plural(target, 'outbound connection')}`,
        but: `accepting node ${event.peer}'s welcome makes ${count} outbound connections`,
        related: [nodeState.pendingDials.get(event.peer)?.event],
        report: 'connected',
        mark: 'one too many',
        ...traceExtraDial(evidence, nodeState.pendingDials.get(event.peer)?.event),
      })
    }),
}

export const sharesValidLists: DiscoveryProperty = {
  title: "an address list has at most maxShared distinct entries, and neither its sender's nor its recipient's",
  check: ({ walk, options, nodeAt }) =>
    walk(({ node, sent }) => {
      for (const reply of sent) {
        const { to, message: packet } = reply
        if (packet.type !== 'peers' && packet.type !== 'full') continue
        const { peers } = packet as { readonly type: string; readonly peers: readonly Address[] }
        const listed = peers.map(nodeAt)
        if (listed.length > options.maxShared) {
          return brokenRule('discovery/max-shared', {
            should: `Node ${node} should share at most ${options.maxShared} addresses (maxShared)`,
            but: `its ${packet.type} message lists ${listed.length}`,
            mark: `${listed.length} addresses`,
            packet: reply,
            shows: ['line', 'fields'],
          })
        }
        if (new Set(peers).size < listed.length) {
          return brokenRule('discovery/duplicate-address', {
            should: `Node ${node} should list each address once`,
            but: `its ${packet.type} message has a duplicate address`,
            mark: 'duplicate address',
            packet: reply,
          })
        }
        if (listed.includes(node) || listed.includes(to)) return listsWrongNode(reply, listed)
      }
      return undefined
    }),
}

export const sharesOnlyVerified: DiscoveryProperty = {
  title: 'an address list has at most maxShared entries, all distinct and verified',
  check: (evidence) =>
    sharesValidLists.check(evidence) ??
    evidence.walk(({ node, nodeState, sent }) => {
      for (const reply of sent) {
        const unverified = listedNodes(evidence, reply.message).find((peer) => !nodeState.verifiedPeers.has(peer))
        if (unverified === undefined) continue
        return brokenRule('discovery/share-only-verified', {
          should: `Node ${node} should share only verified addresses`,
          but: `its ${reply.message.type} message lists ${who(unverified)}, from which it had never received a packet`,
          ...(unverified >= 0 && { about: { node: unverified } }),
          packet: reply,
          mark: `lists ${who(unverified)}`,
          fields: ['peers', 'isVerified'],
          state: ['known', 'verified', 'address'],
        })
      }
      return undefined
    }),
}

/** Unsolicited lists would let an attacker poison address tables at will. */
export const ignoresUnsolicitedLists: DiscoveryProperty = {
  title: "a node doesn't dial addresses from unsolicited lists",
  check: ({ walk, roles, run, trace, nodeAt, reportedBy }) =>
    walk(({ event, node, nodeState, sent }) => {
      for (const { to, message } of sent) {
        if (
          message.type !== 'hello' ||
          roles[to] === 'bootnode' ||
          nodeState.addressSources.has(to) ||
          !nodeState.mentionedPeers.has(to)
        )
          continue
        if (to === node || (to < 0 && run.parameters['lie'] === 'made-up')) continue
        const lists = received({ trace }, undefined, { node }).filter(({ time }) => time <= event.time)
        const listings = lists.filter((each) => listedNodes({ nodeAt }, each.message).includes(to))
        const accepted = listings.find((each) =>
          reportedBy(each.event.number).some((report) => report.event === 'learned'),
        )
        const list = accepted ?? listings.at(-1)
        const previous =
          list &&
          lists.findLast((each) => each.from === list.from && each.message.type === 'peers' && each.time < list.time)
        const isFull = list?.message.type === 'full'
        const unsolicited =
          previous === undefined ? "a peers list that it didn't request" : 'a second reply to one get-peers'
        return brokenRule('discovery/unsolicited-list', {
          should: `Node ${node} should ignore ${isFull ? "a full from a node that it isn't dialing" : unsolicited}`,
          but: 'it dialed an address from that list',
          // Without a 'learned' report, we can't tell which of several lists the node accepted.
          ...(accepted === undefined &&
            listings.length > 1 && { should: `Node ${node} should ignore a list that it didn't request` }),
          mark: 'unsolicited address',
          packet: { to, message },
          related: [list?.event.number, isFull ? undefined : previous?.event.number],
          fields: ['peers'],
          nodes: list && [list.from],
          shows: ['background'],
        })
      }
      return undefined
    }),
}

/**
 * We can't see the node's address table, so we count dials. Between two responses, a node can't dial more addresses
 * than it's allowed to store.
 */
export const limitsUnverifiedAddresses: DiscoveryProperty = {
  title: 'a node stores at most maxPerSource unverified addresses per source, and at most maxKnown in total',
  check(evidence) {
    const { walk, options, roles } = evidence
    /** The unverified addresses dialed since a source's last response, keyed by node and source (-1 for any source). */
    const dialed = new Map<string, Set<number>>()
    return walk(({ event, node, nodeState, message, sent }) => {
      if (event.kind === 'restart' || (message !== undefined && isSolicited(nodeState, message, event.peer))) {
        dialed.delete(`${node}<${event.peer}`)
        dialed.delete(`${node}<-1`)
      }
      if (event.kind === 'restart') return undefined
      for (const { to, message: packet } of sent) {
        if (packet.type !== 'hello' || to < 0 || roles[to] === 'bootnode' || nodeState.verifiedPeers.has(to)) continue
        const sources = [...(nodeState.addressSources.get(to) ?? [])]
        for (const source of sources.length === 1 ? [sources[0]!, -1] : [-1]) {
          const key = `${node}<${source}`
          const since = (dialed.get(key) ?? new Set()).add(to)
          dialed.set(key, since)
          const maxAddresses = source < 0 ? options.maxKnown : options.maxPerSource
          if (since.size <= maxAddresses) continue
          const dial = {
            packet: { to, message: 'hello' },
            mark: 'over the limit',
            state: ['known', 'address'],
          }
          if (source < 0) {
            return brokenRule('discovery/max-known', {
              should: `Node ${node} should store at most ${maxAddresses} addresses (maxKnown)`,
              but: `it dialed ${since.size} unverified addresses without receiving another list`,
              ...dial,
            })
          }
          return brokenRule('discovery/max-per-source', {
            should: `Node ${node} should store at most ${maxAddresses} unverified addresses per source (maxPerSource)`,
            ...dial,
            ...describeOverQuota(evidence, event, { source, dialed: since }),
            state: [],
          })
        }
      }
      return undefined
    })
  },
}

/** Also checks the converse, that no well-formed message is reported as malformed. */
export const dropsMalformed: DiscoveryProperty = {
  title: 'a node reports a malformed message and otherwise ignores it',
  check: ({ walk, options }) =>
    walk(({ event, message }) => {
      if (event.kind !== 'message') return undefined
      if (message === undefined)
        return { rejects: true, note: describeMalformed(event.subject, discoverySchema(options.maxShared).kinds) }
      return {
        rule: 'discovery/accept-valid',
        neverReports: 'malformed',
        should: `accept a valid ${message.type} message`,
        note:
          message.peers &&
          `Its list has ${plural(message.peers.length, 'address', 'addresses')}, and maxShared is ${options.maxShared}. Addresses run from 0 to 2^48 - 1.`,
        mark: 'valid message',
      }
    }),
}

/** A node that has joined before should be able to rejoin without a bootnode. */
export const rejoinsAfterRestart: DiscoveryProperty = {
  title: 'a restarted node dials its saved addresses',
  deadline: 90_000,
  check({ trace, run, states, roles, sent, isCounted }) {
    for (const { kind, node, number, time } of trace.events()) {
      if (kind !== 'crash' || time === 0 || !isCounted(node) || states.get(node)!.connections.size > 1) continue
      const { storage } = run.session.simulation.nodes.hostOf(node)!
      const calls = sent.filter(({ from, time: at, message }) => from === node && at > time && message.type === 'hello')
      const others = calls.filter(({ to }) => roles[to] !== 'bootnode')
      const restart = [...trace.events()].find((event) => event.kind === 'restart' && event.node === node)
      const isSaved = storage.keys().length > 0
      const dialed =
        calls.length === 0
          ? 'no peer'
          : others.length === 0
            ? 'only the bootnode'
            : plural(new Set(others.map(({ to }) => to)).size, 'peer')
      return brokenRule('discovery/rejoin', {
        should: `Node ${node} should ${isSaved ? 'rejoin through its saved addresses after restarting' : 'save its verified addresses before it crashes'}`,
        but: isSaved ? `it dialed ${dialed}` : 'its storage is empty',
        mark: isSaved ? 'never rejoins' : 'nothing to load',
        at: restart?.number ?? number,
        related: [number],
        state: ['storage', 'known', 'address'],
      })
    }
    return undefined
  },
}
