import { Temporal } from 'temporal-polyfill'

const hourMs = 3_600_000

/**
 * Maps time zone abbreviations to hours ahead of UTC, because `Intl` can't parse them. Some abbreviations stand for
 * several zones.
 */
const abbreviations: Readonly<Record<string, readonly number[]>> = {
  ...{ Z: [0], UTC: [0], GMT: [0], WET: [0], WEST: [1], CET: [1], CEST: [2], MEZ: [1], MESZ: [2], EET: [2], EEST: [3] },
  ...{
    EST: [-5],
    EDT: [-4],
    CDT: [-5],
    MST: [-7],
    MDT: [-6],
    PST: [-8],
    PDT: [-7],
    AKST: [-9],
    AKDT: [-8],
    HST: [-10],
  },
  ...{ ADT: [-3], NST: [-3.5], NDT: [-2.5], BRT: [-3], WAT: [1], SAST: [2], EAT: [3], MSK: [3], PKT: [5], WIB: [7] },
  ...{ SGT: [8], HKT: [8], JST: [9], KST: [9], AWST: [8], ACST: [9.5], ACDT: [10.5], AEST: [10], AEDT: [11] },
  ...{ NZST: [12], NZDT: [13], CST: [-6, 8], IST: [5.5, 1, 2], BST: [1, 6], AST: [-4, 3] },
}

/**
 * Matches a time zone at the end of a timestamp. JavaScript's format adds a comment: `GMT+0100 (Central European
 * Standard Time)`.
 */
const zoneSuffix = new RegExp(
  `(?<![a-z](?<![ap]m))(?:(?:GMT|UTC)? ?(?<sign>[+-])(?<hours>[01]?\\d)(?::?(?<minutes>[0-5]\\d))?(?: \\([^()]*\\))?` +
    `|\\(?(?<name>${Object.keys(abbreviations).join('|')})\\)?)$`,
  'i',
)

/** Whether `Intl` knows a time zone. */
export function isTimeZone(zone: string): boolean {
  try {
    resolveZone(zone)
    return true
  } catch {
    return false
  }
}

/** Returns the date, time, and offset that a zone's clocks show at a timestamp in ms. */
export function clockAt(at: number, zone: string): Temporal.ZonedDateTime {
  const instant = Temporal.Instant.fromEpochMilliseconds(Math.trunc(at))
  const timeZone = resolveZone(zone)
  if (!timeZone.startsWith('SystemV/')) return instant.toZonedDateTimeISO(timeZone)
  // These zones have no IANA name, so only `Intl` knows their offsets.
  const offset = instant.toLocaleString('en', { timeZone, timeZoneName: 'longOffset' }).slice(-'-05:00'.length)
  return instant.toZonedDateTimeISO(offset)
}

export interface ZonedText {
  /** The text before the zone. */
  readonly rest: string
  /** The offsets from UTC, in ms, that the zone can stand for. Empty if the text has no zone. */
  readonly offsetsMs: readonly number[]
}

/** Splits a trailing `Z`, `+01:00`, `GMT+1`, or `CET` from a time of day. */
export function splitZone(text: string): ZonedText {
  const match = zoneSuffix.exec(text)
  if (match === null) return { rest: text, offsetsMs: [] }
  const { sign, hours, minutes = '0', name } = match.groups!
  const offsets =
    name === undefined
      ? [(sign === '-' ? -1 : 1) * (Number(hours) + Number(minutes) / 60)]
      : abbreviations[name.toUpperCase()]!
  return { rest: text.slice(0, match.index).trimEnd(), offsetsMs: offsets.map((offset) => Math.round(offset * hourMs)) }
}

/**
 * The timestamps that a wall-clock time can stand for in an IANA zone, earliest first. There are two if the time falls
 * in the hour that a daylight saving change skips or repeats.
 *
 * @param wallClock the wall-clock time, expressed as if it were a UTC timestamp
 */
export function timestampsIn(zone: string, wallClock: number): number[] {
  const offsets = new Set([-24, 24].map((hours) => offsetAt(zone, wallClock + hours * hourMs)))
  const candidates = [...offsets].map((offset) => wallClock - offset).sort((a, b) => a - b)
  const exact = candidates.filter((at) => at + offsetAt(zone, at) === wallClock)
  return exact.length > 0 ? exact : candidates
}

/**
 * Returns the timestamp that is a number of days after another. If the clocks change in between, a day can mean 24 hours
 * or the same time on the clock, so this returns whichever is later.
 */
export function addDays(at: number, days: number, zone = 'UTC'): number {
  const elapsed = at + days * 24 * hourMs
  const wholeDays = Math.floor(days)
  if (wholeDays === 0) return elapsed
  const sameTime = sameTimes.getOrInsertComputed(`${zone} ${at} ${wholeDays}`, () =>
    timestampsIn(zone, at + offsetAt(zone, at) + wholeDays * 24 * hourMs).at(-1)!,
  )
  return Math.max(elapsed, sameTime + (days - wholeDays) * 24 * hourMs)
}

/** Looking up an offset is slow, and a class asks about the same few deadlines for every student. */
const sameTimes = new Map<string, number>()

function offsetAt(zone: string, at: number): number {
  return clockAt(at, zone).offsetNanoseconds / 1e6
}

/** Creating a format is slow. */
const resolvedZones = new Map<string, string>()

/** `Intl` accepts names that Temporal doesn't, such as PST and IST, and converts them to IANA names. */
function resolveZone(zone: string): string {
  const resolve = (timeZone: string): string => new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  return resolvedZones.getOrInsertComputed(zone, resolve)
}
