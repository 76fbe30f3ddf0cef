/** The scenario `failure-detection`: who notices that a node is silent, and who is declared dead that is not. */
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../support/scenario-runs.ts'

const id = 'failure-detection'

test('somebody notices a crash after e / (e - 1) periods in the mean, however large the group is', () => {
  for (const size of [30, 90]) {
    // One node in ten crashes, so that a run has several samples.
    const crashes = Array.from({ length: size / 10 }, (_, i) => act(1500 + 10 * i, 'crash', { node: 10 * i }))
    const runs = Array.from({ length: 900 / size }, (_, i) =>
      finished(id, i + 1, { size, latency: 1, failure: 'none', duration: 8000 }, crashes),
    )
    const mean = runs.reduce((sum, run) => sum + measured(run, 'detection'), 0) / runs.length
    expect(Math.abs(mean - Math.E / (Math.E - 1)), `${size} nodes: ${mean}`).toBeLessThan(0.4)
  }
})

test('all know of a crash soon, nobody else is declared dead, and a node sends two messages in a period', () => {
  for (const seed of [1, 2, 3]) {
    const run = finished(id, seed)
    expect(run.world.measures()).toMatchObject({ aware: 1, falseAlarms: 0 })
    expect(statesOf(run).filter((state) => state !== 'alive')).toEqual(['down'])
    expect(measured(sharedRun(id, seed, { failure: 'none' }), 'load')).toBeCloseTo(2, 1)
  }
})

describe('a node that is slow', () => {
  const alarms = (seed: number, suspicion: number) =>
    measured(sharedRun(id, seed, { failure: 'slow', suspicion }), 'falseAlarms')

  test('brings false alarms, unless a suspect has time to deny it', () => {
    for (const seed of [1, 2, 3]) {
      expect(alarms(seed, 0)).toBeGreaterThan(0)
      expect(alarms(seed, 2)).toBe(0)
    }
  })

  test('is trusted again when it is back to speed', () => {
    const run = finished(id, 1, { failure: 'none', duration: 20_000 }, [
      act(2000, 'slow', { node: 5 }),
      act(8000, 'slow', { node: 5 }),
    ])
    expect(measured(run, 'detection')).toBeGreaterThanOrEqual(1)
    expect(run.world.measures()['aware']).toBe(0)
    expect(new Set(statesOf(run))).toEqual(new Set(['alive']))
  })
})
