/** Larger blocks propagate more slowly and cause more forks, which hurts distant miners the most. */
import type { Message, RunSpec } from '@peerlab/engine'
import { isBlockMessage } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { nodeBandwidths } from '../../../../engine/scenarios/shared/block-network.ts'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'
import { summarize } from '../../../support/statistics.ts'

const seeds = [1, 2, 3]
/** Long enough for about a hundred blocks. */
const duration = 600_000

const id = 'block-propagation'

/** Returns a metric's mean across all seeds. */
function mean(name: string, parameters: RunSpec['parameters']): number {
  const values = seeds.map((seed) => measured(sharedRun(id, seed, { duration, ...parameters }), name))
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/** Asserts that the mean of the values is within three standard errors of 0. */
function expectZeroMean(values: readonly number[]): void {
  const { mean, standardError } = summarize(values)
  expect(Math.abs(mean)).toBeLessThan(3 * standardError)
}

describe('as the block size grows', () => {
  const sizes = [125, 350, 1000]
  const over = (name: string, parameters: RunSpec['parameters'] = {}): number[] =>
    sizes.map((blockSize) => mean(name, { blockSize, ...parameters }))

  test('as blocks get larger, distant miners earn a smaller share of the blocks than their share of the hash power', () => {
    const rewards = over('remoteReward', { remoteHash: 0.2 })
    for (const reward of rewards) expect(reward).toBeLessThan(0.2)
    expect(rewards.at(-1)).toBeLessThan(rewards[0]!)
  })

  test('propagation time and the fork rate increase with the block size', () => {
    for (const name of ['time50', 'time95', 'forkRate', 'expected']) {
      const values = over(name)
      for (let i = 1; i < values.length; i++) expect(values[i]).toBeGreaterThan(values[i - 1]!)
    }
  })

  test.each<{ readonly remedy: NonNullable<RunSpec['parameters']> }>([
    { remedy: { relay: 'compact' } },
    { remedy: { relay: 'compact-high-bandwidth' } },
    { remedy: { bandwidth: 200 } },
    { remedy: { interval: 50_000, duration: 10 * duration } },
    { remedy: { bridges: 20 } },
  ])('the fork rate and the number of stale blocks both fall with the settings $remedy', ({ remedy }) => {
    const large = { blockSize: 1000 }
    for (const name of ['forkRate', 'remoteLost']) {
      expect(mean(name, { ...large, ...remedy })).toBeLessThan(mean(name, large))
    }
  })
})

test('both regions have the same stale rate when they are symmetric and well connected', () => {
  // Each region has four miners with equal hash power.
  const equal = { remoteNodes: 0.5, remoteHash: 0.5, miners: 4, remoteMiners: 4, bridges: 100, blockSize: 500 }
  const many = Array.from({ length: 8 }, (_, i) => finished(id, i, { duration, ...equal }))
  expectZeroMean(many.map((run) => measured(run, 'remoteLost') - measured(run, 'nearLost')))
})

test('the fork rate matches the Decker and Wattenhofer model for the measured propagation times', () => {
  // Keep forks about as rare as in the paper, because a fork changes how the blocks at its height propagate.
  const interval = 30_000
  const runs = Array.from({ length: 16 }, (_, seed) =>
    finished(id, seed, { size: 24, blockSize: 500, interval, duration: 120 * interval }),
  )
  expectZeroMean(runs.map((run) => measured(run, 'forkRate') - measured(run, 'expected')))
  // Without any forks, the assertion above would be vacuous.
  expect(runs.some((run) => measured(run, 'forkRate') > 0)).toBe(true)
})

test('nearby miners get all the hash power when there are no distant nodes', () => {
  const alone = finished(id, 1, { remoteNodes: 0 }).world.measures()
  expect(alone).toMatchObject({ remoteLost: null, remoteReward: 0 })
  expect(alone['forkRate']).not.toBeNull()
})

test('the fork rate keeps updating while a miner is offline', () => {
  const baseline = finished(id, 3, { duration })
  const miner = Array.from({ length: 40 }, (_, node) => node).find(
    (node) => (baseline.world.inspect(node) as { hashPower: number }).hashPower > 0,
  )!
  const times = [100_000, 300_000] as const
  const run = finished(id, 3, { duration }, [
    act(times[0], 'crash', { node: miner }),
    act(times[1], 'restart', { node: miner }),
  ])
  const points = run.world.curves(1000).measured.points
  expect(points.some(([time]) => time > times[0] && time < times[1])).toBe(true)
  expect(points.some(([time]) => time > times[1])).toBe(true)
  expect(run.world.state(miner)).not.toBe('down')
})

test('a run with a healed partition has a deeper reorg than a run with no partition', () => {
  for (const seed of seeds) {
    const actions = [act(60_000, 'cut', { share: 0.25 }), act(160_000, 'heal')]
    const depth = measured(sharedRun(id, seed, { duration: 300_000 }, actions), 'depth')
    expect(depth).toBeGreaterThan(measured(sharedRun(id, seed, { duration: 300_000 }), 'depth'))
  }
})

test('the mine action produces a block of the requested size', () => {
  const sizes = new Set<number>()
  const onSend = (_time: number, _from: number, _to: number, message: Message): void => {
    if (isBlockMessage(message) && message.type === 'block') sizes.add(message.payload.length)
  }
  const actions = [act(10, 'mine', { node: 4, kilobytes: 3 })]
  finished(id, 1, { duration: 1000, interval: 3_600_000 }, actions, { observe: () => [{ onSend }] })
  expect(sizes).toEqual(new Set([3000]))
})

test('all nodes have the same bandwidth by default, and with the spread parameter, half of them are slower than the nominal bandwidth', () => {
  const of = (spread: number): readonly number[] => nodeBandwidths({ size: 1000, bandwidth: 8, spread }, 1)
  expect(new Set(of(1))).toEqual(new Set([1e6]))
  const speeds = of(10)
  expect(Math.min(...speeds)).toBeGreaterThan(1e5)
  expect(Math.max(...speeds)).toBeLessThan(1e7)
  expect(speeds.filter((speed) => speed < 1e6).length / 1000).toBeCloseTo(0.5, 1)
})
