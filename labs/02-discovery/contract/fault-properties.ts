import { fieldsOf, ms, plural, received, show, violation, who } from '@peerlab/engine/judging'
import { type Address } from '@peerlab/engine'
import { isSolicited, mayBePending, opensByWelcome, isConnectedReport, type DiscoveryProperty } from './evidence.ts'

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
        return violation('discovery/forget-dead-address', {
          should: `Node ${node} should forget node ${to} when a dial times out`,
          but: `it dialed that node ${count} times in a row without a response`,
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
  check: ({ walk, options }) =>
    walk(({ event, node, nodeState, sent }) => {
      const dialed = new Set<number>()
      for (const { to, message } of sent) {
        if (message.type !== 'hello' || to < 0) continue
        const dial = nodeState.pendingDials.get(to)
        // Allow for floating-point error, because a node may redial at exactly the deadline.
        const isPending = dial !== undefined && event.time - dial.time < options.dialTimeout - 0.001
        if (!nodeState.connections.has(to) && !isPending && !dialed.has(to)) {
          dialed.add(to)
          continue
        }
        const connection = nodeState.connections.get(to)
        const redial = { packet: { to, message }, mark: 'dialed again' }
        if (connection !== undefined) {
          return violation('discovery/dial-connected-peer', {
            should: `Node ${node} should skip peers that are already connected`,
            but: `it dialed node ${to}`,
            note: `They connected at ${ms(connection.since)}, with no bye or 'disconnected' report since.`,
            related: [connection.event],
            ...redial,
          })
        }
        return violation('discovery/dial-pending-peer', {
          should: `Node ${node} should wait ${ms(options.dialTimeout)} (dialTimeout) for an answer`,
          but: `it dialed node ${to} again ${dialed.has(to) ? 'in the same handler' : `after ${ms(event.time - dial!.time)}`}`,
          cause: 'Do you skip peers with a pending dial, until it has timed out?',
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
          : `${ms(time - dial.time)} after dialing (dialTimeout is ${options.dialTimeout} ms)`
      return violation('discovery/late-welcome', {
        should: `Node ${node} should answer node ${peer}'s ${dial === undefined ? 'unexpected' : 'late'} welcome with bye`,
        but: `it ${reportedConnected ? 'accepted the connection' : "didn't send bye"}`,
        note: `The welcome arrived ${late}.`,
        packet: { to: peer, message: 'bye' },
        related: [dial?.event],
      })
    }),
}

export const keepsLimits: DiscoveryProperty = {
  title: 'a node has at most `target` outbound and `limit - target` inbound connections',
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, node, nodeState, message, sent, reports }) => {
      const { target } = options
      if (!opensByWelcome(options, { event, nodeState, message, reports, nodeAt })) return undefined
      const outgoing = [...nodeState.connections].filter(([, { isOutgoing }]) => isOutgoing)
      const ended = outgoing.filter(([peer]) => sent.some(({ to, message: { type } }) => to === peer && type === 'bye'))
      const isRefused = sent.some(({ to, message: { type } }) => to === event.peer && type === 'bye')
      const count = outgoing.length - ended.length + (isRefused ? 0 : 1)
      if (count <= target) return undefined
      return violation('discovery/outbound-limit', {
        should: `Node ${node} should have at most ${plural(target, 'outbound connection')}`,
        but: `accepting node ${event.peer}'s welcome makes ${count} outbound connections`,
        cause: 'Do you count pending dials toward options.target when you dial?',
        related: [nodeState.pendingDials.get(event.peer)?.event],
        method: null,
        report: 'connected',
        mark: 'one too many',
      })
    }),
}

/** A list must also exclude the addresses of its sender and its recipient. */
export const sharesOnlyVerified: DiscoveryProperty = {
  title: 'an address list has at most maxShared entries, all distinct and verified',
  check: ({ walk, options, nodeAt }) =>
    walk(({ node, nodeState, sent }) => {
      for (const { to, message: packet } of sent) {
        if (packet.type !== 'peers' && packet.type !== 'full') continue
        const { peers } = packet as { readonly type: string; readonly peers: readonly Address[] }
        const listed = peers.map(nodeAt)
        const unverified = listed.find((peer) => !nodeState.verifiedPeers.has(peer) && peer !== node)
        const list = { packet: { to, message: packet }, mark: 'wrong list' }
        if (listed.length > options.maxShared) {
          return violation('discovery/max-shared', {
            should: `Node ${node} should share at most ${options.maxShared} addresses (maxShared)`,
            but: `its ${packet.type} message lists ${listed.length}`,
            ...list,
          })
        }
        if (new Set(peers).size < listed.length) {
          return violation('discovery/duplicate-address', {
            should: `Node ${node} should list each address once`,
            but: `its ${packet.type} message has a duplicate address`,
            ...list,
          })
        }
        if (listed.includes(node) || listed.includes(to)) {
          return violation('discovery/share-only-others', {
            should: `Node ${node} should tell node ${to} only about other peers`,
            but: `its ${packet.type} message lists ${listed.includes(node) ? 'its own' : "the recipient's"} address`,
            ...list,
          })
        }
        if (unverified === undefined) continue
        return violation('discovery/share-only-verified', {
          should: `Node ${node} should share only verified addresses`,
          but: `its ${packet.type} message lists ${who(unverified)}, from which it had never received a packet`,
          ...(unverified >= 0 && { about: { node: unverified } }),
          ...list,
        })
      }
      return undefined
    }),
}

/** Unsolicited lists would let an attacker poison address tables at will. */
export const ignoresUnsolicitedLists: DiscoveryProperty = {
  title: "a node doesn't dial addresses from unsolicited lists",
  check: ({ walk, roles, run, trace, nodeAt }) =>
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
        return violation('discovery/unsolicited-list', {
          should: `Node ${node} should ignore lists that it didn't request`,
          but: `it dialed ${who(to)}, which had appeared only in an unsolicited list`,
          note: 'Each get-peers or hello allows one list in reply.',
          mark: 'unsolicited address',
          method: 'onMessage',
          packet: { to, message },
          related: [lists.findLast(({ message }) => [message.peers].flat().map(nodeAt).includes(to))?.event.number],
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
  check({ walk, options, roles }) {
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
          const dial = { packet: { to, message: 'hello' }, mark: 'over the limit', about: { node: to }, method: null }
          if (source < 0) {
            return violation('discovery/max-known', {
              should: `Node ${node} should store at most ${maxAddresses} addresses (maxKnown)`,
              but: `it dialed ${since.size} unverified addresses without receiving another list`,
              ...dial,
            })
          }
          return violation('discovery/max-per-source', {
            should: `Node ${node} should store at most ${maxAddresses} unverified addresses per source (maxPerSource)`,
            but: `it dialed ${since.size} that came only from node ${source}`,
            note: `Node ${source} sent no new list between those dials.`,
            nodes: [source],
            ...dial,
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
  check: ({ walk }) =>
    walk(({ event, message }) => {
      if (event.kind !== 'message') return undefined
      if (message === undefined) return { rejects: true }
      return {
        rule: 'discovery/accept-valid',
        neverReports: 'malformed',
        should: `accept a valid ${message.type} message`,
        note:
          message.peers &&
          `Its list has ${plural(message.peers.length, 'address', 'addresses')}. Up to maxShared integers from 0 to 2^48 - 1 are valid.`,
      }
    }),
}

export const answersPings: DiscoveryProperty = {
  title: "a node answers a connected peer's ping with pong",
  check: ({ walk }) =>
    walk(
      ({ event: { peer }, nodeState, message }) =>
        message?.type === 'ping' &&
        nodeState.connections.has(peer) && {
          rule: 'discovery/answer-ping',
          because: 'that peer pinged it',
          sends: { to: peer, message: 'pong' },
        },
    ),
}

/** Without this rule, pings would dominate the traffic in a well-connected network. */
export const pingsOnlyIdlePeers: DiscoveryProperty = {
  title: 'a node pings only peers that have been idle for a third of `silence`',
  check: ({ walk, trace, options: { silence, period } }) =>
    walk(({ event, node, nodeState, sent }) => {
      for (const { to, message } of sent) {
        const heard = nodeState.lastPacketFrom.get(to)
        if (message.type !== 'ping' || heard === undefined || event.time - heard >= silence / 3 - period) continue
        return violation('discovery/ping-only-idle', {
          should: `Node ${node} should ping after ${ms(silence / 3)} of idle time (silence / 3)`,
          but: `it pinged node ${to}, only ${ms(event.time - heard)} after receiving a packet from it`,
          cause:
            'Do you check the idle time, and reset it on every packet, including the one that opens the connection?',
          related: [
            received({ trace }, undefined, { node }).find(({ from, time }) => from === to && time === heard)?.event
              .number,
          ],
          packet: { to, message },
          mark: 'too early',
        })
      }
      return undefined
    }),
}

/** This run has no packet loss, so a live peer answers every ping and should never time out. */
export const keepsLivePeers: DiscoveryProperty = {
  title: 'a node pings an idle peer and keeps it if it responds',
  check: ({ walk, nodeAt, run, trace }) => {
    const crashed = new Set([...trace.events()].filter(({ kind }) => kind === 'crash').map(({ node }) => node))
    return walk(({ event, node, nodeState, message, sent, reports }) => {
      for (const { event: name, detail } of reports) {
        const peer = name === 'disconnected' ? nodeAt(fieldsOf(detail).peer) : -1
        const held = nodeState.connections.get(peer)
        if (held === undefined || !run.session.simulation.isUp(peer) || crashed.has(peer)) continue
        if (message?.type === 'bye' || sent.some(({ to, message: { type } }) => to === peer && type === 'bye')) continue
        const pinged = nodeState.pinged.get(peer)
        return violation('discovery/keep-live-peer', {
          should: `Node ${node} should ping an idle peer and keep it if it answers`,
          but: `it dropped node ${peer}, ${pinged === undefined ? 'although it had no unanswered ping' : `${ms(event.time - pinged)} after pinging it`}`,
          cause: 'Do you ping after a third of options.silence, and does a pong reset the idle time?',
          mark: 'peer is online',
          nodes: [peer],
          report: { event: name, detail },
        })
      }
      return undefined
    })
  },
}

export const dropsIdlePeers: DiscoveryProperty = {
  title: 'a node disconnects a peer that has been idle for `silence`',
  check({ run, states, isCounted, options, trace }) {
    const { simulation } = run.session
    const crashes = new Map(
      [...trace.events()].flatMap(({ kind, node, time }) => (kind === 'crash' ? [[node, time]] : [])),
    )
    for (const [node, nodeState] of states) {
      if (!isCounted(node)) continue
      for (const [peer, { since, event }] of nodeState.connections) {
        const crash = crashes.get(peer)
        const limit = Math.max(crash ?? Infinity, since) + options.silence + 4 * options.period
        if (crash === undefined || simulation.isUp(peer) || simulation.now < limit) continue
        return violation('discovery/drop-crashed-peer', {
          should: `Node ${node} should drop a peer after ${ms(options.silence)} of silence`,
          but: `it never reported a disconnection from node ${peer}, which crashed at ${ms(crash)}`,
          note: `The run ended at ${ms(simulation.now)}.`,
          nodes: [peer],
          at: event,
          mark: 'never closed',
          method: 'onTimer',
        })
      }
    }
    return undefined
  },
}

/** A node that has joined before should be able to rejoin without a bootnode. */
export const rejoinsAfterRestart: DiscoveryProperty = {
  title: 'a restarted node dials its saved addresses',
  check({ trace, run, states, roles, sent, isCounted }) {
    for (const { kind, node, number, time } of trace.events()) {
      if (kind !== 'crash' || time === 0 || !isCounted(node) || states.get(node)!.connections.size > 1) continue
      const { storage } = run.session.simulation.nodes.hostOf(node)!
      const calls = sent.filter(({ from, time: at, message }) => from === node && at > time && message.type === 'hello')
      const others = calls.filter(({ to }) => roles[to] !== 'bootnode')
      const contents = Object.fromEntries(storage.keys().map((key) => [key, storage.get(key)]))
      const dialed =
        calls.length === 0
          ? 'no peer'
          : others.length === 0
            ? 'only the bootnode, which is offline'
            : plural(new Set(others.map(({ to }) => to)).size, 'peer')
      return violation('discovery/rejoin', {
        should: `Node ${node} should rejoin through its saved addresses after restarting`,
        but: `it dialed ${dialed}`,
        note: `The run ended with ${plural(states.get(node)!.connections.size, 'connection')}, and with ${show(contents)} in its storage.`,
        packet: calls.at(-1),
        mark: calls.length === 0 ? 'never rejoins' : 'last dial',
        related: [number],
        method: storage.keys().length === 0 ? null : 'onStart',
        at: calls.at(-1)?.cause ?? number,
        cause:
          storage.keys().length === 0
            ? 'Do you write verified addresses to host.storage?'
            : 'Does onStart load what you saved, from the same key?',
      })
    }
    return undefined
  },
}
