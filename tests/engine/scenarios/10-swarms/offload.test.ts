/** Tests the peer-assisted CDN scenario. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import type { OffloadHistory } from '../../../../engine/scenarios/10-swarms/offload.ts'
import { act, finished, measured } from '../../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('offload', seed, parameters, actions)

const visitsOf = (run: ReturnType<typeof finished>) => (run.world.history!() as OffloadHistory).visits

test('the CDN serves a viewer only when no helper is available', () => {
  const visits = visitsOf(runWith())
  // The maximum one-way delay before the CDN learns about a new helper.
  const latency = 30
  for (const { came, from, got } of visits) {
    // A download takes two round trips. A longer download means that a helper peer timed out.
    if (got === null || got - came > 4 * latency) continue
    const helpers = visits.filter(
      (other) => other.got !== null && other.got + latency < came && (other.left ?? 1e9) > got,
    )
    if (helpers.length > 0) expect(from).not.toBe(0)
    if (from !== 0) expect(visits.find(({ node }) => node === from)!.got).toBeLessThan(got)
  }
})

test('the CDN serves every download when there are no helper peers', () => {
  for (const none of [{ helpers: 0 }, { willing: 0 }]) {
    expect(runWith(none).world.measures()).toMatchObject({ offload: 0, expected: 0, helping: 0 })
  }
})

test('a viewer falls back to the CDN when its helper has crashed', () => {
  const many = { helpers: 10, interval: 1000 }
  const crashes = Array.from({ length: 10 }, (_, i) => act(10_000, 'crash', { node: i + 1 }))
  const run = runWith(many, crashes)
  expect(measured(run, 'inVain')).toBeGreaterThan(0)
  // The CDN drops a helper after one failed request. A few more requests fail because a helper leaves normally.
  expect(measured(run, 'inVain')).toBeLessThan(1.5 * crashes.length)
  const loading = visitsOf(run).filter(({ got, left, came }) => got === null && left === null && came < 59_000)
  expect(loading).toEqual([])
})
