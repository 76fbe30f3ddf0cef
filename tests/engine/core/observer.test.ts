/** Compares observer-based metrics with simple reference models. */
import { denseAddresses, ring, Simulation, type Address, type Message } from '@peerlab/engine'
import { inWords, PeerLinks, Spread } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { startedSimulation } from '../../support/nodes.ts'

const size = 5
const node = fc.nat(size - 1)
const range = Array.from({ length: size }, (_, i) => i)

test('stops notifying an observer after it unsubscribes, without affecting the others', () => {
  const simulation = startedSimulation()
  const seen = [0, 0, 0]
  const unsubscribers = seen.map((_, i) => simulation.observe({ onEvent: () => void seen[i]!++ }))
  for (const unsubscribe of unsubscribers) {
    unsubscribe()
    unsubscribe()
    simulation.control('x', () => undefined)
  }
  expect(seen).toEqual([0, 1, 2])
})

/** Each of its three nodes starts by sending one packet that arrives, sending one that's dropped, and reporting. */
const busySimulation = () =>
  new Simulation({
    seed: 1,
    topology: ring(3),
    protocol: (host) => ({
      onStart() {
        for (const to of [host.neighbors[0]!, 99 as Address]) host.send(to, { type: 'hello' })
        host.report('started')
      },
      onMessage() {},
    }),
  })

test.each(['onEvent', 'afterEvent', 'onSend', 'onDrop', 'onReport'])(
  "an observer that unsubscribes in %s doesn't make the next one miss that call",
  (callback) => {
    const simulation = busySimulation()
    const calls = { first: 0, second: 0 }
    const stop = simulation.observe({ [callback]: () => (calls.first++, stop()) })
    simulation.observe({ [callback]: () => calls.second++ })
    simulation.runUntil(0)
    expect(calls).toEqual({ first: 1, second: 3 })
  },
)

test('an observer that replaces a later one during a report takes effect at once, and the new one gets the next report', () => {
  const simulation = busySimulation()
  const calls: string[] = []
  const stopFirst = simulation.observe({
    onReport() {
      stopFirst()
      stopOld()
      simulation.observe({ onReport: (_time, node) => calls.push(`new ${node}`) })
    },
  })
  const stopOld = simulation.observe({ onReport: (_time, node) => calls.push(`old ${node}`) })
  simulation.runUntil(0)
  expect(calls).toEqual(['new 1', 'new 2'])
})

test('the Spread observer matches a reference model for any sequence of publishes, deliveries, crashes, and restarts', async () => {
  const id = fc.constantFrom('a', 'b')
  const step = fc.oneof(
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('command' as const), node, id }) },
    {
      weight: 6,
      arbitrary: fc.record({ kind: fc.constant('message' as const), node, from: node, id, isTrue: fc.nat(9) }),
    },
    { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('crash' as const, 'restart' as const), node }) },
  )
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const spread = new Spread(size)
      const down = new Set<number>()
      /** Hop counts, keyed by message ID and then by node. */
      const rumors = new Map<string, Map<number, number>>()
      let latest = ''
      let published = 0
      let falseClaims = 0
      let duplicates = 0
      const reached = new Map<number, number>()
      for (const [time, each] of steps.entries()) {
        if (!('id' in each)) {
          const { kind } = each
          if (down.has(each.node) === (kind === 'crash')) continue
          if (kind === 'crash') down.add(each.node)
          else down.delete(each.node)
          spread.onEvent(time, time, kind, each.node, -1, undefined)
        } else if (!down.has(each.node)) {
          const { id: name, node: to } = each
          const packet = each.kind === 'message' ? each : undefined
          const isNew = packet === undefined && !rumors.has(name)
          const subject = packet === undefined ? { type: 'publish', id: name, payload: name } : { type: 'rumor' }
          spread.onEvent(time, time, each.kind, to, packet?.from ?? -1, subject)
          if (isNew) {
            rumors.set(name, new Map())
            ;[latest, published] = [name, time]
            reached.clear()
          }
          const isAuthentic = packet === undefined || packet.isTrue > 0
          spread.onReport(time, to, 'delivered', { id: name, payload: isAuthentic ? name : 'else' })
          const hopsByNode = rumors.get(name)
          if (hopsByNode === undefined || !isAuthentic) falseClaims++
          else if (hopsByNode.has(to)) {
            spread.onReport(time, to, 'duplicate', { id: name })
            duplicates++
          } else {
            hopsByNode.set(to, packet === undefined ? 0 : (hopsByNode.get(packet.from) ?? 0) + 1)
            const share = range.filter((i) => !down.has(i) && hopsByNode.has(i)).length / (size - down.size)
            if (name === latest)
              for (const threshold of [0.5, 0.95, 1])
                if (share >= threshold && !reached.has(threshold)) reached.set(threshold, time)
          }
        }
        const up = range.filter((i) => !down.has(i))
        const informed = up.filter((i) => rumors.get(latest)?.has(i) === true)
        expect(spread.coverage).toBe(up.length === 0 ? 0 : informed.length / up.length)
        expect(spread.uninformed).toBe(latest === '' ? 0 : up.length - informed.length)
        expect(range.filter((i) => spread.has(i))).toEqual(range.filter((i) => rumors.get(latest)?.has(i) === true))
      }
      expect(spread.latest?.id ?? '').toBe(latest)
      expect(spread.falseClaims).toEqual(falseClaims)
      expect(spread.duplicates).toEqual(duplicates)
      const all = [...rumors.values()].reduce((sum, hopsByNode) => sum + hopsByNode.size, 0)
      expect(spread.deliveries).toBe(all - rumors.size)
      for (const share of [0.5, 0.95, 1] as const)
        expect(spread.timeToReach(share)).toBe(reached.has(share) ? reached.get(share)! - published : null)
      for (const [name, hopsByNode] of rumors)
        for (const [i, hops] of hopsByNode) expect(spread.rumors.get(name)!.hops[i]).toBe(hops)
    }),
    cases(100),
  )
})

test('the Spread observer reports zero coverage when every node is down', () => {
  const spread = new Spread(2)
  spread.onEvent(1, 0, 'command', 0, -1, { type: 'publish', id: 'a', payload: 1 })
  spread.onReport(0, 0, 'delivered', { id: 'a', payload: 1 })
  expect(spread.coverage).toBe(0.5)
  expect(spread.uninformed).toBe(1)
  for (const down of [0, 1]) spread.onEvent(2 + down, 1, 'crash', down, -1, undefined)
  expect(spread.coverage).toBe(0)
  expect(spread.uninformed).toBe(0)
})

test('the PeerLinks observer counts a link only if both nodes report it, and forgets the links of a node that crashes', async () => {
  const event = fc.constantFrom('connected', 'disconnected', 'learned', 'verified', 'forgot', 'crash', 'else')
  const step = fc.record({ event, node, peer: fc.nat(size) })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const links = new PeerLinks(size, denseAddresses(size))
      const connected = range.map(() => new Set<number>())
      const known = range.map(() => new Map<number, boolean>())
      for (const [time, { event: what, node: by, peer }] of steps.entries()) {
        if (what === 'crash') {
          links.onEvent(time, time, 'crash', by)
          connected[by]!.clear()
          known[by]!.clear()
          continue
        }
        links.onEvent(time, time, 'message', by)
        links.onReport(time, by, what, { peer })
        if (what === 'connected') connected[by]!.add(peer)
        if (what === 'disconnected') connected[by]!.delete(peer)
        if (what === 'learned' || what === 'verified') known[by]!.set(peer, what === 'verified')
        if (what === 'forgot') known[by]!.delete(peer)
      }
      for (const i of range) {
        const both = [...connected[i]!].filter((peer) => peer !== i && connected[peer]?.has(i) === true)
        expect(links.peersOf(i)).toEqual(both)
        expect(links.peersAsSaidBy(i).connected).toEqual([...connected[i]!].map((peer) => (peer < size ? peer : -1)))
        expect(Array.from(links.knownTo(i), ([peer, { isVerified }]) => [peer, isVerified])).toEqual([...known[i]!])
      }
    }),
    cases(100),
  )
  const links = new PeerLinks(3, denseAddresses(3))
  for (const detail of [undefined, null, 'x', [1], {}, { peer: '1' }]) links.onReport(0, 0, 'connected', detail)
  expect(links.linksOf(0).size).toBe(0)
  expect(links.hasKnown).toBe(false)
  links.onReport(5, 0, 'connected', { peer: 1, isOutgoing: true })
  links.onReport(6, 1, 'connected', { peer: 0 })
  expect(links.linksOf(0).get(1 as Address)).toEqual({ isOutgoing: true, since: 5 })
  expect(links.linksOf(1).get(0 as Address)).toEqual({ isOutgoing: false, since: 6 })
  expect(links.parts(() => true)).toEqual([2, 1])
  expect(links.parts((i) => i !== 1)).toEqual([1, 1])
  links.onReport(7, 1, 'learned', { peer: 2 })
  expect(links.hasKnown).toBe(true)
})

test.each<[object, string]>([
  [{ type: 'rumor', id: 'm0', payload: { nonce: 1 }, ttl: 3 }, 'rumor m0 ttl 3'],
  [{ type: 'ping', ping: 7 }, 'ping 7'],
  [{ type: 'have', ids: ['a', 'b'] }, 'have ids a, b'],
  [{ type: 'have', ids: ['a', 'b', 'c', 'd', 'e'] }, 'have ids a, b, c, d, e'],
  [{ type: 'have', ids: ['a', 'b', 'c', 'd', 'e', 'f'] }, 'have ids a, b, c, d and 2 more'],
  [{ type: 'peers', peers: [{ a: 1 }, { a: 2 }] }, 'peers 2 peers'],
  [{ type: 'piece', data: new Uint8Array(3), index: null }, 'piece index null'],
  [{ type: 'x', id: 'y'.repeat(40) }, `x ${'y'.repeat(40)}`],
  [{ type: 'x', id: 'y'.repeat(41) }, 'x'],
  [{ type: 'get-blocks', locator: [] }, 'get-blocks locator []'],
])('inWords formats %j as "%s"', (message, words) => {
  expect(inWords(message as Message)).toBe(words)
})
