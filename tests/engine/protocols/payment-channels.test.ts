/** Payments over channels: all hops pay or none, whoever falls silent, and nobody's money is lost on the way. */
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
import { act, finished, measured } from '../../support/scenario-runs.ts'

const runWith = (
  parameters: NonNullable<RunSpec['parameters']>,
  actions: NonNullable<RunSpec['actions']> = [],
  seed = 1,
) => finished('payment-channels', seed, parameters, actions)

interface Payment {
  readonly from: number
  readonly to: number
  readonly isPaid: boolean | null
  readonly attempts: readonly { readonly route: readonly number[]; readonly stoppedAt: number | null }[]
}

const payments = (run: Run) => (run.world.history!() as unknown as { readonly payments: readonly Payment[] }).payments

/** In channels; rounded, as they are shares. */
function wealth(run: Run, node: number): number {
  const { channels } = run.world.inspect(node) as unknown as {
    readonly channels: readonly { readonly share: number }[]
  }
  return Number(channels.reduce((sum, { share }) => sum + share, 0).toFixed(6))
}

/** Payments of a fifth of a channel, one after the other. */
const quiet = { amount: 0.2, hops: 2, interval: 1000, duration: 20_000 }

test.each([
  ['everybody answers', []],
  ['some fall silent, for a while or for ever', [3, 7, 11, 15, 19].map((node) => act(900, 'freeze', { node }))],
])('only payer and payee of a payment have more or less money afterwards: %s', (_, actions) => {
  const start = new Run({ scenario: 'payment-channels', seed: 1, parameters: quiet })
  const before = new Map(Array.from({ length: 60 }, (_, node) => [node, wealth(start, node)]))
  const run = runWith(quiet, actions)
  // The last payments may be under way.
  const open = payments(run).filter(({ isPaid }) => isPaid === null)
  expect(open.length).toBeLessThan(4)
  for (const { from, to, isPaid } of payments(run)) {
    if (isPaid !== true) continue
    before.set(from, before.get(from)! - 0.2)
    before.set(to, before.get(to)! + 0.2)
  }
  const touched = new Set(open.flatMap(({ attempts }) => attempts.flatMap(({ route }) => route)))
  for (const [node, expected] of before) if (!touched.has(node)) expect(wealth(run, node)).toBeCloseTo(expected, 4)
  expect(measured(run, 'paid')).toBeGreaterThan(0.5)
})

test('a payer goes round a channel that could not pass its payment on', () => {
  const [retried] = payments(runWith({ amount: 0.3, hops: 2 })).filter(({ attempts }) => attempts.length > 1)
  const [first, second] = retried!.attempts
  const closed = first!.route.slice(first!.stoppedAt!, first!.stoppedAt! + 2).join()
  expect(second!.route.join()).not.toContain(closed)
})

test('a payee shows the secret only for the whole amount, and only to a neighbor', () => {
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

test('a payer can spend all that it has in a channel, as often as it may try, and no more', () => {
  const graph = (node: Address): readonly Address[] => (node === 0 ? [1, 2] : [0]) as Address[]
  const balances = new Map([1, 2].map((peer) => [peer as Address, 100]))
  const paid = (amount: number, attempts: number): readonly string[] => {
    const log: string[] = []
    const simulation = new Simulation({
      seed: 1,
      topology: star(3),
      // Nobody has written an invoice, so nobody shows a secret.
      protocol: (host: Host) => new ChannelNode(host, { graph, balances, attempts, expiryDelta: 100 }),
    })
    simulation.observe({ onReport: (_time, node, event) => void (node === 0 && log.push(event)) })
    simulation.command(0, { type: 'pay', to: 1, amount, hash: new Uint8Array(32) } as unknown as Message)
    simulation.run()
    return log.filter((event) => event !== 'balance')
  }
  expect(paid(101, 1)).toEqual(['unpaid'])
  expect(paid(100, 0)).toEqual(['unpaid'])
  expect(paid(100, 1)).toEqual(['attempt', 'expired', 'stopped', 'unpaid'])
})

test('a shortest route avoids what is closed, and there may be none', () => {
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
