import { expect, test } from 'vitest'
import { TimingCorrelation } from '../../../engine/measures/timing-correlation.ts'

test.each([
  [99, undefined],
  [100, 7],
  [300, 7],
  [301, undefined],
])('with delays of 100 to 300 ms, a packet that leaves after %i ms is attributed to %s', (delay, sender) => {
  const observer = new TimingCorrelation({ min: 100, max: 300 })
  observer.enters(7, 1000)
  expect(observer.leaves(0, 1000 + delay)).toBe(sender)
})

test.each([
  ['the sender that has matched this exit before', 0, 7],
  ['the most typical delay at an exit without a history', 1, 8],
])('prefers %s', (_, exit, sender) => {
  const observer = new TimingCorrelation({ min: 100, max: 300 })
  observer.enters(7, 0)
  observer.leaves(0, 200)
  observer.enters(7, 1000)
  observer.enters(8, 1090)
  observer.enters(9, 1180)
  expect(observer.leaves(exit, 1290)).toBe(sender)
})

test('rejects a minimum delay above the maximum', () => {
  expect(() => new TimingCorrelation({ min: 3, max: 2 })).toThrow('min')
})
