import { formatTime } from '../term/format-time.ts'
import { isTimeZone } from './time-zones.ts'
import { interpretDate, type DateOptions } from './timestamps.ts'

/** Reads the formats of Peerlab's messages and of `git log --date`. Returns ms since 1970, or undefined for other text. */
export function parsePrintedTime(printed: string, options: DateOptions): number | undefined {
  const text = printed.trim().replace(/^\w*Date: +/, '')
  const [, unixSeconds] = /^@?(\d{10})(?: [+-]\d{4})?$/.exec(text) ?? []
  if (unixSeconds !== undefined) return Number(unixSeconds) * 1000

  const withYearFirst = text.replace(/(\d\d:\d\d:\d\d) (\d{4})\b/, '$2 $1')
  const at = parseInZone(withYearFirst, options)
  if (at !== undefined) return at
  const [, time = '', zone = ''] = /^(.*) (\S+)$/.exec(text) ?? []
  const isIanaName = zone.includes('/') && isTimeZone(zone)
  return isIanaName || zone === options.zone ? parseInZone(time, { ...options, zone }) : undefined
}

/** We print both halves of a repeated hour alike, so the student gets the earlier one. */
function parseInZone(text: string, options: DateOptions): number | undefined {
  const at = interpretDate(text, options)
  if (typeof at === 'number') return at
  const clockTimes = new Set(at.candidates?.map((each) => formatTime(each, options.zone)))
  return clockTimes.size === 1 ? at.candidates![0] : undefined
}
