import { Run } from '@peerlab/engine'
import { expect, test } from 'vitest'

test("the victim's table looks the same whether or not somebody has looked at it before", () => {
  const bucketsAt = (...times: readonly number[]): unknown[] => {
    const run = new Run({ scenario: 'eclipse', seed: 1 })
    return times.map((until) => {
      run.finish({ until })
      return (run.world.inspect(0) as { readonly newBuckets: string }).newBuckets
    })
  }
  const [early, late] = bucketsAt(1000, 900_000)
  expect(late).not.toEqual(early)
  expect([late]).toEqual(bucketsAt(900_000))
})
