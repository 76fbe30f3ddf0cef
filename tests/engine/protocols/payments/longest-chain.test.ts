/** Tests transaction inclusion, validation, and crash recovery on a longest chain, without partitions. */
import {
  deriveStream,
  randomRegular,
  star,
  topologyFromEdges,
  uniformLatency,
  type Host,
  type Message,
} from '@peerlab/engine'
import { LongestChain, paymentBlockId, type Payment, type PaymentBlock } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { startNetwork } from '../../../support/network.ts'

function network(
  seed: number,
  { size = 12, share = 1 / 12, interval = 1000, topology = randomRegular(size, 4, deriveStream(seed, 't')) } = {},
) {
  const create = (host: Host) => new LongestChain(host, { share, interval })
  const { simulation, nodes, reports } = startNetwork(create, { seed, topology, latency: uniformLatency(1, 30) })
  const pay = (node: number, payment: Payment): void => void simulation.command(node, { type: 'pay', payment })
  return { simulation, nodes, reports, pay }
}

const payment: Payment = { id: 'p', coin: 'c', to: 'Ann' }

test('a transaction is eventually confirmed exactly once on every node', () => {
  for (let seed = 0; seed < 10; seed++) {
    const { simulation, nodes, reports, pay } = network(seed)
    pay(seed % 12, payment)
    simulation.runUntil(30_000)
    const confirmed = reports.filter(({ event }) => event === 'confirmed').length
    const returned = reports.filter(({ event }) => event === 'returned').length
    expect(confirmed - returned).toBe(nodes.length)
    expect(nodes.flatMap(({ waiting }) => waiting)).toEqual([])
  }
})

test('rejects a double spend whether the first transaction is in the mempool or already confirmed', () => {
  const { simulation, reports, pay } = network(1)
  pay(0, payment)
  pay(0, { ...payment, id: 'q' })
  simulation.runUntil(30_000)
  pay(0, { ...payment, id: 'r' })
  const refused = reports.filter(({ event }) => event === 'refused').map(({ detail }) => [detail['id'], detail['by']])
  expect(refused).toEqual([
    ['q', 'p'],
    ['r', 'p'],
  ])
})

test('a node restores its chain from storage after a restart', () => {
  const { simulation, nodes } = network(3)
  simulation.runUntil(20_000)
  const { height } = nodes[5]!.tip
  expect(height).toBeGreaterThan(0)
  simulation.crash(5)
  simulation.restart(5)
  expect(nodes[5]!.tip.height).toBe(height)
  simulation.runUntil(60_000)
  expect(nodes[5]!.tip.height).toBeGreaterThan(height)
})

describe('a block from an untrusted peer', () => {
  const blockOn = (parent: string, height: number, payments: readonly Payment[] = []): PaymentBlock => ({
    parent,
    height,
    miner: 1,
    nonce: 0,
    payments,
  })
  /** Node 1 announces the last block as its tip, and also returns that block for any unknown ID. */
  const offer = (blocks: readonly PaymentBlock[], id = paymentBlockId(blocks.at(-1)!)) => {
    const net = network(1, { size: 2, share: 0, topology: topologyFromEdges(2, []) })
    net.simulation.observe({
      onSend: (_time, from, _to, message) => {
        if (from !== 0 || message.type !== 'get-block') return
        const { requestId, id: wanted } = message as Message & { readonly requestId: number; readonly id: string }
        const block = blocks.find((each) => paymentBlockId(each) === wanted) ?? blocks.at(-1)!
        const reply = { type: 'block', block, replyTo: requestId } as unknown as Message
        net.simulation.schedule(net.simulation.now, 'reply', () => net.simulation.inject(1, 0, reply))
      },
    })
    net.simulation.inject(1, 0, { type: 'tip', id })
    net.simulation.runUntil(20_000)
    return net
  }

  test('a valid block is accepted along with its ancestors', () => {
    const first = blockOn('', 1, [payment])
    const second = blockOn(paymentBlockId(first), 2)
    expect(offer([first, second]).nodes[0]!.tip).toEqual({ id: paymentBlockId(second), height: 2 })
  })

  test.each([
    ['spends a coin twice', [blockOn('', 1, [payment, { ...payment, id: 'q' }])]],
    ['has the wrong height', [blockOn('', 2)]],
  ])('a block is rejected and reported if it %s', (_what, blocks) => {
    const { nodes, reports } = offer(blocks)
    expect(nodes[0]!.tip.height).toBe(0)
    expect(reports.map(({ event }) => event)).toEqual(['invalid'])
  })

  test('a block is rejected if it spends a coin that its parent block already spent, but the parent block is kept', () => {
    const first = blockOn('', 1, [payment])
    const second = blockOn(paymentBlockId(first), 2, [{ ...payment, id: 'q' }])
    expect(offer([first, second]).nodes[0]!.tip.height).toBe(1)
  })

  test("a block is rejected and reported if its hash doesn't match the requested ID", () => {
    const { nodes, reports } = offer([blockOn('', 1)], 'f'.repeat(32))
    expect(nodes[0]!.tip.height).toBe(0)
    expect(reports.map(({ event }) => event)).toEqual(['invalid'])
  })
})

test.each([
  { type: 'noise' },
  { type: 'tip' },
  { type: 'tip', id: 7 },
  { type: 'get-block', id: 'x' },
  { type: 'payment', payment: null },
  { type: 'payment', payment: { id: 'p', coin: 'c', to: 7 } },
  { type: 'payment', payment: { id: 'é', coin: 'c', to: 'x' } },
])('drops and reports the malformed message %j', (message) => {
  const { simulation, nodes, reports } = network(1, { size: 2, share: 0, topology: star(2) })
  simulation.inject(1, 0, message as unknown as Message)
  simulation.runUntil(100)
  expect(reports.map(({ event }) => event)).toEqual(['malformed'])
  expect(nodes[0]!.waiting).toEqual([])
})
