import { parseTimestamp } from '../roster/timestamps.ts'

/** Creating a format takes far longer than using it. */
const formats = new Map<string, Intl.DateTimeFormat>()

/** Formats a timestamp in ms since 1970 as in `2027-02-08 23:59`, in an IANA time zone. */
export function formatTime(timestamp: number, timeZone = 'UTC'): string {
  // Swedish dates are in ISO 8601 order.
  const format =
    formats.get(timeZone) ?? new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' })
  formats.set(timeZone, format)
  return format.format(timestamp)
}

/** Returns the shortest text that means exactly this time in that zone. */
export function formatExactTime(timestamp: number, zone = 'UTC'): string {
  const time = formatTime(timestamp, zone)
  const exact = [time.split(' ')[0]!, time].find((text) => parseTimestamp(text, { zone }) === timestamp)
  return exact ?? new Date(timestamp).toISOString()
}

/** Like {@link formatTime}, but names the zone, as in `2027-02-08 23:59 Europe/Berlin`. */
export function describeTime(timestamp: number, timeZone = 'UTC'): string {
  return `${formatTime(timestamp, timeZone)} ${timeZone}`
}
