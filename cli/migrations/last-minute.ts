import { parseDate } from '../class/roster/parse-date.ts'
import { dayMs, minuteMs } from '../class/roster/timestamps.ts'
import type { StoredTerm } from '../class/term/assignment.ts'
import { formatTime } from '../class/term/format-time.ts'

/**
 * A class state without `includesLastMinute` has a deadline of 23:59 as the start of that minute. Every run reads a
 * class file's deadlines again, but flags only repeat the latest one. Its text is our only sign of how the instructor
 * wrote the others.
 */
export function withLastMinutes(term: StoredTerm): StoredTerm {
  const { includesLastMinute, classFile, savedOptions, timeZone } = term.settings
  const latest = parseDate(savedOptions?.due ?? '', undefined)
  if (includesLastMinute || classFile !== undefined || latest?.hasSeconds) return term
  const isLastMinute = (at: number): boolean =>
    (at % minuteMs === 0 && formatTime(at, timeZone).endsWith('23:59')) ||
    latest?.offsetsMs.some((offset) => (at + offset) % dayMs === dayMs - minuteMs) === true
  const extend = (key: string, value: unknown): unknown =>
    ['due', 'until'].includes(key) && typeof value === 'number' && isLastMinute(value) ? value + minuteMs - 1 : value
  const rules = JSON.stringify({ settings: term.settings, assignments: term.assignments })
  return { ...term, ...(JSON.parse(rules, extend) as Pick<StoredTerm, 'settings' | 'assignments'>) }
}
