import type { LatencyModel } from '../../core/latency.ts'
import { toMicros } from '../../core/time.ts'
import { complete } from '../../core/topologies.ts'
import { selfishRevenue } from '../../measures/mining-odds.ts'
import { LongestChain } from '../../protocols/payments/longest-chain.ts'
import { SelfishMiner } from '../../protocols/payments/selfish-miner.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { MinedBlocks, type RaceHistory } from '../shared/mined-blocks.ts'
import { ratio } from '../shared/ratio.ts'
import { thinned } from '../shared/thinned.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 100, default: 8, label: 'miners, including the pool', unit: 'nodes' },
  share: { type: 'number', min: 0, max: 0.49, default: 0.4, label: "pool's hash power" },
  reach: { type: 'number', min: 0, max: 1, default: 0, label: 'miners the pool reaches first' },
  selfish: { type: 'boolean', default: true, label: 'the pool withholds blocks' },
  interval: { type: 'number', min: 1000, max: 3_600_000, default: 10_000, label: 'mean block interval', unit: 'ms' },
  latency: { type: 'number', min: 1, max: 1000, default: 20, label: 'latency between honest miners', unit: 'ms' },
  /**
   * The default run mines about 600 blocks, because with only 100 blocks, random variation would hide the pool's gain.
   */
  duration: { type: 'number', min: 1, max: 1e11, default: 6_000_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const selfishMining = defineScenario({
  id: 'selfish-mining',
  title: 'Selfish mining',
  summary:
    'A mining pool withholds the blocks that it finds. Does it earn more than its fair share, and at whose expense?',
  parameters,
  states: [
    { id: 'waiting', label: 'has no block yet', tone: 'idle' },
    { id: 'honest', label: 'mines on an honest block', tone: 'good' },
    { id: 'follows', label: 'mines on a pool block', tone: 'second' },
    { id: 'pool', label: 'is the pool', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'revenue', unit: 'share', of: 'blocks of the chain', label: "pool's share of the rewards" },
    { name: 'share', unit: 'share', of: 'hash power', label: "pool's share of the hash power" },
    { name: 'expected', unit: 'share', of: 'blocks of the chain', label: 'expected', expects: 'revenue' },
    { name: 'poolLost', unit: 'share', of: 'its blocks', label: "pool's stale blocks" },
    { name: 'othersLost', unit: 'share', of: 'their blocks', label: 'honest stale blocks' },
    { name: 'blocks', unit: 'blocks', label: 'blocks in the chain' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['expected', 'poolLost', 'othersLost'],
    controls: ['share', 'reach'],
    messages: [
      { type: 'tip', label: 'tip: announce the chain tip', tone: 'good' },
      { type: 'get-block', label: 'get-block: request a block', tone: 'idle' },
      { type: 'block', label: 'block', tone: 'good' },
    ],
    marks: [{ report: 'reorganized', label: 'reorg', tone: 'bad' }],
  },
  create: selfishMiningWorld,
})

const pool = 0

function selfishMiningWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { size, share, reach, selfish, interval, latency } = values
  const others = size - 1
  const reached = Math.round(reach * others)
  // In a tie, the miner that found the competing block keeps mining on that block, even if the pool's blocks normally
  // reach this miner first.
  const followers = (reached / others) * (1 - 1 / others)
  const expected = selfish ? selfishRevenue(share, followers) : share
  const miners: LongestChain[] = []
  let selfishMiner: SelfishMiner | undefined
  const simulation = simulate({
    topology: complete(size),
    latency: poolLatency(latency, reached),
    protocol(host, node) {
      if (node === pool && selfish) {
        selfishMiner = new SelfishMiner(host, { share, interval })
        return selfishMiner
      }
      const hashShare = node === pool ? share : (1 - share) / others
      miners[node] = new LongestChain(host, { share: hashShare, interval })
      return miners[node]
    },
  })
  const blocks = new MinedBlocks()
  simulation.observe(blocks)

  return worldOf(simulation, "pool's share of the rewards", {
    measures() {
      const chain = [...blocks.chain()]
      const all = blocks.all.filter(({ published }) => published !== null)
      const poolBlocks = chain.filter(({ node }) => node === pool).length
      const foundByPool = all.filter(({ node }) => node === pool).length
      const kept = ratio(poolBlocks, foundByPool)
      const othersKept = ratio(chain.length - poolBlocks, all.length - foundByPool)
      return {
        revenue: ratio(poolBlocks, chain.length),
        share,
        expected,
        poolLost: kept === null ? null : 1 - kept,
        othersLost: othersKept === null ? null : 1 - othersKept,
        blocks: chain.length,
        messages: simulation.packets.sent,
      }
    },
    /** The pool's cumulative share of the current chain at each block. */
    measured(points) {
      let poolBlocks = 0
      const shares = [...blocks.chain()].reverse().map(({ node, found }, i) => {
        if (node === pool) poolBlocks++
        return [found, poolBlocks / (i + 1)] as const
      })
      return thinned(shares, points)
    },
    formula: selfish ? 'expected in the long run' : 'its share of the hash power',
    state(node) {
      if (node === pool) return 'pool'
      const tip = blocks.get(miners[node]!.tip.id)
      return tip === undefined ? 'waiting' : tip.node === pool ? 'follows' : 'honest'
    },
    showsRestarts: false,
    inspect: (node) => ({
      height: miners[node]?.tip.height ?? null,
      lead: node === pool ? (selfishMiner?.lead ?? null) : null,
    }),
    history: (): RaceHistory => ({ attacker: pool, blocks: blocks.toData() }),
  })
}

/**
 * The pool receives every miner's blocks almost instantly. Its own blocks reach the first `reached` miners before a
 * competing block does, and reach the remaining miners afterward.
 */
function poolLatency(latency: number, reached: number): LatencyModel {
  const between = toMicros('latency', latency)
  const near = toMicros('latency', latency / 100)
  const far = 2 * toMicros('latency', latency)
  return {
    micros: (from, to) => {
      if (to === pool) return near
      if (from === pool) return to <= reached ? near : far
      return between
    },
  }
}
