/** The properties in this file are checked on a single online node that receives injected messages. */
import type { TracedEvent } from '@peerlab/engine'
import { brokenRule, ms, plural, received, who, type RuleFacts } from '@peerlab/engine/judging'
import { findReports, findRounds, listedNodes, traceWrongPeriod } from './diagnosis.ts'
import { mayBePending, type DiscoveryEvidence, type DiscoveryProperty } from './evidence.ts'

export const requestsPeersEveryRound: DiscoveryProperty = {
  title: 'a node below its outbound target sends get-peers to one connected peer every round',
  check(evidence) {
    const { states, sent, run } = evidence
    const { period } = evidence.options
    const { now } = run.session.simulation
    for (const [node, { connections }] of states) {
      const [first] = connections.values()
      if (first === undefined) continue
      const requests = sent.filter(
        ({ from, to, message }) => from === node && connections.has(to) && message.type === 'get-peers',
      )
      const rounds = Math.floor((now - first.since) / period)
      // Each new connection may also get a request of its own.
      if (requests.length >= 0.7 * rounds - 1 && requests.length <= 1.3 * rounds + 1 + connections.size) continue
      return brokenRule('discovery/request-every-round', {
        should: `Node ${node} should send get-peers every ${period} ms (options.period)`,
        but: `it sent ${plural(requests.length, 'request')} in ${ms(Math.round(now - first.since))}`,
        note: 'It has fewer outbound connections than its target.',
        related: [requests.at(-2)?.cause],
        method: 'onTimer',
        at: requests.at(-1)?.cause ?? first.event,
        packet: requests.at(-1),
        mark: 'last request',
        ...traceWrongPeriod(evidence, node),
      })
    }
    return undefined
  },
}

export const dialsReceivedAddresses: DiscoveryProperty = {
  title: 'a node below its outbound target dials newly received addresses, even if an earlier dial to them failed',
  deadline: 500_000,
  check(evidence) {
    const { walk, sent, options } = evidence
    // One reply may settle all of the requests that a node has sent to that peer.
    const asked = new Set<number>()
    return walk(({ event, node, nodeState, message, sent: output }) => {
      const isReply = message?.type === 'peers' && asked.delete(event.peer)
      for (const packet of output) if (packet.message.type === 'get-peers') asked.add(packet.to)
      if (!isReply && !(message?.type === 'full' && nodeState.pendingDials.has(event.peer))) return undefined
      const dials = sent.filter(({ from, message: { type } }) => from === node && type === 'hello')
      for (const peer of listedNodes(evidence, message).filter((each) => each >= 0)) {
        const own = dials.filter(({ to }) => to === peer)
        if (own.some(({ time }) => time >= event.time) || mayBePending(options, nodeState, peer, event.time)) continue
        const before = own.at(-1)
        return brokenRule(before === undefined ? 'discovery/dial-new-address' : 'discovery/retry-relearned-address', {
          should: `Node ${node} should dial node ${peer}, which node ${event.peer} listed in a ${message.type} message`,
          but: `it never dialed it${before === undefined ? '' : ' again'}`,
          neglected: { node: peer, mark: before === undefined ? 'never dialed' : 'never redialed' },
          mark: `node ${peer} goes unused`,
          fields: ['peers'],
          state: ['known', 'address'],
          related: [before?.cause],
          note: before && 'An earlier dial to that node had timed out.',
          ...traceNextDial(evidence, event, peer),
        })
      }
      return undefined
    })
  },
}

/** Shows what the node did once it had a free slot, unless it may have ignored the address. */
function traceNextDial(
  evidence: DiscoveryEvidence,
  { node, number, subject }: TracedEvent,
  peer: number,
): Partial<RuleFacts> {
  const bye = received(evidence, 'bye', { node }).find(({ event }) => event.number > number)
  const freedAt = bye?.event.number ?? number
  const dial = evidence.sent.find(
    ({ from, cause, message }) => from === node && cause >= freedAt && message.type === 'hello',
  )
  if (dial === undefined) {
    return {
      should: `Node ${node} should dial again once ${bye ? `node ${bye.from}'s bye frees its only outbound slot` : 'its dial is over'}`,
      but: 'it never dialed anyone',
      note: undefined,
      at: findRounds(evidence, node).find((round) => round.number > freedAt)?.number,
      related: [freedAt],
      packet: { to: peer, message: 'hello' },
      neglected: undefined,
      state: bye ? ['conn'] : ['dial', 'pending'],
    }
  }
  if (listedNodes(evidence, subject as object).includes(dial.to)) return {}
  const learned = findReports(evidence, 'learned', { node, peer })
  if (learned.length === 0) {
    return {
      but: "it neither dialed it nor reported it as 'learned'",
      mark: `node ${peer} not learned`,
      fields: ['peers', 'peer'],
      neglected: undefined,
      related: undefined,
      shows: ['line'],
    }
  }
  if (!learned.some(({ cause }) => cause === number)) return {}
  const other = evidence.roles[dial.to] === 'bootnode' ? 'the bootnode' : who(dial.to)
  return {
    but: `it dialed ${other} instead`,
    at: dial.cause,
    packet: dial,
    mark: `not node ${peer}`,
    related: [number],
  }
}
