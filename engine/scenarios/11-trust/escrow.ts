import type { Address } from '../../core/address.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { Buyer, Keeper, Ledger, Seller, type Payee } from '../../protocols/escrow/index.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 4, max: 3001, default: 91, label: 'size (3 per sale, plus 1)', unit: 'nodes' },
  way: {
    type: 'choice',
    options: ['escrow', 'custodian'],
    default: 'escrow',
    names: { escrow: '2-of-3 multisig', custodian: 'a custodian' },
    label: 'funds held by',
  },
  dishonest: { type: 'number', min: 0, max: 1, default: 0.3, label: 'dishonest sellers' },
  corrupt: { type: 'number', min: 0, max: 1, default: 0.3, label: 'corrupt third parties' },
  interval: { type: 'number', min: 0, max: 60_000, default: 200, label: 'time between sales', unit: 'ms' },
  patience: { type: 'number', min: 1, max: 60_000, default: 1500, label: 'delivery timeout', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 10_000, default: 100, label: 'mean latency', unit: 'ms' },
} as const

const ledger = 0 as Address

/** For each sale, the parties that have signed (0 = buyer, 1 = seller, 2 = third party) and who received the funds. */
export type EscrowOverview = {
  readonly sales: readonly {
    readonly signed: readonly number[]
    readonly to: Payee | null
    readonly isRobbed: boolean
  }[]
}

export const escrow = defineScenario({
  id: 'escrow',
  title: 'Escrow',
  summary:
    'Compare multisig escrow with a custodian. Who holds the funds until the goods arrive, and who can steal them?',
  parameters,
  states: [
    { id: 'waiting', label: 'waiting for settlement', tone: 'idle' },
    { id: 'ledger', label: 'ledger', tone: 'second' },
    { id: 'done', label: 'settled fairly', tone: 'good' },
    { id: 'robbed', label: 'lost money or goods', tone: 'bad' },
    { id: 'judge', label: 'decided the payout', tone: 'special' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'robbed', unit: 'share', of: 'sales', label: 'sales with a theft' },
    { name: 'expected', unit: 'share', of: 'sales', label: 'expected', expects: 'robbed' },
    { name: 'judged', unit: 'share', of: 'sales', label: 'settled by the third party' },
    { name: 'open', unit: 'sales', label: 'open sales' },
    { name: 'signatures', unit: 'signatures', label: 'signatures' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['expected', 'judged', 'signatures'],
    controls: ['way', 'dishonest', 'corrupt'],
    messages: [
      { type: 'key', label: 'public key', tone: 'idle' },
      { type: 'lock', label: 'lock the funds', tone: 'idle' },
      { type: 'locked', label: 'funds locked', tone: 'idle' },
      { type: 'goods', label: 'goods', tone: 'good' },
      { type: 'received', label: 'goods received', tone: 'good' },
      { type: 'dispute', label: 'dispute: no goods', tone: 'bad' },
      { type: 'signature', label: 'payout signature', tone: 'special' },
      { type: 'payout', label: 'payout', tone: 'second' },
    ],
    marks: [
      { report: 'forged', label: 'forged', tone: 'bad' },
      { report: 'refused', label: 'rejected', tone: 'idle' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create({ parameters: { size, way, dishonest, corrupt, interval, patience, latency }, seed, simulate }) {
    if (size % 3 !== 1)
      throw new RangeError(`size is ${size}, but it must be 3 nodes per sale plus 1 ledger (4, 7, 10, …)`)
    const random = deriveStream(seed, 'sales')
    const sales: readonly Sale[] = Array.from({ length: (size - 1) / 3 }, () => ({
      isDishonest: random.chance(dishonest),
      isCorrupt: random.chance(corrupt),
      signed: new Set(),
      to: null,
    }))
    /** The nodes that have been notified of their payout. */
    const notified = new Set<number>()
    const count = { settled: 0, robbed: 0 }
    const joinsAt = (node: number): number => (node === ledger ? 0 : saleOf(node) * interval)
    const simulation = simulate({
      topology: topologyFromEdges(
        size,
        sales.flatMap((_, sale) => {
          const [buyer, seller, keeper] = partiesOf(sale)
          return [
            [buyer, seller],
            [buyer, keeper],
            [ledger, buyer],
            [ledger, seller],
            [ledger, keeper],
          ] as const
        }),
      ),
      latency: uniformLatency(latency / 2, latency * 1.5),
      joinsAt,
      protocol(host, node) {
        if (node === ledger) return new Ledger(host)
        const { isDishonest, isCorrupt } = sales[saleOf(node)]!
        const [buyer, seller, keeper] = partiesOf(saleOf(node))
        const options = { ledger, buyer, seller, keeper, isCustody: way === 'custodian', patience }
        if (node === buyer) return new Buyer(host, { ...options, cheats: false })
        if (node === seller) return new Seller(host, { ...options, cheats: isDishonest })
        return new Keeper(host, { ...options, cheats: isCorrupt })
      },
    })
    return worldOf(simulation, 'sales with a theft', {
      on: {
        signed: (node) => void sales[saleOf(node)]!.signed.add(partyOf(node)),
        payout(node, { to }: { readonly to: Payee }) {
          notified.add(node)
          const sale = sales[saleOf(node)]!
          if (sale.to !== null) return
          sale.to = to
          count.settled++
          if (isRobbed(sale)) count.robbed++
        },
      },
      measures: {
        robbed: () => ratio(count.robbed, count.settled),
        expected: () => (way === 'escrow' ? dishonest * corrupt : corrupt),
        judged: () => ratio(sales.filter(({ signed, to }) => to !== null && signed.has(2)).length, count.settled),
        open: () => sales.length - count.settled,
        signatures: () => sales.reduce((sum, { signed }) => sum + signed.size, 0),
      },
      state(node) {
        if (node === ledger) return 'ledger'
        const sale = sales[saleOf(node)]!
        if (partyOf(node) === 2 && sale.signed.has(2)) return 'judge'
        if (!notified.has(node)) return 'waiting'
        return partyOf(node) === victimOf(sale) ? 'robbed' : 'done'
      },
      stateWhenDown: (node) => (simulation.now <= joinsAt(node) ? 'waiting' : 'down'),
      overview: (): EscrowOverview => ({
        sales: sales.map((sale) => ({ signed: [...sale.signed], to: sale.to, isRobbed: isRobbed(sale) })),
      }),
    })
  },
})

/** The buyer, seller, and third party of sale i are nodes 3i + 1 to 3i + 3. */
interface Sale {
  readonly isDishonest: boolean
  readonly isCorrupt: boolean
  /** The parties that have signed (0 = buyer, 1 = seller, 2 = third party). */
  readonly signed: Set<number>
  to: Payee | null
}

function saleOf(node: number): number {
  return Math.floor((node - 1) / 3)
}

function partyOf(node: number): number {
  return (node - 1) % 3
}

function partiesOf(sale: number): readonly [buyer: Address, seller: Address, keeper: Address] {
  return [(3 * sale + 1) as Address, (3 * sale + 2) as Address, (3 * sale + 3) as Address]
}

/** Returns the party that lost money or goods, or undefined if neither did. */
function victimOf({ isDishonest, to }: Sale): number | undefined {
  if (to === null) return undefined
  if (isDishonest) return to === 'buyer' ? undefined : 0
  return to === 'seller' ? undefined : 1
}

function isRobbed(sale: Sale): boolean {
  return victimOf(sale) !== undefined
}
