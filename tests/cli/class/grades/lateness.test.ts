import { describe, expect, it } from 'vitest'
import { measureLateness, formatDuration, formatPercent } from '../../../../cli/class/grades/lateness.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { studentOf } from '../../support/class-data.ts'

const due = Date.UTC(2027, 1, 8)
const settings = { due, late: { share: 0.1, unit: dayMs, most: 0.3 } }

it.each([
  ['no extension', undefined, due],
  ['an extension by two days', { by: 2 * dayMs }, due + 2 * dayMs],
  ['an extension until a later date', { until: due + dayMs }, due + dayMs],
  ['an extension that ended before the deadline', { until: due - dayMs }, due],
  ['an earlier deadline of their own', { until: due - dayMs, isEarly: true }, due - dayMs],
])('a student with %s is late from the millisecond after their deadline', (_, extension, deadline) => {
  const submitAt = (at: number) => measureLateness(studentOf('ann', { extension }), { at, from: 'platform' }, settings)
  expect(submitAt(deadline - 1)).toMatchObject({ late: 0, penalty: 0 })
  expect(submitAt(deadline)).toMatchObject({ late: 0, penalty: 0 })
  expect(submitAt(deadline + 1)).toMatchObject({ late: 1, penalty: 0.1, deadline })
})

it.each([
  [undefined, 0],
  [{ by: dayMs }, 0],
  [{ until: due - 5 }, 5],
])('if the class has no deadline, work with the extension %j is %d ms late', (extension, lateMs) => {
  const student = studentOf('ann', { extension })
  expect(measureLateness(student, { at: due, from: 'platform' }, { ...settings, due: null }).late).toBe(lateMs)
})

it('work without a submission time is on time', () => {
  expect(measureLateness(studentOf('ann'), { at: null, from: '' }, settings).late).toBe(0)
})

describe('when the clocks change in Berlin', () => {
  const inBerlin = (due: string, at: string, { extension = undefined, unit = dayMs } = {}) =>
    measureLateness(
      studentOf('ann', { extension }),
      { at: Date.parse(at), from: 'roster' },
      { due: Date.parse(due), late: { share: 0.01, unit, most: 1 }, timeZone: 'Europe/Berlin' },
    )
  const beforeFall = '2026-10-24T23:59+02:00'
  const beforeSpring = '2027-03-27T23:59+01:00'

  it.each([
    ['a day in the fall', beforeFall, { by: dayMs }, '2026-10-25T23:59+01:00'],
    ['a day and a half in the fall', beforeFall, { by: 1.5 * dayMs }, '2026-10-26T11:59+01:00'],
    ['half a day in the fall', beforeFall, { by: dayMs / 2 }, '2026-10-25T10:59+01:00'],
    ['24 hours in the fall', beforeFall, { by: dayMs, isExact: true }, '2026-10-25T22:59+01:00'],
    ['a day in the spring', beforeSpring, { by: dayMs }, '2027-03-29T00:59+02:00'],
    ['a day that ends in the repeated hour', '2026-10-24T02:30+02:00', { by: dayMs }, '2026-10-25T02:30+01:00'],
    ['no days from the repeated hour', '2026-10-25T02:30+02:00', { by: 0 }, '2026-10-25T02:30+02:00'],
  ])('an extension of %s ends at the later reading of its length', (_, due, extension, end) => {
    expect(inBerlin(due, end, { extension }).deadline).toBe(Date.parse(end))
  })

  it.each([
    [beforeFall, '2026-10-25T23:59+01:00', 0.01],
    [beforeFall, '2026-10-26T00:00+01:00', 0.02],
    [beforeFall, '2026-10-27T23:30+01:00', 0.03],
    [beforeSpring, '2027-03-29T00:59+02:00', 0.01],
    [beforeSpring, '2027-03-29T01:00+02:00', 0.02],
  ])('work that is due at %s and arrives at %s loses %d', (due, at, penalty) => {
    expect(inBerlin(due, at).penalty).toBe(penalty)
  })

  it('an hourly rate counts the extra hour', () => {
    expect(inBerlin(beforeFall, '2026-10-25T23:59+01:00', { unit: dayMs / 24 }).penalty).toBe(0.25)
  })
})

it.each([
  [1, '1 minute'],
  [60_001, '2 minutes'],
  [3_599_999, '1 hour'],
  [3_600_001, '2 hours'],
  [2 * dayMs - 3_600_000, '47 hours'],
  [2 * dayMs - 3_599_999, '2 days'],
  [2 * dayMs, '2 days'],
  [2 * dayMs + 1, '3 days'],
])('rounds a delay of %d ms up to %s', (lateMs, text) => {
  expect(formatDuration(lateMs)).toBe(text)
})

it('shows a penalty with one decimal', () => {
  expect([0.125, 1 / 3].map(formatPercent)).toEqual(['12.5%', '33.3%'])
})
