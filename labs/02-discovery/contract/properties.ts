import { brokenRule, fieldsOf, ms, names, plural, received, show, stalledAt, who } from '@peerlab/engine/judging'
import { topologyFromEdges } from '@peerlab/engine'
import { componentSizes } from '@peerlab/engine/measures'
import { mayBePending, isConnectedReport, type DiscoveryEvidence, type DiscoveryProperty } from './evidence.ts'
import { findRounds, listedNodes } from './diagnosis.ts'
import { diagnoseBelowTarget, findStoppedRounds, missingRedial } from './stalls.ts'

export const reportsOnlyConnections: DiscoveryProperty = {
  title: 'a node reports a connection only after a hello and a welcome',
  check: ({ walk, nodeAt, options }) =>
    walk(({ event, node, nodeState, message, sent, reports, completesDial }) => {
      for (const report of reports) {
        if (report.event !== 'connected') continue
        const peer = nodeAt(fieldsOf(report.detail).peer)
        const welcomes =
          message?.type === 'hello' && sent.some(({ to, message: { type } }) => type === 'welcome' && to === peer)
        const isThis = peer >= 0 && peer === event.peer
        if (isThis && (welcomes || completesDial)) continue
        const dial = nodeState.pendingDials.get(peer)
        const connection = nodeState.connections.get(peer)
        if (connection !== undefined) {
          return brokenRule('discovery/report-once', {
            should: `Node ${node} should report each connection once`,
            but: `it reported ${who(peer)} as connected again`,
            report,
            mark: 'reported again',
            related: [connection.event],
            shows: ['line'],
          })
        }
        if (message?.type === 'welcome' && peer === event.peer && dial !== undefined) {
          return brokenRule('discovery/expired-dial', {
            should: `Node ${node} should abandon a dial after ${ms(options.dialTimeout)} (dialTimeout)`,
            but: `it accepted ${who(peer)}'s welcome after ${ms(Math.round(event.time - dial.time))}`,
            report,
            mark: 'dial had expired',
            state: ['dial', 'pending'],
            related: [dial.event],
            shows: ['fields'],
          })
        }
        return brokenRule('discovery/report-after-handshake', {
          should: `Node ${node} should report 'connected' only when a welcome answers a hello`,
          but: `it reported ${who(peer)} without that handshake`,
          report,
          mark: 'no handshake',
          blamesCaller: true,
          ...(isThis &&
            message?.type === 'hello' && {
              should: `Node ${node} should answer node ${peer}'s hello with welcome`,
              but: 'it only reported the connection',
              report: undefined,
              packet: { to: peer, message: 'welcome' },
              state: [],
            }),
          ...(isThis &&
            message?.type === 'welcome' && { but: `it accepted a welcome from node ${peer}, which it wasn't dialing` }),
          ...(!isThis &&
            (message?.type === 'hello' || message?.type === 'welcome') && {
              should: `Node ${node} should report the sender, node ${event.peer}, as connected`,
              but: `it reported ${peer === node ? 'itself' : who(peer)}`,
              mark: 'wrong peer',
            }),
          shows: ['line', 'state', 'fields'],
        })
      }
      return undefined
    }),
}

/** Catches solutions that guess addresses or share them between instances. */
export const dialsOnlyReceivedAddresses: DiscoveryProperty = {
  title: 'a node dials only its bootnodes and addresses that it has received',
  check: (evidence) =>
    evidence.walk(({ node, nodeState, sent }) => {
      for (const { to, message } of sent) {
        if (message.type !== 'hello' || evidence.roles[to] === 'bootnode' || nodeState.mentionedPeers.has(to)) continue
        if (to === node) continue // neverDialsItself gives a more helpful message
        if (to < 0 && evidence.run.parameters['lie'] === 'made-up') continue
        const [recipient] =
          to < 0
            ? []
            : [...evidence.states].flatMap(([other, { mentionedPeers }]) => (mentionedPeers.has(to) ? [other] : []))
        const cause =
          recipient === undefined ? undefined : `A different node, node ${recipient}, did receive that address.`
        return brokenRule('discovery/unknown-address', {
          should: `Node ${node} should dial only addresses that it knows`,
          but: `it dialed ${who(to)}, which wasn't in any valid message it received`,
          cause,
          packet: { to, message },
          mark: 'unknown address',
          shows: ['background'],
        })
      }
      return undefined
    }),
}

export const neverDialsItself: DiscoveryProperty = {
  title: 'a node never dials itself, even if a list contains its address',
  check: ({ walk, trace, nodeAt }) =>
    walk(({ event, node, sent }) => {
      const packet = sent.find(({ to }) => to === node)
      if (packet === undefined) return undefined
      const list = received({ trace }, undefined, { node }).find(
        ({ time, message }) => time <= event.time && listedNodes({ nodeAt }, message).includes(node),
      )
      return brokenRule('discovery/dial-self', {
        should: `Node ${node} should send only to other nodes`,
        but: `it sent ${packet.message.type} to itself`,
        packet,
        mark: 'sent to itself',
        ...(list &&
          packet.message.type === 'hello' && {
            note: `Node ${list.from}'s list included node ${node}'s own address.`,
            related: [list.event.number],
            fields: ['peers'],
          }),
        shows: ['background'],
      })
    }),
}

export const answersHello: DiscoveryProperty = {
  title: 'a node answers hello immediately, with welcome if it has a free inbound slot and with full otherwise',
  check: ({ walk, options, trace }) =>
    walk(({ event, node, nodeState, message, sent }) => {
      const { peer } = event
      if (message?.type !== 'hello' || nodeState.connections.has(peer)) return undefined
      const inboundSlots = options.limit - options.target
      const taken = [...nodeState.connections.values()].filter(({ isOutgoing }) => !isOutgoing).length
      const packets = sent.filter(({ to, message: { type } }) => to === peer && (type === 'welcome' || type === 'full'))
      const answers = [...new Set(packets.map(({ message: { type } }) => type))]
      const [answer] = answers
      const wanted = taken < inboundSlots ? 'welcome' : 'full'
      if (answers.length === 1 && (answer === wanted || mayBePending(options, nodeState, peer, event.time)))
        return undefined
      const outbound = nodeState.connections.size - taken
      const did = answers.join(' and then ') || 'neither welcome nor full'
      const isWrongChoice = answers.length === 1
      const usage = isWrongChoice ? `, with ${taken} of ${plural(inboundSlots, 'inbound slot')} taken` : ''
      const limits = `Of its ${plural(options.limit, 'slot')} (\`limit\`), it must keep ${options.target} (\`target\`) for its own dials.`
      const bye = received({ trace }, 'bye', { node }).findLast(({ time }) => time < event.time)
      const others =
        bye === undefined ? `It also has ${plural(outbound, 'outbound connection')}.` : `Node ${bye.from} had left.`
      return brokenRule(isWrongChoice ? 'discovery/inbound-limit' : 'discovery/answer-hello', {
        should: `Node ${node} should answer node ${peer}'s hello with ${wanted}`,
        but: `it sent ${did}${usage}`,
        note: isWrongChoice ? `${limits}${answer === 'full' ? ` ${others}` : ''}` : undefined,
        mark: isWrongChoice ? `${plural(Math.max(0, inboundSlots - taken), 'slot')} free` : 'second answer',
        packet: packets.at(-1) ?? { to: peer, message: wanted },
        related: answer === 'full' ? [bye?.event.number] : [],
        shows: ['line', 'background'],
      })
    }),
}

export const reportsConnections: DiscoveryProperty = {
  title: 'a node reports each new connection and its direction',
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, node, nodeState, message, sent, reports, completesDial: isOutgoing }) => {
      const { peer } = event
      if (nodeState.connections.has(peer)) return undefined
      const isIncoming =
        message?.type === 'hello' && sent.some(({ to, message: { type } }) => to === peer && type === 'welcome')
      if (!isOutgoing && !isIncoming) return undefined
      const connectedReport = reports.find((report) => isConnectedReport(report, peer, nodeAt))
      const claim = fieldsOf(connectedReport?.detail).isOutgoing
      if (claim === isOutgoing || (isIncoming && claim === true && mayBePending(options, nodeState, peer, event.time)))
        return undefined
      const what = isOutgoing ? `receiving node ${peer}'s welcome` : `welcoming node ${peer}`
      const dial = isOutgoing ? nodeState.pendingDials.get(peer) : undefined
      const bye = sent.find(({ to, message: { type } }) => to === peer && type === 'bye')
      return brokenRule(
        connectedReport === undefined ? 'discovery/report-connection' : 'discovery/connection-direction',
        {
          should: `Node ${node} should report 'connected' with isOutgoing: ${isOutgoing} after ${what}`,
          but:
            connectedReport === undefined
              ? "it didn't report the connection"
              : `it reported the connection with isOutgoing: ${show(claim)}`,
          related: [dial?.event],
          report: 'connected',
          mark: 'wrong direction',
          blamesCaller: true,
          ...(connectedReport && { fields: ['isOutgoing'] }),
          ...(dial &&
            bye &&
            !connectedReport && {
              should: `Node ${node} should accept a welcome for ${ms(options.dialTimeout)} after dialing`,
              but: `it refused node ${peer}'s after ${ms(Math.floor(event.time - dial.time))}`,
              report: undefined,
              packet: bye,
              mark: 'dial had not expired',
              forgot: { node: peer },
              method: null,
              state: ['dial', 'pending'],
            }),
          shows: ['line'],
        },
      )
    }),
}

export const requestsPeersOnConnect: DiscoveryProperty = {
  title: 'a node requests addresses as soon as its dial succeeds',
  check: ({ walk }) =>
    walk(({ event, completesDial }) => {
      if (!completesDial) return undefined
      return {
        rule: 'discovery/request-on-connect',
        sends: { to: event.peer, message: 'get-peers' },
        because: 'its dial has just succeeded',
        fields: [],
        state: [],
      }
    }),
}

export const answersGetPeers: DiscoveryProperty = {
  title: "a node answers a connected peer's get-peers with other peers' addresses",
  check: ({ walk, options }) =>
    walk(({ event, node, nodeState, message, sent }) => {
      const { peer } = event
      if (message?.type !== 'get-peers' || !nodeState.connections.has(peer)) return undefined
      if (event.time - (nodeState.lastRequestFrom.get(peer) ?? -Infinity) < 1.5 * options.period) return undefined // one response per round is enough
      const answer = sent.find(({ to, message: { type } }) => to === peer && type === 'peers')
      const others = [...nodeState.confirmedPeers].filter((other) => other !== peer && nodeState.connections.has(other))
      const isEmpty = answer !== undefined && (answer.message as { readonly peers?: unknown[] }).peers?.length === 0
      if (answer !== undefined && !(isEmpty && others.length > 0)) return undefined
      return brokenRule('discovery/answer-get-peers', {
        should: `Node ${node} should answer node ${peer}'s get-peers with a list of addresses`,
        but: `it sent back ${isEmpty ? 'an empty list' : 'no peers message'}`,
        note: isEmpty ? `It could list ${names(others)}, which answered it and stayed connected.` : undefined,
        // The address may never have been stored, or the list may have left it out.
        ...(isEmpty && {
          method: null,
        }),
        packet: { to: peer, message: 'peers' },
        mark: 'empty list',
        shows: ['line', 'fields'],
      })
    }),
}

export const joinsThroughBootnode: DiscoveryProperty = {
  title: 'a node without connections keeps dialing its bootnodes until one responds',
  // With the longest backoff, a node that picks one of four bootnodes at random gets over 45 tries.
  deadline: 600_000,
  check(evidence) {
    const { run, trace, options, states, isCounted, sent } = evidence
    const { simulation } = run.session
    const end = simulation.now
    const bootnodeRestart = [...trace.events()].findLast(
      ({ kind, node }) => kind === 'restart' && evidence.roles[node] === 'bootnode',
    )
    // Allow time for a dial that has just failed, the next few rounds, and a round trip.
    const slack = options.dialTimeout + 3 * options.period + 1000
    for (const [node, nodeState] of states) {
      if (
        !isCounted(node) ||
        nodeState.connections.size > 0 ||
        end < Math.max(nodeState.started, bootnodeRestart?.time ?? 0) + slack
      )
        continue
      const stopped = findStoppedRounds(evidence, node)
      if (stopped !== undefined) return stopped
      const dials = sent.filter(
        ({ from, to, message: { type } }) => from === node && evidence.roles[to] === 'bootnode' && type === 'hello',
      )
      const last = dials.at(-1)
      const untried = [...simulation.topology.neighbors(node)].find(
        (peer) => evidence.roles[peer] === 'bootnode' && simulation.isUp(peer) && !dials.some(({ to }) => to === peer),
      )
      const neglected = untried === undefined ? undefined : { node: untried, mark: 'never dialed' }
      if (last === undefined) {
        return brokenRule('discovery/dial-bootnode', {
          should: `Node ${node} should send hello to a bootnode in host.neighbors`,
          but: 'it never dialed a bootnode',
          at: findRounds(evidence, node).at(-1)?.number,
          packet: { to: untried, message: 'hello' },
          shows: ['line'],
        })
      }
      const lastDial = { at: last.cause, packet: last, mark: 'same bootnode again' }
      if (neglected !== undefined && dials.length > 1 && !simulation.isUp(last.to)) {
        return brokenRule('discovery/try-other-bootnodes', {
          should: `Node ${node} should try another bootnode when one is down`,
          but: `it kept dialing node ${last.to}, and never dialed node ${untried}, which is online`,
          ...lastDial,
          neglected,
        })
      }
      return brokenRule('discovery/retry-bootnode', {
        should: `Node ${node} should keep dialing bootnodes until it's connected`,
        but: `it dialed ${plural(dials.length, 'time')}, most recently at ${ms(Math.round(last.time))}, and has no connection`,
        related: [last.cause],
        ...stalledAt(evidence, node),
        neglected,
        ...(end - last.time > slack &&
          nodeState.pendingDials.has(last.to) &&
          missingRedial(evidence, last, untried ?? last.to)),
      })
    }
    return undefined
  },
}

/** Enough for a node that dials one address at a time. */
const joinDeadline = 60_000

/**
 * @param minShare the fraction of honest nodes that must reach `target`, counting only connections that both ends have
 * open
 */
export function reachesTarget(minShare = 1): DiscoveryProperty {
  return {
    title:
      minShare === 1
        ? 'every node reaches its outbound connection target'
        : `at least ${100 * minShare}% of nodes reach their outbound connection target`,
    deadline: joinDeadline,
    check(evidence) {
      const { states, isCounted, options } = evidence
      const nodes = [...states.keys()].filter(isCounted)
      const isSettled = (node: number): boolean =>
        outgoingOf(evidence, node).length >= options.target ||
        // A node that's already connected to every other node has no peer left to dial.
        nodes.every((peer) => peer === node || states.get(node)!.connections.has(peer))
      const belowTarget = nodes.filter((node) => !isSettled(node))
      const [first] = belowTarget
      if (first === undefined || belowTarget.length <= (1 - minShare) * nodes.length) return undefined
      return diagnoseBelowTarget(evidence, first)
    },
  }
}

/** The bootnode must not be a single point of failure for the network. */
export const staysConnected: DiscoveryProperty = {
  title: 'the network stays connected without the bootnodes',
  deadline: joinDeadline,
  check(evidence) {
    const { states, isCounted, run } = evidence
    const edges = [...states.keys()]
      .filter(isCounted)
      .flatMap((node) =>
        outgoingOf(evidence, node).flatMap((peer) => (isCounted(peer) && peer !== node ? [[node, peer] as const] : [])),
      )
    const parts = componentSizes(topologyFromEdges(run.session.simulation.size, edges), isCounted)
    if (parts.length <= 1) return undefined
    return brokenRule('discovery/stay-connected', {
      should: 'The network should stay connected without its bootnodes',
      but: `it has ${parts.length} components, with ${names(parts, '')} nodes`,
      measured: { name: 'Components', value: parts.length, limit: 1 },
    })
  },
}

/** Returns a node's outbound peers that are online, aren't slow, and also consider the connection open. */
export function outgoingOf({ states, roles, run, isUnderTest }: DiscoveryEvidence, node: number): number[] {
  return [...states.get(node)!.connections].flatMap(([peer, { isOutgoing }]) => {
    if (!isOutgoing || !run.session.simulation.isUp(peer)) return []
    const isMutual = !isUnderTest(peer) || states.get(peer)?.connections.has(node) === true
    return isMutual && roles[peer] !== 'slow' ? [peer] : []
  })
}
