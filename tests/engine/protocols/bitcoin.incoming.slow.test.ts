import { deriveStream } from '@peerlab/engine'
import {
  anomalyThresholds,
  bitcoinCore,
  bitcoind093,
  EclipseAttacker,
  endpointOf,
  formatEndpoint,
  groupedEndpoints,
  groupOf,
  withCountermeasures,
  type Ipv4Endpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { hour, minute } from '../../support/address-table.ts'
import { ScriptedPeer, network, peersOf, networkWithScriptedPeers } from '../../support/bitcoin.ts'
import { recordSent } from '../../support/reports.ts'

const random = deriveStream(1, 'incoming')

/** Returns endpoints that share one IP address. */
const ports = (count: number): Ipv4Endpoint[] =>
  Array.from({ length: count }, (_, i) => endpointOf(`45.6.7.8:${1000 + i}`))

describe('inbound slots', () => {
  test('bitcoind 0.9.3 lets a single host take all 117 inbound slots', () => {
    const run = networkWithScriptedPeers({ strangers: ports(200), honest: 1, seeds: 0 })
    const peers = peersOf(run, 0, 'incoming')
    expect(peers.length).toBe(117)
    expect(run.guests.filter(({ peers }) => peers.length > 0).length).toBe(117)
    run.simulation.runUntil(hour)
    expect(new Set(peersOf(run, 0, 'incoming'))).toEqual(new Set(peers))
  })

  test('the diversifyIncoming option limits each host to one inbound slot', () => {
    const parameters = withCountermeasures(bitcoind093, { diversifyIncoming: true })
    const others = groupedEndpoints(random, { groups: 3, perGroup: 3 })
    const run = networkWithScriptedPeers({ strangers: [...ports(200), ...others], honest: 1, seeds: 0, parameters })
    const peers = peersOf(run, 0, 'incoming')
    expect(peers.length).toBe(1 + 9)
    for (const other of others) expect(peers).toContain(other)
    // A later dial from the same host is refused during the handshake.
    const late = run.guests.findIndex(({ peers }) => peers.length === 0)
    run.tell(late, { type: 'dial', to: run.endpoints[0]! })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect(run.guests[late]!.closed.at(-1)).toBe('refused')
  })

  test('Bitcoin Core evicts the newest peers of the largest netgroup to admit other netgroups', () => {
    const crowd = groupedEndpoints(random, { groups: 1, perGroup: 60 })
    const honest = groupedEndpoints(random, { groups: 40, perGroup: 1 })
    const parameters = { ...bitcoinCore, incoming: 40, feelerInterval: 0 }
    const run = networkWithScriptedPeers({
      strangers: [...crowd, ...honest],
      honest: 1,
      seeds: 0,
      parameters,
      dial: false,
    })
    const dial = (strangers: readonly Ipv4Endpoint[]): void => {
      for (const each of strangers) run.tell(run.endpoints.indexOf(each) - 1, { type: 'dial', to: run.endpoints[0]! })
      run.simulation.runUntil(run.simulation.now + 1000)
    }
    dial(crowd)
    expect(peersOf(run, 0, 'incoming').length).toBe(40)
    const first = peersOf(run, 0, 'incoming').slice(0, 20)
    dial(honest)
    const peers = peersOf(run, 0, 'incoming')
    expect(peers.length).toBe(40)
    // The older half of the connections is protected from eviction. In the newer half, the large netgroup is cut to one
    // peer, like every other netgroup.
    for (const each of first) expect(peers).toContain(each)
    expect(peers.filter((peer) => groupOf(peer) === groupOf(crowd[0]!)).length).toBe(21)
  })

  test("half-open connections don't occupy inbound slots, and a node tracks at most 1,000 half-open connections", () => {
    const strangers = groupedEndpoints(random, { groups: 1200, perGroup: 1 })
    // Only the last peer responds. The others simulate a SYN flood from spoofed addresses.
    let guest!: ScriptedPeer
    const run = network({
      strangers,
      honest: 1,
      seeds: 0,
      stranger: (host, i) => (i === 1199 ? (guest = new ScriptedPeer(host)) : { onMessage: () => {} }),
    })
    let responses = 0
    run.simulation.observe({ onSend: (_time, from) => void (from === 0 && responses++) })
    const flood = (count: number): void => {
      const step = { type: 'connection', step: 'dial', dialed: 1, accepted: 0 }
      for (let i = 0; i < count; i++) run.simulation.inject(1 + i, 0, step)
      run.simulation.runUntil(run.simulation.now + 1000)
    }
    flood(900)
    expect(responses).toBe(900)
    run.simulation.command(1200, { type: 'dial', to: run.endpoints[0]! })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect(peersOf(run, 0, 'incoming')).toEqual([run.endpoints[1200]])
    expect(guest.peers).toEqual([run.endpoints[0]])
    run.simulation.runUntil(minute)
    const before = responses
    const sent = recordSent<{ step?: string }>(run.simulation)
    flood(1199)
    expect(responses - before).toBe(1199)
    expect(sent.filter(({ from, message }) => from === 0 && message.step === 'refuse')).toHaveLength(199)
  })
})

describe('anomaly detection', () => {
  const attackers = groupedEndpoints(deriveStream(1, 'a'), { groups: 30, perGroup: 2 })
  const attacked = (chosen: object): ReturnType<typeof network> =>
    network({
      victim: withCountermeasures(bitcoind093, chosen),
      parameters: bitcoind093,
      strangers: attackers,
      stranger: (host, i, { endpoints }) =>
        new EclipseAttacker(host, {
          victim: endpoints[0]!,
          round: 10 * minute,
          phase: i / attackers.length,
          trash: 100,
        }),
    })
  const triedAttackers = (run: ReturnType<typeof network>): number =>
    attackers.filter((each) => run.nodes[0]!.table.find(each)?.inTried).length

  test('anomaly detection raises an alarm early in an attack, and then stops adding inbound peers to the tried table', () => {
    const run = attacked({ anomalyDetection: true })
    run.simulation.runUntil(hour)
    const alarms = run.reports.filter(({ node, event }) => node === 0 && event === 'anomaly')
    expect(alarms.length).toBe(1)
    expect(triedAttackers(run)).toBeGreaterThan(anomalyThresholds.tolerated / 2)
    expect(triedAttackers(run)).toBeLessThan(2 * anomalyThresholds.tolerated)
  })

  test('raises no alarm in an honest network with churn', () => {
    const run = network({ honest: 25, parameters: withCountermeasures(bitcoind093, { anomalyDetection: true }) })
    for (let round = 1; round < 12; round++) {
      run.simulation.runUntil(round * 2 * minute)
      const node = 1 + (round % 20)
      run.simulation.command(node, { type: 'shutdown' })
      run.simulation.crash(node)
      run.simulation.runUntil(round * 2 * minute + 20_000)
      run.simulation.restart(node)
    }
    expect(run.reports.filter(({ event }) => event === 'anomaly')).toEqual([])
  })
})

test('BitcoinNode reports peers as a.b.c.d:port strings', () => {
  const run = networkWithScriptedPeers({
    strangers: groupedEndpoints(random, { groups: 1, perGroup: 1 }),
    honest: 1,
    seeds: 0,
  })
  const [opened] = run.reports.filter(({ event }) => event === 'opened')
  expect(opened!.detail).toEqual({ peer: formatEndpoint(run.endpoints[1]!), kind: 'incoming' })
})
