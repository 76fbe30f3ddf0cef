/** A CDN that sends viewers to one another. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('offload', seed, parameters, actions)

interface Visit {
  readonly node: number
  readonly came: number
  readonly from: number | null
  readonly got: number | null
  readonly left: number | null
}

const visitsOf = (run: ReturnType<typeof finished>): readonly Visit[] =>
  (run.world.history!() as unknown as { readonly visits: readonly Visit[] }).visits

test('the CDN serves those who find nobody, and nobody else', () => {
  const visits = visitsOf(runWith())
  // Until the CDN knows that somebody helps.
  const latency = 30
  for (const { came, from, got } of visits) {
    // Four ways; whoever waits for longer has asked somebody in vain.
    if (got === null || got - came > 4 * latency) continue
    const helpers = visits.filter(
      (other) => other.got !== null && other.got + latency < came && (other.left ?? 1e9) > got,
    )
    if (helpers.length > 0) expect(from).not.toBe(0)
    if (from !== 0) expect(visits.find(({ node }) => node === from)!.got).toBeLessThan(got)
  }
})

test('without helpers, or without willing ones, all is left for the CDN', () => {
  for (const none of [{ helpers: 0 }, { willing: 0 }]) {
    expect(runWith(none).world.measures()).toMatchObject({ offload: 0, expected: 0, helping: 0 })
  }
})

test('a helper that is gone without a word costs time, and the file comes all the same', () => {
  const many = { helpers: 10, interval: 1000 }
  const crashes = Array.from({ length: 10 }, (_, i) => act(10_000, 'crash', { node: i + 1 }))
  const run = runWith(many, crashes)
  expect(measured(run, 'inVain')).toBeGreaterThan(0)
  // The CDN forgets a helper as soon as somebody has asked it in vain; a few others leave while they are asked.
  expect(measured(run, 'inVain')).toBeLessThan(1.5 * crashes.length)
  const loading = visitsOf(run).filter(({ got, left, came }) => got === null && left === null && came < 59_000)
  expect(loading).toEqual([])
})
