import { ring, Simulation, worldOf } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { SampleLog } from '../../recording/samples.ts'

/** Returns the values that are sampled in a run with an event at each of these times. */
function sampledValues(times: number[], read: (simulation: Simulation) => number): number[] {
  const simulation = new Simulation({ seed: 1, topology: ring(3), protocol: () => ({ onMessage() {} }) })
  const world = worldOf(simulation, 'n', { measures: { n: () => read(simulation) }, state: () => 'up' })
  const samples = new SampleLog(world, [{ name: 'n', unit: '', label: 'n' }])
  simulation.observe({ beforeClockMoves: (time) => samples.beforeClockMoves(time) })
  for (const time of times) {
    simulation.schedule(time, 'tick', () => {})
    simulation.run({ until: time })
    samples.onStep(time, false)
  }
  return [...new Set(samples.take(Infinity).values['n'])]
}

test('samples each step of a quiet stretch that follows a busy one', () => {
  const busy = Array.from({ length: 10_000 }, (_, i) => i / 100)
  const values = sampledValues([...busy, 1000, 2000, 3000, 4000], ({ events }) => Math.max(0, events - 10_003))
  expect(values.slice(0, 4)).toEqual([0, 1, 2, 3])
})

test('samples a metric that reads the clock between two events', () => {
  expect(sampledValues([0, 4000], ({ now }) => Math.floor(now / 1000))).toEqual([0, 1, 2, 3, 4])
})
