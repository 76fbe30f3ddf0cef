/** Writes the rows of a node's state, each narrowed to one short line. */
import { isCollection } from '../history/find-item.ts'
import type { HandlerClues } from '../history/investigate.ts'
import { isSameState, type FieldHistory } from '../history/read-fields.ts'
import { isLibraryTimer } from '../history/timer-log.ts'
import type { StateValue } from '../subject/node-state.ts'
import { handlerNames } from '../subject/subject.ts'
import type { StateRow } from './failure-diagram.ts'
import { describeChanges, formatEntry, formatState, isList, type Entry } from './format-state.ts'
import { formatClock, quoteTimer } from './labels.ts'

/** Tests whether a key, a member, or a record's property identifies an item. */
export type ItemTest = (value: StateValue) => boolean

/** Leaves most of a row for the change. */
const oldValueLength = 12
const maxTimers = 3
const entryLength = 45

export function hasChanged({ before, after }: FieldHistory): boolean {
  return !isSameState(before, after)
}

export function drawField(field: FieldHistory, properties: readonly string[] = []): StateRow {
  const { name, before, after } = field
  if (!hasChanged(field)) return { name, value: formatState(before, { properties }) }
  if (isCollection(before)) return { name, value: '', change: describeChanges(before, after, properties) }
  return { name, value: formatState(before), change: formatState(after, { properties }) }
}

/** If the call only read a field, also says which earlier call left that value in it. */
export function drawWithLastChange(field: FieldHistory): StateRow {
  if (hasChanged(field) || field.lastChange === undefined) return drawField(field)
  const { kind, now } = field.lastChange.input
  return { ...drawField(field), remark: `unchanged since ${handlerNames[kind]} at ${formatClock(now)}` }
}

/** Shows only an item's entry, and returns undefined if the field had none before or after the call. */
export function drawEntry(field: FieldHistory, isItem: ItemTest, properties: readonly string[]): StateRow | undefined {
  const { name, before, after } = field
  if (!isCollection(before) || !isCollection(after)) return undefined
  const old = findEntry(before, isItem)
  const current = findEntry(after, isItem)
  const copies = before.kind === 'array' ? findEntries(before, isItem).length : 1
  const remark = copies > 1 && { remark: `first of ${copies} matches` }
  if (isSameState(old?.[1], current?.[1]))
    return (
      old && { name, value: `includes ${formatEntry(before, old, { properties, length: entryLength })}`, ...remark }
    )
  const narrow = (entry: Entry | undefined): StateValue => ({
    ...after,
    size: entry ? 1 : 0,
    entries: entry ? [entry] : [],
  })
  const change =
    old && current && isList(after)
      ? describeChanges(old[1], current[1], properties)
      : describeChanges(narrow(old), narrow(current), properties)
  return { name, value: '', change }
}

export function findEntry(state: StateValue, isItem: ItemTest): Entry | undefined {
  return findEntries(state, isItem)[0]
}

function findEntries(state: StateValue, isItem: ItemTest): Entry[] {
  if (!isCollection(state)) return []
  if (!isList(state)) return state.entries.filter(([key]) => isItem(key))
  // A record's small numbers are counters and times, which may equal an item's number by chance.
  const isIdentifier = ([, value]: Entry): boolean => (typeof value !== 'number' || value > 1e6) && isItem(value)
  return state.entries.filter(([, member]) =>
    isCollection(member) ? member.entries.some(isIdentifier) : isItem(member),
  )
}

/** Shows what the handler found under a key. */
export function drawLookup(field: FieldHistory, key: StateValue, properties: readonly string[]): StateRow | undefined {
  const { name, before } = field
  const entry = drawEntry(field, (value) => value === key, properties)
  if (entry !== undefined || !isCollection(before) || before.entries.length < before.size) return entry
  return { name, value: `${before.size === 0 ? 'is empty, so it has' : 'has'} no entry for ${formatState(key)}` }
}

/** Compares a field before a crash and after the restart. */
export function drawRestart(field: FieldHistory, properties: readonly string[]): StateRow {
  const { name, before, after } = field
  if (!hasChanged(field)) return { ...drawField(field, properties), remark: 'after the restart' }
  const isRecord = isCollection(before) && before.kind === 'object' && isCollection(after)
  const format = { length: oldValueLength }
  const change = isRecord ? describeChanges(before, after, properties) : formatState(after, format)
  return { name, value: formatState(before, format), change: `${change} after the restart` }
}

/** Shows the timers that the call set, or else the one that it let lapse, or else the next one. */
export function drawTimers({ event, input, timers, effects }: HandlerClues): StateRow {
  const pending = timers
    .filter(({ setIn, endedIn }) => setIn <= event && endedIn > event)
    .filter((timer) => !isLibraryTimer(timer))
    .sort((a, b) => a.dueTime - b.dueTime)
  const name = 'timers'
  const set = pending
    .filter(({ setIn }) => setIn === event)
    .map((timer) => `${quoteTimer(timer.name)} to fire in ${formatClock(timer.delay)}`)
  if (set.length > 0) {
    const hasLapsed = input.kind === 'timer' && pending.every((timer) => timer.name !== input.name)
    const value = `set ${set.length > maxTimers ? `${set.length} timers` : set.join(', ')}`
    return { name, value, ...(hasLapsed && { remark: `but not ${quoteTimer(input.name)} again` }) }
  }
  if (input.kind === 'timer') return { name, value: `${quoteTimer(input.name)} fired, and wasn't set again` }
  const [next] = pending
  const canceled = effects
    .filter((effect) => effect.do === 'cancel-timer')
    .find((effect) => timers.every((timer) => timer.name !== effect.name))
  if (next && canceled)
    return { name, value: `canceled ${quoteTimer(canceled.name)}, but ${quoteTimer(next.name)} is set` }
  return { name, value: next ? `next is ${quoteTimer(next.name)}, at ${formatClock(next.dueTime)}` : 'none set' }
}
