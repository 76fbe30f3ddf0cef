import { expect, test } from 'vitest'
import { describeTimes, formatDeadline } from '../../../../cli/class/term/format-time.ts'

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
