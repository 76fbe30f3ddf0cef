/** Finds the line of the student's code that a failure points to. */
import type { Message } from '../../core/data.ts'
import type { TracedEvent } from '../../core/trace.ts'
import type { Replay } from '../debug/replay-failure.ts'
import { ms, who } from '../format.ts'
import type { Clues } from '../history/investigate.ts'
import { handlerNames, type Effect } from '../subject/subject.ts'
import type { ResponsibleCode } from './failure-diagram.ts'
import type { Fault } from './find-fault.ts'
import { formatClock, labelOf, summaryOf, timerLabel } from './labels.ts'
import type { Focus } from './focus.ts'
import {
  callSite,
  decisionSite,
  findDefinition,
  findHandler,
  findRemoval,
  followDispatch,
  topFrame,
  type Position,
  type SourceFiles,
} from './search-source.ts'

/** Returns the earlier line that caused the failure: the one that removed a forgotten item, or that set a timer. */
export function earlierCode(
  { forgot }: Focus,
  { change, timer }: Clues,
  replay: Replay,
  sources: SourceFiles,
): ResponsibleCode | undefined {
  if (timer !== undefined) {
    const note = `Set ${timerLabel(timer.name)} to fire at ${ms(timer.dueTime)}`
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

/** @param name A method, with or without its class: `#pick` or `TokenBucket.take`. */
export function decidingCode(name: string, sources: SourceFiles, className?: string): ResponsibleCode | undefined {
  const [method = '', owner = className] = name.split('.').reverse()
  const position = findDefinition(sources, method, owner)
  return position && { ...position, note: `The check tests what ${method}() decides`, kind: 'decision' }
}

/** Returns the call that produced a wrong output, or else the handler that should have reacted differently. */
export function responsibleCode(
  { due, timer, blamesCaller }: Focus,
  fault: Fault,
  replay: Replay,
  sources: SourceFiles,
): ResponsibleCode | undefined {
  const { event } = fault
  const handler = replay.handlers.get(event.number)
  if (handler === undefined || fault.kind === 'unknown') return undefined
  const sent = replay.evidence.sentBy(event.number)
  const reports = replay.evidence.reportedBy(event.number)
  const entry = findDefinition(sources, handlerNames[handler.kind], replay.class)
  const isDispatched =
    entry !== undefined && event.kind === 'message' && reports.every((each) => each.event !== 'malformed')
  const definition = isDispatched ? followDispatch(sources, entry, (event.subject as Message).type) : entry
  const findSite = blamesCaller ? decisionSite : callSite
  const callOf = (effect: Effect | undefined): Position | undefined => findSite(effect?.stack, sources) ?? definition

  if (fault.kind === 'packet') {
    const { message, to } = fault.packet
    const index = sent.filter((each) => each.message.type === message.type).indexOf(fault.packet)
    const sends = handler.effects.filter((each) => each.do === 'send' && each.message.type === message.type)
    return withNote(callOf(sends[index]), `Sent ${labelOf(message).label} to ${who(to)}`)
  }
  // If the handler rejected its input, that call shows which branch it took instead of reacting.
  const rejection = fault.kind === 'event' ? undefined : reports.find((each) => each.event === 'malformed')
  const report = fault.kind === 'report' ? fault.report : rejection
  if (report !== undefined) {
    const index = reports.filter((each) => each.event === report.event).indexOf(report)
    const effect = handler.effects.filter((each) => each.do === 'report' && each.event === report.event)[index]
    return withNote(callOf(effect), `Reported ${summaryOf(report.event, report.detail)} at ${who(event.node)}`)
  }
  const handled = `Handled ${describeInput(event)} at ${who(event.node)}`
  const needsTimer = timer === true && (due !== undefined || event.kind !== 'timer')
  if (needsTimer && handler.effects.every((each) => each.do !== 'set-timer'))
    return markEntry(definition, `${handled} without setting a timer`)
  // This handler was right not to act yet, and we can't tell which one should have.
  if (due !== undefined && due > event.time) return undefined
  if (fault.kind === 'missing-report') return markEntry(definition, `${handled} without reporting '${fault.name}'`)
  if (fault.kind !== 'missing-packet') return markEntry(definition, handled)
  if (sent.length === 0) return markEntry(definition, `${handled} and returned without sending anything`)
  const { message, to } = fault.packet
  const receiver = to === undefined ? '' : ` to ${who(to)}`
  return markEntry(definition, `${handled} without sending ${labelOf(message).label}${receiver}`)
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
