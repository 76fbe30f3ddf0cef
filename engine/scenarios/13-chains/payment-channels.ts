import type { Address } from '../../core/address.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { randomRegular } from '../../core/topologies.ts'
import { idToHex } from '../../protocols/contact.ts'
import { ChannelNode, findRoute } from '../../protocols/payment-channels/index.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 6, max: 2000, default: 60, label: 'size', unit: 'nodes' },
  degree: { type: 'integer', min: 2, max: 50, default: 3, label: 'channels per node', unit: 'channels' },
  amount: { type: 'number', min: 0.000_001, max: 1, default: 0.5, label: 'amount' },
  hops: {
    type: 'integer',
    min: 1,
    max: 8,
    default: 4,
    label: 'hops',
    description: 'How many channels beyond the payer’s own the recipient is.',
    unit: 'channels',
  },
  attempts: { type: 'integer', min: 1, max: 100, default: 10, label: 'max routes to try', unit: 'routes' },
  interval: { type: 'number', min: 1, max: 600_000, default: 250, label: 'payment interval', unit: 'ms' },
  expiry: { type: 'number', min: 1, max: 600_000, default: 500, label: 'HTLC timeout per hop', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 10_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

const node = nodeParameter('node')

export const paymentChannels = defineScenario({
  id: 'payment-channels',
  title: 'Payment channels',
  summary:
    'Payments are routed through channels whose balances are private. How many find a route with enough liquidity?',
  parameters,
  actions: {
    pay: { label: 'send a payment', parameters: { node } },
    freeze: { label: 'stop responding', parameters: { node } },
    thaw: { label: 'resume responding', parameters: { node } },
  },
  states: [
    { id: 'idle', label: 'idle', tone: 'idle' },
    { id: 'pays', label: 'sending a payment', tone: 'special' },
    { id: 'offers', label: 'forwarding an HTLC', tone: 'second' },
    { id: 'paid', label: 'latest payee', tone: 'good' },
    { id: 'frozen', label: 'unresponsive', tone: 'bad' },
  ],
  measures: [
    { name: 'first', unit: 'share', of: 'payments', label: 'paid on the first attempt' },
    {
      name: 'expected',
      unit: 'share',
      of: 'payments',
      label: 'expected success without concurrency',
      expects: 'first',
      assumes: { interval: 5000, duration: 200_000 },
    },
    { name: 'paid', unit: 'share', of: 'payments', label: 'paid after retries' },
    { name: 'routes', unit: 'routes', label: 'routes tried per payment' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['paid', 'routes', 'messages'],
    controls: ['amount', 'hops', 'attempts'],
    click: 'freeze',
    doubleClick: 'thaw',
    messages: [
      { type: 'update-add-htlc', label: 'add: offer an HTLC', tone: 'special' },
      { type: 'update-fulfill-htlc', label: 'fulfill: reveal the preimage', tone: 'good' },
      { type: 'update-fail-htlc', label: 'fail: can’t forward', tone: 'bad' },
    ],
    marks: [
      { report: 'expired', label: 'HTLC expired', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: paymentChannelsWorld,
})

/** An attempt to pay along one route. */
export type RouteAttempt = {
  readonly time: Millis
  /** The nodes on the route, starting with the payer. */
  readonly route: readonly number[]
  /** Each hop's private outbound liquidity, as a fraction of its channel's capacity. */
  readonly balances: readonly number[]
  /** When the payer learned the result, or null if the attempt is still pending. */
  end: Millis | null
  /** The zero-based index of the channel that failed, or null if none did. */
  stoppedAt: number | null
}

export type ChannelPayment = {
  readonly time: Millis
  readonly from: number
  readonly to: number
  readonly attempts: RouteAttempt[]
  isPaid: boolean | null
}

/** Every payment, with the routes that it tried and the balances along them. */
export type ChannelsHistory = {
  /** The payment amount, as a fraction of a channel's capacity. */
  readonly amount: number
  readonly payments: readonly Readonly<ChannelPayment>[]
}

/** The payload of a node's report about a payment. */
type PaymentReport = { readonly hash: Uint8Array }

/** The total capacity of each channel, in satoshis. */
const capacity = 1_000_000

/** Limits the random search for a payee, since few nodes may be at the required distance. */
const maxDraws = 200

function paymentChannelsWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, degree, hops, attempts, interval, expiry, latency } = values
  const amount = Math.max(1, Math.round(values.amount * capacity))
  const random = deriveStream(seed, 'payments')
  const topology = randomRegular(size, degree, deriveStream(seed, 'channels'))
  const graph = (node: Address): readonly Address[] => topology.neighborList(node) as Address[]
  /** Each node's outbound liquidity, by neighbor. */
  const balances = Array.from({ length: size }, () => new Map<Address, number>())
  for (let a = 0; a < size; a++) {
    for (const b of topology.neighbors(a)) {
      if (b < a) continue
      const balance = random.integer(capacity + 1)
      balances[a]!.set(b as Address, balance)
      balances[b]!.set(a as Address, capacity - balance)
    }
  }
  const simulation = simulate({
    topology,
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol: (host, node) =>
      new ChannelNode(host, { graph, balances: balances[node]!, attempts, expiryDelta: expiry }),
  })

  const payments: ChannelPayment[] = []
  /** Pending payments, keyed by payment hash. */
  const pending = new Map<string, ChannelPayment>()
  const pendingPayment = ({ hash }: PaymentReport): ChannelPayment => pending.get(idToHex(hash))!
  const frozen = new Set<number>()
  const count = { ended: 0, first: 0, paid: 0, routes: 0 }
  // Balances are uniform and independent, so each hop succeeds with probability 1 - amount.
  const expected = Array.from({ length: hops }, () => 1 - values.amount).reduce((product, odds) => product * odds, 1)

  /** Pays a random node that's `hops` channels beyond the payer's own. Does nothing if it can't find one. */
  function pay(from: number): void {
    const isOpen = (a: number, b: number): boolean => a !== from || balances[a]!.get(b as Address)! >= amount
    for (let draw = 0; draw < maxDraws; draw++) {
      const to = random.integer(size)
      const route = findRoute(graph, { from: from as Address, to: to as Address, isOpen }, random)
      if (route?.length !== hops + 1) continue
      payments.push({ time: simulation.now, from, to, attempts: [], isPaid: null })
      simulation.command(to, { type: 'invoice', amount })
      return
    }
  }
  function payPeriodically(): void {
    pay(random.integer(size))
    simulation.schedule(simulation.now + interval, 'pay', payPeriodically)
  }
  simulation.schedule(0, 'pay', payPeriodically)

  function finishPayment(detail: PaymentReport, time: Millis, isPaid: boolean): void {
    const payment = pendingPayment(detail)
    pending.delete(idToHex(detail.hash))
    payment.isPaid = isPaid
    count.ended++
    count.routes += payment.attempts.length
    if (!isPaid) return
    payment.attempts.at(-1)!.end = time
    count.paid++
    if (payment.attempts.length === 1) count.first++
  }
  function freeze(node: number, isFrozen: boolean): void {
    if (isFrozen) frozen.add(node)
    else frozen.delete(node)
    simulation.command(node, { type: 'freeze', isFrozen })
  }

  return worldOf(simulation, 'first attempt', {
    actions: {
      pay: ({ node }) => pay(node!),
      freeze: ({ node }) => freeze(node!, true),
      thaw: ({ node }) => freeze(node!, false),
    },
    on: {
      balance(node, { peer, balance }: { readonly peer: Address; readonly balance: number }) {
        balances[node]!.set(peer, balance)
      },
      invoice(node, { hash }: PaymentReport, time) {
        const payment = payments.at(-1)!
        pending.set(idToHex(hash), payment)
        const order = { type: 'pay', to: node, amount, hash }
        simulation.schedule(time, 'pay', () => simulation.command(payment.from, order))
      },
      attempt(node, detail: PaymentReport & { readonly route: readonly Address[] }, time) {
        const route = [node, ...detail.route]
        const shares = detail.route.map((next, i) => balances[route[i]!]!.get(next)! / capacity)
        pendingPayment(detail).attempts.push({ time, route, balances: shares, end: null, stoppedAt: null })
      },
      stopped(_node, detail: PaymentReport & { readonly channel: readonly Address[] }, time) {
        const last = pendingPayment(detail).attempts.at(-1)!
        last.end = time
        last.stoppedAt = last.route.indexOf(detail.channel[0]!)
      },
      paid: (_node, detail: PaymentReport, time) => finishPayment(detail, time, true),
      unpaid: (_node, detail: PaymentReport, time) => finishPayment(detail, time, false),
    },
    measures: {
      first: () => ratio(count.first, count.ended),
      expected: () => expected,
      paid: () => ratio(count.paid, count.ended),
      routes: () => ratio(count.routes, count.ended),
      messages: () => simulation.packets.sent,
    },
    formula: 'without concurrent payments',
    state(node) {
      if (frozen.has(node)) return 'frozen'
      const ongoing = [...pending.values()]
      if (ongoing.some(({ from }) => from === node)) return 'pays'
      if (ongoing.some((payment) => payment.attempts.at(-1)?.route.slice(1, -1).includes(node))) return 'offers'
      return payments.findLast(({ isPaid }) => isPaid === true)?.to === node ? 'paid' : 'idle'
    },
    // Nodes never crash in this scenario, so a node that's down just hasn't started yet.
    stateWhenDown: () => 'idle',
    showsRestarts: false,
    /** The node's private view: its share of each channel's capacity. */
    inspect: (node) => ({
      channels: [...balances[node]!].map(([peer, balance]) => ({ peer, share: balance / capacity })),
    }),
    history: (): ChannelsHistory => ({
      amount: values.amount,
      payments: payments.map((payment) => ({
        ...payment,
        attempts: payment.attempts.map((attempt) => ({ ...attempt })),
      })),
    }),
  })
}
