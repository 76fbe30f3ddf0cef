/** Slides and demos in step: nobody is ahead of the leader. */
import { expect, test } from 'vitest'
import { isAhead, isSame } from '../../../../slides/theme/stage-client/places.ts'
import { jumpFor, type StageState } from '../../../../slides/theme/stage-client/stage-state.ts'
import { cases, fc } from '../../../support/fast-check.ts'

const states = fc.record({
  specs: fc.constant([]),
  playhead: fc.double({ min: 0, max: 1e6, noNaN: true }),
  isPlaying: fc.boolean(),
  speed: fc.constantFrom(0.25, 1, 4),
})

test('a follower never stands later than its leader, and close behind it plays on by itself', () => {
  const pace = 0.5
  fc.assert(
    fc.property(states, fc.double({ min: 0, max: 1e6, noNaN: true }), (said, own) => {
      const to = jumpFor(said, own, pace)
      expect(to ?? own).toBeLessThanOrEqual(said.playhead)
      if (!said.isPlaying) expect(to).toBe(said.playhead)
    }),
    cases(300),
  )
  const said: StageState = { specs: [], playhead: 1000, isPlaying: true, speed: 1 }
  for (const own of [650, 1000]) expect(jumpFor(said, own, pace)).toBeUndefined()
  expect(jumpFor(said, 1, pace)).toBe(1000)
})

test('participants see no slide and no click before the leader has shown it, and may go back', () => {
  const places = [1, 2, 3].flatMap((slide) => [0, 1, 2].map((clicks) => ({ slide, clicks, title: `${clicks}` })))
  for (const [i, leader] of places.entries()) {
    expect(places.map((place) => isAhead(place, leader))).toEqual(places.map((_, j) => j > i))
    expect(places.map((place) => isSame({ ...place, title: '' }, leader))).toEqual(places.map((_, j) => j === i))
    expect(isAhead(leader, undefined)).toBe(false)
    expect(isAhead(undefined, leader)).toBe(false)
    expect(isSame(leader, undefined)).toBe(false)
  }
})
