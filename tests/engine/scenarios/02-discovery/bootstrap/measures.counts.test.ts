/** Tests the running counts behind the `bootstrap` scenario's share of connected nodes. */
import { Run } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { act } from '../../../../support/scenario-runs.ts'

test('visits about as many nodes per event in a network that is ten times as large', () => {
  const visitsPerEvent = (size: number): number => {
    const run = new Run({ scenario: 'bootstrap', seed: 7, parameters: { size, joining: 1000, duration: 2000 } })
    const isUp = vi.spyOn(run.session.simulation, 'isUp')
    run.finish()
    return isUp.mock.calls.length / run.session.simulation.events
  }
  expect(visitsPerEvent(100)).toBeLessThan(2 * visitsPerEvent(10))
})

test('counts a node as isolated when its only peer crashes, and as connected once that peer is back', () => {
  const actions = [act(10_000, 'crash', { node: 1 }), act(11_000, 'restart', { node: 1 })]
  const run = new Run({ scenario: 'bootstrap', seed: 7, parameters: { size: 3, joining: 1000 }, actions })
  run.finish({ until: 9999 })
  expect(run.world.measures()).toMatchObject({ connected: 1, alone: 0 })
  run.finish({ until: 10_000 })
  expect(run.world.measures()).toMatchObject({ connected: 0, alone: 1 })
  run.finish()
  expect(run.world.measures()).toMatchObject({ connected: 1, alone: 0 })
})
