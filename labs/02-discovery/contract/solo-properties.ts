/** The properties in this file are checked on a single online node that receives injected messages. */
import { ms, plural, violation } from '@peerlab/engine/judging'
import { isSolicited, type DiscoveryProperty } from './evidence.ts'

export const requestsPeersEveryRound: DiscoveryProperty = {
  title: 'a node below its outbound target sends get-peers to one connected peer every round',
  check({ states, sent, options: { period }, run }) {
    const { now } = run.session.simulation
    for (const [node, { connections }] of states) {
      for (const [peer, { since, event }] of connections) {
        const requests = sent.filter(
          ({ from, to, message }) => from === node && to === peer && message.type === 'get-peers',
        )
        const rounds = Math.floor((now - since) / period)
        if (Math.abs(requests.length - rounds) <= 0.3 * rounds + 1) continue
        return violation('discovery/request-every-round', {
          should: `Node ${node} should send get-peers every ${period} ms (options.period)`,
          but: `it sent ${plural(requests.length, 'request')} in ${ms(now - since)}`,
          note: `It's below its target, has no address to dial, and is connected to node ${peer}.`,
          related: [requests.at(-2)?.cause],
          method: 'onTimer',
          at: requests.at(-1)?.cause ?? event,
          packet: requests.at(-1),
          mark: 'last request',
        })
      }
    }
    return undefined
  },
}

export const dialsReceivedAddresses: DiscoveryProperty = {
  title: 'a node below its outbound target dials newly received addresses, even if an earlier dial to them failed',
  check({ walk, sent, nodeAt }) {
    return walk(({ event, node, nodeState, message }) => {
      if (message === undefined || !isSolicited(nodeState, message, event.peer)) return undefined
      const dials = sent.filter(({ from, message: { type } }) => from === node && type === 'hello')
      for (const peer of (message.peers ?? []).map(nodeAt)) {
        const own = dials.filter(({ to }) => to === peer)
        if (own.some(({ time }) => time >= event.time)) continue
        const before = own.at(-1)
        return violation(before === undefined ? 'discovery/dial-new-address' : 'discovery/retry-relearned-address', {
          should: `Node ${node} should dial node ${peer}, which node ${event.peer} listed in a ${message.type} message`,
          but: `it never dialed it${before === undefined ? '' : ' again'}`,
          neglected: { node: peer, mark: before === undefined ? 'never dialed' : 'never redialed' },
          mark: `lists node ${peer}`,
          related: [before?.cause],
          cause:
            before &&
            `It last dialed that node at ${ms(before.time)}. Do you retry a failed address when a peer sends it again?`,
        })
      }
      return undefined
    })
  },
}
