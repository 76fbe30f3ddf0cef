import type { Property } from './judge.ts'
import { ms, who } from './format.ts'

/**
 * For labs without peer discovery, where a node can only learn addresses from `host.neighbors` and from incoming
 * messages.
 */
export const sendsToKnown: Property = {
  title: 'a node only sends to its neighbors and to nodes that have contacted it',
  check({ run, trace, sent }) {
    const { topology } = run.session.simulation
    const firstContact = new Map<string, number>()
    for (const { kind, node, peer, number } of trace.events()) {
      if (kind === 'message' && !firstContact.has(`${node}/${peer}`)) firstContact.set(`${node}/${peer}`, number)
    }
    for (const { from, to, cause, time, message } of sent) {
      // An injected packet wasn't sent by the node, so it can't be a violation.
      if (trace.event(cause).node !== from || topology.neighbors(from).includes(to)) continue
      if ((firstContact.get(`${from}/${to}`) ?? Infinity) <= cause) continue
      return {
        rule: 'output/known-address',
        sentence: {
          should: `Node ${from} should send only to neighbors and to nodes that contacted it`,
          but: `it sent ${message.type} to ${who(to)}`,
        },
        expected: `node ${from} to send to an address in host.neighbors or reply to \`from\``,
        happened: `at ${ms(time)} node ${from} sent a ${JSON.stringify(message.type)} message to ${who(to)}, which isn't a neighbor and hasn't contacted it`,
        at: cause,
        packet: { to, message },
        mark: 'unknown address',
      }
    }
    return undefined
  },
}
