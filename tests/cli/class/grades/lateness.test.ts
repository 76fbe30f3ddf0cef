import { expect, it } from 'vitest'
import { describeLatePenalty, measureLateness } from '../../../../cli/class/grades/lateness.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { studentOf } from '../../support/class-data.ts'

const due = Date.UTC(2027, 1, 8)
const terms = { due, late: { share: 0.1, unit: dayMs, most: 0.3 } }

it.each([
  ['no extension', undefined, due],
  ['an extension by two days', { by: 2 * dayMs }, due + 2 * dayMs],
  ['an extension until a later date', { until: due + dayMs }, due + dayMs],
  ['an extension that ended before the deadline', { until: due - dayMs }, due],
  ['an earlier deadline of their own', { until: due - dayMs, isEarly: true }, due - dayMs],
])('a student with %s is late from the millisecond after their deadline', (_, extension, deadline) => {
  const submitAt = (at: number) => measureLateness(studentOf('ann', { extension }), { at, from: 'platform' }, terms)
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
  expect(measureLateness(student, { at: due, from: 'platform' }, { ...terms, due: null }).late).toBe(lateMs)
})

it('work without a submission time is on time', () => {
  expect(measureLateness(studentOf('ann'), { at: null, from: '' }, terms).late).toBe(0)
})

it("explains a penalty with both times in the class's time zone", () => {
  const lateness = measureLateness(studentOf('ann'), { at: due + 2 * dayMs, from: 'platform' }, terms)
  expect(describeLatePenalty(lateness, 80, 'Asia/Tokyo')).toBe(
    'submitted 2 days late (at 2027-02-10 09:00 Asia/Tokyo; due 2027-02-08 09:00 Asia/Tokyo): 20% of 80 points deducted',
  )
})

it('says when a penalty is based on file dates, and when it has reached the maximum', () => {
  const lateness = measureLateness(studentOf('ann'), { at: due + 3 * dayMs, from: 'files' }, terms)
  expect(describeLatePenalty(lateness, 80)).toMatch(/, based on file dates;.* 30% .* \(the maximum penalty\)$/)
})
