import { complete, loss, partition, ring, star, uniformLatency } from '@peerlab/engine'
import {
  blockId,
  genesis,
  type BlockHeader,
  type BlockPropagationOptions,
  type FullBlock,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { BlockTree } from '../../../../engine/protocols/block-propagation/block-tree.ts'
import { BlockNetwork, withSilentPeer } from '../../../support/block-network.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { line } from '../../../support/graphs.ts'

const relays = ['block', 'compact', 'compact-high-bandwidth'] as const

/** Builds a `block` message for a child of the given block. */
function blockOn(parent: BlockHeader, changes: Partial<BlockHeader> = {}): FullBlock {
  const header = {
    parent: blockId(parent),
    height: parent.height + 1,
    miner: 0,
    nonce: 7,
    size: 100,
    transactions: 1,
    ...changes,
  }
  return { type: 'block', header, payload: new Uint8Array(header.size) }
}

describe('a block', () => {
  test("a new block becomes every node's tip in all relay modes", async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(29), fc.constantFrom(...relays), (seed, miner, relay) => {
        const network = new BlockNetwork({ seed, options: { relay }, latency: uniformLatency(5, 50) })
        for (let i = 1; i <= 5; i++) {
          const id = network.mine((miner + i) % 30)
          expect(network.runUntil(i * 30_000).tips).toEqual([id])
        }
        expect(network.reported('stale')).toEqual([])
      }),
      cases(30),
    )
  })

  test('a block is sent to each node once, and announced at most once per link and direction', () => {
    const network = new BlockNetwork()
    network.mine(3)
    network.runUntil(60_000)
    const receivers = network.sentOf('block').map(({ to }) => to)
    expect(receivers.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 30 }, (_, i) => i).filter((i) => i !== 3))
    const directedLinks = network.sentOf('inv').map(({ from, to }) => `${from}→${to}`)
    expect(new Set(directedLinks).size).toBe(directedLinks.length)
  })

  test('a node validates blocks one at a time, each after its predecessors', () => {
    const options = { validationPerMegabyte: 1000, blockSize: 1_000_000 }
    const network = new BlockNetwork({ topology: star(2), options })
    const first = network.mine(0)
    const second = network.mine(0)
    network.runUntil(500)
    const third = network.mine(0)
    network.runUntil(10_000)
    // The first two blocks arrive together after three latencies. The third arrives while they're being validated.
    const times = [first, second, third].map((id) => network.connected(1, id))
    expect(times).toEqual([1030, 2030, 3030])
  })

  test('a block has a payload of the configured size', () => {
    const network = new BlockNetwork({ options: { blockSize: 123_456 } })
    network.mine(0)
    network.mine(0, 1000)
    network.runUntil(60_000)
    const lengths = network.sentOf('block').map(({ message }) => message.payload.length)
    expect(new Set(lengths)).toEqual(new Set([123_456, 1000]))
  })

  test('a block is requested from another peer if the first request times out', () => {
    // Node 1 announces the block but never sends it.
    const network = new BlockNetwork({ topology: ring(3), otherNodes: [1] })
    const block = blockOn(genesis)
    const id = blockId(block.header)
    network.inject(1, 0, { type: 'inv', ids: [id] })
    network.runUntil(100)
    network.inject(2, 0, { type: 'inv', ids: [id] })
    network.runUntil(20_100)
    expect(network.sentOf('getdata').map(({ to, time }) => [to, time])).toEqual([
      [1, 10],
      [2, 20_010],
    ])
    network.inject(2, 0, block)
    network.runUntil(20_300)
    expect(network.tip(0).id).toBe(id)
    expect(network.runUntil(100_000).reported('timeout').length).toBe(1)
  })

  test('a block reaches every node despite 20% packet loss, once later blocks are announced', () => {
    for (const relay of relays) {
      const network = new BlockNetwork({ options: { relay }, latency: uniformLatency(5, 50) })
      network.simulation.addRule(loss(0.2))
      for (let i = 0; i < 10; i++) {
        network.mine(i)
        network.runUntil((i + 1) * 600_000)
      }
      expect(network.tips.length).toBe(1)
      expect(network.tip(0).header.height).toBe(10)
    }
  })

  test('a block is held as an orphan while its missing parent is fetched from the same peer', () => {
    const network = withSilentPeer()
    const parent = blockOn(genesis)
    const child = blockOn(parent.header)
    network.inject(1, 0, { type: 'inv', ids: [blockId(child.header)] })
    network.runUntil(100)
    network.inject(1, 0, child)
    network.runUntil(200)
    expect(network.sentOf('getdata').map(({ message }) => message.id)).toEqual([
      blockId(child.header),
      blockId(parent.header),
    ])
    expect(network.tip(0).id).toBe(blockId(genesis))
    network.inject(1, 0, parent)
    network.runUntil(300)
    expect(network.tip(0).id).toBe(blockId(child.header))
    expect(network.reported('connected').map(({ detail }) => detail['height'])).toEqual([1, 2])
  })
})

describe('orphan blocks', () => {
  const first = blockOn(genesis).header

  test('orphan blocks are linked recursively when their missing ancestor arrives', async () => {
    const chain = [first]
    for (let i = 1; i < 6; i++) chain.push(blockOn(chain.at(-1)!).header)
    await fc.assert(
      fc.property(fc.shuffledSubarray(chain, { minLength: 6, maxLength: 6 }), (headers) => {
        const tree = new BlockTree()
        const linked = headers.flatMap((header) => tree.add(header).linked)
        expect(linked.map(({ header }) => header.height)).toEqual([1, 2, 3, 4, 5, 6])
        expect(tree.get(blockId(chain[5]!))?.parent?.id).toBe(blockId(chain[4]!))
      }),
      cases(100),
    )
  })

  test('a node keeps at most 750 orphan blocks and evicts the oldest first', () => {
    const tree = new BlockTree()
    const orphans = Array.from({ length: 760 }, (_, nonce) => blockOn(first, { nonce }).header)
    for (const orphan of orphans) expect(tree.add(orphan).addition).toBe('orphan')
    expect(orphans.filter((orphan) => tree.has(blockId(orphan)))).toEqual(orphans.slice(10))
    expect(tree.add(first).linked.length).toBe(1 + 750)
  })

  test('an orphan block is not requested again when another peer announces it', () => {
    const network = new BlockNetwork({ topology: star(3), otherNodes: [1, 2] })
    const orphan = blockOn(first)
    const id = blockId(orphan.header)
    network.inject(1, 0, { type: 'inv', ids: [id] })
    network.runUntil(100)
    network.inject(1, 0, orphan)
    network.runUntil(200)
    network.inject(2, 0, { type: 'inv', ids: [id] })
    network.runUntil(300)
    expect(network.sentOf('getdata').filter(({ message }) => message.id === id).length).toBe(1)
  })
})

describe('a fork', () => {
  test('each node keeps the block that it saw first, until the next block makes one of the two stale', () => {
    const network = new BlockNetwork({ topology: line(6) })
    const left = network.mine(0)
    const right = network.mine(5)
    network.runUntil(60_000)
    expect([0, 1, 2, 3, 4, 5].map((node) => network.tip(node).id)).toEqual([left, left, left, right, right, right])
    // The two blocks meet in the middle, and neither middle node relays the block that it received second.
    const stale = network.reported('stale').map(({ node, detail }) => [node, detail['id']])
    expect(Object.fromEntries(stale)).toEqual({ 2: right, 3: left })

    const next = network.mine(4)
    network.runUntil(120_000)
    expect(network.tips).toEqual([next])
    const reorganized = network.reported('reorganized')
    expect(reorganized.map(({ node, detail }) => [node, detail['depth']])).toEqual([
      [2, 1],
      [1, 1],
      [0, 1],
    ])
    for (const node of [0, 1, 2]) {
      expect(network.reported('stale', node).at(-1)!.detail['id']).toBe(left)
      expect(network.connected(node, right)).toBeGreaterThan(60_000)
    }
  })

  test('a node switches to a longer branch only after it has validated the whole branch', () => {
    const options = { validationPerMegabyte: 100, blockSize: 1_000_000 }
    const network = new BlockNetwork({ topology: line(6), options })
    network.mine(0)
    network.mine(5)
    network.runUntil(60_000)
    const next = network.mine(4)
    network.runUntil(120_000)
    // Node 3 was already on the winning branch. Node 2 had stored its first block as stale without validating it.
    expect(network.connected(3, next)).toBe(60_000 + 30 + 100)
    expect(network.connected(2, next)).toBe(60_000 + 30 + 100 + 30 + 200)
  })

  test('a fork caused by a partition resolves to the longer chain after the partition heals', () => {
    const sides = [0, 1, 2, 3, 4, 5, 6, 7]
    for (const relay of relays) {
      const network = new BlockNetwork({ topology: complete(16), options: { relay } })
      const undo = network.simulation.addRule(partition(sides))
      for (let i = 1; i <= 6; i++) {
        network.mine(i)
        if (i <= 4) network.mine(8 + i)
        network.runUntil(i * 60_000)
      }
      expect(network.tips.length).toBe(2)
      undo()
      const last = network.mine(0)
      network.runUntil(600_000)
      expect(network.tips).toEqual([last])
      expect(network.tip(15).header.height).toBe(7)
      expect(network.reported('stale', 15).length).toBe(4)
      expect(network.reported('reorganized', 15).map(({ detail }) => detail['depth'])).toEqual([4])
    }
  })

  test("a miner's own block becomes stale if the miner was already validating a competing block", () => {
    const network = new BlockNetwork({ topology: star(2), options: { validationPerMegabyte: 1000 } })
    const first = network.mine(0)
    // By now, node 1 has received the block and is validating it.
    network.runUntil(500)
    const late = network.mine(1)
    network.runUntil(10_000)
    expect(network.tips).toEqual([first])
    expect(network.reported('stale', 1).map(({ detail }) => detail['id'])).toEqual([late])
    expect(network.reported('reorganized')).toEqual([])
  })
})

describe('a crashed node', () => {
  test('a crashed node restores its chain on restart and catches up when the next block is announced', () => {
    for (const relay of relays) {
      const network = new BlockNetwork({ options: { relay } })
      network.mine(0)
      network.runUntil(60_000)
      const before = network.tip(7).id
      network.simulation.crash(7)
      for (let i = 2; i <= 5; i++) {
        network.mine(i)
        network.runUntil(i * 60_000)
      }
      network.simulation.restart(7)
      expect(network.tip(7).id).toBe(before)
      const last = network.mine(0)
      network.runUntil(600_000)
      expect(network.tips).toEqual([last])
    }
  })

  test('a node catches up from another peer if the peer that it is downloading from crashes', () => {
    const network = new BlockNetwork({ topology: complete(3) })
    network.simulation.crash(2)
    for (let i = 1; i <= 3; i++) {
      network.mine(0)
      network.runUntil(i * 60_000)
    }
    network.simulation.restart(2)
    network.mine(0)
    // Wait until node 2 has received the new block and requested its parent.
    while (network.sentOf('getdata').filter(({ from }) => from === 2).length < 2) {
      network.runUntil(network.simulation.now + 5)
    }
    network.simulation.crash(0)
    network.runUntil(60 * 60_000)
    expect(network.tip(2).header.height).toBe(0)
    for (let i = 0; i < 4; i++) {
      network.mine(1)
      network.runUntil(network.simulation.now + 60_000)
    }
    expect(network.tips).toEqual([network.tip(1).id])
  })

  test('resumes an interrupted block validation on restart', () => {
    const network = new BlockNetwork({ topology: star(2), options: { validationPerMegabyte: 1000 } })
    const id = network.mine(0)
    network.runUntil(500)
    network.simulation.crash(1)
    network.simulation.restart(1)
    expect(network.tip(1).id).toBe(blockId(genesis))
    network.runUntil(5000)
    expect(network.tip(1).id).toBe(id)
  })
})

test("random mining produces blocks at the configured mean interval, and each miner's share follows its hash power", () => {
  const shares = [0.5, 0.3, 0.2]
  const network = new BlockNetwork({
    topology: complete(3),
    options: (node) => ({ mining: { share: shares[node]!, interval: 600_000 }, blockSize: 1000 }),
  }).runUntil(2000 * 600_000)
  const miners = network.reported('mined').map(({ node }) => node)
  // The block count is Poisson distributed with a mean of 2000. Allow 4 standard deviations.
  expect(Math.abs(miners.length - 2000)).toBeLessThan(4 * Math.sqrt(2000))
  for (const [node, share] of shares.entries()) {
    const mined = miners.filter((miner) => miner === node).length
    expect(Math.abs(mined - share * miners.length)).toBeLessThan(4 * Math.sqrt(share * (1 - share) * miners.length))
  }
})

describe('out-of-range values', () => {
  test.each([
    [{ blockSize: -1 }, 'blockSize is -1'],
    [{ transactions: 0 }, 'transactions is 0'],
    [{ incompleteChance: 2 }, 'incompleteChance is 2'],
    [{ mining: { share: 0, interval: 600_000 } }, 'mining.share is 0'],
  ] as [BlockPropagationOptions, string][])(
    'the invalid option %o is rejected with an error that names the option',
    (options, expectedError) => {
      expect(() => new BlockNetwork({ options })).toThrow(expectedError)
    },
  )

  test('a mine command with an oversized block is rejected', () => {
    expect(() => new BlockNetwork().mine(0, 1e12)).toThrow('size is 1000000000000')
  })
})
