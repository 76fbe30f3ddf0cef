import { ms, plural, violation, who, type Violation, type ViolationFacts } from '@peerlab/engine/judging'
import type { DiscoveryEvidence } from './evidence.ts'

/** Uses a node's packets to diagnose why the node has too few outbound connections. */
export function diagnoseBelowTarget(
  evidence: DiscoveryEvidence,
  node: number,
  goal: Pick<ViolationFacts, 'should' | 'note'>,
): Violation {
  const { states, sent, options, run } = evidence
  const nodeState = states.get(node)!
  const own = sent.filter(({ from }) => from === node)
  const hellos = own.filter(({ message: { type } }) => type === 'hello')
  const last = hellos.at(-1)
  if (last === undefined) return violation('discovery/never-dials', { ...goal, but: 'it never dialed any peer' })
  const lastDial = { ...goal, at: last.cause, packet: last, mark: 'last dial', method: null }
  const requests = own.filter(({ message: { type } }) => type === 'get-peers')
  if (nodeState.connections.size > 0 && requests.length === 0) {
    return violation('discovery/never-requests', { ...lastDial, but: 'it never sent get-peers after connecting' })
  }
  const { now } = run.session.simulation
  const stale = [...nodeState.pendingDials].filter(
    ([, { time }]) => now - time > options.dialTimeout + 2 * options.period,
  )
  if (stale.length > 0 && now - last.time > options.dialTimeout + 3 * options.period) {
    const [peer, dial] = stale[0]!
    return violation('discovery/stuck-dial', {
      ...goal,
      but: `its dial to ${who(peer)} didn't lead to a connection, and it hasn't dialed since ${ms(last.time)}`,
      packet: { to: peer, message: 'hello' },
      mark: 'no connection',
      method: 'onTimer',
      cause: `Do you abandon a dial after ${options.dialTimeout} ms and try another address?`,
      at: dial.event,
    })
  }
  const untried = [...nodeState.addressSources.keys()].filter(
    (peer) => peer >= 0 && peer !== node && !nodeState.connections.has(peer) && !hellos.some(({ to }) => to === peer),
  )
  const onlinePeer = untried.find((peer) => run.session.simulation.isUp(peer))
  if (onlinePeer !== undefined) {
    return violation('discovery/untried-address', {
      ...lastDial,
      but: `it never dialed node ${onlinePeer}, an online peer whose address it had received`,
      neglected: { node: onlinePeer, mark: 'never dialed' },
    })
  }
  const lastRequest = requests.at(-1)
  if (lastRequest !== undefined && now - lastRequest.time > 5 * options.period) {
    return violation('discovery/stops-requesting', {
      ...goal,
      but: `it hasn't sent get-peers since ${ms(lastRequest.time)}`,
      packet: lastRequest,
      mark: 'last request',
      method: 'onTimer',
      at: lastRequest.cause,
    })
  }
  return violation('discovery/below-target', {
    ...lastDial,
    but: `it was still short after ${plural(hellos.length, 'dial')}`,
  })
}
