import { clockAt } from '../roster/time-zones.ts'
import { minuteMs, parseTimestamp } from '../roster/timestamps.ts'
import type { SubmissionTime } from '../submissions/lab-submission.ts'

/** Formats a timestamp in ms since 1970 as in `2027-02-08 23:59`, in an IANA time zone. */
export function formatTime(timestamp: number, timeZone = 'UTC'): string {
  return formatWithSeconds(timestamp, timeZone).slice(0, -':00'.length)
}

function formatWithSeconds(timestamp: number, timeZone: string): string {
  return clockAt(timestamp, timeZone).toPlainDateTime().toString({ smallestUnit: 'second' }).replace('T', ' ')
}

/** Returns the shortest text that means exactly this deadline in that zone. */
export function formatDeadline(timestamp: number, zone = 'UTC'): string {
  const time = formatTime(timestamp, zone)
  const isWholeMinute = timestamp % minuteMs === 0 && parseTimestamp(time, { zone, isDeadline: true }) === timestamp
  return isWholeMinute ? time : formatExactTime(timestamp, zone)
}

/** Returns a text that means exactly this time in that zone. It has seconds, unless it's the end of a day. */
export function formatExactTime(timestamp: number, zone = 'UTC'): string {
  const time = formatWithSeconds(timestamp, zone)
  const exact = [time.split(' ')[0]!, time].find((text) => parseTimestamp(text, { zone }) === timestamp)
  return exact ?? new Date(timestamp).toISOString()
}

/** Formats a deadline and an upload's time. They have seconds if only those start another late day or hour. */
export function formatTimes(deadline: number, at: number, zone = 'UTC'): [string, string] {
  const minutes = Math.floor(at / minuteMs) - Math.floor(deadline / minuteMs)
  const needsSeconds = minutes >= 0 && minutes % 60 === 0 && at % minuteMs > deadline % minuteMs
  const format = needsSeconds ? formatWithSeconds : formatTime
  return [format(deadline, zone), format(at, zone)]
}

/** Like {@link formatTime}, but names the zone, as in `2027-02-08 23:59 Europe/Berlin`. */
export function describeTime(timestamp: number, timeZone = 'UTC'): string {
  return `${formatTime(timestamp, timeZone)} ${timeZone}`
}

/** Like {@link formatTimes}, but names the zone, and never gives a later time the same text. */
export function describeTimes(earlier: number, later: number, zone = 'UTC'): [string, string] {
  const [first, second] = formatTimes(earlier, later, zone)
  // They can be less than a second apart, or in the hour that repeats when the clocks go back.
  if (first === second && earlier < later) return [new Date(earlier).toISOString(), new Date(later).toISOString()]
  return [`${first} ${zone}`, `${second} ${zone}`]
}

/** Follows a time that is only a file's date, so that it doesn't pass for the time of a submission. */
export function markFileDate(time: SubmissionTime | undefined): string {
  return time?.from === 'files' ? ' (a file date)' : ''
}
