import { star } from '@peerlab/engine'
import type { GossipSubMessage, GossipSubOptions, Publication } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { GossipSubNetwork, type Setup } from '../../../support/gossipsub.ts'

const publication = (id: string, bytes = 50_000): Publication => {
  return { type: 'publish', topic: 'news', id, payload: new Uint8Array(bytes) }
}

/** Node 0 runs GossipSub, and has the passive peers 1 to 4 in its mesh. Every packet takes 10 ms. */
function hub(options: GossipSubOptions = { idontwant: true }, links: Setup['links'] = {}): GossipSubNetwork {
  const setup = { topology: star(5), otherNodes: [1, 2, 3, 4], minLatency: 10, maxLatency: 10 }
  return new GossipSubNetwork({ ...setup, links, options: { timing: 'rounds', ...options } }).runUntil(2100)
}

function receivers(network: GossipSubNetwork, type: 'publish' | 'idontwant'): number[] {
  const sent = network.sentOf(type).filter(({ from }) => from === 0)
  return sent.map(({ to }) => to).sort((a, b) => a - b)
}

describe('sending IDONTWANT', () => {
  test('a node tells every mesh peer except the source, once, before it forwards the message', () => {
    const network = hub()
    network.inject(1, 0, publication('m'))
    network.inject(2, 0, publication('m'))
    const types = network
      .runUntil(2200)
      .sent.flatMap(({ from, time, message }) => (from === 0 && time > 2100 ? message.type : []))
    expect(receivers(network, 'idontwant')).toEqual([2, 3, 4])
    expect(types).toEqual(['idontwant', 'idontwant', 'idontwant', 'publish', 'publish', 'publish'])
  })

  test('a node sends IDONTWANT even if the message then fails validation', () => {
    const network = hub({ idontwant: true, validate: () => 'reject' })
    network.inject(1, 0, publication('m'))
    expect(receivers(network.runUntil(2200), 'idontwant')).toEqual([2, 3, 4])
  })

  test.each([
    ['by default', {}, 50_000],
    ['for a message below the size threshold', { idontwant: true }, 1000],
  ])('a node sends no IDONTWANT %s', (_, options, bytes) => {
    const network = hub(options)
    network.inject(1, 0, publication('m', bytes))
    expect(receivers(network.runUntil(2200), 'idontwant')).toEqual([])
  })

  test('a node cancels its IWANT to a peer outside the mesh when another peer delivers the message', () => {
    const network = hub()
    network.inject(4, 0, { type: 'prune', number: 2, topic: 'news', backoff: 60_000, peers: [] })
    network.inject(4, 0, { type: 'ihave', topic: 'news', ids: ['requested'] })
    network.inject(1, 0, publication('other'))
    expect(receivers(network.runUntil(2200), 'idontwant')).not.toContain(4)
    network.inject(1, 0, publication('requested'))
    expect(receivers(network.runUntil(2300), 'idontwant')).toContain(4)
  })

  test('a node sends each peer at most max_idontwant_messages per heartbeat', () => {
    const network = hub({ idontwant: { maxMessages: 1 } })
    for (const id of ['a', 'b']) network.inject(1, 0, publication(id))
    expect(receivers(network.runUntil(3100), 'idontwant')).toEqual([2, 3, 4])
    network.inject(1, 0, publication('c'))
    expect(receivers(network.runUntil(3200), 'idontwant')).toHaveLength(6)
  })
})

describe('receiving IDONTWANT', () => {
  test.each([
    ['skips the peer when it relays the message', { idontwant: true }, 2200, [3, 4]],
    ['forgets the ID after three heartbeats', { idontwant: true }, 5100, [2, 3, 4]],
    ['ignores it if v1.2 is disabled', {}, 2200, [2, 3, 4]],
  ])('a node %s', (_, options, time, expected) => {
    const network = hub(options)
    network.inject(2, 0, { type: 'idontwant', ids: ['m'] })
    network.runUntil(time).inject(1, 0, publication('m'))
    expect(receivers(network.runUntil(time + 100), 'publish')).toEqual(expected)
  })

  test('a node ignores the messages and IDs that exceed its limits', () => {
    const network = hub({ idontwant: { maxMessages: 1, maxLength: 1 } })
    network.inject(2, 0, { type: 'idontwant', ids: ['other'] })
    network.inject(2, 0, { type: 'idontwant', ids: ['m'] })
    network.inject(3, 0, { type: 'idontwant', ids: ['other', 'm'] })
    network.inject(4, 0, { type: 'idontwant', ids: ['m'] })
    network.inject(1, 0, publication('m'))
    expect(receivers(network.runUntil(2200), 'publish')).toEqual([2, 3])
  })

  test('a node drops a queued copy, but cannot recall the one that it has started to send', () => {
    const network = hub({ idontwant: true, uploadRate: 500_000 })
    network.inject(1, 0, publication('m'))
    const [first] = receivers(network.runUntil(2120), 'publish')
    for (const peer of [2, 3, 4]) network.inject(peer, 0, { type: 'idontwant', ids: ['m'] })
    expect(receivers(network.runUntil(2900), 'publish')).toEqual([first])
    expect(network.reported('skipped')).toHaveLength(2)
  })

  test('a node drops a queued reply to IWANT', () => {
    const network = hub({ idontwant: true, uploadRate: 500_000 })
    network.inject(1, 0, publication('m'))
    network.inject(1, 0, { type: 'iwant', ids: ['m'] })
    expect(network.runUntil(2120).node(0).queuedBytes).toBeGreaterThan(150_000)
    network.inject(1, 0, { type: 'idontwant', ids: ['m'] })
    expect(receivers(network.runUntil(2900), 'publish')).toEqual([2, 3, 4])
  })

  test('a node rejects a lifetime of zero heartbeats', () => {
    expect(() => hub({ idontwant: { ttl: 0 } })).toThrow(/idontwant\.ttl.*0/)
  })
})

test('the send queue keeps each peer’s messages in order, and lets a small message overtake those for other peers', () => {
  const network = hub({ uploadRate: 500_000 })
  network.inject(1, 0, publication('large'))
  network.inject(2, 0, publication('small', 10))
  const sent = network.runUntil(2900).sentOf('publish')
  const order = sent.filter(({ from }) => from === 0).map(({ to, message }) => `${message.id} to ${to}`)
  expect(order[1]).toMatch(/^small/)
  for (const peer of [3, 4]) expect(order.indexOf(`large to ${peer}`)).toBeLessThan(order.indexOf(`small to ${peer}`))
})

describe('on a busy connection', () => {
  /** The hub's uplink is so slow that messages b and c are still waiting behind a. */
  function busyHub(options: GossipSubOptions) {
    const bandwidth = (node: number) => ({ up: node === 0 ? 100_000 : 1e9, down: 1e9 })
    const network = hub({ idontwant: true, ...options }, { bandwidth, connections: { warm: true } })
    const received: string[] = []
    network.simulation.observe({
      onEvent(_number, _time, kind, node, _peer, packet) {
        if (kind !== 'message' || node !== 2) return
        const message = packet as GossipSubMessage
        if (message.type === 'publish') received.push(message.id)
        if (message.type === 'idontwant') received.push(`not ${message.ids.join()}`)
      },
    })
    for (const id of ['a', 'b', 'c']) network.inject(1, 0, publication(id))
    return { network: network.runUntil(2200), received }
  }

  test('IDONTWANT passes the queued messages', () => {
    const { network, received } = busyHub({})
    network.runUntil(10_000)
    expect(received).toEqual(['not a', 'a', 'not b', 'not c', 'b', 'c'])
  })

  test.each([
    [true, ['c']],
    [false, ['b', 'c']],
  ])('with cancelQueued %s, an IDONTWANT for b leaves %j in the queue', (cancelQueued, left) => {
    const { network, received } = busyHub({ cancelQueued })
    network.inject(2, 0, { type: 'idontwant', ids: ['b'] })
    network.runUntil(10_000)
    expect(received).toEqual(['not a', 'a', 'not b', 'not c', ...left])
  })
})
