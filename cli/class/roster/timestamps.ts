import { safeLine } from '../../../shared/safe-text.ts'
import { normalize, parseDate, type DayOrder, type ParsedDate } from './parse-date.ts'
import { timestampsIn } from './time-zones.ts'
import { asFlag, type SpellOption } from '../spell-option.ts'

export type { DayOrder }

export const dayMs = 86_400_000
export const minuteMs = 60_000

export interface DateOptions {
  /**
   * The order of day and month in a date such as 04/12/2026. If unset, we accept such a date only when just one order
   * is valid.
   */
  readonly order?: DayOrder | undefined
  /** The IANA time zone, such as Europe/Berlin, for times that don't specify one. Default: UTC. */
  readonly zone?: string | undefined
  /** How messages write the options that they suggest. Default: as flags. */
  readonly spell?: SpellOption | undefined
  /** Whether 23:59, written without seconds, means the end of that day, as it does on Canvas. */
  readonly isDeadline?: boolean
}

/** Why a string doesn't identify a single point in time. */
export interface DateProblem {
  /** A description of the problem that quotes the input. It has no final period. */
  readonly message: string
  readonly fix: string
  /** The two timestamps that a time can mean when the clocks change, earliest first. Absent for other problems. */
  readonly candidates?: readonly number[]
}

/**
 * Converts a date to a timestamp in ms, or explains why it can't. It accepts ISO 8601, the formats and languages that
 * platforms use, and spreadsheet serial numbers. A date with no time means the end of that day. The result never
 * depends on this machine's time zone.
 */
export function interpretDate(text: string, options: DateOptions = {}): number | DateProblem {
  const { order, zone, spell = asFlag, isDeadline = false } = options
  const date = serialDate(text) ?? parseDate(text, order)
  const shown = `"${safeLine(text, 120)}"`
  if (date === undefined) {
    return {
      message: `${shown} isn't a date that Peerlab can read`,
      fix: 'Use a date and time, such as 2026-12-04T18:00+01:00, or just 2026-12-04 for the end of that day.',
    }
  }
  const { days, timeOfDayMs, hasSeconds, offsetsMs } = date
  if (days.length > 1) {
    return {
      message: `${shown} could be day/month or month/day`,
      fix: `Add ${spell('dateOrder', 'day-first')} or ${spell('dateOrder', 'month-first')}.`,
    }
  }
  const isEndOfDay = timeOfDayMs === undefined || (isDeadline && !hasSeconds && timeOfDayMs === dayMs - minuteMs)
  const wallClock = days[0]! + (isEndOfDay ? dayMs - 1 : timeOfDayMs)
  if (offsetsMs.length === 1) return wallClock - offsetsMs[0]!
  const inZone = zone === undefined ? [wallClock] : timestampsIn(zone, wallClock)
  if (offsetsMs.length > 1) {
    const agreed = zone === undefined ? undefined : inZone.find((at) => offsetsMs.includes(wallClock - at))
    if (agreed !== undefined) return agreed
    return {
      message: `the abbreviation in ${shown} stands for several time zones`,
      fix: `Name the right one, as in ${spell('timeZone', 'America/Chicago')}.`,
    }
  }
  // Some time zones change their clocks at midnight, but the end of a day must still map to a single timestamp.
  if (inZone.length === 1 || isEndOfDay) return inZone.at(-1)!
  return {
    message: `${shown} falls in the hour that ${zone} skips or repeats when the clocks change`,
    fix: 'Add its UTC offset, as in 2026-10-25T02:30+01:00.',
    candidates: inZone,
  }
}

/** Like {@link interpretDate}, but returns undefined instead of the problem. */
export function parseTimestamp(text: string, options: DateOptions = {}): number | undefined {
  const at = interpretDate(text, options)
  return typeof at === 'number' ? at : undefined
}

/** Whether a date specifies its own time zone. */
export function hasOffset(text: string): boolean {
  return offsetOf(text) !== undefined
}

/** Returns the offset from UTC that a date specifies, in ms. */
export function offsetOf(text: string): number | undefined {
  return parseDate(text, undefined)?.offsetsMs[0]
}

/** Whether a text is a date without a time of day. */
export function isDateOnly(text: string): boolean {
  const date = serialDate(text) ?? parseDate(text, undefined)
  return date !== undefined && date.timeOfDayMs === undefined
}

/**
 * Infers the order of day and month from dates such as 30/11/2026. Returns undefined if all dates are ambiguous or they
 * conflict.
 */
export function inferDayOrder(texts: readonly string[]): DayOrder | undefined {
  const numbers = texts.flatMap((text) => {
    const [, first, second] = /^(\d{1,2})[/-](\d{1,2})(?:-\d{4}|\/\d\d)/.exec(normalize(text)) ?? []
    return first === undefined ? [] : [[Number(first), Number(second)] as const]
  })
  const isDayFirst = numbers.some(([first]) => first > 12)
  const isMonthFirst = numbers.some(([, second]) => second > 12)
  if (isDayFirst === isMonthFirst) return undefined
  return isDayFirst ? 'day first' : 'month first'
}

/** Spreadsheets store a date as a number of days, where day 25569 is 1970-01-01. */
function serialDate(text: string): ParsedDate | undefined {
  if (!/^[45]\d{4}(?:[.,]\d+)?$/.test(text.trim())) return undefined
  const at = Math.round((Number(text.replace(',', '.')) - 25_569) * 86_400) * 1000
  return { days: [at - (at % dayMs)], timeOfDayMs: at % dayMs || undefined, offsetsMs: [] }
}

/** Platforms show times without seconds, so 23:59 and the end of that day are the same time. */
export function isSameMinute(a: number, b: number | null): boolean {
  return b !== null && Math.abs(a - b) < minuteMs
}
