/** Places a violation for something that never happened. */
import type { Message } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import type { TracedEvent } from '../../core/trace.ts'
import { inWords, unwrap } from '../../measures/why.ts'
import type { Item } from '../diagram/focus.ts'
import { findIdField, formatClock } from '../diagram/labels.ts'
import { isLost, isSame } from '../diagram/select-rows.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import { who } from '../format.ts'
import { nodeAt, type AnyFields } from '../queries.ts'
import type { ViolationFacts } from '../violation.ts'
import { isNamedAfter, toStateItem } from './item.ts'
import { Trail, type Received, type Unanswered, type Wait, type Withheld } from './trail.ts'

/** What a node was waiting for. */
export interface Awaited {
  /**
   * The message's type, or its type and the fields that identify its item, as in `{ type: 'body', block: 3 }`. Other
   * messages with those fields, such as a request for block 3, count as related. If the node wasn't waiting for one
   * particular message, leave out the type.
   */
  readonly message?: string | AnyFields | undefined
  /** The index of the node that had to send it, if no other would do. */
  readonly from?: number | undefined
  /** When the wait began. Earlier events are ignored. Default: 0. */
  readonly since?: Millis | undefined
}

type Place = Omit<ViolationFacts, 'should' | 'but'>

/**
 * Says which node was waiting, and for what. Spread the result into a violation, which then points at where that item's
 * trail ends: a message that arrived without effect, a lost packet that wasn't sent again, or a peer that kept the item
 * to itself. If there's no trail, it points at the node's last timer, or else its last event.
 *
 * @throws RangeError if `node` or `from` isn't a node's index.
 */
export function stalledAt(evidence: Evidence, node: number, awaited?: Awaited): Place {
  if (awaited === undefined) return atLastTimer(evidence, node)
  const wait = readWait(evidence, node, awaited)
  const trail = new Trail(evidence, wait)
  const end = trail.findEnd()
  if (end === undefined) return atSilence(evidence, wait)
  const { node: marked } = end.event
  const defaults = {
    about: findStateItem(wait, marked),
    fields: needsFields(wait.item) ? Object.keys(wait.item) : undefined,
    neglected: marked === node ? undefined : { node, mark: 'still waiting' },
    isStalled: true,
  }
  if (end.kind === 'received') return { ...defaults, ...atReceipt(end) }
  if (end.kind === 'withheld') return { ...defaults, ...atPeer(end, trail, evidence) }
  return { ...defaults, ...atLastAttempt(end, wait, trail, evidence) }
}

function readWait({ run }: Evidence, node: number, { message = {}, from, since = 0 }: Awaited): Wait {
  const { size } = run.session.simulation
  for (const index of from === undefined ? [node] : [node, from]) {
    if (Number.isInteger(index) && index >= 0 && index < size) continue
    throw new RangeError(
      `stalledAt takes a node's index, from 0 to ${size - 1}, but got ${index}; use nodeAt to convert an address`,
    )
  }
  const { type, ...item } = typeof message === 'string' ? { type: message } : message
  return { node, type: typeof type === 'string' ? type : undefined, item, from, since }
}

/** The state at that point shows what the node was still waiting for, and whether it set the timer again. */
function atLastTimer({ trace, run }: Evidence, node: number): Place {
  const events = [...trace.events()].filter((event) => event.node === node && event.kind !== 'control')
  const timer = events.findLast(({ kind }) => kind === 'timer')
  if (timer === undefined) return { at: events.at(-1)?.number, mark: 'no timer ever fired', method: null }
  const previous = events.findLast(({ subject, number }) => subject === timer.subject && number < timer.number)
  const period = timer.time - (previous ?? timer).time
  const isStillFiring = run.session.simulation.now - timer.time <= 2 * period
  return { at: timer.number, mark: isStillFiring ? 'still no progress' : 'its last timer', method: null }
}

/** Points at a peer's last new message of the awaited type, since the next one should have followed. */
function atSilence(evidence: Evidence, { node, type, item, from }: Wait): Place {
  const message = type === undefined ? undefined : { ...item, type }
  const others = evidence.sent.filter((each) => each.from === from && each.to === node && each.message.type === type)
  const last = others.findLast((each) => others.find((first) => isSame(first.message, each.message)) === each)
  const note = `${from === undefined ? 'No node' : `Node ${from} never`} sent it ${message ? inWords(message) : 'anything related'}.`
  if (last === undefined || message === undefined) return { ...atLastTimer(evidence, node), state: ['timers'], note }
  return { at: last.cause, packet: { to: node, message }, background: false, state: [], note }
}

function atReceipt({ event }: Received): Place {
  return { at: event.number, mark: 'still waiting', note: `${describeInput(event)}.` }
}

function atPeer({ event, to, request }: Withheld, trail: Trail, evidence: Evidence): Place {
  const nodes = [to, ...evidence.sentBy(event.number).map((packet) => packet.to)]
  const place = { at: event.number, mark: `nothing for node ${to}`, nodes }
  if (request === undefined) return { ...place, note: `${describeInput(event)}, but it never told node ${to}.` }
  const ignored = `${describeInput(request)}, and didn't answer.`
  // A peer often ignores a request because it has answered it before.
  const answer = trail.packets.findLast(
    (packet) => packet.from === event.node && packet.to === to && packet.cause < request.number,
  )
  if (answer === undefined || !isLost(answer, evidence)) return { ...place, related: [request.number], note: ignored }
  const note = `${ignored} At ${formatClock(answer.time)}, it had sent ${describeMessage(answer.message)}, which was lost.`
  return { ...place, related: [request.number, answer.cause], note }
}

/** Points at the last chance to try again: a restart, the packet's timer, or else the packet itself. */
function atLastAttempt(end: Unanswered, wait: Wait, trail: Trail, evidence: Evidence): Place {
  const { event, packet, last } = end
  const { from, to, message, cause } = packet
  const later = [...evidence.trace.events()].filter(({ node, number }) => node === from && number > cause)
  const attempts = trail.packets.filter((each) => each.from === from && each.to === to && isSame(each.message, message))
  const note = describeAttempt(end, attempts.length, evidence)
  const related = [cause, last.cause]

  const restart = later.findLast(({ kind }) => kind === 'restart')
  if (restart !== undefined) {
    const crash = later.findLast(({ kind, number }) => kind === 'crash' && number < restart.number)
    const restarted = `Node ${from} then restarted at ${formatClock(restart.time)}, without its timers.`
    return { at: restart.number, mark: 'no retry', related: [...related, crash?.number], note: `${note} ${restarted}` }
  }
  const timers = later.filter(({ kind }) => kind === 'timer')
  const isOnlyItem = evidence.sentBy(cause).every((each) => trail.packets.includes(each))
  const timer =
    findNamedTimer(timers, packet, wait, evidence) ?? (isOnlyItem ? findLastRepeat(timers, event) : undefined)
  if (timer !== undefined) {
    const retry = {
      to: wait.from === undefined ? undefined : to,
      message: { ...wait.item, type: unwrap(message).type },
    }
    return { at: timer.number, packet: retry, related, note }
  }
  // We can't tell whether a periodic timer is meant to retry, so it's only context.
  const round = timers.findLast(({ subject }) => !/\d/.test(String(subject)))
  return {
    at: cause,
    packet: { to, message, cause },
    mark: isLost(packet, evidence) ? 'never resent' : 'last attempt',
    related: [last.cause, attempts.at(-2)?.cause, round?.number],
    background: false,
    state: ['timers'],
    note,
  }
}

/** Returns the last timer that's named after the item. */
function findNamedTimer(
  timers: readonly TracedEvent[],
  { to }: SentPacket,
  { item, from }: Wait,
  evidence: Evidence,
): TracedEvent | undefined {
  const peerOf = (name: string): number =>
    Math.max(-1, ...(name.match(/\d+/g) ?? []).map((digits) => nodeAt(evidence, Number(digits))))
  const values = Object.values(item)
  return timers.findLast(({ subject }) => {
    const name = String(subject)
    const isOtherPeer = from !== undefined && ![-1, to].includes(peerOf(name))
    return values.length > 0 && values.every((value) => isNamedAfter(name, value)) && !isOtherPeer
  })
}

/** Follows a timer that an event set, for as long as it sets itself again. */
function findLastRepeat(timers: readonly TracedEvent[], event: TracedEvent): TracedEvent | undefined {
  let last: TracedEvent | undefined
  for (const timer of timers) if (timer.cause === (last ?? event).number) last = timer
  return last
}

/** A label always has a field such as `id`, but the diagram has to be told about one such as `block`. */
function needsFields(item: AnyFields): boolean {
  return Object.keys(item).length > 0 && findIdField(item) === undefined
}

/** If the item only counts from one peer, it's in that peer's entry. */
function findStateItem({ node, from, type, item }: Wait, marked: number): Item | undefined {
  const own = toStateItem(item, type)
  if (from === undefined) return own
  return marked === node ? { node: from, ...own } : own && { node, ...own }
}

function describeInput({ time, node, kind, peer, subject }: TracedEvent): string {
  const when = `At ${formatClock(time)}, node ${node}`
  if (kind === 'message') return `${when} received ${describeMessage(subject as Message)} from ${who(peer)}`
  return `${when} handled ${kind === 'command' ? describeMessage(subject as Message) : `its ${kind}`}`
}

function describeAttempt({ packet, last }: Unanswered, count: number, evidence: Evidence): string {
  const { time, from, to, message } = packet
  const sent = `At ${formatClock(time)}, node ${from} sent ${describeMessage(message)} to ${who(to)}`
  const lost = last === packet ? 'it' : `node ${last.from}'s ${describeMessage(last.message)}`
  const outcome = isLost(last, evidence) ? `${lost} was lost` : 'nothing came back'
  return `${sent}, and ${outcome}.${count > 1 ? ` That was the last of ${count} attempts.` : ''}`
}

function describeMessage(message: Message): string {
  return inWords(unwrap(message))
}
