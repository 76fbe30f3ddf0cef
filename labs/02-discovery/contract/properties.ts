import { fieldsOf, ms, names, plural, received, show, violation, who } from '@peerlab/engine/judging'
import { topologyFromEdges } from '@peerlab/engine'
import { componentSizes } from '@peerlab/engine/measures'
import {
  mayBePending,
  opensByWelcome,
  isConnectedReport,
  type DiscoveryEvidence,
  type DiscoveryProperty,
} from './evidence.ts'
import { diagnoseBelowTarget } from './diagnosis.ts'

export const reportsOnlyConnections: DiscoveryProperty = {
  title: 'a node reports a connection only after a hello and a welcome',
  check: ({ walk, nodeAt, options }) =>
    walk(({ event, node, nodeState, message, sent, reports }) => {
      for (const report of reports) {
        if (report.event !== 'connected') continue
        const peer = nodeAt(fieldsOf(report.detail).peer)
        const welcomes =
          message?.type === 'hello' && sent.some(({ to, message: { type } }) => type === 'welcome' && to === peer)
        const isThis = peer >= 0 && peer === event.peer
        if (isThis && (welcomes || opensByWelcome(options, { event, nodeState, message, reports, nodeAt }))) continue
        const dial = nodeState.pendingDials.get(peer)
        const connection = nodeState.connections.get(peer)
        if (connection !== undefined) {
          return violation('discovery/report-once', {
            should: `Node ${node} should report each connection once`,
            but: `it reported ${who(peer)} as connected again`,
            note: `They connected at ${ms(connection.since)}, with no bye or 'disconnected' report since.`,
            report,
            mark: 'reported again',
            related: [connection.event],
          })
        }
        if (message?.type === 'welcome' && peer === event.peer && dial !== undefined) {
          return violation('discovery/expired-dial', {
            should: `Node ${node} should abandon a dial after ${ms(options.dialTimeout)} (dialTimeout)`,
            but: `it accepted ${who(peer)}'s welcome after ${ms(event.time - dial.time)}`,
            report,
            mark: 'dial had expired',
            related: [dial.event],
          })
        }
        return violation('discovery/report-after-handshake', {
          should: `Node ${node} should report 'connected' only when a welcome answers a hello`,
          but: `it reported ${who(peer)} without that handshake`,
          report,
          mark: 'no handshake',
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
          recipient === undefined
            ? 'Did your code make it up, or read it from a module-level variable?'
            : `Node ${recipient} did receive it. Do you keep addresses in a module-level or static variable, which all nodes share?`
        return violation('discovery/unknown-address', {
          should: `Node ${node} should dial only addresses that it knows`,
          but: `it dialed ${who(to)}, which wasn't in any valid message it received`,
          cause,
          packet: { to, message },
          mark: 'unknown address',
        })
      }
      return undefined
    }),
}

export const neverDialsItself: DiscoveryProperty = {
  title: 'a node never dials itself, even if a list contains its address',
  check: ({ walk }) =>
    walk(({ node, sent }) => {
      const packet = sent.find(({ to }) => to === node)
      if (packet === undefined) return undefined
      return violation('discovery/dial-self', {
        should: `Node ${node} should send only to other nodes`,
        but: `it sent ${packet.message.type} to itself`,
        cause: "Do you skip host.address in address lists? A bootnode's list can include the requester.",
        packet,
        mark: 'sent to itself',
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
      const answers = sent.filter(({ to, message: { type } }) => to === peer && (type === 'welcome' || type === 'full'))
      const answer = answers[0]?.message.type
      const wanted = taken < inboundSlots ? 'welcome' : 'full'
      if (answers.length === 1 && (answer === wanted || mayBePending(options, nodeState, peer, event.time)))
        return undefined
      const slots = `Going by its packets and reports, ${taken} of its ${plural(inboundSlots, 'inbound slot')} (limit - target) should be in use.`
      const did =
        answers.length === 0
          ? 'sent neither welcome nor full'
          : `sent ${answers.length === 1 ? answer : plural(answers.length, 'response')}`
      return violation(answers.length === 1 ? 'discovery/inbound-limit' : 'discovery/answer-hello', {
        should: `Node ${node} should answer node ${peer}'s hello with ${wanted}`,
        but: `it ${did}`,
        // Slots come in a later task, so they would only confuse a student who doesn't answer at all yet.
        note: answers.length === 0 && taken === 0 ? undefined : slots,
        packet: answers.at(-1) ?? { to: peer, message: wanted },
        related: [received({ trace }, 'bye', { node }).findLast(({ time }) => time < event.time)?.event.number],
      })
    }),
}

export const reportsConnections: DiscoveryProperty = {
  title: 'a node reports each new connection and its direction',
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, node, nodeState, message, sent, reports }) => {
      const { peer } = event
      if (nodeState.connections.has(peer)) return undefined
      const isOutgoing = opensByWelcome(options, { event, nodeState, message, reports, nodeAt })
      const isIncoming =
        message?.type === 'hello' && sent.some(({ to, message: { type } }) => to === peer && type === 'welcome')
      if (!isOutgoing && !isIncoming) return undefined
      const connectedReport = reports.find((report) => isConnectedReport(report, peer, nodeAt))
      const claim = fieldsOf(connectedReport?.detail).isOutgoing
      if (claim === isOutgoing || (isIncoming && claim === true && mayBePending(options, nodeState, peer, event.time)))
        return undefined
      const what = isOutgoing ? `receiving node ${peer}'s welcome` : `welcoming node ${peer}`
      const dial = isOutgoing ? nodeState.pendingDials.get(peer) : undefined
      return violation(
        connectedReport === undefined ? 'discovery/report-connection' : 'discovery/connection-direction',
        {
          should: `Node ${node} should report 'connected' with isOutgoing: ${isOutgoing} after ${what}`,
          but:
            connectedReport === undefined
              ? "it didn't report the connection"
              : `it reported the connection with isOutgoing: ${show(claim)}`,
          ...(dial &&
            !connectedReport && {
              note: `The welcome arrived ${ms(event.time - dial.time)} after the dial (dialTimeout is ${options.dialTimeout} ms).`,
            }),
          related: [dial?.event],
          report: 'connected',
        },
      )
    }),
}

export const requestsPeersOnConnect: DiscoveryProperty = {
  title: 'a node requests addresses as soon as its dial succeeds',
  check: ({ walk, options, nodeAt }) =>
    walk(({ event, nodeState, message, reports }) => {
      if (!opensByWelcome(options, { event, nodeState, message, reports, nodeAt })) return undefined
      return {
        rule: 'discovery/request-on-connect',
        sends: { to: event.peer, message: 'get-peers' },
        because: 'its dial has just succeeded',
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
      return violation('discovery/answer-get-peers', {
        should: `Node ${node} should answer node ${peer}'s get-peers with a list of addresses`,
        but: `it sent back ${isEmpty ? 'an empty list' : 'no peers message'}`,
        note: others.length === 0 ? 'An empty list is a valid answer.' : `It's connected to ${names(others)}.`,
        packet: { to: peer, message: 'peers' },
        mark: 'empty list',
      })
    }),
}

export const joinsThroughBootnode: DiscoveryProperty = {
  title: 'a node without connections keeps dialing its bootnodes until one responds',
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
      const dials = sent.filter(
        ({ from, to, message: { type } }) => from === node && evidence.roles[to] === 'bootnode' && type === 'hello',
      )
      const last = dials.at(-1)
      const untried = [...simulation.topology.neighbors(node)].find(
        (peer) => evidence.roles[peer] === 'bootnode' && simulation.isUp(peer) && !dials.some(({ to }) => to === peer),
      )
      const neglected = untried === undefined ? undefined : { node: untried, mark: 'never dialed' }
      if (last === undefined) {
        return violation('discovery/dial-bootnode', {
          should: `Node ${node} should send hello to a bootnode in host.neighbors`,
          but: 'it never dialed a bootnode',
          at: [...trace.events()].find((event) => event.node === node && event.kind === 'timer')?.number,
          packet: { to: untried, message: 'hello' },
        })
      }
      const lastDial = { at: last.cause, packet: last, mark: 'last dial' }
      if (neglected !== undefined && dials.length > 1 && !simulation.isUp(last.to)) {
        return violation('discovery/try-other-bootnodes', {
          should: `Node ${node} should try another bootnode when one is down`,
          but: `it kept dialing node ${last.to}, and never dialed node ${untried}, which is online`,
          cause: 'Do you pick from host.neighbors at random each time?',
          ...lastDial,
          neglected,
        })
      }
      return violation('discovery/retry-bootnode', {
        should: `Node ${node} should keep dialing bootnodes until it's connected`,
        but: `it dialed ${plural(dials.length, 'time')}, most recently at ${ms(last.time)}, and has no connection`,
        note: `The run ended at ${ms(end)}, and a bootnode had been online${bootnodeRestart === undefined ? '' : ` since ${ms(bootnodeRestart.time)}`}.`,
        cause: 'Do you remove a dial that times out, and then try again?',
        ...lastDial,
        method: null,
        neglected,
      })
    }
    return undefined
  },
}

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
      const outbound = outgoingOf(evidence, first).length
      return diagnoseBelowTarget(evidence, first, {
        should: `Node ${first} should reach ${plural(options.target, 'outbound connection')}`,
        note: `It ended with ${plural(outbound, 'working outbound connection')}, and ${belowTarget.length} of ${plural(nodes.length, 'node')} fell short.`,
      })
    },
  }
}

/** The bootnode must not be a single point of failure for the network. */
export const staysConnected: DiscoveryProperty = {
  title: 'the network stays connected without the bootnodes',
  check(evidence) {
    const { states, isCounted, run } = evidence
    const edges = [...states.keys()]
      .filter(isCounted)
      .flatMap((node) =>
        outgoingOf(evidence, node).flatMap((peer) => (isCounted(peer) && peer !== node ? [[node, peer] as const] : [])),
      )
    const parts = componentSizes(topologyFromEdges(run.session.simulation.size, edges), isCounted)
    if (parts.length <= 1) return undefined
    return violation('discovery/stay-connected', {
      should: 'The network should stay connected without its bootnodes',
      but: `it has ${parts.length} components, with ${names(parts, '')} nodes`,
      cause: 'Do all nodes pick the same peers, or connect only to the bootnode?',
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
