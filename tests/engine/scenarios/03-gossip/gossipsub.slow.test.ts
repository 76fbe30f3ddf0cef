/** Tests that gossip repairs the deliveries that the mesh misses in the `gossipsub` scenario. */
import type { RunSpec } from '@peerlab/engine'
import { gossipSubDefaults } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const seeds = [1, 2, 3, 4, 5, 6]

const id = 'gossipsub'

test('an intact mesh delivers every message to every node, almost always by push', () => {
  for (const seed of seeds) {
    const run = finished(id, seed)
    expect(run.world.measures()).toMatchObject({ coverage: 1, holes: 0 })
    const { d, dHigh, dLow } = gossipSubDefaults
    expect(measured(run, 'meshDegree')).toBeGreaterThanOrEqual(dLow)
    expect(measured(run, 'meshDegree')).toBeLessThanOrEqual(dHigh)
    expect(measured(run, 'repaired')).toBeLessThan(measured(run, 'duplicates') / d)
  }
})

describe('a node whose mesh links are cut', () => {
  const isolated = (seed: number, gossip: boolean) => {
    const node = 7
    // Publish from a node other than the isolated node.
    return {
      node,
      run: finished(id, seed, { gossip, messages: 0 }, [
        act(3000, 'isolate', { node }),
        act(4000, 'publish', { node: 8 }),
      ]),
    }
  }

  test('a node whose mesh links are cut still gets the message after an IHAVE from a non-mesh peer', () => {
    for (const seed of seeds) {
      const { run, node } = isolated(seed, true)
      expect(run.world.state(node)).toBe('repaired')
      expect(run.world.measures()).toMatchObject({ coverage: 1, holes: 0 })
    }
  })

  test('without gossip, a node whose mesh links are cut never gets the message and keeps the dead links in its mesh', () => {
    for (const seed of seeds) {
      const { run, node } = isolated(seed, false)
      expect(run.world.state(node)).toBe('severed')
      expect(run.world.measures()).toMatchObject({ holes: 1, repaired: 0 })
      const { mesh } = run.world.inspect(node) as unknown as { mesh: readonly { isCut: boolean }[] }
      expect(mesh.length).toBeGreaterThan(0)
      expect(mesh.every(({ isCut }) => isCut)).toBe(true)
    }
  })
})

test('restoring the links brings back full delivery by push', () => {
  const actions = [act(8000, 'mend-links'), act(9000, 'publish', { node: 0 })]
  for (const seed of seeds) {
    const run = finished(id, seed, { broken: 0.8, messages: 1, gossip: false }, actions)
    expect(run.world.measures()).toMatchObject({ coverage: 1, working: measured(run, 'meshDegree') })
  }
})

test("flood publishing reaches the publisher's peers even when all mesh links are cut", () => {
  const missedDeliveries = (floodPublish: boolean): number => {
    const parameters = { gossip: false, broken: 1, messages: 1, floodPublish, topology: 'complete', size: 20 }
    return seeds.reduce((sum, seed) => sum + measured(sharedRun(id, seed, parameters), 'holes'), 0)
  }
  expect(missedDeliveries(true)).toBeLessThan(missedDeliveries(false))
})

test("a node that was offline at publication doesn't count as a missed delivery", () => {
  const run = finished(id, 3, { messages: 0 }, [
    act(3000, 'crash', { node: 5 }),
    act(4000, 'publish', { node: 0 }),
    act(15_000, 'restart', { node: 5 }),
  ])
  expect(run.world.state(5)).toBe('unaware')
  expect(measured(run, 'holes')).toBe(0)
})

test('when mesh links are cut, gossip reaches more nodes than the formula for the mesh alone predicts', () => {
  for (const seed of seeds) {
    const last = (parameters: RunSpec['parameters']) => {
      const { measured: curve, formula } = finished(id, seed, { ...parameters, messages: 1 }).world.curves(100)
      return { curve: curve.points.at(-1)![1], formula: formula!.points.at(-1)![1] }
    }
    const cut = last({ broken: 0.8 })
    expect(cut.formula).toBeLessThan(cut.curve)
    const intact = last({})
    expect(intact.formula).toBeGreaterThan(cut.formula)
    expect(intact.curve).toBe(1)
  }
})
