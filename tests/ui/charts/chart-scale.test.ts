import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { computeAxis, heightAt, countOnlineNodes } from '../../../ui/charts/chart-scale.ts'
import { describeDivergence } from '../../../ui/demo/divergence.ts'
import { clock, strings } from '../../../ui/player/strings.ts'
import { cases, fc } from '../../support/fast-check.ts'

test('a shared axis covers every curve, always includes 0, and also includes 1 when the metric is a fraction', async () => {
  const curve = fc.array(fc.oneof(fc.integer({ min: -50, max: 900 }), fc.constant(NaN)))
  await fc.assert(
    fc.property(fc.array(curve, { minLength: 1, maxLength: 3 }), fc.boolean(), (curves, isShare) => {
      const values = curves.flat().filter((value) => !Number.isNaN(value))
      const axis = computeAxis(curves, isShare)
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

test('the count of online nodes excludes crashed nodes', () => {
  const { states } = findScenario('gossip')
  const down = states.findIndex(({ tone }) => tone === 'dead')
  const up = states.findIndex(({ tone }) => tone !== 'dead')
  expect(countOnlineNodes(Uint8Array.of(up, down, up, up, down), states)).toBe(3)
})

test('the divergence between two runs is reported only once the playhead reaches it', () => {
  const messages = [119, 120, 500].map((now) => describeDivergence(120, now))
  expect(messages).toEqual([strings.noDivergence, ...[120, 120].map((time) => strings.divergence(clock(time)))])
  expect(describeDivergence(undefined, 500)).toEqual(strings.noDivergence)
  expect(describeDivergence(0, 500)).toBe('')
})
