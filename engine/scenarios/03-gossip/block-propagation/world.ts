import type { Message } from '../../../core/data.ts'
import { loss } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import { BlockPropagation } from '../../../protocols/block-propagation/block-propagation.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import {
  blockLatency,
  blockTopology,
  hashShares,
  nodeBandwidths,
  regionName,
  remoteNodes,
} from '../../shared/block-network.ts'
import { Faults } from '../../../framework/fault-actions.ts'
import { nodesUp } from '../../shared/nodes-up.ts'
import { ratio } from '../../shared/ratio.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { Values } from './parameters.ts'
import { BlockRace, type HeightOutcome, type MinedBlock } from './race.ts'

/** Every block in the order it was mined, with its final status. */
export type FoundBlocks = readonly {
  readonly time: Millis
  readonly isRemote: boolean
  /** `open` until the main chain has grown past the block's height. */
  readonly fate: 'on the chain' | 'lost' | 'open'
}[]
type Fate = FoundBlocks[number]['fate']

/**
 * The ancestors of the tip that has the most hash power mining on it. Blocks at or above that tip's height are still
 * undecided.
 */
interface Settled {
  readonly all: readonly MinedBlock[]
  readonly onChain: readonly MinedBlock[]
  readonly lost: readonly MinedBlock[]
}

export function blockPropagationWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { interval, relay, validation } = values
  const blockSize = Math.round(values.blockSize * 1000)
  const bandwidths = nodeBandwidths(values, seed)
  const shares = hashShares(values, seed)
  const areRemote = remoteNodes(values)
  const nodes: BlockPropagation[] = []
  const simulation = simulate({
    topology: blockTopology(values, seed),
    latency: blockLatency(values),
    bandwidth: (node) => ({ up: bandwidths[node]!, down: bandwidths[node]! }),
    protocol(host, node) {
      const share = shares[node]!
      const mining = share > 0 ? { mining: { share, interval } } : {}
      nodes[node] = new BlockPropagation(host, {
        relay,
        blockSize,
        validationPerMegabyte: validation,
        ...mining,
      })
      return nodes[node]
    },
  })
  const faults = new Faults(simulation)
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  const race = new BlockRace({ shares, interval, tipOf: (node) => nodes[node]!.tip.id })
  simulation.observe(race)

  /** Returns the tip that has the most hash power mining on it. Ties go to the tip of the lowest-numbered node. */
  const mainTip = (): string => {
    const power = new Map<string, number>()
    for (const node of nodesUp(simulation)) {
      const { id } = nodes[node]!.tip
      power.set(id, (power.get(id) ?? 0) + shares[node]!)
    }
    let best = ''
    let maxShare = -1
    for (const [id, share] of power)
      if (share > maxShare + 1e-9) {
        best = id
        maxShare = share
      }
    return best
  }
  const settle = (): Settled => {
    const tip = mainTip()
    const chain = race.chainOf(tip)
    const height = race.blocks.get(tip)?.height ?? 0
    const all = [...race.blocks.values()].filter((block) => block.height < height)
    return {
      all,
      onChain: all.filter(({ id }) => chain.has(id)),
      lost: all.filter(({ id }) => !chain.has(id)),
    }
  }
  const isRemote = ({ node }: MinedBlock): boolean => areRemote[node]!
  const isNear = (block: MinedBlock): boolean => !isRemote(block)

  return worldOf(simulation, 'fork rate', {
    actions: {
      mine: ({ node, kilobytes }) =>
        void simulation.command(node!, { type: 'mine', size: kilobytes! * 1000 } as Message),
      ...faults.actions,
    },
    measures() {
      const forks = [...race.forks()]
      const { all, onChain, lost } = settle()
      return {
        forkRate: ratio(forks.filter(({ isForked }) => isForked).length, forks.length),
        expected: ratio(
          forks.reduce((sum, { expected }) => sum + expected, 0),
          forks.length,
        ),
        remoteLost: ratio(lost.filter(isRemote).length, all.filter(isRemote).length),
        nearLost: ratio(lost.filter(isNear).length, all.filter(isNear).length),
        remoteReward: ratio(onChain.filter(isRemote).length, onChain.length),
        blocks: race.blocks.size,
        lost: lost.length,
        depth: race.deepest,
        time50: race.time50,
        time95: race.time95,
        megabytes: shares.reduce((sum, _, node) => sum + simulation.bytes(node).sent, 0) / 1e6,
      }
    },
    /** Depends only on the node's own chain, so views need to redraw a node only after its own events. */
    state(node) {
      const { id, header } = nodes[node]!.tip
      if (header.height === 0) return 'waiting'
      if (race.blocks.get(id)?.isRival === true) return 'rival'
      return header.height % 2 === 1 ? 'odd' : 'even'
    },
    /** Returns the node's chain and the status of the blocks that it mined. */
    inspect(node) {
      const tip = nodes[node]?.tip
      const settled = settle()
      return {
        region: regionName(areRemote[node]!),
        isRemote: areRemote[node]!,
        hashPower: shares[node]!,
        bytes: { ...simulation.bytes(node) },
        tip: tip === undefined ? null : { id: tip.id, height: tip.header.height },
        chain: [...race.chainOf(tip?.id ?? '')].slice(0, 16).map((each) => {
          const block = race.blocks.get(each)!
          return { id: each, height: block.height, miner: block.node, isRival: block.isRival }
        }),
        mined: [...race.blocks.values()]
          .filter((block) => block.node === node)
          .slice(-64)
          .map((block) => ({ id: block.id, height: block.height, at: block.time, fate: fateOf(block, settled) })),
      }
    },
    history(): FoundBlocks {
      const settled = settle()
      return Array.from(race.blocks.values(), (block) => ({
        time: block.time,
        isRemote: isRemote(block),
        fate: fateOf(block, settled),
      }))
    },
    // The measured and predicted curves are both running means, with one point per height that all miners have reached.
    measured: (points) =>
      thinned(
        runningMean(race, ({ isForked }) => Number(isForked)),
        points,
      ),
    formula(points) {
      const expected = runningMean(race, (fork) => fork.expected)
      return expected.length === 0 ? null : { label: 'Decker and Wattenhofer', points: thinned(expected, points) }
    },
  })
}

function runningMean(
  race: BlockRace,
  valueOf: (fork: HeightOutcome) => number,
): (readonly [time: Millis, mean: number])[] {
  let sum = 0
  return Array.from(race.forks(), (fork, i) => {
    sum += valueOf(fork)
    return [fork.time, sum / (i + 1)] as const
  })
}

function fateOf(block: MinedBlock, { all, lost }: Settled): Fate {
  if (lost.includes(block)) return 'lost'
  return all.includes(block) ? 'on the chain' : 'open'
}
