import { expect, test } from 'vitest'
import { configWith } from './configs.ts'

test.each(['24s', 'fades in 24s', { secs: 24, nanos: 0 }])('reads the fade time %j as a decay factor', (time) => {
  expect(configWith({ params: { behaviourPenaltyDecay: time } }).scoring.behaviourPenaltyDecay).toBeCloseTo(0.1, 9)
})

test("reads serde's durations", () => {
  expect(configWith({ router: { heartbeat_interval: { secs: 1, nanos: 5e8 } } }).router.heartbeatInterval).toBe(1500)
})

test('a count repeats a topic and its rate', () => {
  const { rates, scoring } = configWith({ topic: { count: 2 }, rates: { blocks: 3, votes: 1 } })
  expect(rates).toEqual({ blocks_0: 3, blocks_1: 3, votes: 1 })
  expect(Object.keys(scoring.topics)).toEqual(['blocks_0', 'blocks_1'])
})

test('notes only a time that was probably meant as seconds', () => {
  const { notes } = configWith({ router: { pruneBackoff: 60, iwantFollowUpTime: 1000 } })
  expect(notes).toMatchObject([{ message: 'router.pruneBackoff is only 60 ms. If you meant seconds, write "60s".' }])
})

test.each([
  [{ topic: { count: 0 } }, 'count is 0'],
  [{ topic: { count: 2 }, rates: { blocks: 1, blocks_1: 2 } }, '"blocks_1" is already'],
  [{ params: { behaviourPenaltyDecay: '1s' } }, 'behaviourPenaltyDecay is "1s"'],
])('rejects %j', (changes, message) => {
  expect(() => configWith(changes)).toThrow(message)
})
