/** Puts an earlier change of state, or a timer, into words. */
import { ms } from '../format.ts'
import type { Clues } from '../history/investigate.ts'
import type { HandlerCall } from '../history/node-history.ts'
import { handlerNames } from '../subject/subject.ts'
import { formatState, listChanges } from './format-state.ts'
import { formatClock, timerLabel } from './labels.ts'

type Change = NonNullable<Clues['change']>

/** Returns a sentence such as "At 3000 ms, `onTimer` removed piece 14 from `#pending`." */
export function describeClues({ change, timer }: Clues): string | undefined {
  if (timer !== undefined) {
    const { call, name, delay, replacedDueTime } = timer
    const replaced = replacedDueTime === undefined ? '' : `, replacing the one due at ${ms(replacedDueTime)}`
    return `${describeCall(call)} set ${timerLabel(name)} with a delay of ${ms(delay)}${replaced}.`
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
  if (kind === 'updated')
    return `${describeCall(call)} updated ${item} in \`${field}\`${inParentheses(listChanges(before ?? null, after ?? null)[0])}`
  if (kind === 'added')
    return `${describeCall(call)} added ${item} to \`${field}\`${keptIn === field ? ', and it was still there' : ''}`
  const actor = call.input.kind === 'start' ? `At ${formatClock(call.input.now)}, the restart` : describeCall(call)
  const entry = inParentheses(before === undefined ? undefined : `it held ${formatState(before)}`)
  return `${actor} removed ${item} from \`${field}\`${entry}${keptIn === undefined ? '' : `, but \`${keptIn}\` still had it`}`
}

const maxDetailLength = 80

function inParentheses(detail: string | undefined): string {
  return detail === undefined || detail.length > maxDetailLength ? '' : ` (${detail})`
}
