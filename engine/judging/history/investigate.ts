/** Looks into a node's past for the cause of a failure. */
import type { NodeLookup } from '../../core/substitute.ts'
import type { TracedEvent } from '../../core/trace.ts'
import type { Finding } from '../contract.ts'
import type { Replay } from '../debug/replay-failure.ts'
import { findFault } from '../diagram/find-fault.ts'
import type { Focus } from '../diagram/focus.ts'
import type { NodeEvent, Subject } from '../subject/subject.ts'
import { findChange, type ChangeQuery, type StateChange } from './find-change.ts'
import { findItem } from './find-item.ts'
import { NodeHistory, type HandlerCall } from './node-history.ts'
import { readFields, type FieldHistory } from './read-fields.ts'
import type { TimerRecord } from './timer-log.ts'

/** The handler call at fault: the one that set a wrong timer or lost an item, or else the one at the marked event. */
export interface HandlerClues {
  readonly node: number
  readonly event: number
  readonly input: NodeEvent
  readonly fields: readonly FieldHistory[]
  /** Every timer that the node set in the run. */
  readonly timers: readonly TimerRecord[]
}

export interface Clues {
  readonly handler?: HandlerClues | undefined
  /** `item` is a name such as `piece 14`. */
  readonly change?: (StateChange & { readonly item: string }) | undefined
  /** The timer whose delay decided when the node acted, and the call that set it. */
  readonly timer?: (TimerRecord & { readonly call: HandlerCall; readonly stack: string | undefined }) | undefined
  /** The node's timers after the marked event, soonest first. */
  readonly pendingTimers?: readonly TimerRecord[]
}

/** Reads the marked node's state, and follows `about`, `forgot`, and `timer`. Each repeats that node's events. */
export async function investigate(
  finding: Finding,
  replay: Replay,
  createSubject: () => Promise<Subject>,
  nodeOf: NodeLookup,
): Promise<Clues> {
  const { focus = {} } = finding
  const fault = findFault(finding, replay.evidence, replay.event)
  if (fault === undefined || fault.kind === 'unknown') return {}
  const history = new NodeHistory(replay, fault.event.node, createSubject)
  const timing = focus.timer ? await findTimers(focus, fault.event, replay, history) : {}
  const item = focus.forgot ?? focus.about ?? {}
  const name = Object.entries(item)[0]?.join(' ')
  const query: ChangeQuery = {
    history,
    search: (state) => findItem(state, item, nodeOf),
    until: fault.event.number,
    isForgotten: focus.forgot !== undefined,
    since: (focus.forgot && focus.related?.[0]) ?? 0,
  }
  const change = name === undefined ? undefined : await findChange(query)
  const isLoss = query.isForgotten && change?.kind === 'removed' && change.keptIn === undefined
  const earlierCall = timing.timer?.call ?? (isLoss ? change.call : undefined)
  const call = earlierCall ?? history.calls.find(({ event }) => event === fault.event.number)
  const handler = call && (await readHandler(call, fault.event.node, replay, history))
  return { ...timing, handler, change: change && { ...change, item: name! } }
}

async function readHandler(
  call: HandlerCall,
  node: number,
  { timers }: Replay,
  history: NodeHistory,
): Promise<HandlerClues> {
  const fields = await readFields(history, call)
  return { ...call, node, fields, timers: timers.filter((timer) => timer.node === node) }
}

async function findTimers(
  { due }: Focus,
  event: TracedEvent,
  { timers }: Replay,
  history: NodeHistory,
): Promise<Clues> {
  const own = timers.filter(({ node, setIn }) => node === event.node && setIn <= event.number)
  const hasFired = event.kind === 'timer' && due === undefined
  const pendingTimers = hasFired
    ? []
    : own.filter(({ endedIn }) => endedIn > event.number).sort((a, b) => a.dueTime - b.dueTime)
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
