import { expect, it } from 'vitest'
import { formatLateRule, latePenalty, parseLateRule } from '../../../../cli/class/grades/late-rule.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { errorTextOf } from '../../support/class-data.ts'

it.each([
  [-2 * dayMs, 0],
  [0, 0],
  [1, 0.1],
  [dayMs, 0.1],
  [dayMs + 1, 0.2],
  [3 * dayMs, 0.3],
  [3 * dayMs + 1, 0.35],
])('with a daily rate of 0.1 and a maximum of 0.35, work that is %d ms late loses %d', (lateMs, penalty) => {
  expect(latePenalty(lateMs, { share: 0.1, unit: dayMs, most: 0.35 })).toBe(penalty)
})

it('deducts nothing without --late', () => {
  expect(latePenalty(dayMs, parseLateRule(undefined, undefined))).toBe(0)
})

it.each([
  [' 12.25 % / Hour ', ' 37.75 % ', { share: 0.1225, unit: 3_600_000, most: 0.3775 }],
  ['0%/day', '100%', { share: 0, unit: dayMs, most: 1 }],
  ['100%/day', '0%', { share: 1, unit: dayMs, most: 0 }],
  ['10%/day', undefined, { share: 0.1, unit: dayMs, most: 1 }],
])('parses the rate "%s" with the maximum "%s"', (rate, max, rule) => {
  expect(parseLateRule(rate, max)).toEqual(rule)
})

it.each([
  ['7%/day', '29%'],
  ['1.5%/hour', '100%'],
])('formats %s and %s as they were written', (rate, max) => {
  expect(formatLateRule(parseLateRule(rate, max)!)).toEqual({ rate, max })
})

it.each(['10%', '10/day', '101%/day', '-1%/day', '10%/week', '1%/days'])('rejects the rate %s', (rate) => {
  expect(errorTextOf(() => parseLateRule(rate, undefined))).toContain(`Invalid rate "${rate}" for --late.\nUse 0% to`)
})

it.each(['101%', '50', '-5%', '5%/day'])('rejects the maximum %s', (max) => {
  expect(errorTextOf(() => parseLateRule('1%/day', max))).toContain(`"${max}" for --late-max.\nUse 0% to`)
})

it('rejects a maximum without a rate', () => {
  expect(errorTextOf(() => parseLateRule(undefined, '50%'))).toContain('requires --late.\nAdd a penalty rate')
})
