/** Puts an earlier change of state, or a timer, into words. */
import { ms } from '../format.ts'
import { isCollection } from '../history/find-item.ts'
import type { Clues } from '../history/investigate.ts'
import type { HandlerCall } from '../history/node-history.ts'
import type { StateValue } from '../subject/node-state.ts'
import { handlerNames } from '../subject/subject.ts'
import { formatClock, timerLabel, truncate } from './labels.ts'

type Change = NonNullable<Clues['change']>

/** Returns a sentence such as "At 3000 ms, `onTimer` removed piece 14 from `#pending`." */
export function describeClues({ change, timer }: Clues): string | undefined {
  if (timer !== undefined) {
    const { call, name, delay, replacedDueTime } = timer
    const replaced = replacedDueTime === undefined ? '' : `, replacing the one due at ${ms(replacedDueTime)}`
    return `${describeCall(call)} set ${timerLabel(name)} for ${ms(delay)}${replaced}.`
  }
  return change && `${describeChange(change)}.`
}

/** Returns a few words for the change's row in a diagram. */
export function labelChange({ kind, item, field, call }: Change): string {
  if (kind === 'removed') return `${call.input.kind === 'start' ? 'loses' : 'removes'} ${item} from ${field}`
  return kind === 'added' ? `adds ${item} to ${field}` : `updates ${item} in ${field}`
}

function describeCall({ input }: HandlerCall): string {
  return `At ${formatClock(input.now)}, \`${handlerNames[input.kind]}\``
}

function describeChange({ kind, item, field, call, keptIn, before, after }: Change): string {
  if (kind === 'updated') return `${describeCall(call)} updated ${item} in \`${field}\`${describeUpdate(before, after)}`
  if (kind === 'added')
    return `${describeCall(call)} added ${item} to \`${field}\`${keptIn === field ? ', and it was still there' : ''}`
  const actor = call.input.kind === 'start' ? `At ${formatClock(call.input.now)}, the restart` : describeCall(call)
  return `${actor} removed ${item} from \`${field}\`${keptIn === undefined ? '' : `, but \`${keptIn}\` still had it`}`
}

/** Names the first number, string, or flag that differs, as in ` (deadline 500 → 900)`. */
function describeUpdate(before: StateValue | undefined, after: StateValue | undefined, name = ''): string {
  if (!isCollection(before) || !isCollection(after)) return ` (${name}${formatState(before)} → ${formatState(after)})`
  if (after.kind !== 'object') return before.size === after.size ? '' : ` (${name}size ${before.size} → ${after.size})`
  const old = new Map(before.entries)
  const [key, value] =
    after.entries.find(([key, value]) => JSON.stringify(old.get(key)) !== JSON.stringify(value)) ?? []
  return typeof key === 'string' ? describeUpdate(old.get(key), value, `${key} `) : ''
}

function formatState(value: StateValue | undefined): string {
  if (typeof value === 'number') return String(Number(value.toFixed(2)))
  if (isCollection(value)) return '{…}'
  return truncate(typeof value === 'object' && value !== null ? value.text : String(JSON.stringify(value)), 24)
}
