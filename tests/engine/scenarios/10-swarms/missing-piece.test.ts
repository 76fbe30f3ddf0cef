/** Tests the effect of extra uploads on the missing piece syndrome. */
import { expect, test } from 'vitest'
import { act, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'missing-piece'

test('an injected copy of the missing piece spreads only if peers stay to upload after they finish downloading', () => {
  const given = [act(1000, 'give', { node: 5 })]
  const finishedWith = (stays: number): number =>
    measured(sharedRun(id, 1, { stays, arrivals: 0, seedRate: 0.1, duration: 8000 }, given), 'finished')
  expect(finishedWith(0)).toBeLessThan(6)
  expect(finishedWith(2)).toBeGreaterThan(10)
})
