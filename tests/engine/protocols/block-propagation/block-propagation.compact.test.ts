import { deriveStream, randomRegular } from '@peerlab/engine'
import { blockId, genesis, type BlockHeader, type BlockPropagationOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { BlockNetwork, withSilentPeer } from '../../../support/block-network.ts'
import { line } from '../../../support/graphs.ts'

const size = 1_000_000
const transactions = 2000

/**
 * Times a block along a line of five nodes with 10 ms links. We use the third block so that high-bandwidth peers are
 * already chosen.
 */
function timesOnALine(options: BlockPropagationOptions): number[] {
  const network = new BlockNetwork({ topology: line(5), options: { ...options, validationPerMegabyte: 100 } })
  for (const time of [10_000, 20_000]) {
    network.mine(0)
    network.runUntil(time)
  }
  const id = network.mine(0)
  network.runUntil(30_000)
  return [1, 2, 3, 4].map((node) => network.connected(node, id)! - 20_000)
}

// A round trip takes 20 ms and validation 100 ms. High-bandwidth mode forwards a block before validating it.
test.each<[BlockPropagationOptions, roundTrips: number, validatesFirst: boolean]>([
  [{ relay: 'block' }, 1.5, true],
  [{ relay: 'compact', incompleteChance: 0 }, 1.5, true],
  [{ relay: 'compact', incompleteChance: 1 }, 2.5, true],
  [{ relay: 'compact-high-bandwidth', incompleteChance: 0 }, 0.5, false],
  [{ relay: 'compact-high-bandwidth', incompleteChance: 1 }, 1.5, false],
])('with %j, each hop takes %d round trips, as in BIP 152', (options, roundTrips, validatesFirst) => {
  const expected = [1, 2, 3, 4].map((hops) => hops * roundTrips * 20 + (validatesFirst ? hops : 1) * 100)
  expect(timesOnALine(options)).toEqual(expected.map((time) => expect.closeTo(time, 6)))
})

describe('a compact block', () => {
  test('a compact block contains the full coinbase transaction and a six-byte short ID for each remaining transaction', () => {
    const network = new BlockNetwork({ options: { relay: 'compact', blockSize: size, transactions } })
    network.mine(0)
    network.runUntil(60_000)
    const compact = network.sentOf('cmpctblock')
    expect(compact.length).toBe(29)
    for (const { message } of compact) {
      expect(message.shortIds.length).toBe(6 * (transactions - 1))
      expect(message.prefilled.length).toBe(size / transactions)
    }
    expect(network.sentOf('block')).toEqual([])
  })

  test('a node completes a compact block by downloading exactly the missing transactions', () => {
    const options = { relay: 'compact', incompleteChance: 1, missingShare: 0.02 } as const
    const network = new BlockNetwork({ options: { ...options, blockSize: size, transactions } })
    network.mine(0)
    network.runUntil(60_000)
    const requests = network.sentOf('getblocktxn')
    const answers = network.sentOf('blocktxn')
    expect(requests.length).toBe(29)
    expect(answers.length).toBe(29)
    for (const { from, message } of requests) {
      expect(message.indexes.length).toBeGreaterThan(0)
      expect(Math.min(...message.indexes)).toBeGreaterThan(0)
      const answer = answers.find(({ to }) => to === from)!
      expect(answer.message.payload.length).toBe(message.indexes.length * (size / transactions))
    }
    // Each of the 29 nodes is missing 2% of 1999 transactions, so about 40 with a standard deviation of 6.3.
    const mean = requests.reduce((sum, { message }) => sum + message.indexes.length, 0) / 29
    expect(Math.abs(mean - 0.02 * 1999)).toBeLessThan((4 * 6.3) / Math.sqrt(29))
    expect(network.tips.length).toBe(1)
  })

  test('a compact block needs no extra round trip 90% of the time with the default mempool model', () => {
    const network = new BlockNetwork({ options: { relay: 'compact', blockSize: 1000, transactions: 10 } })
    for (let i = 1; i <= 60; i++) {
      network.mine(i % 30)
      network.runUntil(i * 30_000)
    }
    const received = 60 * 29
    const incomplete = network.sentOf('getblocktxn').length
    expect(Math.abs(incomplete - 0.1 * received)).toBeLessThan(4 * Math.sqrt(0.09 * received))
  })

  test('a node sends a full block instead of a compact block if the block is more than five blocks behind the chain tip', () => {
    const network = withSilentPeer({ relay: 'compact' })
    const ids = Array.from({ length: 8 }, () => network.mine(0))
    for (const id of ids) network.inject(1, 0, { type: 'getdata', id, compact: true })
    network.runUntil(1000)
    expect(network.sent.filter(({ to, message }) => to === 1 && message.type === 'block').length).toBe(2)
    expect(network.sentOf('cmpctblock').length).toBe(6)
  })

  test("a node requests the full block if a compact block's missing transactions never arrive", () => {
    // Node 1 sends the short IDs but never answers getblocktxn.
    const network = withSilentPeer({ relay: 'compact', incompleteChance: 1 })
    const header: BlockHeader = {
      parent: blockId(genesis),
      height: 1,
      miner: 1,
      nonce: 1,
      size: 1000,
      transactions: 10,
    }
    const id = blockId(header)
    network.inject(1, 0, { type: 'inv', ids: [id] })
    network.runUntil(100)
    const short = { shortIds: new Uint8Array(54), prefilled: new Uint8Array(100) }
    network.inject(1, 0, { type: 'cmpctblock', header, ...short })
    network.runUntil(30_000)
    expect(network.sentOf('getblocktxn').length).toBe(1)
    expect(network.sentOf('getdata').map(({ message }) => message.compact)).toEqual([true, false])
    network.inject(1, 0, { type: 'block', header, payload: new Uint8Array(1000) })
    expect(network.runUntil(31_000).tip(0).id).toBe(id)
  })
})

test('a node requests the same set of missing transactions if it receives the same compact block twice', () => {
  const network = withSilentPeer({ relay: 'compact', incompleteChance: 1, missingShare: 0.5 })
  const header = { parent: blockId(genesis), height: 1, miner: 1, nonce: 1, size: 1000, transactions: 100 }
  network.inject(1, 0, { type: 'inv', ids: [blockId(header)] })
  network.runUntil(100)
  const compact = {
    type: 'cmpctblock',
    header,
    shortIds: new Uint8Array(594),
    prefilled: new Uint8Array(10),
  } as const
  for (const time of [200, 300]) {
    network.inject(1, 0, compact)
    network.runUntil(time)
  }
  const [first, second] = network.sentOf('getblocktxn').map(({ message }) => message.indexes)
  expect(first!.length).toBeGreaterThan(0)
  expect(second).toEqual(first)
})

describe('high-bandwidth mode', () => {
  test('high-bandwidth mode is enabled for at most three peers at a time', () => {
    const topology = randomRegular(30, 8, deriveStream(1, 'topology'))
    const network = new BlockNetwork({ topology, options: { relay: 'compact-high-bandwidth' } })
    for (let i = 1; i <= 40; i++) {
      network.mine((i * 7) % 30)
      network.runUntil(i * 30_000)
    }
    const chosen = new Map<number, Set<number>>()
    let maxPeers = 0
    for (const { from, to, message } of network.sentOf('sendcmpct')) {
      const peers = chosen.get(from) ?? new Set<number>()
      chosen.set(from, peers)
      if (message.highBandwidth) peers.add(to)
      else peers.delete(to)
      maxPeers = Math.max(maxPeers, peers.size)
    }
    expect(maxPeers).toBe(3)
    expect([...chosen.values()].every((peers) => peers.size >= 1)).toBe(true)
  })

  test('requests missing transactions from only one peer when several push the same block', () => {
    const topology = randomRegular(30, 8, deriveStream(1, 'topology'))
    const options = { relay: 'compact-high-bandwidth', incompleteChance: 1 } as const
    const network = new BlockNetwork({ topology, options })
    for (let i = 1; i <= 10; i++) {
      network.mine((i * 7) % 30)
      network.runUntil(i * 30_000)
    }
    expect(network.sentOf('cmpctblock').length).toBeGreaterThan(10 * 29)
    const requests = network.sentOf('getblocktxn').map(({ from, message }) => `${from} ${message.id}`)
    expect(new Set(requests).size).toBe(requests.length)
    expect(requests.length).toBe(10 * 29)
  })

  test('a node in low-bandwidth mode ignores requests for high-bandwidth mode, and a full-block node never sends compact blocks', () => {
    for (const relay of ['block', 'compact'] as const) {
      const network = withSilentPeer({ relay })
      network.inject(1, 0, { type: 'sendcmpct', highBandwidth: true })
      network.runUntil(100)
      const id = network.mine(0)
      network.inject(1, 0, { type: 'getdata', id, compact: true })
      network.runUntil(200)
      expect(network.sent.filter(({ from }) => from === 0).map(({ message }) => message.type)).toEqual(
        relay === 'block' ? ['inv', 'block'] : ['sendcmpct', 'inv', 'cmpctblock'],
      )
    }
  })

  test('high-bandwidth mode is not enabled for a peer that delivers a stale block', () => {
    const network = new BlockNetwork({ topology: line(4), options: { relay: 'compact-high-bandwidth' } })
    network.mine(0)
    network.mine(3)
    network.runUntil(60_000)
    const stale = network.reported('stale').map(({ node }) => node)
    expect(stale.toSorted((a, b) => a - b)).toEqual([1, 2])
    const chosen = network.sentOf('sendcmpct').filter(({ message }) => message.highBandwidth)
    expect(chosen.map(({ from, to }) => [from, to])).toEqual([
      [1, 0],
      [2, 3],
    ])
  })

  test('high-bandwidth mode stops when the peer sends sendcmpct with highBandwidth set to false', () => {
    const options = { relay: 'compact-high-bandwidth' } as const
    const network = withSilentPeer(options)
    network.inject(1, 0, { type: 'sendcmpct', highBandwidth: true })
    network.runUntil(100)
    network.mine(0)
    network.inject(1, 0, { type: 'sendcmpct', highBandwidth: false })
    network.runUntil(200)
    network.mine(0)
    expect(network.sent.filter(({ from }) => from === 0).map(({ message }) => message.type)).toEqual([
      'sendcmpct',
      'cmpctblock',
      'inv',
    ])
  })

  test('an unsolicited compact block is accepted only in high-bandwidth mode', () => {
    const options = { relay: 'compact-high-bandwidth' } as const
    const network = withSilentPeer(options)
    const header = { parent: blockId(genesis), height: 1, miner: 1, nonce: 1, size: 10, transactions: 1 }
    const compact = { type: 'cmpctblock', header, shortIds: new Uint8Array(0), prefilled: new Uint8Array(10) } as const
    network.inject(1, 0, compact)
    network.runUntil(100)
    expect(network.tip(0).id).toBe(blockId(genesis))
    expect(network.reported('unrequested').length).toBe(1)
    network.inject(1, 0, { type: 'inv', ids: [blockId(header)] })
    network.runUntil(200)
    network.inject(1, 0, compact)
    network.runUntil(300)
    // Delivering the previous block made node 1 a high-bandwidth peer, so node 1 can push the next block.
    const next = { ...header, parent: blockId(header), height: 2 }
    network.inject(1, 0, { ...compact, header: next })
    expect(network.runUntil(400).tip(0).id).toBe(blockId(next))
  })
})
