/** Tests edge cases in dates. Input that is almost valid must be rejected. */
import { expect, it } from 'vitest'
import { inferDayOrder, hasOffset, parseTimestamp, dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { cases, fc } from '../../../support/fast-check.ts'

const toIso = (timestamp: number | undefined): string | undefined =>
  timestamp === undefined ? undefined : new Date(timestamp).toISOString().replace(/(?:\.000)?Z$/, '')

it.each([
  [' 2026-11-30 23:59:59.5 ', '2026-11-30T23:59:59.500'],
  ['2026-11-30 12:00 AM', '2026-11-30T00:00:00'],
  ['2026-11-30 12:30 p.m.', '2026-11-30T12:30:00'],
  ['2026-11-30T10:00-03:30', '2026-11-30T13:30:00'],
  ['2026-11-30T10:00+0545', '2026-11-30T04:15:00'],
  ['2026-11-30', '2026-11-30T23:59:59.999'],
  ['2026-11-30 18:00:30Z', '2026-11-30T18:00:30'],
  ['2026-11-30 12:58:00 -0500', '2026-11-30T17:58:00'],
  ['05/05/2026 10:00', '2026-05-05T10:00:00'],
  ['13/05/2026 10:00', '2026-05-13T10:00:00'],
  ['05/13/2026 10:00', '2026-05-13T10:00:00'],
  ['46356', '2026-11-30T23:59:59.999'],
  ['46356,75', '2026-11-30T18:00:00'],
  ['30 Juni 2026 10:00', '2026-06-30T10:00:00'],
])('parses %j as %s', (text, timestamp) => {
  expect(toIso(parseTimestamp(text))).toBe(timestamp)
})

it('parseTimestamp() rejects a date with trailing text or an out-of-range month, hour, minute, or second', () => {
  const clocks = [' 24:00', ' 10:60', ' 10:00:60', ' 13:00 AM', '10:00', ' 10:00 sharp', ' 12']
  const texts = [...clocks.map((clock) => `2026-11-30${clock}`), '146356', '463567', '36356', '13/13/2026']
  // In French, "Jui" could be either June or July.
  expect(
    [...texts, '3 Jui 2026', '3 Abc 2026', '2026-11-31', ''].filter((text) => parseTimestamp(text) !== undefined),
  ).toEqual([])
})

it.each([
  ['Asia/Kathmandu', '2026-11-30 10:00', '2026-11-30T04:15:00'],
  ['America/St_Johns', '2026-11-30 10:00', '2026-11-30T13:30:00'],
  ['Europe/Berlin', '2026-07-30 18:00', '2026-07-30T16:00:00'],
  ['UTC', '2026-11-30 10:00', '2026-11-30T10:00:00'],
  ['Europe/Berlin', '2026-03-29 01:30', '2026-03-29T00:30:00'],
  ['America/New_York', '2026-03-08 03:30', '2026-03-08T07:30:00'],
])('converts the %s time %s to %s UTC', (zone, text, timestamp) => {
  expect(toIso(parseTimestamp(text, { zone }))).toBe(timestamp)
})

it('hasOffset() recognizes a time zone at the end of a timestamp, and doesn\'t mistake the "-30" in a date for a UTC offset', () => {
  const zones = ['10:00Z', '10:00 utc', '10:00  GMT', '10:00+01:00', '10:00 -0330'].map(
    (clock) => `2026-11-30 ${clock}`,
  )
  const others = ['2026-11-30', ' 2026-11-30 ', '2026-11-30 10:00', '10:00Z and later', '30 Mrz']
  expect([...zones, ...others].filter(hasOffset)).toEqual(zones)
})

it.each([
  [['12/12/2026', 'soon'], undefined],
  [['12/12/2026', ' 13/12/2026'], 'day first'],
  [['12/12/2026', '12/13/2026'], 'month first'],
  [['13/12/2026', '12/13/2026'], undefined],
])('the dates %j imply the day/month order %s', (texts, order) => {
  expect(inferDayOrder(texts)).toBe(order)
})

it('parses every common format to the same timestamp, and needs a day/month order only for ambiguous dates', async () => {
  const dateParts = fc.record({
    ...{ year: fc.integer({ min: 2020, max: 2035 }), month: fc.integer({ min: 1, max: 12 }) },
    ...{ day: fc.integer({ min: 1, max: 28 }), hour: fc.nat(23), minute: fc.integer({ min: 1, max: 59 }) },
  })
  await fc.assert(
    fc.property(dateParts, ({ year, month, day, hour, minute }) => {
      const at = Date.UTC(year, month - 1, day, hour, minute)
      const two = (value: number): string => String(value).padStart(2, '0')
      const clock = `${two(hour)}:${two(minute)}`
      const half = `${hour % 12 || 12}:${two(minute)} ${hour < 12 ? 'AM' : 'p.m.'}`
      const name = (length: 'long' | 'short'): string =>
        new Date(at).toLocaleString('en', { month: length, timeZone: 'UTC' })
      const forms = [
        ...[`${year}-${two(month)}-${two(day)}T${clock}`, `${year}/${month}/${day} ${clock}:00Z`],
        ...[`${day}.${month}.${year} ${clock}`, `${day}. ${month}. ${year}, ${half}`],
        ...[`${day} ${name('long')} ${year}, ${half}`, `${name('short')} ${day}, ${year} at ${clock}`],
        String(at / dayMs + 25_569),
      ]
      expect(forms.map((text) => [text, parseTimestamp(text)])).toEqual(forms.map((text) => [text, at]))
      expect(parseTimestamp(`${forms[0]!}+02:30`)).toBe(at - 150 * 60_000)
      const dayFirst = `${day}/${month}/${year} ${clock}`
      const monthFirst = `${month}/${day}/${year} ${half}`
      expect(parseTimestamp(dayFirst, { order: 'day first' })).toBe(at)
      expect(parseTimestamp(monthFirst, { order: 'month first' })).toBe(at)
      const isUnsure = day <= 12 && day !== month
      expect([dayFirst, monthFirst].map((text) => parseTimestamp(text))).toEqual(
        isUnsure ? [undefined, undefined] : [at, at],
      )
    }),
    cases(100),
  )
})
