/** Tests for Bootnode and for MaliciousDiscoveryPeer, the address-poisoning attacker. */
import {
  constantLatency,
  Simulation,
  topologyFromEdges,
  type Address,
  type Host,
  type Message,
  type Protocol,
} from '@peerlab/engine'
import { Bootnode, MaliciousDiscoveryPeer, type DiscoveryMessage, type DiscoveryPeers } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { recordEvents, recordSent } from '../../../support/reports.ts'

/** Runs the given protocol at node 0. `say` sends it a message, and returns what it then sends. */
function around(
  make: (host: Host<DiscoveryMessage>) => Protocol,
  neighbors: readonly (readonly [number, number])[] = [],
) {
  const topology = topologyFromEdges(8, neighbors, { directed: true })
  const protocol = (host: Host, node: number) => (node === 0 ? make(host) : { onMessage() {} })
  const simulation = new Simulation({ seed: 1, topology, latency: constantLatency(10), strict: true, protocol })
  const say = (from: number, message: object): readonly string[] => {
    simulation.inject(from, 0, message as Message)
    const sent = recordSent<DiscoveryPeers>(simulation)
    simulation.runUntil(simulation.now + 30)
    return sent.map(({ to, message: { type, peers } }) =>
      peers === undefined ? `${type}>${to}` : `${type}>${to}: ${[...peers].sort((a, b) => a - b).join(',')}`,
    )
  }
  return { simulation, say }
}

describe('a bootnode', () => {
  test("a bootnode accepts every hello, and includes the requester's own address in its list of peers", () => {
    const { say } = around((host) => new Bootnode(host))
    expect(say(1, { type: 'hello' })).toEqual(['welcome>1'])
    expect(say(2, { type: 'hello' })).toEqual(['welcome>2'])
    expect(say(1, { type: 'get-peers' })).toEqual(['peers>1: 1,2'])
    expect(say(3, { type: 'ping' })).toEqual(['pong>3'])
  })

  test('a bootnode returns at most maxShared addresses and evicts the least recently seen address', () => {
    const listed = [5, 6] as Address[]
    let bootnode!: Bootnode
    const { simulation, say } = around(
      (host) => (bootnode = new Bootnode(host, { maxListed: 3, maxShared: 2, listed })),
    )
    simulation.runUntil(0)
    expect([...bootnode.listed]).toEqual([5, 6])
    for (const node of [1, 6, 2]) say(node, { type: 'hello' })
    expect([...bootnode.listed]).toEqual([1, 6, 2])
    const [answer = ''] = say(3, { type: 'get-peers' })
    expect(answer).toMatch(/^peers>3: \d,\d$/)
  })

  test('reports malformed messages and ignores address lists from peers', () => {
    let bootnode!: Bootnode
    const { simulation, say } = around((host) => (bootnode = new Bootnode(host)))
    const reports = recordEvents(simulation)
    expect(say(1, { type: 'peers', peers: 'all' })).toEqual([])
    expect(say(1, { type: 'peers', peers: [4] })).toEqual([])
    expect(reports).toEqual(['malformed'])
    expect(bootnode.listed.size).toBe(0)
  })
})

describe('MaliciousDiscoveryPeer', () => {
  test('dials its bootnodes once per period, and dials each newly learned address only once', () => {
    const { simulation, say } = around((host) => new MaliciousDiscoveryPeer(host, { period: 1000 }), [[0, 7]])
    const sent = recordSent(simulation)
    const dials = () => sent.filter(({ message }) => message.type === 'hello').map(({ to }) => to)
    simulation.runUntil(2500)
    expect(dials()).toEqual([7, 7, 7])
    expect(say(7, { type: 'welcome' })).toEqual(['get-peers>7'])
    expect(say(7, { type: 'peers', peers: [0, 1, 2, 1] })).toEqual(['hello>1', 'hello>2'])
    expect(say(3, { type: 'full', peers: [1, 4] })).toEqual(expect.arrayContaining(['hello>4']))
    expect(dials().filter((node) => node === 1)).toHaveLength(1)
  })

  test('advertises colluding nodes if it has any, and fake addresses otherwise', () => {
    const ask = (names: readonly number[]) =>
      around((host) => new MaliciousDiscoveryPeer(host, { names: names as Address[], lies: 3 })).say(1, {
        type: 'get-peers',
      })
    expect(ask([5, 6])).toEqual(['peers>1: 5,6'])
    const [made = ''] = ask([])
    expect(made).toMatch(/^peers>1: \d{6,15},\d{6,15},\d{6,15}$/)
  })
})
