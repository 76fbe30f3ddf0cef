import { expect, test } from 'vitest'
import { describeTimes, formatDeadline, formatTime } from '../../../../cli/class/term/format-time.ts'

test.each([
  ['18:00:00Z', '18:00:40Z', ['2026-11-19 18:00:00 UTC', '2026-11-19 18:00:40 UTC']],
  ['18:00:00Z', '19:00:40Z', ['2026-11-19 18:00:00 UTC', '2026-11-19 19:00:40 UTC']],
  ['18:00:00Z', '18:05:40Z', ['2026-11-19 18:00 UTC', '2026-11-19 18:05 UTC']],
  ['18:00:00Z', '18:00:00.4Z', ['2026-11-19T18:00:00.000Z', '2026-11-19T18:00:00.400Z']],
])('a deadline of %s and an upload at %s have seconds only if those decide the penalty', (due, at, texts) => {
  expect(describeTimes(Date.parse(`2026-11-19T${due}`), Date.parse(`2026-11-19T${at}`))).toEqual(texts)
})

test("a deadline at the start of the last minute keeps its seconds, so that it isn't read as the end of the day", () => {
  expect(formatDeadline(Date.parse('2026-11-19T23:59Z'))).toBe('2026-11-19 23:59:00')
})

test.each([
  ['PST', '2027-07-01 05:00'],
  ['ist', '2027-07-01 17:30'],
  ['us/pacific', '2027-07-01 05:00'],
  ['+0530', '2027-07-01 17:30'],
  ['Etc/GMT+5', '2027-07-01 07:00'],
  ['SystemV/EST5EDT', '2027-07-01 08:00'],
])('noon UTC in the zone %s is %s', (zone, text) => {
  expect(formatTime(Date.parse('2027-07-01T12:00Z'), zone)).toBe(text)
})

test("a file's date may have a fraction of a millisecond", () => {
  expect(formatTime(Date.parse('2027-07-01T12:00Z') + 0.5)).toBe('2027-07-01 12:00')
})
