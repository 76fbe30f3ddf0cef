import { constantLatency } from '../../core/latency.ts'
import type { Millis } from '../../core/time.ts'
import { complete } from '../../core/topologies.ts'
import { doubleSpendOdds } from '../../measures/mining-odds.ts'
import { DoubleSpender } from '../../protocols/payments/double-spender.ts'
import { LongestChain } from '../../protocols/payments/longest-chain.ts'
import { Shop } from '../../protocols/payments/shop.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { MinedBlocks, type RaceHistory } from '../shared/mined-blocks.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 3, max: 100, default: 12, label: 'merchant, attacker, and miners', unit: 'nodes' },
  share: { type: 'number', min: 0, max: 0.49, default: 0.3, label: 'attacker’s share' },
  confirmations: {
    type: 'integer',
    min: 0,
    max: 20,
    default: 2,
    label: 'confirmations',
    description: 'How deep the payment has to be in the chain before the merchant delivers.',
    unit: 'blocks',
  },
  headStart: { type: 'integer', min: 0, max: 1, default: 1, label: 'pre-mined blocks', unit: 'blocks' },
  patience: { type: 'integer', min: 1, max: 100, default: 5, label: 'deficit to give up at', unit: 'blocks' },
  interval: { type: 'number', min: 1000, max: 3_600_000, default: 10_000, label: 'block interval', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 1000, default: 20, label: 'latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 1e11, default: 400_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const doubleSpend = defineScenario({
  id: 'double-spend',
  title: 'Double spending',
  summary:
    'An attacker pays a merchant, then privately mines a chain without that payment. How many confirmations are enough?',
  parameters,
  states: [
    { id: 'waiting', label: 'no blocks yet', tone: 'idle' },
    { id: 'honest', label: 'mining on the public chain', tone: 'good' },
    { id: 'reversed', label: 'switched to the attacker’s branch', tone: 'second' },
    { id: 'shop', label: 'merchant', tone: 'special' },
    { id: 'attacker', label: 'attacker, mining privately', tone: 'bad' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'stolen', unit: 'share', of: 'purchases', label: 'payments reversed' },
    { name: 'expected', unit: 'share', of: 'purchases', label: 'expected', expects: 'stolen' },
    { name: 'attempts', unit: 'purchases', label: 'purchases' },
    { name: 'successes', unit: 'purchases', label: 'successful double spends' },
    { name: 'undone', unit: 'blocks', label: 'deepest reorg' },
    { name: 'blocks', unit: 'blocks', label: 'chain height' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['expected', 'attempts', 'undone'],
    controls: ['confirmations', 'share'],
    messages: [
      { type: 'order', label: 'order with payment', tone: 'bad' },
      { type: 'goods', label: 'goods', tone: 'special' },
      { type: 'payment', label: 'relayed transaction', tone: 'second' },
      { type: 'tip', label: 'tip announcement', tone: 'good' },
      { type: 'get-block', label: 'block request', tone: 'idle' },
      { type: 'block', label: 'block', tone: 'good' },
    ],
    marks: [{ report: 'reorganized', label: 'reorg', tone: 'bad' }],
  },
  create: doubleSpendWorld,
})

const shop = 0
const attacker = 1

/** A double-spend attempt. Each timestamp is null until the attempt reaches that stage. */
interface Purchase {
  readonly id: string
  readonly ordered: Millis
  delivered: Millis | null
  ended: Millis | null
  isStolen: boolean
}

/** The payload of a node's report about a purchase. */
type Order = Pick<Purchase, 'id'>

function doubleSpendWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { size, share, confirmations, headStart, patience, interval, latency } = values
  const expected = doubleSpendOdds({ share, confirmations, headStart, patience })
  const nodes: (LongestChain | Shop | undefined)[] = []
  let spender: DoubleSpender | undefined
  const simulation = simulate({
    topology: complete(size),
    latency: constantLatency(latency),
    protocol(host, node) {
      if (node === shop) {
        nodes[node] = new Shop(host, { confirmations, interval })
        return nodes[node]
      }
      if (node === attacker) {
        const address = simulation.addresses.addressOf(shop)
        spender = new DoubleSpender(host, { share, interval, headStart, patience, shop: address })
        return spender
      }
      nodes[node] = new LongestChain(host, { share: (1 - share) / (size - 2), interval })
      return nodes[node]
    },
  })
  const blocks = new MinedBlocks()
  simulation.observe(blocks)

  const purchases: Purchase[] = []
  const count = { attempts: 0, successes: 0, undone: 0 }
  function finishPurchase({ id }: Order, time: Millis, isStolen: boolean): void {
    const last = purchases.at(-1)
    if (last?.id !== id) return
    last.ended = time
    last.isStolen = isStolen
    count.attempts++
    if (isStolen) count.successes++
  }

  return worldOf(simulation, 'payments reversed', {
    on: {
      reorganized(_node, { depth }: { readonly depth: number }) {
        count.undone = Math.max(count.undone, depth)
      },
      ordered(_node, { id }: Order, time) {
        purchases.push({ id, ordered: time, delivered: null, ended: null, isStolen: false })
      },
      delivered(node, { id }: Order, time) {
        const last = purchases.at(-1)
        if (node === shop && last?.id === id) last.delivered = time
      },
      succeeded: (_node, order: Order, time) => finishPurchase(order, time, true),
      failed: (_node, order: Order, time) => finishPurchase(order, time, false),
    },
    measures: {
      stolen: () => ratio(count.successes, count.attempts),
      expected: () => expected,
      attempts: () => count.attempts,
      successes: () => count.successes,
      undone: () => count.undone,
      blocks: () => blocks.height,
      messages: () => simulation.packets.sent,
    },
    formula: 'long-run expectation',
    state(node) {
      if (node === shop) return 'shop'
      if (node === attacker) return 'attacker'
      const tip = blocks.get(nodes[node]!.tip.id)
      return tip === undefined ? 'waiting' : tip.node === attacker ? 'reversed' : 'honest'
    },
    showsRestarts: false,
    inspect: (node) =>
      node === attacker
        ? { step: spender?.step ?? null, lead: spender?.lead ?? null }
        : { height: nodes[node]?.tip.height ?? 0 },
    history: (): RaceHistory => ({
      attacker,
      blocks: blocks.toData(),
      purchases: purchases.map((each) => ({ ...each })),
    }),
  })
}
