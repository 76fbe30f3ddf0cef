/** Checks that the engine matches js-libp2p wherever both implement the same feature. */
import { gossipsub } from '@libp2p/gossipsub'
import { identify } from '@libp2p/identify'
import { kadDHT, passthroughMapper } from '@libp2p/kad-dht'
import { ping } from '@libp2p/ping'
import { multiaddr } from '@multiformats/multiaddr'
import { checkAddress } from '@peerlab/engine'
import {
  closestContacts,
  compareDistance,
  decodeMultiaddr,
  encodeMultiaddr,
  formatMultiaddr,
  gossipSubDefaults,
  idOf,
  multiaddrOf,
  parseMultiaddr,
  protocolTable,
  type Contact,
} from '@peerlab/engine/protocols'
import * as fc from 'fast-check'
import { createLibp2p } from 'libp2p'
import { describe, expect, test, vi } from 'vitest'
import { layers as slideLayers } from '../../../slides/06-libp2p/code/node.ts'
import { addressOf, meshSizeOf, started } from '../../support/libp2p-nodes.ts'

const layers = {
  ...slideLayers,
  // Lift the connection limits, because every node in these tests dials from the same IP address at the same time.
  connectionManager: { inboundConnectionThreshold: Infinity, maxIncomingPendingConnections: 1000 },
}

describe('multiaddr compatibility with js-libp2p', () => {
  const peer = '12D3KooWS2hMGJGw1orGZ87kuhyivHbgcWwcoD8TBMezffqi3Lzj'
  const relay = '12D3KooWAiXsjBL3SagwJcUtvVwXdtdqfVy2thmS5P2BKgjFRiEu'

  test.each([
    '/ip4/192.0.2.7/tcp/4001',
    `/ip4/255.255.255.255/tcp/65535/p2p/${peer}`,
    `/ip4/192.0.2.7/udp/4001/quic-v1/p2p/${peer}`,
    `/dns4/node.example.org/tcp/443/tls/ws/p2p/${peer}`,
    `/ip4/192.0.2.7/tcp/4001/p2p/${relay}/p2p-circuit/p2p/${peer}`,
  ])('parses and formats %s identically', (text) => {
    const real = multiaddr(text)
    const components = multiaddrOf(text)
    expect(components).toEqual(real.getComponents().map(({ name, value = '' }) => ({ protocol: name, value })))
    expect(formatMultiaddr(components)).toBe(multiaddr(real.bytes).toString())
  })

  test.each([
    'ip4/192.0.2.7',
    '/ip4',
    '/ip4/192.0.2',
    '/ip4/192.0.2.256/tcp/4001',
    '/ip4/192.0.2.7/tcp',
    '/ip4/192.0.2.7/tcp/65536',
    '/ip4/192.0.2.7/tcp/-1',
    '/ip4/192.0.2.7/tcp/port',
    '/ip4/192.0.2.7/pigeon/4001',
    '/p2p/0OIl',
  ])('both implementations reject %s', (text) => {
    expect(() => multiaddr(text).bytes).toThrow()
    expect(parseMultiaddr(text)).toHaveProperty('reason')
  })

  test('random multiaddrs have identical binary encodings and decode to the same components', async () => {
    const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
    const textOf = (protocol: string, value: Iterable<number>): string =>
      protocolTable.find(({ name }) => name === protocol)!.toText(Uint8Array.from(value))!
    const port = fc.integer({ min: 1, max: 65_535 }).map(String)
    const name = fc
      .array(fc.stringMatching(/^[a-z\d]{1,12}$/), { minLength: 1, maxLength: 4 })
      .map((all) => all.join('.'))
    // Real IPv6 addresses contain many zero groups.
    const group = fc.oneof(fc.constant([0, 0]), fc.tuple(fc.nat(255), fc.nat(255)))
    const values: { readonly [protocol: string]: fc.Arbitrary<string> } = {
      ip4: bytes(4).map((ip) => ip.join('.')),
      ip6: fc.array(group, { minLength: 8, maxLength: 8 }).map((groups) => textOf('ip6', groups.flat())),
      dns: name,
      dns4: name,
      tcp: port,
      udp: port,
      // An identity multihash of an Ed25519 key, or a SHA-256 multihash of a longer key.
      p2p: fc.oneof(
        bytes(36).map((key) => textOf('p2p', [0, 36, ...key])),
        bytes(32).map((hash) => textOf('p2p', [0x12, 32, ...hash])),
      ),
    }
    const component = fc
      .constantFrom(...protocolTable)
      .chain((entry) => (values[entry.name] ?? fc.constant('')).map((value) => ({ protocol: entry.name, value })))
    await fc.assert(
      fc.property(fc.array(component, { minLength: 1, maxLength: 6 }), (components) => {
        const text = formatMultiaddr(components)
        const real = multiaddr(text)
        expect(parseMultiaddr(text)).toEqual(components)
        expect(encodeMultiaddr(components)).toEqual(new Uint8Array(real.bytes))
        expect(decodeMultiaddr(real.bytes)).toEqual(components)
        expect(real.getComponents().map(({ name, value = '' }) => ({ protocol: name, value }))).toEqual(components)
      }),
      { numRuns: 300 },
    )
  })

  test('only js-libp2p accepts port 0, because the engine never parses listen addresses', () => {
    expect(multiaddr('/ip4/127.0.0.1/tcp/0').getComponents()).toHaveLength(2)
    expect(parseMultiaddr('/ip4/127.0.0.1/tcp/0')).toMatchObject({ at: 19 })
  })
})

test('closestContacts() returns the same peers in the same order as kad-dht', async () => {
  const count = 7
  const k = 3
  const services = () => ({
    identify: identify(),
    ping: ping(),
    dht: kadDHT({ clientMode: false, kBucketSize: k, peerInfoMapper: passthroughMapper }),
  })
  const nodes = await Promise.all(
    Array.from({ length: count }, () => started(createLibp2p({ ...layers, services: services() }))),
  )
  const [requester, ...others] = nodes
  for (const other of others) await requester!.dial(addressOf(other))
  const contacts = others.map(({ peerId }, i): Contact => ({
    id: idOf(peerId.toMultihash().bytes),
    address: checkAddress(i),
  }))
  for (const name of ['one', 'two']) {
    const key = new TextEncoder().encode(name)
    const expected = closestContacts(contacts, idOf(key), k).map(({ address }) => others[address]!.peerId.toString())
    await vi.waitFor(
      async () => {
        const found: Contact[] = []
        for await (const event of requester!.services.dht.getClosestPeers(key)) {
          if (event.name !== 'FINAL_PEER') continue
          found.push(contacts[others.findIndex(({ peerId }) => peerId.equals(event.peer.id))]!)
        }
        expect(found.map(({ address }) => others[address]!.peerId.toString())).toEqual(expected)
        expect(found).toEqual(found.toSorted((a, b) => compareDistance(idOf(key), a.id, b.id)))
      },
      { timeout: 10_000 },
    )
  }
})

describe('GossipSub compatibility with js-libp2p', () => {
  const { d, dLow, dHigh, dScore, dOut, dLazy, gossipFactor, heartbeatInterval } = gossipSubDefaults

  test('the defaults match except for D_low, which is 4 in js-libp2p (as in v1.0) and 5 in the engine (as in Go)', async () => {
    const node = await started(createLibp2p({ ...layers, services: { identify: identify(), pubsub: gossipsub() } }))
    const { opts } = node.services.pubsub as unknown as { readonly opts: { readonly Dlo: number } }
    expect(opts.Dlo).toBe(4)
    expect(dLow).toBe(5)
    expect(opts).toMatchObject({
      D: d,
      Dhi: dHigh,
      Dscore: dScore,
      Dout: dOut,
      Dlazy: dLazy,
      gossipFactor,
      heartbeatInterval,
      mcacheLength: gossipSubDefaults.historyLength,
      mcacheGossip: gossipSubDefaults.historyGossip,
      fanoutTTL: gossipSubDefaults.fanoutTtl,
      pruneBackoff: gossipSubDefaults.pruneBackoff,
      unsubcribeBackoff: gossipSubDefaults.unsubscribeBackoff,
      seenTTL: gossipSubDefaults.seenTtl,
    })
  })

  test('js-libp2p accepts GRAFTs up to D_high and answers the rest with PRUNE', async () => {
    const topic = 'blocks'
    // Exempt localhost from the spec's P6 penalty, which applies when more than ten peers share an IP address.
    const scoreParams = { IPColocationFactorWhitelist: new Set(['127.0.0.1']) }
    const options = { scoreParams, D: d, Dlo: dLow, Dhi: dHigh, Dscore: dScore, Dout: dOut, heartbeatInterval: 100 }
    const [hub, ...leaves] = await Promise.all(
      Array.from({ length: dHigh + 4 }, () =>
        started(createLibp2p({ ...layers, services: { identify: identify(), pubsub: gossipsub(options) } })),
      ),
    )
    let prunes = 0
    let maxMeshSize = 0
    const mesh = () => meshSizeOf(hub!.services.pubsub, topic)
    hub!.services.pubsub.addEventListener('gossipsub:heartbeat', () => (maxMeshSize = Math.max(maxMeshSize, mesh())))
    for (const { services } of leaves) services.pubsub.addEventListener('gossipsub:prune', () => prunes++)
    for (const { services } of [hub!, ...leaves]) services.pubsub.subscribe(topic)
    // The hub is each leaf's only peer, so every leaf tries to graft it.
    for (const leaf of leaves) await leaf.dial(addressOf(hub!))
    await vi.waitFor(
      () => {
        expect(mesh()).toEqual(dHigh)
        expect(prunes).toEqual(leaves.length - dHigh)
      },
      { timeout: 5000 },
    )
    expect(maxMeshSize).toBeLessThanOrEqual(dHigh)
  })
})
