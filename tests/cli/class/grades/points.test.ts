import { expect, it } from 'vitest'
import { meanPenalty, roundToHundredths, totalPoints } from '../../../../cli/class/grades/points.ts'

it.each([
  [1.0049, 1],
  [1.005, 1.01],
])('rounds %d to %d', (points, rounded) => {
  expect(roundToHundredths(points)).toBe(rounded)
})

it.each([
  [[10.1, 20.2], 30.3],
  [[10, null], null],
])('the total of %j is %s', (values, total) => {
  expect(totalPoints(values)).toBe(total)
})

it.each([
  [60, 30, 0.1333],
  [60, null, 0.1],
  [0, 0, 0.2],
])('penalties of 0.1 on %s points and 0.2 on %s points average %d', (first, second, mean) => {
  const grades = [
    { points: first, penalty: 0.1 },
    { points: second, penalty: 0.2 },
  ]
  expect(meanPenalty(grades)).toBe(mean)
})

it("doesn't round a penalty that all labs share", () => {
  expect(meanPenalty([10, 20].map((points) => ({ points, penalty: 0.00125 })))).toBe(0.00125)
})
