import { expect, test } from 'vitest'
import { smallerSpecs } from '../../../engine/judging/shrink.ts'
import { cases, fc } from '../../support/fast-check.ts'

const act = (time: number) => ({ time, input: { action: 'crash', with: { node: time } } })
const spec = { scenario: 'gossip', seed: 1 }
const stepsOf = (parameters: object, times: readonly number[] = []) =>
  [...smallerSpecs({ ...spec, parameters: { ...parameters }, actions: times.map(act) })].map((smaller) => ({
    parameters: smaller.parameters,
    times: smaller.actions!.map(({ time }) => time),
  }))

test('shrinking reduces one parameter at a time (preloaded state, network size, message count, loss rate), trying the largest reduction first', () => {
  expect(stepsOf({ earlier: 100, size: 4, rumors: 3, loss: 0.1 }).map(({ parameters }) => parameters)).toEqual([
    { earlier: 0, size: 4, rumors: 3, loss: 0.1 },
    { earlier: 20, size: 4, rumors: 3, loss: 0.1 },
    { earlier: 100, size: 2, rumors: 3, loss: 0.1 },
    { earlier: 100, size: 3, rumors: 3, loss: 0.1 },
    { earlier: 100, size: 4, rumors: 1, loss: 0.1 },
    { earlier: 100, size: 4, rumors: 3, loss: 0 },
  ])
  expect(stepsOf({ earlier: 0, size: 2, rumors: 1, loss: 0 })).toEqual([])
  expect([...smallerSpecs(spec)]).toEqual([])
})

test('shrinks a regular graph only to valid combinations of size and degree', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 3, max: 60 }), fc.integer({ min: 1, max: 12 }), (size, degree) => {
      for (const { parameters } of stepsOf({ size, degree })) {
        const smaller = parameters as { readonly size: number; readonly degree: number }
        expect(smaller.degree).toBeGreaterThanOrEqual(1)
        expect(smaller.degree).toBeLessThan(smaller.size)
        expect(smaller.degree).toBeLessThanOrEqual(degree)
        if (smaller.degree > 1) expect((smaller.size * smaller.degree) % 2).toBe(0)
        // Shrinking should lower the degree no more than necessary.
        expect(smaller.degree).toBeGreaterThanOrEqual(Math.max(1, Math.min(degree, smaller.size - 1) - 1))
      }
    }),
    cases(60),
  )
})

test('shrinking tries to remove half of the actions, then smaller chunks, and finally single actions', () => {
  expect(stepsOf({}, [1, 2, 3, 4]).map(({ times }) => times.join(''))).toEqual([
    ...['34', '12', '234', '134', '124', '123'],
  ])
  expect(stepsOf({}, [1]).map(({ times }) => times)).toEqual([[]])
})
