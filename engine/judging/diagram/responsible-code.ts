/** Finds the line of the student's code that a failure points to. */
import type { Message } from '../../core/data.ts'
import type { TracedEvent } from '../../core/trace.ts'
import type { Replay } from '../debug/replay-failure.ts'
import { nameNode } from '../format.ts'
import type { Clues } from '../history/investigate.ts'
import { handlerNames, type Effect, type SubjectFailure } from '../subject/subject.ts'
import type { ResponsibleCode } from './failure-diagram.ts'
import { findEffect, type Fault } from './find-fault.ts'
import { formatClock, formatTimerTime, hasField, labelOf, summaryOf, timerLabel } from './labels.ts'
import type { Focus } from './focus.ts'
import {
  callSite,
  decisionSite,
  findCallers,
  findDefinition,
  findEnclosing,
  findFramesUsing,
  findHandler,
  findHelperCall,
  findOwnFrame,
  findRemoval,
  followDispatch,
  isProvided,
  listHelpers,
  readReachableCode,
  topFrame,
  type Position,
  type SourceFiles,
} from './search-source.ts'

const maxCallers = 2
const maxHelpers = 2

/** Returns the other line that caused the failure: the one that removed a forgotten item, or set or ended a timer. */
export function earlierCode(
  { forgot }: Focus,
  { change, timer, lostTimer }: Clues,
  replay: Replay,
  sources: SourceFiles,
): ResponsibleCode | undefined {
  if (lostTimer !== undefined) {
    const note = `${lostTimer.isCanceled ? 'Canceled' : 'Replaced'} ${timerLabel(lostTimer.name)}`
    return withNote(topFrame(lostTimer.stack, sources), note)
  }
  if (timer !== undefined) {
    const note = `Set ${timerLabel(timer.name)} to fire at ${formatTimerTime(timer.dueTime)}`
    return withNote(topFrame(timer.stack, sources), note)
  }
  if (forgot === undefined || change?.kind !== 'removed' || change.keptIn !== undefined) return undefined
  const {
    item,
    field,
    call: { input },
  } = change
  const method = findHandler(sources, input, replay.class)
  if (input.kind === 'start')
    return withNote(method, `Restarted at ${formatClock(input.now)} without ${item} in ${field}`)
  return withNote(
    method && findRemoval(sources, method, field),
    `Removed ${item} from ${field} at ${formatClock(input.now)}`,
  )
}

/** Returns the line that threw or, if that's in provided code, the student's call to it. */
export function throwingCode(
  { name, stack, invalid }: SubjectFailure,
  sources: SourceFiles,
): ResponsibleCode | undefined {
  // Invalid data is the fault of the code that built it, not of a helper that passed it on.
  const site = invalid === undefined ? topFrame(stack, sources) : callSite(stack, sources)
  if (site === undefined) return undefined
  const own = isProvided(sources, site) ? findOwnFrame(stack, sources) : undefined
  const helper = findEnclosing(sources, site)?.method ?? 'a helper'
  const action = invalid === undefined ? `Threw ${name}` : 'Passed invalid data to the host'
  const note = own === undefined ? action : `${action} (from ${helper}, line ${site.line})`
  const marked = own ?? site
  const callers = findCallers(stack, sources, marked).slice(0, maxCallers)
  return { ...marked, note, kind: 'exception', ...(callers.length > 0 && { callers }) }
}

/** @param name A method, with or without its class: `#pick` or `TokenBucket.take`. */
export function decidingCode(name: string, sources: SourceFiles, className?: string): ResponsibleCode | undefined {
  const [method = '', owner = className] = name.split('.').reverse()
  const position = findDefinition(sources, method, owner)
  const note = `The check tests what ${method}() decides${describeHelpers(position, sources)}`
  return position && { ...position, note, kind: 'decision' }
}

/** Returns a suffix such as `, using #slotOf()`, because a marked method's bug is often in its helper. */
export function describeHelpers(method: Position | undefined, sources: SourceFiles): string {
  const helpers = method === undefined ? [] : listHelpers(sources, method).map((name) => `${name}()`)
  return helpers.length === 0 || helpers.length > maxHelpers ? '' : `, using ${helpers.join(' and ')}`
}

/** Returns the call that produced a wrong output, or else the handler that should have reacted differently. */
export function responsibleCode(
  focus: Focus,
  fault: Fault,
  replay: Replay,
  sources: SourceFiles,
): ResponsibleCode | undefined {
  const { due, timer, blamesCaller, nodeNames, neglected, related = [], report: wanted } = focus
  const { event } = fault
  const handler = replay.handlers.get(event.number)
  if (handler === undefined || fault.kind === 'unknown') return undefined
  const sent = replay.evidence.sentBy(event.number)
  const reports = replay.evidence.reportedBy(event.number)
  const entry = findDefinition(sources, handlerNames[handler.kind], replay.class)
  // A message is validated before it's dispatched.
  const isRejected = reports.some((each) => each.event === 'malformed')
  const handled = `Handled ${describeInput(event)} at ${nameNode(event.node, nodeNames)}`
  if (wanted === 'malformed' && !isRejected) return markEntry(entry, `${handled} without reporting 'malformed'`)
  const branch = event.kind === 'message' ? (event.subject as Message).type : String(event.subject)
  const isDispatched = entry !== undefined && ['message', 'timer'].includes(event.kind) && !isRejected
  const definition = isDispatched ? followDispatch(sources, entry, branch) : entry
  const findSite = blamesCaller ? decisionSite : callSite
  const stack = findEffect(fault, replay.evidence, handler.effects)?.stack
  const call = findSite(stack, sources) ?? definition

  if (fault.kind === 'packet') {
    const { message, to } = fault.packet
    const sender = call && findBuilder(message, call, stack, focus, sources)
    return withNote(sender, `Sent ${labelOf(message).label} to ${nameNode(to, nodeNames)}`)
  }
  if (fault.kind === 'report') {
    const { report } = fault
    const note = `Reported ${summaryOf(report.event, report.detail)} at ${nameNode(event.node, nodeNames)}`
    return withNote(call, focus.lineNote ?? note)
  }
  const needsTimer = timer === true && (due !== undefined || event.kind !== 'timer')
  if (needsTimer && handler.effects.every((each) => each.do !== 'set-timer'))
    return markEntry(definition, `${handled} without setting a timer`)
  const isAboutTimers = event.kind === 'timer' && focus.state?.includes('timers') === true
  if (isAboutTimers && due !== undefined && !setsTimer(handler.effects, due - event.time))
    return markEntry(definition, `${handled} without setting a timer to fire at ${formatClock(due)}`)
  // This handler was right not to act yet, and we can't tell which one should have.
  if (due !== undefined && due > event.time) return undefined
  if (fault.kind === 'missing-report') return markEntry(definition, `${handled} without reporting '${fault.name}'`)
  // Without a wrong or missing output, a failure that spans several events may be the fault of any of them.
  const spansEvents = neglected !== undefined || related.some((each) => each !== undefined && each !== event.number)
  if (fault.kind !== 'missing-packet')
    return spansEvents && !focus.isStalled ? undefined : markEntry(definition, handled)
  if (sent.length === 0) return markEntry(definition, `${handled} and returned without sending anything`)
  const { message, to } = fault.packet
  const receiver = to === undefined ? '' : ` to ${nameNode(to, nodeNames)}`
  return markEntry(definition, `${handled} without sending ${labelOf(message).label}${receiver}`)
}

/** Returns the frame that put the wrong value in a message, or undefined if several frames may have. */
function findBuilder(
  message: Message,
  send: Position,
  stack: string | undefined,
  { blamesCaller, comparison, fields = [] }: Focus,
  sources: SourceFiles,
): Position | undefined {
  // `fields` also selects fields of the node's state, which say nothing about who built the message.
  const shown = fields.length === 1 && !blamesCaller ? fields.find((name) => hasField(message, name)) : undefined
  const field = comparison?.name ?? shown
  const caller = comparison && findHelperCall(stack, sources, send)
  // If a shared helper sets the wrong field itself, either it or its caller may be at fault.
  if (field === undefined || readReachableCode(sources, findEnclosing(sources, send)).includes(field))
    return caller ? undefined : send
  // The sender only passed the value on.
  const users = findFramesUsing(stack, sources, field)
  return users.length > 1 ? undefined : (users[0] ?? caller ?? send)
}

function setsTimer(effects: readonly Effect[], delayMs: number): boolean {
  return effects.some((effect) => effect.do === 'set-timer' && Math.abs(effect.delay - delayMs) < 1)
}

function describeInput({ kind, subject }: TracedEvent): string {
  if (kind === 'message' || kind === 'command') return labelOf(subject as Message).label
  return kind === 'timer' ? timerLabel(subject) : `the ${kind}`
}

export function withNote(position: Position | undefined, note: string): ResponsibleCode | undefined {
  return position && { ...position, note }
}

/** Marks a method that was called, when we don't know which of its lines is at fault. */
export function markEntry(position: Position | undefined, note: string): ResponsibleCode | undefined {
  return position && { ...position, note, kind: 'entry' }
}
