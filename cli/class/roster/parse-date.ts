import { dayPeriodNamed, monthsNamed, weekdaysNamed } from './date-words.ts'
import { splitZone } from './time-zones.ts'

export type DayOrder = 'day first' | 'month first'

/** The parsed fields of a date and time, before a time zone is applied. */
export interface ParsedDate {
  /** Midnight, as a UTC timestamp, of each day that the text can mean. There are two for an ambiguous date like 04/12/2026. */
  readonly days: readonly number[]
  /** The time of day, in ms since midnight. Undefined if the text has only a date. */
  readonly timeOfDayMs: number | undefined
  /** Set if the time is written with its seconds. */
  readonly hasSeconds?: true
  /** The possible UTC offsets of the time zone in the text. Empty if the text has no time zone. */
  readonly offsetsMs: readonly number[]
}

const word = String.raw`\p{L}[\p{L}\p{M}]+`
const weekday = String.raw`(?:(?<weekday>[\p{L}\p{M}'-]+(?: ${word})?)\.?,? (?:den |the )?)?`
const day = String.raw`(?<day>\d{1,2})(?:\.|st|nd|rd|th|er|o)?`
const month = String.raw`(?<month>\p{L}[\p{L}\p{M}]{2,}|\d{1,2}(?=월))월?\.?`
const year = String.raw`(?<year>\d{4})`
const anyYear = String.raw`(?<year>\d{4}|\d\d(?![\d:]))`

/**
 * The supported date formats. The groups `first` and `second` capture the day and the month when their order is
 * ambiguous.
 */
const dateFormats = [
  String.raw`${year} ?[-/.年년] ?(?<month>\d{1,2}) ?[-/.月월] ?(?<day>\d{1,2})(?: ?[日일])?`,
  String.raw`(?<day>\d{1,2})\. ?(?<month>\d{1,2})\. ?${year}`,
  String.raw`(?<day>\d{1,2})\.(?<month>\d{1,2})\.${anyYear}`,
  String.raw`(?<first>\d{1,2})/(?<second>\d{1,2})/${anyYear}`,
  String.raw`(?<first>\d{1,2})-(?<second>\d{1,2})-${year}`,
  String.raw`${day}[ -](?:de |d'|of )?${month},?[ -](?:del? )?${year}`,
  String.raw`${day}-${month}-${anyYear}`,
  String.raw`${month} ${day},? ${year}`,
  String.raw`${year}\.? (?:m\. )?${month} ${day}`,
].map((format) => new RegExp(`^${weekday}${format}(?!\\d)(?<rest>.*)$`, 'iu'))

/** File names can't contain colons, so Brightspace writes 5:58 PM as "558 PM". */
const timeFormat =
  /^(?<before>\D+)(?<hours>\d{1,2}?)(?:[:._ ]| ?h ?)?(?<minutes>\d\d)(?:[:._](?<seconds>\d\d(?:[.,]\d+)?))?(?<after>\D*)$/i
const hourOnlyFormat = /^(?<before>\D+)(?<hours>\d{1,2})(?<after> ?[ap]\.?m\.?| Uhr)$/i

/** Words that connect a date to its time or follow the time. Any other word might change the meaning, as "noon" does. */
const fillers = /^(?:[\p{sc=Latin}\p{sc=Cyrillic}]{1,3}|alle|kell|pukul|roku|года|στις)$/iu
const clockSuffix = /^(?:uhr|uur|h|hs|hrs)?$/i

/**
 * Parses a date with an optional time, in the formats that platforms and spreadsheets use. Returns undefined otherwise.
 */
export function parseDate(written: string, order: DayOrder | undefined): ParsedDate | undefined {
  const text = normalize(written)
  for (const format of dateFormats) {
    const fields = format.exec(text)?.groups
    if (fields === undefined) continue
    const days = daysOf(fields, order)
    const time = days.length === 0 ? undefined : parseTime(fields['rest']!)
    if (time !== undefined) return { days, ...time }
  }
  return undefined
}

/** Normalizes differences that don't affect the meaning: Unicode spaces, direction marks, and non-Latin digits. */
export function normalize(text: string): string {
  return text
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replaceAll('\u2212', '-')
    .replaceAll('،', ',')
    .replaceAll('’', "'")
    .replace(/\s+/g, ' ')
    .trim()
}

function daysOf(fields: Readonly<Record<string, string | undefined>>, order: DayOrder | undefined): number[] {
  const { year: digits = '', month: name = '', day: date, first, second, weekday: dayName = '' } = fields
  const fullYear = Number(digits.padStart(4, '20'))
  // Years in this range come from the Persian, Islamic, or Buddhist calendar.
  if (fullYear < 1900 || (fullYear >= 2500 && fullYear < 2700)) return []
  const readings =
    first === undefined
      ? (/^\d/.test(name) ? [name] : monthsNamed(name)).map((number) => [number, date])
      : [...(order === 'month first' ? [] : [[second, first]]), ...(order === 'day first' ? [] : [[first, second]])]
  const days = readings.flatMap(([monthNumber, dayNumber]) => {
    const start = new Date(Date.UTC(fullYear, Number(monthNumber) - 1, Number(dayNumber)))
    const exists = start.getUTCMonth() === Number(monthNumber) - 1 && start.getUTCDate() === Number(dayNumber)
    return exists ? [start.getTime()] : []
  })
  const distinct = [...new Set(days)]
  if (distinct.length < 2) return distinct
  const onWeekday = distinct.filter((start) => weekdaysNamed(dayName).includes(new Date(start).getUTCDay()))
  return onWeekday.length === 1 || first === undefined ? onWeekday : distinct
}

function parseTime(text: string): Omit<ParsedDate, 'days'> | undefined {
  const { rest, offsetsMs } = splitZone(text)
  if (!/\d/.test(rest)) {
    // After a date, "-18:00" is more likely a time than an offset.
    const isPlain = !/\d/.test(text) && wordsIn(rest).every((each) => /^(?:г|р|r|d)$/.test(each) || isWeekday(each))
    return isPlain ? { timeOfDayMs: undefined, offsetsMs } : undefined
  }
  const {
    before = '',
    hours,
    minutes = '0',
    seconds,
    after = '',
  } = (timeFormat.exec(rest) ?? hourOnlyFormat.exec(rest))?.groups ?? {}
  if (hours === undefined || /[+-]$/.test(before)) return undefined
  const words = wordsIn(before)
  let period: number | undefined
  if (!clockSuffix.test(after.trim())) {
    period = dayPeriodNamed(after)
    if (period === undefined) return undefined
  } else if (words.length > 0 && words[0] !== 'T') {
    // Chinese, Japanese, and Korean put the AM/PM marker before the time.
    period = dayPeriodNamed(words.at(-1)!)
  }
  if (!words.every((each) => fillers.test(each) || isWeekday(each) || dayPeriodNamed(each) !== undefined))
    return undefined
  const hour = period === undefined ? Number(hours) : (Number(hours) % 12) + period
  const second = Number(seconds?.replace(',', '.') ?? 0)
  // Moodle's Ukrainian pack writes "17:58 PM", which is redundant but clear. "17:58 AM" contradicts itself.
  const isValid = Number(hours) < (period === 0 ? 13 : 24) && Number(minutes) < 60 && second < 60
  if (!isValid) return undefined
  const timeOfDayMs = (hour * 60 + Number(minutes)) * 60_000 + Math.round(second * 1000)
  return { timeOfDayMs, offsetsMs, ...(seconds !== undefined && { hasSeconds: true }) }
}

function wordsIn(text: string): string[] {
  return text.match(/[\p{L}\p{M}]+/gu) ?? []
}

function isWeekday(text: string): boolean {
  return weekdaysNamed(text).length > 0
}
