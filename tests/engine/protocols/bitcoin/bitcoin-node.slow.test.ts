import { complete, deriveStream, loss, Simulation, uniformLatency, type Host } from '@peerlab/engine'
import {
  bitcoinCore,
  bitcoind093,
  groupedEndpoints,
  groupOf,
  randomEndpoint,
  BitcoinNode,
  endpointBook,
  MaliciousAddrPeer,
  withCountermeasures,
  type Ipv4Endpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { contents, hour, minute } from '../../../support/address-table.ts'
import { network, peersOf, restart, type Network } from '../../../support/bitcoin.ts'

const outgoing = ['full-relay', 'block-only'] as const
const all = (run: Network): number[] => run.nodes.map((_, node) => node)

const presets = [
  ['bitcoind 0.9.3', bitcoind093],
  ['Bitcoin Core', bitcoinCore],
] as const

describe.each(presets)('a network of %s nodes with five seed addresses', (_name, parameters) => {
  const run = network({ parameters, honest: 60, latency: uniformLatency(20, 200) })
  run.simulation.runUntil(5 * minute)

  test('each node fills all of its outbound slots within five minutes, with peers from distinct netgroups', () => {
    for (const node of all(run)) {
      const peers = peersOf(run, node, ...outgoing)
      expect(peers.length, `node ${node}`).toBe(parameters.outgoing + parameters.blockOnly)
      expect(new Set(peers.map(groupOf)).size).toBe(peers.length)
      expect(peers).not.toContain(run.endpoints[node])
    }
  })

  test('both ends of every connection agree that the connection is open', () => {
    const open = (a: number, b: number): boolean => run.nodes[a]!.links.some(({ peer }) => peer === run.endpoints[b])
    for (const a of all(run)) for (const b of all(run)) expect(open(a, b), `${a} and ${b}`).toBe(open(b, a))
  })

  test('stores every outbound peer in the tried table', () => {
    for (const node of all(run))
      for (const peer of peersOf(run, node, ...outgoing)) expect(run.nodes[node]!.table.find(peer)!.inTried).toBe(true)
  })

  test("a node's table contains only addresses of existing nodes, and never the node's own address", () => {
    for (const node of all(run))
      for (const { endpoint } of run.nodes[node]!.table.store.entries) {
        expect(run.endpoints).toContain(endpoint)
        expect(endpoint).not.toBe(run.endpoints[node])
      }
  })
})

test("bitcoind 0.9.3 adds inbound peers directly to the tried table, but Bitcoin Core doesn't", () => {
  for (const [name, parameters] of presets) {
    const run = network({ parameters, seeds: 1 })
    run.simulation.runUntil(minute)
    const last = run.nodes.length - 1 // every node dials this seed
    const incoming = peersOf(run, last, 'incoming')
    expect(incoming.length, name).toBeGreaterThan(5)
    const tried = incoming.filter((peer) => run.nodes[last]!.table.find(peer)?.inTried)
    expect(tried.length, name).toBe(parameters === bitcoind093 ? incoming.length : 0)
  }
})

test('nodes open and keep their connections despite 20% packet loss', () => {
  const run = network({ honest: 20 })
  run.simulation.addRule(loss(0.2))
  run.simulation.runUntil(30 * minute)
  const counts = all(run).map((node) => peersOf(run, node, ...outgoing).length)
  expect(Math.min(...counts)).toBeGreaterThan(5)
})

test('a crashed peer is detected after the 20-minute timeout and replaced', () => {
  const run = network()
  run.simulation.runUntil(5 * minute)
  const dead = run.endpoints.length - 1
  run.simulation.crash(dead)
  run.simulation.runUntil(5 * minute + 24 * minute)
  for (const node of all(run).slice(0, -1)) {
    const peers = peersOf(run, node, 'full-relay', 'incoming')
    expect(peers).not.toContain(run.endpoints[dead])
    expect(peersOf(run, node, 'full-relay').length).toBe(8)
  }
})

test('a node opens at most one outbound connection per netgroup', () => {
  const strangers = groupedEndpoints(deriveStream(1, 'groups'), { groups: 3, perGroup: 10 })
  const run = network({
    honest: 1,
    seeds: 0,
    strangers,
    stranger: (host) => new MaliciousAddrPeer(host, { lies: 0 }),
  })
  for (const each of strangers) run.nodes[0]!.table.add(each, each, 0)
  run.simulation.runUntil(10 * minute)
  const groups = peersOf(run, 0, 'full-relay').map(groupOf)
  expect(groups).toHaveLength(3)
  expect(new Set(groups).size).toBe(3)
})

describe('restarting a Bitcoin node', () => {
  test('after a graceful shutdown, restores the table and reconnects to known addresses', () => {
    const run = network()
    run.simulation.runUntil(5 * minute)
    const before = run.nodes[0]!
    const known = new Set(Array.from(before.table.store.entries, ({ endpoint }) => endpoint))
    run.simulation.command(0, { type: 'shutdown' })
    const saved = contents(before.table)
    run.simulation.crash(0)
    run.simulation.runUntil(6 * minute)
    run.simulation.restart(0)
    expect(contents(run.nodes[0]!.table)).toEqual(saved)
    expect(run.nodes[0]).not.toBe(before)
    run.simulation.runUntil(7 * minute)
    const peers = peersOf(run, 0, 'full-relay')
    expect(peers).toHaveLength(8)
    expect(known.has(peers[0]!)).toBe(true)
  })

  test('after a crash, restores the table from the last periodic save', () => {
    const run = network()
    run.simulation.runUntil(14 * minute)
    // Capture the table at each periodic save.
    const state = (): string[] => contents(run.nodes[0]!.table)
    let saved: string[] = []
    run.simulation.observe({
      onEvent: (_number, _time, kind, node, _peer, subject) => {
        if (kind === 'timer' && node === 0 && subject === 'save') saved = state()
      },
    })
    run.simulation.runUntil(40 * minute)
    const current = state()
    run.simulation.crash(0)
    run.simulation.restart(0)
    expect(saved.length).toBeGreaterThan(0)
    expect(state()).toEqual(saved)
    expect(state().length).toBe(current.length)
  })

  test('a restarted node dials its anchor peers before any other peer', () => {
    for (const seed of [1, 2, 3, 4]) {
      const run = network({ seed, parameters: withCountermeasures(bitcoind093, { anchors: true }) })
      run.simulation.runUntil(5 * minute)
      const anchors = peersOf(run, 0, 'block-only')
      expect(anchors.length).toBe(2)
      restart(run, 0)
      const begin = run.reports.length
      run.simulation.runUntil(6 * minute)
      const opened = run.reports.slice(begin).filter(({ node, event }) => node === 0 && event === 'opened')
      const own = opened.filter(({ detail }) => detail['kind'] !== 'incoming')
      expect(own.slice(0, 2).map(({ detail }) => detail['kind'])).toEqual(['block-only', 'block-only'])
      expect(new Set(peersOf(run, 0, 'block-only'))).toEqual(new Set(anchors))
    }
  })

  test('a restarted node fills all outbound slots even if its anchor peers are offline', () => {
    const run = network({ parameters: bitcoinCore })
    run.simulation.runUntil(5 * minute)
    const anchors = peersOf(run, 0, 'block-only')
    for (const anchor of anchors) run.simulation.crash(run.endpoints.indexOf(anchor))
    restart(run, 0)
    run.simulation.runUntil(8 * minute)
    const peers = peersOf(run, 0, ...outgoing)
    expect(peers.length).toBe(10)
    for (const anchor of anchors) expect(peers).not.toContain(anchor)
  })
})

describe('seed addresses', () => {
  test('a node uses seed addresses when no address in its table responds for 11 seconds', () => {
    const random = deriveStream(1, 'seeds')
    const [own, ...others] = Array.from({ length: 6 }, () => randomEndpoint(random, 8333))
    const nodes: BitcoinNode[] = []
    const simulation = new Simulation({
      seed: 1,
      topology: complete(6),
      addresses: endpointBook([own!, ...others]),
      // The node gets its seeds only after the restart. The seeds never dial out.
      protocol: (host, node, incarnation) => {
        const seeds = node === 0 && incarnation > 0 ? others : []
        return node > 0 ? new MaliciousAddrPeer(host, { lies: 0 }) : (nodes[0] = new BitcoinNode(host, { seeds }))
      },
    })
    simulation.runUntil(0)
    for (let i = 0; i < 10; i++) nodes[0]!.table.add(randomEndpoint(random, 8333), own!, 0)
    simulation.command(0, { type: 'shutdown' })
    simulation.crash(0)
    simulation.restart(0)
    simulation.runUntil(10_900)
    expect(nodes[0]!.table.size).toBe(10)
    simulation.runUntil(20 * minute)
    expect(nodes[0]!.links.map(({ kind }) => kind)).toEqual(Array.from({ length: 5 }, () => 'full-relay'))
  })

  test('a node with no seeds or known addresses backs off instead of busy-looping', () => {
    const run = network({ honest: 2, seeds: 0 })
    run.simulation.runUntil(hour)
    expect(run.nodes.map(({ links }) => links.length)).toEqual([0, 0])
    expect(run.simulation.events).toBeLessThan(400)
  })
})

describe('feeler connections', () => {
  const tried = (run: Network): number => run.nodes[0]!.table.triedCount

  test('feeler connections move reachable addresses from the new table to the tried table', () => {
    const [without, withFeelers] = [{}, { feelers: true }].map((chosen) => {
      const parameters = withCountermeasures({ ...bitcoind093, incomingToTried: false }, chosen)
      const run = network({ parameters, honest: 60 })
      run.simulation.runUntil(hour)
      return run
    })
    expect(tried(without!)).toBe(8)
    // Some of the roughly 30 feelers go to addresses that are already tried or connected.
    expect(tried(withFeelers!)).toBeGreaterThan(8 + 10)
    expect(peersOf(withFeelers!, 0, 'feeler')).toEqual([])
  })

  test('feeler connections record failures for dead addresses and never promote those addresses', () => {
    const random = deriveStream(1, 'dead')
    const dead = Array.from({ length: 20 }, () => randomEndpoint(random, 8333))
    const run = network({ parameters: withCountermeasures(bitcoind093, { feelers: true }) })
    run.simulation.runUntil(minute)
    for (const each of dead) run.nodes[0]!.table.add(each, each, minute)
    run.simulation.runUntil(2 * hour)
    const failed = dead.filter((each) => run.nodes[0]!.table.find(each)!.attempts > 0)
    expect(failed.length).toBeGreaterThan(5)
    expect(dead.some((each) => run.nodes[0]!.table.find(each)!.inTried)).toBe(false)
  })
})

describe('test-before-evict in a running node', () => {
  // With a single tried slot, every other address collides with the incumbent.
  const tiny = { ...bitcoind093.table, triedBuckets: 1, triedBucketsPerGroup: 1, bucketSize: 1 }
  const wide = { newBuckets: 4096, newBucketsPerSourceGroup: 4096 }
  const parameters = withCountermeasures(
    { ...bitcoind093, outgoing: 1, table: { ...tiny, ...wide } },
    { testBeforeEvict: true },
  )
  const inTried = (run: Network): Ipv4Endpoint[] =>
    Array.from(run.nodes[0]!.table.store.entries)
      .filter((entry) => entry.inTried)
      .map(({ endpoint }) => endpoint)

  test('a node keeps an entry in the tried table if the peer responds to the test connection', () => {
    const run = network({ victim: parameters, parameters: bitcoind093 })
    run.simulation.runUntil(minute)
    const first = inTried(run)
    run.simulation.runUntil(12 * hour)
    expect(first.length).toBe(1)
    expect(inTried(run)).toEqual(first)
  })

  test('a node evicts an entry from the tried table if the peer has crashed', () => {
    const run = network({ victim: parameters, parameters: bitcoind093 })
    run.simulation.runUntil(minute)
    const [first] = inTried(run)
    run.simulation.crash(run.endpoints.indexOf(first!))
    run.simulation.runUntil(12 * hour)
    // Connect another address so that it competes for the slot.
    const random = deriveStream(1, 'new')
    const source = randomEndpoint(random, 1)
    // Connect the address during one of the node's events, because the table uses the node's random stream.
    const end = run.simulation.observe({
      onSend: (now, from) => {
        if (from !== 0) return
        run.nodes[0]!.table.add(run.endpoints[7]!, source, now)
        run.nodes[0]!.table.good(run.endpoints[7]!)
        end()
      },
    })
    run.simulation.runUntil(14 * hour)
    expect(inTried(run)).not.toContain(first)
    expect(inTried(run).length).toBe(1)
  })
})

test("BitcoinNode throws on start if its address isn't a public endpoint", () => {
  const simulation = new Simulation({
    seed: 1,
    topology: complete(2),
    protocol: (host) => new BitcoinNode(host),
  })
  expect(() => simulation.runUntil(0)).toThrow('run the simulation with an endpointBook')
})

test('BitcoinNode rejects out-of-range parameters', () => {
  for (const [change, message] of [
    [{ outgoing: 0 }, 'outgoing is 0'],
    [{ incoming: -1 }, 'incoming is -1'],
    [{ anchors: 3 }, 'anchors is 3'],
    [{ feelerInterval: NaN }, 'feelerInterval is NaN'],
    [{ table: { ...bitcoind093.table, triedBuckets: 0 } }, 'triedBuckets is 0'],
    [{ table: { ...bitcoind093.table, failureFactor: 2 } }, 'failureFactor is 2'],
  ] as const) {
    expect(() => new BitcoinNode({} as Host, { parameters: { ...bitcoind093, ...change } })).toThrow(message)
  }
})
