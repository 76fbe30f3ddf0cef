import { TextDecoder } from '@exodus/bytes/encoding-browser.js'
import { readManifests, readManifestsFor, type Manifest } from '../grading/lab/manifest.ts'
import { requireLab } from '../labs/resolve-lab.ts'
import { UsageError } from '../shared/failure.ts'
import { isTimeZone } from './roster/time-zones.ts'
import { interpretDate, type DateOptions, type DayOrder } from './roster/timestamps.ts'

export function checkZone(zone: string | undefined): void {
  if (zone === undefined || isTimeZone(zone)) return
  throw new UsageError(
    `Unknown time zone "${zone}" for --time-zone.`,
    'Use an IANA name, such as --time-zone Europe/Berlin.',
  )
}

export function checkEncoding(encoding: string | undefined): void {
  try {
    new TextDecoder(encoding)
  } catch (error) {
    throw new UsageError(
      `Unknown encoding "${encoding}" for --encoding.`,
      'Use a standard name, such as --encoding windows-1250.',
      error,
    )
  }
}

/**
 * Parses a list such as `03-gossip,discovery` and returns the labs in course order. Default: every graded lab that isn't
 * opt-in.
 */
export function parseLabList(text: string | undefined): Manifest[] {
  if (text === undefined) return readManifests().filter(({ graded, optIn }) => graded && !optIn)
  // A challenge is always graded along with its parent lab, so naming a challenge selects that lab.
  const ids = text
    .split(',')
    .map((name) => requireLab(name.trim()))
    .map(({ id, challengeOf }) => challengeOf ?? id)
  return readManifestsFor(ids)
}

export function parseDateOrder(text: string | undefined): DayOrder | undefined {
  const orders: readonly DayOrder[] = ['day first', 'month first']
  const order = orders.find((each) => each === text?.replace(/[-_]/, ' '))
  if (text === undefined || order !== undefined) return order
  throw new UsageError(
    `Invalid value "${text}" for --date-order.`,
    'Use day-first to read 04/12/2026 as December 4, or month-first to read it as April 12.',
  )
}

/** Returns a timestamp in ms since 1970, or null if the option isn't set. */
export function parseDateOption(flag: string, text: string | undefined, options: DateOptions): number | null {
  if (text === undefined) return null
  const timestamp = interpretDate(text, options)
  if (typeof timestamp === 'number') return timestamp
  throw new UsageError(`Invalid ${flag}: ${timestamp.message}.`, timestamp.fix)
}
