/** Chooses the values that best explain what a handler did: its input, the node's fields, and its timers. */
import type { NodeLookup } from '../../core/substitute.ts'
import { who } from '../format.ts'
import { isCollection } from '../history/find-item.ts'
import type { HandlerClues } from '../history/investigate.ts'
import { isSameState, type FieldHistory } from '../history/read-fields.ts'
import { storageName } from '../subject/node-state.ts'
import { show } from '../subject/show.ts'
import { handlerNames, type NodeEvent } from '../subject/subject.ts'
import type { HandlerState, StateRow } from './failure-diagram.ts'
import type { Focus } from './focus.ts'
import { formatState, listChanges, type Relevance } from './format-state.ts'
import { formatClock, quoteTimer } from './labels.ts'
import { findHandler, readReachableCode, type Position, type SourceFiles } from './search-source.ts'

interface StateContext {
  readonly focus: Focus
  readonly sources: SourceFiles
  readonly className: string
  /** The method that has the mark. */
  readonly marked: Position | undefined
  readonly nodeOf: NodeLookup
}

const maxRows = 6
const maxListed = 2

/** What moves a row toward the top. A small screen only shows the first few. */
const weights = {
  hasData: 0.25,
  isUsed: 2,
  isUsedAtMark: 2,
  hasChanged: 2,
  isRelevant: 2,
  isStorageAtStart: 9,

  input: 4.5,
  timers: 2.5,
  timersAtFault: 9,
  timersIfFired: 5,
}

export function drawState(clues: HandlerClues, context: StateContext): HandlerState | undefined {
  const { node, event, input, fields } = clues
  if (fields.length === 0) return undefined
  const { focus, sources, className, marked } = context
  const handler = findHandler(sources, input, className)
  const handlerCode = readReachableCode(sources, handler)
  const markedCode = readReachableCode(sources, marked)
  const relevance = createRelevance(input, context)
  const rate = ({ name, before, after }: FieldHistory): number =>
    weights.hasData * Number(!isCollection(before) || before.size > 0) +
    weights.isUsed * Number(handlerCode.includes(nameInCode(name))) +
    weights.isUsedAtMark * Number(markedCode.includes(nameInCode(name))) +
    weights.hasChanged * Number(!isSameState(before, after)) +
    weights.isRelevant * Number(relevance(before) > 0) +
    weights.isStorageAtStart * Number(name === storageName && input.kind === 'start')
  const isAboutTime = focus.timer === true || focus.due !== undefined
  const timersRating = input.kind === 'timer' ? weights.timersIfFired : weights.timers
  const shown = fields.filter((field) => isOwnState(field, sources) && rate(field) > 0)
  const unwritten = shown.filter((field) => isUnwritten(field) && rate(field) >= weights.isUsed)
  const candidates = [
    ...shown
      .filter((field) => !isUnwritten(field))
      .map((field) => ({ row: drawField(field, relevance), rating: rate(field) })),
    { row: drawInput(input), rating: weights.input },
    { row: drawTimers(clues), rating: isAboutTime ? weights.timersAtFault : timersRating },
  ]
  const rows = candidates.sort((a, b) => b.rating - a.rating).flatMap(({ row }) => row ?? [])
  // Many fields are unwritten for a good reason, so their row stays in view but doesn't lead.
  if (unwritten.length > 0) rows.splice(1, 0, drawUnwritten(unwritten))
  // The student's class can inherit its handlers from the library.
  const actor = handler === undefined ? 'your code' : `\`${handlerNames[input.kind]}\``
  const title = `What ${actor} saw and changed on ${who(node)} at ${formatClock(input.now)}`
  return rows.length === 0 ? undefined : { event, title, rows: rows.slice(0, maxRows) }
}

function nameInCode(field: string): string {
  return field === storageName ? 'storage.' : field
}

/** Leaves out the host, the options, functions, the library's objects, and storage that the code doesn't use. */
function isOwnState({ name, after }: FieldHistory, sources: SourceFiles): boolean {
  const isInSource = (text: string): boolean => Object.values(sources).some((source) => source.includes(text))
  if (name === storageName) return isInSource(nameInCode(name))
  if (/^[#_]?(?:host|options)$/.test(name) || isSameState(after, { kind: 'text', text: '(function)' })) return false
  if (!isCollection(after)) return true
  return after.kind !== 'object' || after.name === '' || isInSource(`class ${after.name}`)
}

/** A value is relevant if it's in the handler's input, and more so if the check points at it. */
function createRelevance(input: NodeEvent, { focus, nodeOf }: StateContext): Relevance {
  const { node, ...item } = focus.forgot ?? focus.about ?? {}
  const receiver = typeof focus.packet === 'object' ? focus.packet.to : undefined
  const nodes = [node, focus.neglected?.node, receiver].filter((each) => each !== -1)
  const named = new Set<unknown>(Object.values(item))
  const compared = [focus.comparison?.expected, focus.comparison?.actual]
  const { kind: _kind, now: _now, ...contents } = input
  const received = new Set(listScalars(contents))
  const relevance: Relevance = (part) => {
    if (isCollection(part)) {
      const children = part.entries.flatMap(([key, value]) => (part.kind === 'map' ? [key, value] : [value]))
      return Math.max(0, ...children.map(relevance))
    }
    if (
      named.has(part) ||
      compared.includes(JSON.stringify(part)) ||
      (typeof part === 'number' && nodes.includes(nodeOf(part)))
    )
      return 3
    // Small numbers are often equal by chance.
    if (typeof part !== 'string') return received.has(part) ? Number(Number(part) > 1) : 0
    return received.has(part) || part.split(/[/:|, ]/).some((word) => received.has(word)) ? 2 : 0
  }
  return relevance
}

function listScalars(value: unknown): unknown[] {
  if (ArrayBuffer.isView(value)) return []
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listScalars) : [value]
}

function drawField({ name, before, after, lastChange }: FieldHistory, relevance: Relevance): StateRow {
  const value = formatState(before, relevance)
  if (!isSameState(before, after))
    return { name, value, change: isCollection(before) ? join(listChanges(before, after)) : formatState(after) }
  if (lastChange === undefined) return { name, value }
  const { kind, now } = lastChange.input
  return { name, value, remark: `unchanged since ${kind === 'start' ? 'startup' : formatClock(now)}` }
}

function isUnwritten({ before, after, lastChange }: FieldHistory): boolean {
  return lastChange?.input.kind === 'start' && isSameState(before, after) && !(isCollection(after) && after.size > 0)
}

/** A forgotten assignment leaves a field as it started. Such fields share a row, so that busier ones can't hide them. */
function drawUnwritten(fields: readonly FieldHistory[]): StateRow {
  const value = fields.map(({ name, after }) => `${name} = ${formatState(after)}`).join(', ')
  return { name: 'unchanged', value, remark: 'since startup' }
}

function drawInput(input: NodeEvent): StateRow | undefined {
  if (input.kind === 'message') return { name: 'message', value: show(input.message) }
  if (input.kind === 'command') return { name: 'command', value: show(input.command) }
  return input.kind === 'timer' && input.payload !== undefined
    ? { name: 'payload', value: show(input.payload) }
    : undefined
}

function drawTimers({ event, input, timers }: HandlerClues): StateRow | undefined {
  if (timers.length === 0) return undefined
  // Timers don't survive a crash.
  const pending = input.kind === 'start' ? [] : timers.filter(({ setIn, endedIn }) => setIn < event && endedIn >= event)
  const set = timers.filter(({ setIn, endedIn }) => setIn === event && endedIn > event)
  const handledNames = [...set.map(({ name }) => name), input.kind === 'timer' && input.name]
  const canceled = pending.filter(({ name, endedIn }) => endedIn === event && !handledNames.includes(name))
  const change = join([
    ...set.map(({ name, delay }) => `set ${quoteTimer(name)} to fire in ${formatClock(delay)}`),
    ...canceled.map(({ name }) => `canceled ${quoteTimer(name)}`),
  ])
  const dueTimes = pending
    .sort((a, b) => a.dueTime - b.dueTime)
    .map(({ name, dueTime }) => `${quoteTimer(name)} at ${formatClock(dueTime)}`)
  return {
    name: 'timers',
    value: join(dueTimes) || 'none',
    ...(change === '' ? { remark: pending.length === 0 ? 'none set' : 'none set or canceled' } : { change }),
  }
}

function join(items: readonly string[]): string {
  const omitted = items.length - maxListed
  return (omitted > 1 ? [...items.slice(0, maxListed), `… ${omitted} more`] : items).join(', ')
}
