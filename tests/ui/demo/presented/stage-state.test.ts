import { expect, test } from 'vitest'
import { isAhead, isSame } from '../../../../slides/theme/deck/slide-position.ts'
import { followerSeekTarget, type StageState } from '../../../../ui/demo/presented/stage-state.ts'
import { cases, fc } from '../../../support/fast-check.ts'

const states = fc.record({
  specs: fc.constant([]),
  playhead: fc.double({ min: 0, max: 1e6, noNaN: true }),
  isPlaying: fc.boolean(),
  speed: fc.constantFrom(0.25, 1, 4),
})

test("a follower's playback never gets ahead of the presenter's, and continues without seeking if it's only slightly behind", async () => {
  const pace = 0.5
  await fc.assert(
    fc.property(states, fc.double({ min: 0, max: 1e6, noNaN: true }), (remote, localPlayhead) => {
      const to = followerSeekTarget(remote, localPlayhead, pace)
      expect(to ?? localPlayhead).toBeLessThanOrEqual(remote.playhead)
      if (!remote.isPlaying) expect(to).toBe(remote.playhead)
    }),
    cases(300),
  )
  const remote: StageState = { specs: [], playhead: 1000, isPlaying: true, speed: 1 }
  for (const localPlayhead of [650, 1000]) expect(followerSeekTarget(remote, localPlayhead, pace)).toBeUndefined()
  expect(followerSeekTarget(remote, 1, pace)).toBe(1000)
})

test("isAhead is true only for slides and clicks after the presenter's position", () => {
  const places = [1, 2, 3].flatMap((slide) => [0, 1, 2].map((clicks) => ({ slide, clicks, title: `${clicks}` })))
  for (const [i, presenter] of places.entries()) {
    expect(places.map((place) => isAhead(place, presenter))).toEqual(places.map((_, j) => j > i))
    expect(places.map((place) => isSame({ ...place, title: '' }, presenter))).toEqual(places.map((_, j) => j === i))
    expect(isAhead(presenter, undefined)).toBe(false)
    expect(isAhead(undefined, presenter)).toBe(false)
    expect(isSame(presenter, undefined)).toBe(false)
  }
})
