/** Verifies that the swarm views reconstruct the same state from a run's history as the run itself reports. */
import type { ChokingHistory, MissingPieceHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { finishersOf, swarmAt } from '../../../slides/10-swarms/views/swarm-history.ts'
import { finished } from '../../support/scenario-runs.ts'

test("the finishing times in the history average to the run's metric for free riders", () => {
  const run = finished('choking', 1, { size: 12, pieces: 20 })
  const finishers = finishersOf(run.world.history!() as unknown as ChokingHistory)
  const riders = finishers.filter(({ isFreeRider }) => isFreeRider)
  expect(finishers).toHaveLength(10)
  expect(riders.reduce((sum, { timeMs }) => sum + timeMs, 0) / riders.length).toBeCloseTo(
    run.world.measures()['ridersTime']!,
  )
})

test('reconstructs the peers in the swarm and their missing pieces from the history', () => {
  const run = finished('missing-piece', 1, { stays: 1, duration: 20_000 })
  const { peers, most } = swarmAt(run.world.history!() as unknown as MissingPieceHistory, 20_000)
  expect(peers.length).toBe(run.world.measures()['peers'])
  expect(most).toBeGreaterThanOrEqual(60)
  for (const { node, has } of peers) {
    const { missing } = run.world.inspect(node) as unknown as { readonly missing: readonly number[] }
    expect(has.flatMap((isHere, piece) => (isHere ? [] : [piece]))).toEqual(missing)
  }
})
