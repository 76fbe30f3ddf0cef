/** Decoys among the copies of a song: who checks decides what the others find. */
import { checkParameters, findScenario, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('pollution', seed, parameters, actions)

const { size, copies } = checkParameters('pollution', findScenario('pollution').parameters, {}) as {
  readonly size: number
  readonly copies: number
}

test('the more people check, the fewer decoys there are in the end', () => {
  const polluted = [0, 0.3, 0.6, 1].map((notices) => {
    const runs = [1, 2, 3, 4, 5, 6].map((seed) => measured(runWith({ notices }, [], seed), 'polluted'))
    return runs.reduce((sum, each) => sum + each, 0) / runs.length
  })
  expect(polluted[0]).toBeGreaterThan(0.8)
  for (let i = 1; i < polluted.length; i++) expect(polluted[i]).toBeLessThan(polluted[i - 1]!)
  // Whoever always checks never shares a decoy: those of the start are left.
  expect(polluted[3]).toBeCloseTo((0.9 * copies) / (size - 1), 12)
})

test('everybody gets a copy, and each one that came is in the overview', () => {
  const run = runWith({ notices: 0.5 })
  const { copies: all } = run.world.overview!() as { readonly copies: string }
  const count = (kind: string): number => [...all].filter((each) => each === kind).length
  expect(count('r') + count('d')).toBe(size - 1)
  expect(count('x')).toBe(measured(run, 'wasted'))
  expect(count('d') / (size - 1)).toBe(measured(run, 'polluted'))
  const states = statesOf(run)
  expect(states.filter((state) => state === 'decoy')).toHaveLength(count('d'))
})

test('a copy outlives a crash: whoever has one does not download again', () => {
  const again = [
    act(52_000, 'crash', { node: 50 }),
    act(53_000, 'restart', { node: 50 }),
    act(54_000, 'search', { node: 50 }),
  ]
  expect(measured(runWith({ notices: 0 }, again), 'downloads')).toBe(size - 1 - copies)
})

test('nobody waits for ever for a peer that is down', () => {
  const crashes = Array.from({ length: 15 }, (_, i) => act(10 + i, 'crash', { node: i + 1 }))
  const run = runWith({ notices: 0 }, crashes)
  expect(run.world.state(1)).toBe('down')
  expect(measured(run, 'downloads')).toBe(size - 1 - copies)
})

test('answers that make no sense are dropped', () => {
  const messages = [{ type: 'share', x: 1 }, { type: 'found', holder: 'me' }, { type: 'get' }, { type: 'file' }]
  const noise = messages.map((message, i) => act(100 + i, 'inject', { from: 0, to: 50, message }))
  expect(measured(runWith({}, noise), 'downloads')).toBeGreaterThan(0)
})
