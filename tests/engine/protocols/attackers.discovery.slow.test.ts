/** Tests for Sybil identities and address poisoning against Bitcoin nodes. */
import { complete, deriveStream, Simulation, constantLatency, type Host } from '@peerlab/engine'
import {
  MaliciousAddrPeer,
  bitcoind093,
  endpointBook,
  groupedEndpoints,
  randomEndpoint,
  SybilIdentity,
  withCountermeasures,
  BitcoinNode,
  type BitcoinParameters,
  type Ipv4Endpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { hour, minute } from '../../support/address-table.ts'
import { network, peersOf, type Network } from '../../support/bitcoin.ts'

/** Builds a network of 20 honest nodes plus the Sybil identities of one attacker, which targets all of them. */
function withSybils(groups: number, perGroup: number, parameters: BitcoinParameters = bitcoind093): Network {
  const siblings = groupedEndpoints(deriveStream(1, 'sybils'), { groups, perGroup })
  return network({
    honest: 20,
    parameters,
    strangers: siblings,
    stranger: (host, _i, { endpoints }) => new SybilIdentity(host, { siblings, targets: endpoints.slice(0, 20) }),
  })
}

const isSybil = (run: Network, peer: Ipv4Endpoint): boolean => run.endpoints.indexOf(peer) >= run.nodes.length

function sybilShare(run: Network): number {
  const tried = [...run.nodes[0]!.table.store.entries].filter(({ inTried }) => inTried)
  return tried.filter(({ endpoint }) => isSybil(run, endpoint)).length / tried.length
}

describe('Sybil identities', () => {
  test("Sybils occupy more than half of every node's inbound slots and most of the tried table", () => {
    const run = withSybils(40, 2, { ...bitcoind093, incoming: 60 })
    run.simulation.runUntil(20 * minute)
    for (const [node] of run.nodes.entries()) {
      const sybils = peersOf(run, node, 'incoming').filter((peer) => isSybil(run, peer))
      expect(sybils.length).toBeGreaterThan(30)
    }
    expect(sybilShare(run)).toBeGreaterThan(0.6)
  })

  test("Sybils advertise only each other's addresses", () => {
    const siblings = groupedEndpoints(deriveStream(1, 'sybils'), { groups: 30, perGroup: 1 })
    const own = randomEndpoint(deriveStream(1, 'own'), 8333)
    let node!: BitcoinNode
    const simulation = new Simulation({
      seed: 1,
      topology: complete(2),
      addresses: endpointBook([own, siblings[0]!]),
      latency: constantLatency(50),
      protocol: (host, i) =>
        i === 0
          ? (node = new BitcoinNode(host, { seeds: [siblings[0]!] }))
          : new SybilIdentity(host, { siblings, targets: [] }),
    })
    simulation.runUntil(5 * minute)
    const known = Array.from(node.table.store.entries, ({ endpoint }) => endpoint)
    expect(known.length).toBeGreaterThan(20)
    for (const each of known) expect(siblings).toContain(each)
  })
})

describe('peers that answer getaddr with bogus addresses', () => {
  /** Restarts node 0 in a network of 20 honest nodes, with the given number of attackers in its address table. */
  function newcomer(
    liars: number,
    options: object,
    parameters: BitcoinParameters = bitcoind093,
  ): Network & { connected: () => number } {
    const strangers = groupedEndpoints(deriveStream(3, 'liars'), { groups: 4, perGroup: 1 })
    const run = network({
      honest: 20,
      parameters,
      strangers,
      stranger: (host) => new MaliciousAddrPeer(host, options),
    })
    // Keep node 0 offline until the other nodes have connected.
    run.simulation.crash(0)
    run.simulation.runUntil(5 * minute)
    run.simulation.restart(0)
    const { table } = run.nodes[0]!
    for (const liar of strangers.slice(0, liars)) table.add(liar, liar, run.simulation.now)
    return { ...run, connected: () => peersOf(run, 0, 'full-relay').length }
  }

  test('a new node needs more than three times as long to connect when malicious peers return unreachable addresses', () => {
    const [honest, attacked] = [0, 4].map((liars) => {
      const run = newcomer(liars, {})
      const start = run.simulation.now
      while (run.connected() < 8 && run.simulation.now < start + 3 * hour)
        run.simulation.runUntil(run.simulation.now + 1000)
      return run.simulation.now - start
    })
    expect(honest!).toBeLessThan(5 * minute)
    expect(attacked!).toBeGreaterThan(3 * honest!)
  })

  test("malicious peers plant the addresses of colluding nodes in a new node's table", () => {
    const accomplices = groupedEndpoints(deriveStream(4, 'more'), { groups: 300, perGroup: 1 })
    const run = newcomer(4, { accomplices, lies: 100 })
    run.simulation.runUntil(run.simulation.now + 20 * minute)
    const known = accomplices.filter((each) => run.nodes[0]!.table.find(each) !== undefined)
    expect(known.length).toBeGreaterThan(100)
  })

  test('a node still makes 8 outbound connections when malicious peers return no addresses', () => {
    const run = newcomer(4, { lies: 0 }, withCountermeasures(bitcoind093, { banUnsolicited: true }))
    run.simulation.runUntil(run.simulation.now + 5 * minute)
    expect(run.connected()).toBe(8)
  })
})

test('MaliciousAddrPeer and SybilIdentity reject out-of-range options', () => {
  expect(() => new MaliciousAddrPeer({} as Host, { lies: 1001 })).toThrow('lies is 1001')
  expect(() => new SybilIdentity({} as Host, { siblings: [], targets: [], retry: 0 })).toThrow('retry is 0')
})
