/** Tests how each of the four search architectures copes with losing three nodes. */
import { mean } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

const id = 'architectures'
const seeds = [1, 2, 3]
const all = ['directory', 'supernodes', 'flat', 'structured'] as const

const means = (name: string, parameters: object): number =>
  mean(seeds.map((seed) => measured(sharedRun(id, seed, { ...parameters }), name)))

test.each(all)('every search succeeds in the %s architecture when all nodes are up', (architecture) => {
  for (const seed of seeds) {
    expect(finished(id, seed, { architecture }).world.measures()).toMatchObject({ found: 1, foundAll: 1, predicted: 1 })
  }
})

describe('node failures', () => {
  test('killing the three busiest nodes breaks all searches with a central directory and most searches with supernodes', () => {
    for (const seed of seeds) {
      const directory = finished(id, seed, { architecture: 'directory', kills: 'chosen' })
      expect(directory.world.measures()).toMatchObject({ found: 0, predicted: 0 })
      const supernodes = finished(id, seed, { architecture: 'supernodes', kills: 'chosen' })
      expect(
        statesOf(supernodes)
          .slice(0, 4)
          .filter((state) => state === 'down'),
      ).toHaveLength(3)
      expect(measured(supernodes, 'found')).toBeLessThan(0.5)
    }
  })

  test('the success rate matches the prediction after one to three supernodes are killed', () => {
    for (const killed of [1, 2, 3]) {
      const parameters = { architecture: 'supernodes', kills: 'chosen', killed, interval: 50, duration: 40_000 }
      // Count each completed search that started at least 2 s after the kills.
      const shares = seeds.map((seed) => {
        const run = finished(id, seed, parameters)
        const searches = statesOf(run).flatMap(
          (_, node) => (run.world.inspect(node) as unknown as { searches: readonly Search[] }).searches,
        )
        const late = searches.filter(({ began, ended }) => began > 22_000 && ended !== null)
        return late.filter(({ found }) => found).length / late.length
      })
      const expected = measured(sharedRun(id, 1, parameters), 'predicted')
      // Item placement is random, so with 60 items and 3 copies the success rate varies by a few percentage points.
      expect(Math.abs(mean(shares) - expected)).toBeLessThan(0.1)
    }
  })

  test('every architecture recovers fully once the killed nodes restart', () => {
    for (const architecture of all) {
      const revived = finished(id, 2, { architecture, kills: 'chosen', duration: 70_000 }, [act(30_000, 'revive')])
      expect(statesOf(revived)).not.toContain('down')
      expect(measured(revived, 'found'), architecture).toBe(1)
    }
  })
})

interface Search {
  readonly began: number
  readonly ended: number | null
  readonly found: boolean
}

test('messages per search grow with network size under flooding, but much more slowly in a DHT', () => {
  const [small, large] = [40, 80].map((size) => means('perSearch', { architecture: 'flat', size }))
  expect(large! / small!).toBeGreaterThan(1.5)
  const structured = [40, 80].map((size) => means('perSearch', { architecture: 'structured', size }))
  expect(structured[1]! / structured[0]!).toBeLessThan(1.5)
  expect(small!).toBeGreaterThan(5 * means('perSearch', { architecture: 'supernodes' }))
})

test('more searches succeed under attack when each leaf has two supernodes instead of one', () => {
  const kills = { architecture: 'supernodes', kills: 'chosen', killed: 2 }
  expect(means('found', { ...kills, parents: 2 })).toBeGreaterThan(means('found', { ...kills, parents: 1 }))
})

test('rejects a size, parent count, or degree that conflicts with the other parameters', () => {
  expect(() => finished(id, 1, { size: 8, copies: 4 })).toThrow('Invalid size 8. Use more than 8 nodes')
  expect(() => finished(id, 1, { parents: 5 })).toThrow(
    'parents must be at most the number of supernodes (4), but got 5.',
  )
  expect(() => finished(id, 1, { architecture: 'flat', size: 10, degree: 12 })).toThrow('Invalid degree 12')
})
