/**
 * Properties for soak tests. These hold throughout a run, whereas the equivalent properties for short runs check only
 * the final state.
 */
import { brokenRule, fieldsOf, ms, plural } from '@peerlab/engine/judging'
import type { DiscoveryProperty, NodeState } from './evidence.ts'

/** As documented in `enter`. */
const maxBackoffRounds = 10

/** Enough for a restarted node to try 30 dead addresses, one at a time and with the longest backoff. */
export const redialWindowMs = 480_000

/** Until a node receives another message, it can't share more addresses than its address table and connections hold. */
export const sharesAtMostMaxKnown: DiscoveryProperty = {
  title: 'a node stores at most maxKnown addresses, including verified ones',
  check({ walk, options: { maxKnown, limit } }) {
    const shared = new Set<unknown>()
    let requester = -1
    return walk(({ event, node, message, sent }) => {
      if (message === undefined) return undefined
      if (event.peer !== requester) shared.clear()
      requester = event.peer
      for (const { message: packet } of sent) {
        const { peers } = fieldsOf(packet)
        for (const address of Array.isArray(peers) ? peers : []) shared.add(address)
      }
      if (shared.size <= maxKnown + limit) return undefined
      return brokenRule('discovery/max-known-verified', {
        should: `Node ${node} should store at most ${maxKnown} addresses (maxKnown)`,
        but: `it shared ${shared.size} different addresses without learning a new one`,
        measured: { name: 'Addresses shared', value: shared.size, limit: maxKnown + limit },
      })
    })
  },
}

export const keepsDialing: DiscoveryProperty = {
  title: 'a node without connections never stops dialing',
  check({ walk, trace, run, options: { dialTimeout, period } }) {
    let last = { node: -1, time: Infinity, number: 0 }
    // A node may notice both the timeout and the end of its backoff a round late.
    const stalled = (now: number, at: number) =>
      now - last.time > dialTimeout + (maxBackoffRounds + 2) * period + 1
        ? brokenRule('discovery/keep-dialing', {
            should: `Node ${last.node} should dial again within ${maxBackoffRounds} rounds while it has no connections`,
            but: `it dialed no peer for ${ms(Math.round(now - last.time))}`,
            mark: 'still no dial',
            related: [last.number],
            at,
          })
        : undefined
    const stall = walk(({ event, nodeState, sent }) => {
      const found = event.kind === 'restart' ? undefined : stalled(event.time, event.number)
      const isBusy = nodeState.connections.size > 0 || sent.some(({ message }) => message.type === 'hello')
      if (found === undefined && (isBusy || event.time === nodeState.started)) last = event
      return found
    })
    if (stall !== undefined || !run.session.simulation.isUp(last.node)) return stall
    return stalled(run.session.simulation.now, trace.length)
  },
}

export const closesIdleConnections: DiscoveryProperty = {
  title: 'a node disconnects a peer that has been idle for `silence`',
  check: ({ walk, options: { silence, period } }) =>
    walk(({ event, node, nodeState }) => {
      for (const peer of nodeState.connections.keys()) {
        const lastPacket = nodeState.lastPacketFrom.get(peer)!
        if (event.time - lastPacket <= silence + 4 * period) continue
        return brokenRule('discovery/drop-idle-peer', {
          should: `Node ${node} should report 'disconnected' after ${ms(silence)} of idle time`,
          but: `it still hadn't dropped node ${peer} after ${ms(Math.round(event.time - lastPacket))}`,
          nodes: [peer],
          method: 'onTimer',
          mark: 'still connected',
        })
      }
      return undefined
    }),
}

/** Assumes that the peers send a packet well within each `silence`, and never send bye. */
export const keepsActivePeers: DiscoveryProperty = {
  title: 'a node keeps a connection for as long as the peer is active',
  check: ({ walk, nodeAt }) =>
    walk(({ event, node, nodeState, sent, reports }) => {
      const peer = [
        ...sent.filter(({ message }) => message.type === 'bye').map(({ to }) => to),
        ...reports
          .filter((report) => report.event === 'disconnected')
          .map(({ detail }) => nodeAt(fieldsOf(detail).peer)),
      ].find((each) => nodeState.connections.has(each))
      if (peer === undefined) return undefined
      return brokenRule('discovery/keep-active-peer', {
        should: `Node ${node} should stay connected to node ${peer}`,
        but: `it closed the connection, although the peer's last packet arrived ${ms(Math.round(event.time - nodeState.lastPacketFrom.get(peer)!))} earlier`,
        note: `The connection had been open for ${ms(Math.round(event.time - nodeState.connections.get(peer)!.since))}.`,
        packet: sent.find(({ to, message }) => to === peer && message.type === 'bye'),
        nodes: [peer],
        blamesCaller: true,
        report: reports.find(
          (report) => report.event === 'disconnected' && nodeAt(fieldsOf(report.detail).peer) === peer,
        ),
        shows: ['line', 'fields'],
      })
    }),
}

/** Every peer is offline in this run, so a node that wants a connection has to try each address that it has. */
export const redialsAllSavedAddresses: DiscoveryProperty = {
  title: 'a restarted node still has every address that it had verified',
  check({ walk, sent, run }) {
    let before: NodeState | undefined
    return walk(({ event, node, nodeState }) => {
      const saved = event.kind === 'restart' ? [...(before?.connections.keys() ?? [])] : []
      before = nodeState
      const end = event.time + redialWindowMs
      if (saved.length === 0 || run.session.simulation.now < end) return undefined
      const dials = sent.filter(
        ({ from, time, message }) => from === node && time >= event.time && message.type === 'hello',
      )
      const lost = saved.filter((peer) => !dials.some(({ to }) => to === peer))
      if (lost.length === 0) return undefined
      return brokenRule('discovery/save-all-verified', {
        should: `Node ${node} should remember all ${plural(saved.length, 'connected peer')} through a crash`,
        but: `after restarting it never dialed ${lost.length} of them`,
        neglected: { node: lost[0]!, mark: 'never dialed' },
        mark: `${lost.length} never dialed`,
        shows: ['state'],
      })
    })
  },
}

export const rejoinsEveryTime: DiscoveryProperty = {
  title: 'a node rejoins through its saved addresses after every restart',
  check({ walk }) {
    const states = new Map<number, NodeState>()
    return walk(({ event, node, nodeState }) => {
      const before = states.get(node)
      states.set(node, nodeState)
      if (event.kind !== 'restart' || before === undefined || before.connections.size > 0) return undefined
      return brokenRule('discovery/rejoin-every-time', {
        should: `Node ${node} should rejoin after every restart`,
        but: `it started at ${ms(Math.round(before.started))}, and had no connection when it next crashed`,
      })
    })
  },
}
