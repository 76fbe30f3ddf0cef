import { expect, test } from 'vitest'
import { finished } from '../../../support/scenario-runs.ts'

const id = 'chord'

test('every hop except the last at least halves the remaining distance to the key', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { measured: left, formula } = finished(id, seed, { size: 512, lookups: 1 }).world.curves(20)
    left.points.slice(0, -1).forEach(([, share], hop) => expect(share).toBeLessThanOrEqual(formula!.points[hop]![1]))
  }
})
