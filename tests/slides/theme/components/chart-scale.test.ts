/** The scale and the numbers of a demo's chart. */
import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { axisOf, heightAt, nodesUp } from '../../../../slides/theme/components/chart-scale.ts'
import { divergenceInWords } from '../../../../slides/theme/player/divergence.ts'
import { clock, strings } from '../../../../slides/theme/player/strings.ts'
import { cases, fc } from '../../../support/fast-check.ts'

test('all curves beside each other fit into one axis, which has 0 in it, and for a share 1', () => {
  const curve = fc.array(fc.oneof(fc.integer({ min: -50, max: 900 }), fc.constant(NaN)))
  fc.assert(
    fc.property(fc.array(curve, { minLength: 1, maxLength: 3 }), fc.boolean(), (curves, isShare) => {
      const values = curves.flat().filter((value) => !Number.isNaN(value))
      const axis = axisOf(curves, isShare)
      expect(axis.bottom).toBe(Math.min(0, ...values))
      expect(axis.top).toBe(Math.max(isShare ? 1 : 1e-9, ...values))
      expect(heightAt((axis.bottom + axis.top) / 2, axis)).toBeCloseTo(0.5, 9)
      expect(heightAt(axis.bottom, axis)).toBe(0)
      expect(heightAt(axis.top, axis)).toBe(1)
      expect(heightAt(axis.top + 1, axis)).toBe(1)
    }),
    cases(100),
  )
})

test('nodes that are down do not count', () => {
  const { states } = findScenario('gossip')
  const down = states.findIndex(({ tone }) => tone === 'dead')
  const up = states.findIndex(({ tone }) => tone !== 'dead')
  expect(nodesUp(Uint8Array.of(up, down, up, up, down), states)).toBe(3)
})

test('a difference between two runs is told from its moment on', () => {
  const told = [119, 120, 500].map((now) => divergenceInWords(120, now))
  expect(told).toEqual([strings.noDivergence, ...[120, 120].map((time) => strings.divergence(clock(time)))])
  expect(divergenceInWords(undefined, 500)).toEqual(strings.noDivergence)
  expect(divergenceInWords(0, 500)).toBe('')
})
