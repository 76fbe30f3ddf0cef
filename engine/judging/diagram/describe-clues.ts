/** Puts an earlier change of state, or a timer, into words. */
import { unwrap } from '../../measures/why.ts'
import type { Clues, HandlerClues } from '../history/investigate.ts'
import type { HandlerCall } from '../history/node-history.ts'
import { handlerNames } from '../subject/subject.ts'
import { describeOrigin } from './describe-origin.ts'
import { describeChanges, formatState } from './format-state.ts'
import { formatClock, formatTimerTime, timerLabel } from './labels.ts'

type Change = NonNullable<Clues['change']>

/** Returns a sentence such as "At 3000 ms, `onTimer` removed piece 14 from `#pending`." */
export function describeClues({ change, timer, lostTimer, handler }: Clues): string | undefined {
  if (lostTimer !== undefined) {
    const { call, name, isCanceled } = lostTimer
    return `${describeCall(call)} ${isCanceled ? 'canceled' : 'replaced'} ${timerLabel(name)} before it could fire.`
  }
  if (timer !== undefined) {
    const { call, name, delay, replacedDueTime } = timer
    const skipped = handler && findCallWithoutTimer(handler)
    if (skipped !== undefined)
      return `${describeCall(skipped)} set no timer, and none ran until ${formatClock(call.input.now)}.`
    const replaced =
      replacedDueTime === undefined ? '' : `, replacing the one due at ${formatTimerTime(replacedDueTime)}`
    const origin = inParentheses(handler && describeOrigin(delay, handler))
    return `${describeCall(call)} set ${timerLabel(name)} with a delay of ${formatTimerTime(delay)}${origin}${replaced}.`
  }
  if (change === undefined) return undefined
  if (change.kind === 'added') return describeAddition(change, handler)
  const isStale = change.kind === 'removed' && handler !== undefined && wasTimerPending(handler, change.call)
  return `${describeChange(change)}.${isStale ? ' The timer stayed set.' : ''}`
}

/** Returns the related call if it handled the same type of message, but left the node without a timer. */
function findCallWithoutTimer({ input, related, timers }: HandlerClues): HandlerCall | undefined {
  if (input.kind !== 'message' || related?.input.kind !== 'message') return undefined
  const hadTimer = timers.some(({ setIn, endedIn }) => setIn <= related.event && endedIn >= related.event)
  const isSameType = unwrap(input.message).type === unwrap(related.input.message).type
  return isSameType && !hadTimer ? related : undefined
}

/** Whether a handler ran for a one-time timer that was set before an earlier call. */
function wasTimerPending({ input, event, timers }: HandlerClues, earlier: HandlerCall): boolean {
  const own = timers.filter(({ name }) => input.kind === 'timer' && name === input.name)
  const isPeriodic = own.some(({ setIn }) => setIn === event)
  return (
    !isPeriodic && earlier.event < event && own.some(({ setIn, endedIn }) => setIn < earlier.event && endedIn === event)
  )
}

/** Returns a few words for the change's row in a diagram. */
export function labelChange({ kind, item, field, call }: Change): string {
  if (kind === 'removed') return `${call.input.kind === 'start' ? 'loses' : 'removes'} ${item} from ${field}`
  return kind === 'added' ? `adds ${item} to ${field}` : `updates ${item} in ${field}`
}

function describeCall({ input }: HandlerCall): string {
  return `At ${formatClock(input.now)}, \`${handlerNames[input.kind]}\``
}

function describeAddition(change: Change, handler: HandlerClues | undefined): string {
  const { item, field, call, keptIn, isForgotten, after } = change
  const added = `${describeCall(call)} added ${item} to \`${field}\``
  if (handler?.deletesItem) {
    // A number is usually the time or the count that decided when to remove the item.
    const value = typeof after === 'number' ? ` with the value ${formatState(after)}` : ''
    return `${added}${value}. ${describeCall(handler)} removed it.`
  }
  if (keptIn !== field) return `${added}.`
  return `${added}, ${isForgotten ? 'which still had it at the failure' : 'and nothing removed it'}.`
}

function describeChange({ kind, item, field, call, keptIn, before, after }: Change): string {
  if (kind === 'updated')
    return `${describeCall(call)} updated ${item} in \`${field}\`${inParentheses(describeChanges(before ?? null, after ?? null))}`
  const actor = call.input.kind === 'start' ? `At ${formatClock(call.input.now)}, the restart` : describeCall(call)
  return `${actor} removed ${item} from \`${field}\`${keptIn === undefined ? '' : `, but \`${keptIn}\` still had it`}`
}

const maxDetailLength = 60

function inParentheses(detail: string | undefined): string {
  return detail === undefined || detail.length > maxDetailLength ? '' : ` (${detail})`
}
