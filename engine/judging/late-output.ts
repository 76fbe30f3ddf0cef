/** Tells a node that acted too late from one that never acted. */
import type { TracedEvent } from '../core/trace.ts'
import { unwrap } from '../measures/why.ts'
import { labelOf } from './diagram/labels.ts'
import type { Evidence, SentPacket } from './evidence.ts'
import { ms } from './format.ts'
import { matchesPacket } from './queries.ts'
import { addNote, type Violation } from './violation.ts'

/** A timer this short may be finishing another handler's work, while a longer one is probably an unrelated round. */
const shortDelayMs = 100

/** If a timer produced the output that a violation misses in a handler, says when. */
export function noteLateOutput(violation: Violation, evidence: Evidence): Violation {
  const { at = 0, due, sentence } = violation
  if (at < 1 || at > evidence.trace.length || due !== undefined) return violation
  const event = evidence.trace.event(at)
  const late = findLateOutput(violation, event, evidence)
  if (late === undefined) return violation
  const delayMs = late.time - event.time
  const did = `waited ${delayMs < 0.1 ? 'under 0.1 ms' : ms(delayMs)}, and ${late.action} from a timer at ${ms(late.time)}`
  const noted = addNote(violation, `It ${did}.`)
  return sentence ? { ...noted, sentence: { ...sentence, but: `it ${did}` }, note: undefined, cause: undefined } : noted
}

function findLateOutput({ packet, report }: Violation, event: TracedEvent, { trace, sent }: Evidence) {
  const isLate = ({ cause, time }: Pick<SentPacket, 'cause' | 'time'>): boolean => {
    const { kind, cause: setBy } = trace.event(cause)
    if (kind !== 'timer' || time === event.time || setBy === 0) return false
    const isShort = time - Math.min(event.time, trace.event(setBy).time) <= shortDelayMs
    return isShort || (setBy === event.number && event.kind !== 'timer')
  }
  if (packet === undefined) {
    const next = trace.reports.find(
      (each) => each.node === event.node && each.cause >= event.number && each.event === report,
    )
    return next && isLate(next) ? { time: next.time, action: `reported '${next.event}'` } : undefined
  }
  const { message, cause } = typeof packet === 'string' ? { message: packet, cause: undefined } : packet
  if (cause !== undefined) return undefined
  const next = sent
    .filter((each) => each.from === event.node && each.cause >= event.number)
    .flatMap((each) => [each, { ...each, message: unwrap(each.message) }])
    .find((each) => matchesPacket(each, { message }))
  return next && isLate(next) ? { time: next.time, action: `sent ${labelOf(next.message).label}` } : undefined
}
