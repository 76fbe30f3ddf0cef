/** Tests double spends and reorgs in the `partition` scenario. */
import { Run, type RunSpec } from '@peerlab/engine'
import { expectedForkDepth } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import type { PartitionOverview } from '../../../../engine/scenarios/04-partitions/partition/overview.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'
import { summarize } from '../../../support/statistics.ts'

const seeds = [1, 2, 3, 4, 5, 6, 7, 8]
const size = 20

const id = 'partition'

interface NodeSnapshot {
  readonly side: string
  readonly chain: readonly { readonly id: string; readonly branch: string }[]
  readonly payments: readonly { readonly id: string; readonly coin: string; readonly is: string }[]
}

const snapshotsOf = (run: Run): NodeSnapshot[] =>
  Array.from({ length: size }, (_, node) => run.world.inspect(node) as unknown as NodeSnapshot)

describe('a coin that is spent on both sides of a partition', () => {
  test('a double-spent coin is confirmed in both forks while the partition lasts', () => {
    for (const seed of seeds) {
      const run = new Run({ scenario: id, seed })
      run.finish({ until: 49_000 })
      expect(run.world.measures()).toMatchObject({ conflicts: 1, vanished: 0 })
      for (const { side, payments } of snapshotsOf(run)) {
        const [near, far] = payments.map(({ is }) => is)
        expect([near, far]).toEqual(side === 'near' ? ['confirmed', 'not there'] : ['not there', 'confirmed'])
      }
      expect(new Set(statesOf(run))).toEqual(new Set(['near', 'far']))
    }
  })

  test("one of a double-spent coin's two payments is reversed when the partition heals", () => {
    for (const seed of seeds) {
      const run = finished(id, seed)
      expect(run.world.measures()).toMatchObject({ conflicts: 0, vanished: 1, confirmed: 1 })
      // Short forks at the tip happen even without a partition.
      expect(measured(run, 'atRisk')).toBeLessThan(measured(run, 'depth'))
      const snapshots = snapshotsOf(run)
      const winner = snapshots[0]!.chain.some(({ branch }) => branch === 'far') ? 'far' : 'near'
      for (const { payments } of snapshots) {
        const [near, far] = payments.map(({ is }) => is)
        expect([near, far]).toEqual(winner === 'near' ? ['confirmed', 'not there'] : ['not there', 'confirmed'])
      }
      // The payee on the losing side has its payment reversed.
      const payee = winner === 'near' ? size - 2 : 1
      expect(statesOf(run)).toEqual(Array.from({ length: size }, (_, node) => (node === payee ? 'robbed' : winner)))
    }
  })

  test("a double-spent coin is confirmed only once if the network doesn't partition", () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { cut: false })
      expect(run.world.measures()).toMatchObject({ conflicts: 0, vanished: 0, confirmed: 1, expected: 0 })
      expect(statesOf(run)).toEqual(Array<string>(size).fill('common'))
    }
  })
})

test('a coin that is spent on only one side is eventually confirmed, whichever fork wins', () => {
  for (const spend of ['near', 'far']) {
    for (const seed of seeds) {
      const run = finished(id, seed, { spend })
      expect(run.world.measures()).toMatchObject({ conflicts: 0, vanished: 0, confirmed: 1 })
    }
  }
})

describe('the reorg after a partition', () => {
  const atRisk = (seed: number, healAfter: number): number => {
    const parameters = { healAfter, spend: 'none', duration: 1_000_000, farShare: 0.5, latency: 1 }
    const run = new Run({ scenario: id, seed, parameters })
    run.finish({ until: 10_000 + healAfter - 1 })
    return measured(run, 'atRisk')
  }
  const many = Array.from({ length: 30 }, (_, seed) => seed)

  test("the reorg depth grows with the partition's duration, as expectedForkDepth predicts", () => {
    const interval = 2500
    for (const healAfter of [10_000, 40_000, 160_000]) {
      const { mean, standardError } = summarize(many.map((seed) => atRisk(seed, healAfter)))
      const blocks = healAfter / interval / 2
      expect(Math.abs(mean - expectedForkDepth(blocks, blocks))).toBeLessThan(3 * standardError)
    }
  })

  test('the reorg is at least as deep as the shorter fork was when the partition healed', () => {
    for (const seed of seeds) {
      const parameters = { healAfter: 40_000, spend: 'none', duration: 100_000, farShare: 0.5, latency: 1 }
      // Both sides can mine more blocks before the winning chain has propagated.
      expect(measured(sharedRun(id, seed, parameters), 'depth')).toBeGreaterThanOrEqual(atRisk(seed, 40_000))
    }
  })
})

describe('a double spend in an eventually consistent store', () => {
  test.each(['set', 'register'])(
    'during a partition, each side of a %s store accepts a different payment of the same coin',
    (records) => {
      for (const seed of seeds) {
        const run = new Run({ scenario: id, seed, parameters: { records } })
        run.finish({ until: 49_000 })
        expect(run.world.measures()).toMatchObject({ conflicts: 1, vanished: 0, confirmed: 0, height: null })
        expect(new Set(statesOf(run))).toEqual(new Set(['near', 'far']))
      }
    },
  )

  test('if the store is a set, both payments of a double spend remain after the partition heals', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { records: 'set' })
      expect(run.world.measures()).toMatchObject({ conflicts: 1, vanished: 0, confirmed: 2, together: 1 })
      expect(statesOf(run)).toEqual(Array<string>(size).fill('merged'))
    }
  })

  test('a register store resolves a double spend by silently overwriting one payment', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { records: 'register' })
      expect(run.world.measures()).toMatchObject({ conflicts: 0, vanished: 1, confirmed: 1, together: 1 })
      // Both writes have timestamp 1, so the writer with the higher address wins. That writer is on the far side of the
      // partition.
      expect(statesOf(run)).toEqual(Array.from({ length: size }, (_, node) => (node === 1 ? 'robbed' : 'far')))
    }
  })
})

describe('the partition overview', () => {
  const overviewAt = (seed: number, until: number, parameters: RunSpec['parameters'] = {}): PartitionOverview => {
    const run = new Run({ scenario: id, seed, parameters })
    run.finish({ until })
    return run.world.overview!() as unknown as PartitionOverview
  }

  test("shows the block tree, each node's tip, and the side that confirmed each payment", () => {
    for (const seed of seeds) {
      const { isCut, near, far, blocks, payments } = overviewAt(seed, 49_000)
      expect(isCut).toBe(true)
      expect(near).toBe(12)
      expect(far).toBe(8)
      const heights = new Map(blocks!.map(({ id, height }) => [id, height]))
      for (const { parent, height } of blocks!) expect(heights.get(parent) ?? 0).toBe(height - 1)
      expect(blocks!.reduce((sum, { nodes }) => sum + nodes, 0)).toBe(size)
      expect(payments.map((each) => [each.near, each.far])).toEqual([
        [12, 0],
        [0, 8],
      ])
      const branches = ['p0', 'p1'].map((id) => blocks!.filter((block) => block.payments.includes(id)))
      expect(branches.map((found) => found.map(({ branch }) => branch))).toEqual([['near'], ['far']])
    }
  })

  test('the overview has no blocks when the ledger is an eventually consistent store instead of a blockchain', () => {
    const { blocks, payments } = overviewAt(7, 80_000, { records: 'set' })
    expect(blocks).toBeNull()
    expect(payments.map((each) => [each.near, each.far])).toEqual([
      [12, 8],
      [12, 8],
    ])
  })
})

test('expectedForkDepth() is symmetric and increasing, and never exceeds the mean block count of the slower side', async () => {
  const blocks = fc.double({ min: 0, max: 400, noNaN: true })
  await fc.assert(
    fc.property(blocks, blocks, (one, other) => {
      const depth = expectedForkDepth(one, other)
      expect(depth).toBe(expectedForkDepth(other, one))
      expect(depth).toBeGreaterThanOrEqual(0)
      expect(depth).toBeLessThanOrEqual(Math.min(one, other) + 1e-9)
      expect(expectedForkDepth(one + 1, other)).toBeGreaterThanOrEqual(depth - 1e-9)
      expect(expectedForkDepth(one, 10 * one + 50)).toBeGreaterThan(0.99 * Math.min(one, 500) - 1e-9)
    }),
    cases(200),
  )
})
