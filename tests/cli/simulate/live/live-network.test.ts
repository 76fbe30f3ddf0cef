import { noise } from '@chainsafe/libp2p-noise'
import { yamux } from '@chainsafe/libp2p-yamux'
import { tcp } from '@libp2p/tcp'
import type { Data, Message } from '@peerlab/engine'
import { createLibp2p } from 'libp2p'
import { afterEach, describe, expect, it } from 'vitest'
import { encodeFrame, maxMessageBytes } from '../../../../cli/simulate/live/codec.ts'
import { LiveClock } from '../../../../cli/simulate/live/live-clock.ts'
import { LiveNetwork, liveProtocol, type LiveNetworkOptions } from '../../../../cli/simulate/live/live-network.ts'
import { freePorts } from '../../../../cli/simulate/live/ports.ts'
import { until } from '../../support/until.ts'

interface Setup {
  readonly network: LiveNetwork
  readonly clock: LiveClock
  /** What came: receiver, sender, text, in the order of arrival. */
  readonly got: Data[]
  readonly lost: Data[]
  tell(
    from: number,
    to: readonly number[],
    text: string,
    times?: { readonly held?: number; readonly latency?: number },
  ): void
}

const started: LiveNetwork[] = []

afterEach(async () => {
  for (const network of started.splice(0)) await network.stop()
})

const triangle = [
  [0, 1],
  [1, 2],
  [0, 2],
] as const

function make(options: Partial<LiveNetworkOptions> = {}): LiveNetwork {
  const network = new LiveNetwork({ size: 3, links: triangle, clock: new LiveClock(), ...options })
  started.push(network)
  return network
}

async function setUp(options: Partial<LiveNetworkOptions> = {}): Promise<Setup> {
  const clock = new LiveClock()
  const network = make({ clock, ...options })
  await network.start()
  const got: Data[] = []
  const lost: Data[] = []
  network.onLand = ({ from, to }, message) => void got.push([to, from, (message as unknown as { text: string }).text])
  network.onLost = ({ from, to }, reason) => void lost.push([from, to, reason])
  clock.begin()
  const tell: Setup['tell'] = (from, to, text, { held = 0, latency = 0 } = {}) => {
    const message = { type: 'said', text } as Message
    const departure = clock.now + held
    for (const peer of to) network.send({ from, to: peer, message, departure, latency, land: () => {}, lose: () => {} })
  }
  return { network, clock, got, lost, tell }
}

/** A length, and behind it what may be less or something else. */
function rawFrame(length: number, body: readonly number[] = []): Uint8Array {
  const frame = new Uint8Array(4 + body.length)
  new DataView(frame.buffer).setUint32(0, length)
  frame.set(body, 4)
  return frame
}

const garbage = rawFrame(3, [0xff, 0xff, 0xff])

describe('a network on real connections', () => {
  it('makes one connection for each pair of neighbors, with a stream each way', async () => {
    const { network } = await setUp({
      size: 5,
      links: [0, 1, 2, 3, 4].flatMap((a) => [0, 1, 2, 3, 4].filter((b) => b > a).map((b) => [a, b] as const)),
    })
    for (const node of network.nodes) {
      const connections = node!.getConnections()
      expect(connections).toHaveLength(4)
      for (const { streams } of connections) {
        expect(streams.map(({ direction }) => direction).sort()).toEqual(['inbound', 'outbound'])
      }
    }
  })

  it('brings messages to the node that they are for, in the order of their sending', async () => {
    const { got, tell } = await setUp()
    for (const text of ['a', 'b', 'c']) tell(0, [1], text)
    await until(() => got.length === 3)
    expect(got).toEqual(['a', 'b', 'c'].map((text) => [1, 0, text]))
  })

  it('brings a message of a megabyte, and many at once', async () => {
    const { got, tell } = await setUp()
    const long = 'x'.repeat(maxMessageBytes - 100)
    tell(0, [1], long)
    for (let i = 0; i < 500; i++) tell(2, [1, 0], String(i))
    await until(() => got.length === 1001)
    expect(got).toContainEqual([1, 0, long])
    for (const node of [0, 1]) {
      const texts = (got as [number, number, string][]).filter(([to, from]) => to === node && from === 2)
      expect(texts.map(([, , text]) => text)).toEqual(Array.from({ length: 500 }, (_, i) => String(i)))
    }
  })

  it('lets a node send to itself, and connects it to whom it has something to say', async () => {
    const { got, tell } = await setUp({ links: [] })
    tell(0, [0, 2], 'far')
    await until(() => got.length === 2)
    expect(got).toEqual(
      expect.arrayContaining([
        [0, 0, 'far'],
        [2, 0, 'far'],
      ]),
    )
  })

  it.each([
    ['the sender or a rule holds it', false, { held: 20 }],
    ['its link takes, where that is wanted', true, { latency: 20 }],
  ])('holds a message back as long as %s', async (_, isHeld, times) => {
    const { clock, got, tell } = await setUp({ isHeld })
    tell(0, [1], 'held', times)
    tell(0, [1], 'at once')
    await until(() => got.length === 2)
    expect(clock.now).toBeGreaterThanOrEqual(20)
    expect(got).toEqual(['at once', 'held'].map((text) => [1, 0, text]))
  })

  it('refuses what a node sends that is no message, and hears that node and the others as before', async () => {
    const { network, got, tell } = await setUp()
    const stream = await network.nodes[1]!.dialProtocol(network.nodes[0]!.getMultiaddrs(), liveProtocol)
    stream.send(garbage)
    stream.send(encodeFrame({ type: 'said', text: 'in between' } as Message))
    await until(() => network.refused.length === 2)
    tell(1, [0], 'after')
    tell(2, [0], 'after')
    await until(() => got.length === 2)
    expect(network.refused).toEqual(
      [0, 0].map(() => ({ node: 0, peer: 1, reason: 'bytes that the node has not sent' })),
    )
    expect(got).toEqual(
      expect.arrayContaining([
        [0, 1, 'after'],
        [0, 2, 'after'],
      ]),
    )
  })

  it('closes a stream whose frame is too long, and only that one', async () => {
    const { network, got, tell } = await setUp()
    const stream = await network.nodes[1]!.dialProtocol(network.nodes[0]!.getMultiaddrs(), liveProtocol)
    stream.send(rawFrame(maxMessageBytes + 1))
    await until(() => stream.status !== 'open')
    expect(network.refused).toEqual([{ node: 0, peer: 1, reason: expect.stringContaining('a frame of 1048577 bytes') }])
    tell(1, [0], 'after')
    await until(() => got.length === 1)
    expect(got).toEqual([[0, 1, 'after']])
  })

  it('refuses every message of a stranger', async () => {
    const { network, got, tell } = await setUp()
    const stranger = await createLibp2p({
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
    })
    try {
      const stream = await stranger.dialProtocol(network.nodes[0]!.getMultiaddrs(), liveProtocol)
      stream.send(encodeFrame({ type: 'said', text: 'hello' } as Message))
      stream.send(garbage)
      await until(() => network.refused.length === 2)
      tell(1, [0], 'after')
      await until(() => got.length === 1)
      expect(got).toEqual([[0, 1, 'after']])
      expect(network.refused.map(({ node, peer }) => [node, peer])).toEqual([
        [0, -1],
        [0, -1],
      ])
    } finally {
      await stranger.stop()
    }
  })

  it('makes a new connection for the next message where one has broken', async () => {
    const { network, got, tell } = await setUp()
    tell(0, [1], 'before')
    await until(() => got.length === 1)
    const [first, second] = [network.nodes[0]!, network.nodes[1]!]
    await first.hangUp(second.peerId)
    await until(() => second.getConnections(first.peerId).length === 0)
    tell(0, [1], 'after')
    tell(1, [0], 'back')
    await until(() => got.length === 3)
    expect(got).toEqual(
      expect.arrayContaining([
        [1, 0, 'after'],
        [0, 1, 'back'],
      ]),
    )
  })

  it('tells of a message that is lost because the receiver is gone', async () => {
    const { network, lost, tell } = await setUp()
    await network.nodes[1]!.stop()
    await until(() => network.nodes[0]!.getConnections(network.nodes[1]!.peerId).length === 0)
    tell(0, [1], 'lost')
    await until(() => lost.length === 1)
    expect(lost).toEqual([[0, 1, 'not connected']])
  })

  it('brings nothing any more after the stop, and frees all ports, however often it is stopped', async () => {
    const { network, got, lost, tell } = await setUp()
    const { ports } = network
    expect(ports).toHaveLength(3)
    expect(await freePorts(ports)).toEqual([])
    tell(0, [1, 2], 'too late')
    const stops = [network.stop(), network.stop()]
    tell(1, [0], 'much too late')
    await Promise.all(stops)
    await network.stop()
    expect({ got, lost }).toEqual({ got: [], lost: [] })
    expect(await freePorts(ports)).toEqual(ports)
  })

  it.each(['listening', 'connecting'] as const)('closes what is open where it is stopped while %s', async (when) => {
    const network = make({ size: 6, links: [1, 2, 3, 4, 5].map((other) => [0, other] as const) })
    let ports: readonly number[] = []
    const start = network.start((step, done) => {
      if (step !== when || done !== 3) return
      ports = network.ports
      void network.stop()
    })
    await expect(start).rejects.toThrow('the network was stopped')
    expect(ports.length).toBeGreaterThanOrEqual(3)
    expect(await freePorts(ports)).toEqual(ports)
    expect(network.nodes.filter((node) => node?.status === 'started')).toEqual([])
  })
})
