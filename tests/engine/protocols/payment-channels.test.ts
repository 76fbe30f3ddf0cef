/** Tests that multi-hop payments are atomic and conserve funds, even when nodes stop responding. */
import {
  deriveStream,
  Run,
  Simulation,
  star,
  type Address,
  type Data,
  type Host,
  type Message,
  type RunSpec,
} from '@peerlab/engine'
import { ChannelNode, findRoute } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import type { ChannelsHistory } from '../../../engine/scenarios/13-chains/payment-channels.ts'
import { act, finished, measured } from '../../support/scenario-runs.ts'
import { recordEvents } from '../../support/reports.ts'

const runWith = (
  parameters: NonNullable<RunSpec['parameters']>,
  actions: NonNullable<RunSpec['actions']> = [],
  seed = 1,
) => finished('payment-channels', seed, parameters, actions)

const payments = (run: Run) => (run.world.history!() as ChannelsHistory).payments

/** A node's total balance in units of channel capacity, rounded to hide floating-point error. */
function totalBalance(run: Run, node: number): number {
  const { channels } = run.world.inspect(node) as unknown as {
    readonly channels: readonly { readonly share: number }[]
  }
  return Number(channels.reduce((sum, { share }) => sum + share, 0).toFixed(6))
}

/** Non-overlapping payments, each for a fifth of a channel's capacity. */
const sequentialPayments = { amount: 0.2, hops: 2, interval: 1000, duration: 20_000 }

test.each([
  ['all nodes respond', []],
  ['some nodes stop responding', [3, 7, 11, 15, 19].map((node) => act(900, 'freeze', { node }))],
])("a payment changes no node's total balance except the payer's and the payee's when %s", (_, actions) => {
  const start = new Run({ scenario: 'payment-channels', seed: 1, parameters: sequentialPayments })
  const before = new Map(Array.from({ length: 60 }, (_, node) => [node, totalBalance(start, node)]))
  const run = runWith(sequentialPayments, actions)
  // The last few payments may still be in flight.
  const open = payments(run).filter(({ isPaid }) => isPaid === null)
  expect(open.length).toBeLessThan(4)
  for (const { from, to, isPaid } of payments(run)) {
    if (isPaid !== true) continue
    before.set(from, before.get(from)! - 0.2)
    before.set(to, before.get(to)! + 0.2)
  }
  const touched = new Set(open.flatMap(({ attempts }) => attempts.flatMap(({ route }) => route)))
  for (const [node, expected] of before)
    if (!touched.has(node)) expect(totalBalance(run, node)).toBeCloseTo(expected, 4)
  expect(measured(run, 'paid')).toBeGreaterThan(0.5)
})

test('the payer retries on a route that avoids the channel that failed', () => {
  const [retried] = payments(runWith({ amount: 0.3, hops: 2 })).filter(({ attempts }) => attempts.length > 1)
  const [first, second] = retried!.attempts
  const closed = first!.route.slice(first!.stoppedAt!, first!.stoppedAt! + 2).join()
  expect(second!.route.join()).not.toContain(closed)
})

test('the payee reveals the preimage only once, and only when a channel partner offers the full amount', () => {
  const balances = new Map([[1 as Address, 0]])
  const simulation = new Simulation({
    seed: 1,
    topology: star(3),
    protocol: (host: Host) => new ChannelNode(host, { graph: () => [], balances, attempts: 1, expiryDelta: 100 }),
  })
  let hash: Data = null
  const answers: string[] = []
  simulation.observe({
    onReport: (_time, _node, event, detail) => void (event === 'invoice' && (hash = (detail as { hash: Data }).hash)),
    onSend: (_time, from, to, { type }) => void (from === 0 && answers.push(`${type} ${to}`)),
  })
  simulation.command(0, { type: 'invoice', amount: 100 } as Message)
  for (const [from, amount] of [
    [2, 100],
    [1, 99],
    [1, 100],
    [1, 100],
  ] as const)
    // prettier-ignore
    simulation.inject(from, 0, { type: 'update-add-htlc', amount, hash, route: [] } as unknown as Message)
  simulation.run()
  expect(answers).toEqual(['update-fail-htlc 1', 'update-fulfill-htlc 1', 'update-fail-htlc 1'])
})

test('the payer can send its entire channel balance but no more, and stops at the attempt limit', () => {
  const graph = (node: Address): readonly Address[] => (node === 0 ? [1, 2] : [0]) as Address[]
  const balances = new Map([1, 2].map((peer) => [peer as Address, 100]))
  const paid = (amount: number, attempts: number): readonly string[] => {
    const simulation = new Simulation({
      seed: 1,
      topology: star(3),
      // There's no invoice, so the preimage is never revealed.
      protocol: (host: Host) => new ChannelNode(host, { graph, balances, attempts, expiryDelta: 100 }),
    })
    const log = recordEvents(simulation, 0)
    simulation.command(0, { type: 'pay', to: 1, amount, hash: new Uint8Array(32) } as unknown as Message)
    simulation.run()
    return log.filter((event) => event !== 'balance')
  }
  expect(paid(101, 1)).toEqual(['unpaid'])
  expect(paid(100, 0)).toEqual(['unpaid'])
  expect(paid(100, 1)).toEqual(['attempt', 'expired', 'stopped', 'unpaid'])
})

test('findRoute() returns the shortest route that avoids closed channels, or undefined if there is no such route', () => {
  const square = (node: Address): readonly Address[] => [(node + 1) % 4, (node + 3) % 4] as Address[]
  const find = (closed: string) =>
    findRoute(
      square,
      { from: 0 as Address, to: 1 as Address, isOpen: (a, b) => !closed.includes(`${a}${b}`) },
      deriveStream(1, 'x'),
    )
  expect(find('')).toEqual([1])
  expect(find('01')).toEqual([3, 2, 1])
  expect(find('01 32')).toBeUndefined()
})
