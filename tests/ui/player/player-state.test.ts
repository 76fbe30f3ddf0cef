import type { RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { branchAt } from '../../../ui/player/player-state.ts'

const timesAfter = (...playheads: number[]) =>
  playheads
    .reduce((spec, playhead) => branchAt(spec, playhead, 'crash', {}), { scenario: 'hello', seed: 1 } as RunSpec)
    .actions!.map(({ time }) => time)

test("branchAt() keeps earlier actions, and rounds the new action's time up to a whole microsecond", () => {
  expect(timesAfter(5, 10, 10, 10.0001)).toEqual([5, 10, 10, 10.001])
})

test('branchAt() keeps every action of one frame, such as the crashes of a whole row', () => {
  expect(timesAfter(10.0001, 10.0001)).toEqual([10.001, 10.001])
})

test("branchAt() acts after the first frame, so that a crashed node's role is recorded", () => {
  expect(timesAfter(0)).toEqual([0.001])
})
