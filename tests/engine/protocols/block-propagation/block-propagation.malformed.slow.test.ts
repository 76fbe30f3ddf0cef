import { star, type Message } from '@peerlab/engine'
import { blockId, genesis, type BlockHeader, type BlockMessage } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { BlockNetwork, withSilentPeer } from '../../../support/block-network.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { node } from '../../../support/nodes.ts'

const header: BlockHeader = { parent: blockId(genesis), height: 1, miner: 1, nonce: 1, size: 100, transactions: 5 }
const id = blockId(header)
const full: BlockMessage = { type: 'block', header, payload: new Uint8Array(100) }

/** Delivers a message from node 1 to node 0, by default after node 1 has announced the block. */
function deliver(message: Message, announced = true): BlockNetwork {
  const network = withSilentPeer()
  if (announced) network.inject(1, 0, { type: 'inv', ids: [id] })
  network.runUntil(100)
  network.inject(1, 0, message as BlockMessage)
  return network.runUntil(1000)
}

// index.message-guards.test.ts checks the fields that are valid or invalid on their own.
test.each([
  ['an unknown type', { type: 'dance' }],
  ['a block without a payload', { type: 'block', header }],
  ['a block whose payload is shorter than its declared size', { type: 'block', header, payload: new Uint8Array(99) }],
  [
    'a cmpctblock with too few short IDs',
    { type: 'cmpctblock', header, shortIds: new Uint8Array(23), prefilled: new Uint8Array(20) },
  ],
])('%s is dropped and reported', (_what, message: Message) => {
  const network = deliver(message)
  expect(network.reported('malformed').map(({ detail }) => detail['type'])).toEqual([message.type])
  expect(network.tip(0).id).toBe(blockId(genesis))
})

describe('a block', () => {
  test("a node drops a block that it didn't request", () => {
    const network = deliver(full, false)
    expect(network.tip(0).id).toBe(blockId(genesis))
    expect(network.reported('unrequested').map(({ detail }) => detail)).toEqual([{ id, peer: 1 }])
  })

  test("a block is dropped if its header doesn't hash to the requested ID", () => {
    const other = { ...header, miner: 2 }
    const network = deliver({ ...full, header: other } as Message)
    expect(network.tip(0).id).toBe(blockId(genesis))
    expect(network.reported('unrequested').map(({ detail }) => detail['id'])).toEqual([blockId(other)])
  })

  test("a block is reported as invalid if its height doesn't follow its parent's height", () => {
    const high = { ...header, height: 1000 }
    const network = withSilentPeer()
    network.inject(1, 0, { type: 'inv', ids: [blockId(high)] })
    network.runUntil(100)
    network.inject(1, 0, { ...full, header: high } as BlockMessage)
    network.runUntil(1000)
    expect(network.tip(0).id).toBe(blockId(genesis))
    expect(network.reported('invalid').map(({ detail }) => detail)).toEqual([{ id: blockId(high), peer: 1 }])
  })

  test("a node drops an orphan block when its parent arrives and their heights aren't consecutive", () => {
    const child = { ...header, parent: id, height: 7 }
    const network = withSilentPeer()
    for (const each of [child, header]) {
      network.inject(1, 0, { type: 'inv', ids: [blockId(each)] })
      network.runUntil(network.simulation.now + 100)
      network.inject(1, 0, { ...full, header: each } as BlockMessage)
    }
    network.runUntil(10_000)
    expect(network.tip(0).id).toBe(id)
  })

  test('a block is reported as a duplicate the second time it arrives', () => {
    const network = deliver(full)
    network.inject(1, 0, full)
    network.runUntil(2000)
    expect(network.reported('duplicate').map(({ detail }) => detail['id'])).toEqual([id])
  })
})

describe('block transactions', () => {
  test("a list of transactions doesn't complete a block if it is unsolicited or has the wrong length", () => {
    const options = { relay: 'compact', incompleteChance: 1, missingShare: 1 } as const
    const network = new BlockNetwork({ topology: star(3), options, otherNodes: [1, 2] })
    network.inject(1, 0, { type: 'inv', ids: [id] })
    network.runUntil(100)
    network.inject(1, 0, { type: 'cmpctblock', header, shortIds: new Uint8Array(24), prefilled: new Uint8Array(20) })
    network.runUntil(200)
    expect(network.sentOf('getblocktxn').map(({ message }) => message.indexes)).toEqual([[1, 2, 3, 4]])
    network.inject(2, 0, { type: 'blocktxn', id, payload: new Uint8Array(80) })
    network.inject(1, 0, { type: 'blocktxn', id, payload: new Uint8Array(60) })
    network.inject(1, 0, { type: 'blocktxn', id: 'f'.repeat(32), payload: new Uint8Array(80) })
    network.runUntil(300)
    expect(network.reported('unrequested').length).toBe(3)
    expect(network.tip(0).id).toBe(blockId(genesis))
    network.inject(1, 0, { type: 'blocktxn', id, payload: new Uint8Array(80) })
    expect(network.runUntil(400).tip(0).id).toBe(id)
  })

  test('a node sends no transactions for an out-of-range index or an unknown block', () => {
    const network = withSilentPeer()
    const mined = network.mine(0)
    for (const indexes of [[1999], [2000]]) network.inject(1, 0, { type: 'getblocktxn', id: mined, indexes })
    network.inject(1, 0, { type: 'getblocktxn', id: 'f'.repeat(32), indexes: [1] })
    network.runUntil(100)
    expect(network.sentOf('blocktxn').length).toBe(1)
  })
})

describe('arbitrary messages from a peer', () => {
  const anything = fc.constantFrom<unknown>(
    undefined,
    null,
    NaN,
    -1,
    1,
    2 ** 53,
    '',
    id,
    [id],
    [],
    {},
    true,
    new Uint8Array(24),
  )
  const headers = fc.record({
    parent: fc.constantFrom(blockId(genesis), id, 'f'.repeat(32), ''),
    height: fc.integer({ min: 0, max: 4 }),
    miner: fc.nat(2),
    nonce: fc.nat(2),
    size: fc.constantFrom(0, 24, 100),
    transactions: fc.integer({ min: 0, max: 5 }),
  })
  const type = fc.constantFrom('inv', 'getdata', 'block', 'sendcmpct', 'cmpctblock', 'getblocktxn', 'blocktxn', '')
  const wellFormed = fc.oneof(
    headers.map((each) => ({ type: 'inv', ids: [blockId(each)] })),
    headers.map((each) => ({ type: 'block', header: each, payload: new Uint8Array(each.size) })),
    headers.map((each) => ({ type: 'blocktxn', id: blockId(each), payload: new Uint8Array(each.size) })),
    headers.map((each) => {
      const shortIds = new Uint8Array(6 * Math.max(0, each.transactions - 1))
      return { type: 'cmpctblock', header: each, shortIds, prefilled: new Uint8Array(3) }
    }),
    fc.boolean().map((highBandwidth) => ({ type: 'sendcmpct', highBandwidth })),
    headers.map((each) => ({ type: 'getblocktxn', id: blockId(each), indexes: [1, 2] })),
  )
  const fields = ['ids', 'id', 'compact', 'header', 'payload', 'highBandwidth', 'shortIds', 'prefilled', 'indexes']
  const malformed = fc.record(
    { type, ...Object.fromEntries(fields.map((field) => [field, fc.oneof(anything, headers)])) },
    { requiredKeys: ['type'] },
  )

  test('arbitrary messages never crash a node or stop the network from converging on the longer honest chain', async () => {
    const messages = fc.array(fc.oneof(wellFormed, malformed), { minLength: 1, maxLength: 40 })
    const relay = fc.constantFrom('block', 'compact', 'compact-high-bandwidth')
    await fc.assert(
      fc.property(messages, relay, (list, relayMode) => {
        let sentCount = 0
        const fuzzer = node(() => ({
          onStart: (host) => host.setTimer('speak', 100),
          onTimer: (host) => {
            host.send(host.neighbors[0]!, list[sentCount++] as unknown as Message)
            if (sentCount < list.length) host.setTimer('speak', 100)
          },
        }))
        const options = { relay: relayMode as 'block', incompleteChance: 0.5 }
        const network = new BlockNetwork({ topology: star(6), options, otherNodes: [1], others: fuzzer })
        network.runUntil(10_000)
        expect(sentCount).toBe(list.length)
        let last = ''
        for (let i = 0; i < 6; i++) last = network.mine(2)
        network.runUntil(400_000)
        expect(network.tips).toEqual([last])
      }),
      cases(60),
    )
  })
})
