/** Looks into a node's past for the cause of a failure. */
import type { NodeLookup } from '../../core/substitute.ts'
import type { TracedEvent } from '../../core/trace.ts'
import { unwrap } from '../../measures/why.ts'
import type { Finding } from '../contract.ts'
import type { Replay } from '../debug/replay-failure.ts'
import type { SubjectOperation } from '../debug/subject-recorder.ts'
import { findEffect, findFault } from '../diagram/find-fault.ts'
import type { Focus, Item } from '../diagram/focus.ts'
import { identifyFields, shortenIds, truncate } from '../diagram/labels.ts'
import { fieldsOf } from '../queries.ts'
import type { Effect, FieldLookup, NodeEvent, Subject } from '../subject/subject.ts'
import { findChange, type ChangeQuery, type StateChange } from './find-change.ts'
import { createMatcher, findItem } from './find-item.ts'
import { findLostTimer, type LostTimer } from './lost-timer.ts'
import { NodeHistory, type HandlerCall } from './node-history.ts'
import { readFields, type FieldHistory } from './read-fields.ts'
import { isLibraryTimer, type TimerRecord } from './timer-log.ts'

/** The handler call at fault: the one that set a wrong timer or lost an item, or else the one at the marked event. */
export interface HandlerClues {
  readonly node: number
  readonly event: number
  readonly input: NodeEvent
  readonly fields: readonly FieldHistory[]
  readonly effects: readonly Effect[]
  readonly lookups: readonly FieldLookup[]
  /** Whether the call deleted the item of {@link Clues.change}. Snapshots miss that if it then added the item again. */
  readonly deletesItem?: boolean
  /** The packet or report that broke the rule, if this call produced it. */
  readonly wrongEffect?: Effect | undefined
  /** An earlier call on the same node that the check named. */
  readonly related?: HandlerCall | undefined
  /** The fields before the crash and after the restart, if this call or a related one is a restart. */
  readonly restart?: readonly FieldHistory[] | undefined
  /** Every timer that the node set in the run. */
  readonly timers: readonly TimerRecord[]
}

export interface Clues {
  readonly handler?: HandlerClues | undefined
  /** `item` is a name such as `piece 14`. */
  readonly change?: (StateChange & { readonly item: string }) | undefined
  /** The timer whose delay decided when the node acted, and the call that set it. */
  readonly timer?: (TimerRecord & { readonly call: HandlerCall; readonly stack: string | undefined }) | undefined
  /** A timer that the marked handler set, and the call that canceled or replaced it. */
  readonly lostTimer?: LostTimer | undefined
  /** The node's timers after the marked event, soonest first. */
  readonly pendingTimers?: readonly TimerRecord[]
}

const maxItemLength = 24

/** Reads the marked node's state, and follows `about`, `forgot`, and `timer`. Each repeats that node's events. */
export async function investigate(
  finding: Finding,
  replay: Replay,
  createSubject: () => Promise<Subject>,
  nodeOf: NodeLookup,
): Promise<Clues> {
  const { focus = {} } = finding
  const fault = findFault(finding, replay.evidence, replay.event)
  // A measurement is about the whole run, so no single call explains it.
  if (fault === undefined || fault.kind === 'unknown' || focus.measured !== undefined) return {}
  const history = new NodeHistory(replay, fault.event.node, createSubject)
  const timing = focus.timer ? await findTimers(focus, fault.event, replay, history) : {}
  const lostTimer = fault.kind === 'packet' && focus.isStalled ? await findLostTimer(fault, replay, history) : undefined
  const markedCall = history.calls.find(({ event }) => event === fault.event.number)
  // A handler often throws because the entry that it looks up has been removed.
  const lookedUp = finding.kind === 'crashed' && markedCall ? identifyItem(markedCall.input) : undefined
  const item = focus.forgot ?? focus.about ?? lookedUp ?? {}
  const name = Object.entries(item)
    .map(([noun, value]) => `${noun} ${truncate(shortenIds(String(value)), maxItemLength)}`)
    .join("'s ")
  const query: ChangeQuery = {
    history,
    search: (state) => findItem(state, item, nodeOf),
    until: focus.isStalled ? Infinity : fault.event.number,
    isForgotten: item === focus.forgot || item === lookedUp,
    since: (focus.forgot && focus.related?.[0]) ?? 0,
  }
  const lastChange = name === '' ? undefined : await findChange(query)
  // If only one field is wrong, it's no news that the node remembered the item.
  const isRemembered = lastChange?.kind === 'added' && focus.comparison?.name !== undefined
  const change = isRemembered ? undefined : lastChange
  const isLoss = focus.forgot !== undefined && change?.kind === 'removed' && change.keptIn === undefined
  const earlierCall = timing.timer?.call ?? (isLoss ? change.call : undefined)
  const call = earlierCall ?? markedCall
  // Saying that the node kept an item suggests that it was wrong to, which only the check can know.
  const keptIn = query.isForgotten || focus.isStale ? change?.keptIn : undefined
  const clues = { ...timing, lostTimer, change: change && { ...change, keptIn, item: name } }
  if (call === undefined) return clues
  const { node } = fault.event
  const { effects = [], lookups = [] } = replay.handlers.get(call.event) ?? {}
  const related = history.calls.filter(({ event }) => event < call.event && focus.related?.includes(event))
  const restart = [...related, call].findLast((each) => each.input.kind === 'start' && each !== history.calls[0])
  const handler = {
    ...call,
    node,
    effects,
    lookups: lookups.filter(({ isDeletion }) => !isDeletion),
    deletesItem: change !== undefined && lookups.some((lookup) => isDeletionOf(item, change.field, lookup, nodeOf)),
    wrongEffect: findEffect(fault, replay.evidence, effects),
    fields: await readFields(history, call),
    related: related.at(-1),
    restart: restart && (await readFields(history, restart, 2)),
    timers: replay.timers.filter((timer) => timer.node === node),
  }
  return { ...clues, handler }
}

function isDeletionOf(item: Item, field: string, lookup: FieldLookup, nodeOf: NodeLookup): boolean {
  if (!lookup.isDeletion || lookup.field !== field) return false
  const [noun, wanted] = Object.entries(item)[0]!
  return createMatcher(noun, wanted, nodeOf)(lookup.key, 'member')
}

export function identifyItem(input: NodeEvent): Item | undefined {
  if (input.kind === 'timer') return { entry: input.name }
  if (input.kind === 'start') return undefined
  return identifyFields(fieldsOf(input.kind === 'message' ? unwrap(input.message) : input.command))
}

/** Reads the state around one operation of a check that drives a node directly. */
export async function investigateCall(
  operations: readonly SubjectOperation[],
  index: number,
  createSubject: () => Promise<Subject>,
): Promise<Clues> {
  const operation = operations[index]
  if (operation?.kind !== 'deliver') return {}
  const { node } = operation
  const history = new NodeHistory({ operations, events: [...operations.keys()] }, node, createSubject)
  const call = history.calls.find(({ event }) => event === index)!
  const effects = await history.traceEffects(call)
  return { handler: { ...call, node, effects, lookups: [], fields: await readFields(history, call, 2), timers: [] } }
}

async function findTimers(
  { due }: Focus,
  event: TracedEvent,
  { timers }: Replay,
  history: NodeHistory,
): Promise<Clues> {
  const own = timers.filter(({ node, setIn }) => node === event.node && setIn <= event.number)
  const hasFired = event.kind === 'timer' && due === undefined
  const isUnrelated = (timer: TimerRecord): boolean => due !== undefined && isLibraryTimer(timer)
  const pendingTimers = hasFired
    ? []
    : own.filter((each) => each.endedIn > event.number && !isUnrelated(each)).sort((a, b) => a.dueTime - b.dueTime)
  const distance = ({ dueTime }: TimerRecord): number => Math.abs(dueTime - (due ?? event.time))
  const timer = hasFired
    ? own.find(({ name, endedIn }) => name === event.subject && endedIn === event.number)
    : pendingTimers.filter(({ setIn }) => setIn === event.number).sort((a, b) => distance(a) - distance(b))[0]
  const call = history.calls.find((each) => each.event === timer?.setIn)
  if (timer === undefined || call === undefined) return { pendingTimers }
  const effects = await history.traceEffects(call)
  const stack = effects.findLast((effect) => effect.do === 'set-timer' && effect.name === timer.name)?.stack
  return { pendingTimers, timer: { ...timer, call, stack } }
}
