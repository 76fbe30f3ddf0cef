/** Lists the faults that a run offers, and sorts them into classes that probably exercise the same code. */
import type { Message } from '../../core/data.ts'
import { groupBy } from '../../core/group-by.ts'
import type { Random } from '../../core/random.ts'
import type { Recorded } from '../../core/session.ts'
import type { Millis } from '../../core/time.ts'
import type { TracedEvent } from '../../core/trace.ts'
import type { ActionInput } from '../../framework/define-scenario.ts'
import { flowKey } from '../../framework/planned-faults.ts'
import { unwrap } from '../../measures/why.ts'
import { act } from '../actions.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import type { Effect } from '../subject/subject.ts'
import type { ObservedRun } from './observe-run.ts'
import type { AllowedFaults } from './target.ts'

export type Fault = Recorded<ActionInput>

export interface Candidate {
  readonly fault: Fault
  readonly class: string
  readonly time: Millis
}

export interface NumberedPacket extends SentPacket {
  /** The packet's position among those with the same link and type, starting at 1. */
  readonly nth: number
}

export function listPackets({ sent }: Evidence, { until, affects }: AllowedFaults): NumberedPacket[] {
  const flows = groupBy(sent, ({ from, to, message }) => flowKey(from, to, message.type))
  return [...flows.values()]
    .flatMap((flow) => flow.map((packet, i) => ({ ...packet, nth: i + 1 })))
    .filter((packet) => packet.to >= 0 && packet.time <= until && affects?.(packet) !== false)
}

export function packetFault(
  kind: 'delay' | 'drop' | 'duplicate',
  { from, to, message, nth }: NumberedPacket,
  ms = 0,
): Fault {
  return act(0, `${kind}-packet`, { from, to, type: message.type, nth, ...(kind !== 'drop' && { ms }) })
}

export function listCandidates(run: ObservedRun, allowed: AllowedFaults): Candidate[] {
  return [...listPacketFaults(run, allowed), ...listCrashes(run, allowed)]
}

/** Takes one fault from each class in turn, so that a rare message gets as much of the budget as a frequent one. */
export function spreadOverClasses(candidates: readonly Candidate[], random: Random): Fault[] {
  const classes = groupBy(random.shuffle(candidates), (candidate) => candidate.class)
  return random
    .shuffle([...classes.values()])
    .flatMap((members) => members.map(({ fault }, turn) => ({ fault, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ fault }) => fault)
}

function listPacketFaults(run: ObservedRun, allowed: AllowedFaults): Candidate[] {
  const { evidence } = run
  const eventsByNode = groupBy([...evidence.trace.events()], ({ node }) => node)
  return listPackets(evidence, allowed).flatMap((packet) => {
    const events = eventsByNode.get(packet.to) ?? []
    const position = events.findIndex(({ cause, subject }) => cause === packet.cause && subject === packet.message)
    const arrival = events[position]
    if (arrival === undefined) return []
    const replies = evidence.sentBy(arrival.number).map(({ message }) => unwrap(message).type)
    const reports = evidence.reportedBy(arrival.number).map(({ event }) => event)
    const role = [unwrap(packet.message).type, evidence.labNodes?.has(packet.to), ...new Set([...replies, ...reports])]
    const faults: { name: string; fault: Fault }[] = []
    if (allowed.drop) faults.push({ name: 'drop', fault: packetFault('drop', packet) })
    if (allowed.duplicate) faults.push({ name: 'duplicate', fault: packetFault('duplicate', packet) })
    for (const [ms, purpose] of chooseDelays(arrival, events.slice(position + 1), run, allowed.delay ?? 0)) {
      faults.push({ name: `delay ${purpose}`, fault: packetFault('delay', packet, ms) })
      if (allowed.duplicate) faults.push({ name: 'late duplicate', fault: packetFault('duplicate', packet, ms) })
    }
    return faults.map(({ name, fault }) => ({ fault, class: `${name} ${role.join()}`, time: packet.time }))
  })
}

const delayStepMs = 10

/** Returns the delays that change the order of events at the receiver, each with its purpose. */
function chooseDelays(
  arrival: TracedEvent,
  later: readonly TracedEvent[],
  { calls }: ObservedRun,
  longest: Millis,
): Map<Millis, string> {
  const { type } = unwrap(arrival.subject as Message)
  const next = later.find(
    ({ kind, peer, subject }) =>
      kind === 'command' || (kind === 'message' && (peer === arrival.peer || unwrap(subject as Message).type !== type)),
  )
  // A timeout that the packet canceled isn't in the trace.
  const timeout = calls
    .filter(({ node, time }) => node === arrival.node && time < arrival.time)
    .flatMap(({ time, effects }) => effects.flatMap((effect) => (effect.do === 'set-timer' ? time + effect.delay : [])))
    .findLast((due) => due > arrival.time)
  const outlast = (time = Infinity): Millis => (Math.floor((time - arrival.time) / delayStepMs) + 1) * delayStepMs
  const delays: [Millis, string][] = [
    [outlast(next?.time), 'past the next message'],
    [outlast(timeout), 'past a timeout'],
    [longest, 'as long as allowed'],
  ]
  return new Map(delays.filter(([ms]) => ms > 0 && ms <= longest))
}

/** A handler that writes nothing is a candidate too, because the missing write may be the bug. */
export function listCrashes({ calls }: ObservedRun, { crash, until }: AllowedFaults): Candidate[] {
  if (crash === undefined) return []
  const eligible = calls.filter(({ node, time }) => time <= until && crash.nodes?.includes(node) !== false)
  return [...groupBy(eligible, ({ node }) => node).values()].flatMap((own) =>
    own.flatMap(({ node, time, event, effects }, i) => {
      const trigger = event.kind === 'message' ? unwrap(event.message).type : event.kind
      const role = [trigger, ...new Set(effects.map((effect) => effect.do))].join()
      const cuts = crash.midHandler ? findCuts(effects) : []
      const afterHandler = crash.midHandler === 'only' ? [] : [{ ms: 1 }, { ms: crash.downMs }]
      const variants = [...afterHandler, ...cuts.map((count) => ({ ms: 1, effects: count }))]
      return variants.map((variant, position) => ({
        fault: act(0, 'crash-in-handler', { node, nth: i + 1, ...variant }),
        class: `crash ${position} ${role}`,
        time,
      }))
    }),
  )
}

/** Returns the points next to a write, as the number of sends and writes that precede each. */
function findCuts(effects: readonly Effect[]): number[] {
  const lasting = effects.map((effect) => effect.do).filter((kind) => ['send', 'store', 'forget'].includes(kind))
  return [...lasting.keys()].filter((i) => i > 0 && (lasting[i] !== 'send' || lasting[i - 1] !== 'send'))
}
