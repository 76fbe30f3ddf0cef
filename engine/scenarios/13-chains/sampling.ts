import type { Address } from '../../core/address.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { honestAnswerOdds } from '../../measures/formulas.ts'
import { BlockProposer, CustodyNode, LightClient, peerDas } from '../../protocols/data-sampling/index.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodeActions } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  clients: { type: 'integer', min: 1, max: 1000, default: 40, label: 'light clients', unit: 'nodes' },
  keepers: { type: 'integer', min: 2, max: 129, default: 9, label: 'custody nodes', unit: 'nodes' },
  samples: {
    type: 'integer',
    min: 1,
    max: 128,
    default: 8,
    label: 'samples',
    description: 'How many random columns each client requests.',
    unit: 'columns',
  },
  withheld: {
    type: 'integer',
    min: 0,
    max: 128,
    default: 65,
    label: 'withheld',
    description: 'How many of the block’s columns are never served.',
    unit: 'columns',
  },
  interval: { type: 'number', min: 1, max: 600_000, default: 2500, label: 'block interval', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 10_000, default: 100, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 3_600_000, default: 10_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const sampling = defineScenario({
  id: 'sampling',
  title: 'Data availability sampling',
  summary:
    'A block producer withholds just enough data to prevent reconstruction. Can light clients detect it with eight samples?',
  parameters,
  actions: {
    publish: { label: 'publish a complete block', parameters: {} },
    withhold: { label: 'publish a block with withheld columns', parameters: {} },
    ...nodeActions,
  },
  states: [
    { id: 'sure', label: 'got all samples: accepts the block', tone: 'good' },
    { id: 'warned', label: 'missing a sample: rejects the block', tone: 'second' },
    { id: 'fooled', label: 'accepts an unavailable block', tone: 'bad' },
    { id: 'asks', label: 'not sampled yet', tone: 'idle' },
    { id: 'keeper', label: 'custody node', tone: 'special' },
    { id: 'author', label: 'block producer', tone: 'special' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'noticed', unit: 'share', of: 'checks', label: 'clients that detect withholding' },
    { name: 'expected', unit: 'share', of: 'checks', label: 'expected', expects: 'noticed' },
    { name: 'alarms', unit: 'share', of: 'checks', label: 'clients that reject a complete block' },
    { name: 'downloaded', unit: 'share', of: 'the block', label: 'downloaded per client' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['expected', 'downloaded', 'messages'],
    controls: ['samples', 'withheld'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'header', label: 'header: announces a block', tone: 'idle' },
      { type: 'column', label: 'column: sent to a custody node', tone: 'special' },
      { type: 'get-column', label: 'get-column: requests a sample', tone: 'idle' },
      { type: 'sample', label: 'sample: the column, if available', tone: 'good' },
    ],
    marks: [{ report: 'rebuilt', label: 'reconstructs missing columns', tone: 'good' }],
  },
  create: samplingWorld,
})

/** The withheld columns and the clients' sampling results for each block. */
export type SamplingHistory = {
  readonly columns: number
  /** The number of columns required to reconstruct the rest. */
  readonly needed: number
  readonly firstClient: number
  readonly clients: number
  readonly blocks: readonly {
    readonly time: Millis
    readonly withheld: readonly number[]
    /** Ordered by the time that each response arrived. */
    readonly samples: readonly {
      readonly time: Millis
      readonly node: number
      readonly index: number
      readonly isFound: boolean
    }[]
    readonly checks: readonly { readonly time: Millis; readonly node: number; readonly isAvailable: boolean }[]
  }[]
}
type BlockHistory = SamplingHistory['blocks'][number]
type Sample = BlockHistory['samples'][number]
type Check = BlockHistory['checks'][number]
type Block = Pick<BlockHistory, 'time' | 'withheld'> & { readonly samples: Sample[]; readonly checks: Check[] }

const producer = 0
/** This custody node stores every column. Each of the other custody nodes stores a subset. */
const supernode = 1
const dataBytes = 1024

/** Node 0 is the block producer, followed by the custody nodes and then the light clients. */
function samplingWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { clients, keepers, samples, withheld, interval, latency, duration } = values
  const all = Array.from({ length: 1 + keepers + clients }, (_, node) => node)
  const keepersOf = (column: number): readonly Address[] => [2 + (column % (keepers - 1)), supernode] as Address[]
  const simulation = simulate({
    topology: topologyFromEdges(all.length, [
      ...all.slice(1).map((node) => [producer, node] as const),
      ...all.slice(1, 1 + keepers).flatMap((keeper) => all.slice(keeper + 1).map((node) => [keeper, node] as const)),
    ]),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node === producer) return new BlockProposer(host, keepersOf)
      return node <= keepers ? new CustodyNode(host, keepersOf) : new LightClient(host, { samples, keepersOf })
    },
  })
  const blocks: Block[] = []
  const count = { hidden: 0, noticed: 0, whole: 0, alarms: 0 }
  // If the block can be reconstructed from the published columns, there's nothing to detect.
  const expected = isUnrecoverable(withheld)
    ? honestAnswerOdds(peerDas.columns, peerDas.columns - withheld, samples)
    : null

  const random = deriveStream(seed, 'data')
  function publish(hidden: number): void {
    const data = Uint8Array.from({ length: dataBytes }, () => random.integer(256))
    simulation.command(producer, { type: 'publish', block: blocks.length, data, withheld: hidden })
  }
  /** Alternates between blocks with withheld columns and complete blocks. */
  function publishPeriodically(): void {
    const { now } = simulation
    publish(blocks.length % 2 === 0 ? withheld : 0)
    if (now + 2 * interval <= duration) simulation.schedule(now + interval, 'publish', publishPeriodically)
  }
  simulation.schedule(0, 'publish', publishPeriodically)

  return worldOf(simulation, 'detected', {
    actions: { publish: () => publish(0), withhold: () => publish(withheld) },
    on: {
      published(_node, block: Pick<Block, 'withheld'>, time) {
        blocks.push({ time, withheld: block.withheld, samples: [], checks: [] })
      },
      // Ignore reports about unknown blocks, which a peer must have fabricated.
      sampled(node, { block, index, isFound }: Sample & { readonly block: number }, time) {
        blocks[block]?.samples.push({ time, node, index, isFound })
      },
      checked(node, { block: number, isAvailable }: Check & { readonly block: number }, time) {
        const block = blocks[number]
        if (block === undefined) return
        block.checks.push({ time, node, isAvailable })
        const hidden = isUnrecoverable(block.withheld.length)
        count[hidden ? 'hidden' : 'whole']++
        if (!isAvailable) count[hidden ? 'noticed' : 'alarms']++
      },
    },
    measures: {
      noticed: () => ratio(count.noticed, count.hidden),
      expected: () => expected,
      alarms: () => ratio(count.alarms, count.whole),
      // Relative to the original data, which is half the size of the encoded block.
      downloaded: () => samples / peerDas.needed,
      messages: () => simulation.packets.sent,
    },
    formula: 'at least one sample is withheld',
    state(node) {
      if (node === producer) return 'author'
      if (node <= keepers) return 'keeper'
      const block = blocks.at(-1)
      const check = block?.checks.find((each) => each.node === node)
      if (check === undefined) return 'asks'
      if (!check.isAvailable) return 'warned'
      return isUnrecoverable(block!.withheld.length) ? 'fooled' : 'sure'
    },
    showsRestarts: false,
    history: (): SamplingHistory => ({
      ...peerDas,
      firstClient: 1 + keepers,
      clients,
      blocks: blocks.map((block) => ({ ...block, samples: [...block.samples], checks: [...block.checks] })),
    }),
  })
}

/** Whether withholding this many columns makes the block impossible to reconstruct. */
function isUnrecoverable(withheld: number): boolean {
  return peerDas.columns - withheld < peerDas.needed
}
