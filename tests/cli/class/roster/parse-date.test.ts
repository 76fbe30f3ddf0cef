import { expect, it } from 'vitest'
import { interpretDate, type DateOptions } from '../../../../cli/class/roster/timestamps.ts'

function read(text: string, options?: DateOptions): string {
  const at = interpretDate(text, options)
  return typeof at === 'number' ? new Date(at).toISOString() : at.message
}

it.each([
  ['Google Forms', '2026/11/30 6:58:00 PM GMT+1'],
  ['Google Forms', '2026/11/30 11:28:00 p.\u00a0m. GMT+5:30'],
  ['Google Forms', '2026/11/30 12:58:00\u202fPM EST'],
  ['Google Forms', '2026/11/30 6:58:00 nachm. MEZ'],
  ['Google Forms', '2026. 11. 30 오후 5:58:00'],
  ['Google Forms', '30/11/2026 17.58.00'],
  ['Excel', '11/30/26 17:58'],
  ['Excel', '30-Nov-26 17:58'],
  ['Brightspace', '30 November, 2026 558 PM'],
  ['Brightspace', 'Nov 30, 2026 558 PM'],
  ['Brightspace', '30 November, 2026 558PM'],
  ['Brightspace', '30 nov. 2026 17 h 58'],
  ['Gradescope', '2026-11-30 17:58:00.000000000 Z'],
  ['JavaScript', 'Mon Nov 30 2026 18:58:00 GMT+0100 (Central European Standard Time)'],
  ['Moodle', 'segunda-feira, 30 de novembro de 2026 às 17:58'],
  ['Moodle', 'poniedziałek, 30 listopada 2026, 17:58'],
  ['Moodle', 'понеділок 30 листопада 2026 17:58 PM'],
  ['Moodle', 'Pazartesi, 30 Kasım 2026, 5:58 Öğleden Sonra'],
  ['Moodle', '2026年 11月 30日(月曜日) 17:58'],
  ['Moodle', '2026年11月30日 星期一 17:58'],
  ['Moodle', '월요일, 30 11월 2026, 5:58 PM'],
  ['Moodle', 'الاثنين، ٣٠ نوفمبر ٢٠٢٦، ٥:٥٨ م'],
])('reads a date from %s: %s', (_, text) => {
  expect(read(text)).toBe('2026-11-30T17:58:00.000Z')
})

it.each([
  ['an unknown zone', '2026-11-30 17:58 XYZT'],
  ['an unknown day period', '2026/11/30 凌晨12:58'],
  ['a month that differs between languages', '30 listopada 2026'],
  ['another calendar', '30/11/2569 17:58'],
  ['a word instead of a time', '2026-11-30 noon'],
])('rejects %s instead of guessing', (_, text) => {
  expect(read(text)).toContain("isn't a date that Peerlab can read")
})

it('uses --time-zone to resolve an abbreviation that stands for several zones', () => {
  const text = '2026/11/30 10:00 CST'
  expect(read(text, { zone: 'America/Chicago' })).toBe('2026-11-30T16:00:00.000Z')
  expect(read(text, { zone: 'Asia/Shanghai' })).toBe('2026-11-30T02:00:00.000Z')
  expect(read(text)).toContain('several time zones')
})

it.each(['2026-03-29 02:30', '2026-10-25 02:30'])(
  'reports that %s is skipped or repeated by daylight saving time in Berlin',
  (text) => {
    expect(read(text, { zone: 'Europe/Berlin' })).toContain('when the clocks change')
  },
)
