/** Typed queries over a test run, for writing checks. Each returns a list, oldest first, that you can pass to `each`. */
import { isAddress } from '../core/address.ts'
import { firstDifference, type Data, type Message } from '../core/data.ts'
import type { Millis } from '../core/time.ts'
import type { TracedEvent } from '../core/trace.ts'
import { describe } from '../core/validation.ts'
import type { PacketPattern } from './diagram/focus.ts'
import type { Evidence, SentPacket } from './evidence.ts'

/** The fields of a value that hasn't been validated, such as one that a student's code produced. */
export type AnyFields = { readonly [field: string]: Data | undefined }

/** A message or command whose fields haven't been validated. */
export type AnyMessage = Message & AnyFields

/**
 * Selects messages. A type name selects every message of that type, even a malformed one. A guard, such as
 * `schema.only('ping')` or `schema.has`, selects only valid messages and gives their fields exact types.
 */
export type Selector<M extends Message> = string | ((message: Message) => message is M)

/** Narrows a query. Nodes are given by index, not by address. */
export interface Where {
  /** The node whose handler ran. */
  readonly node?: number
}

/** Something that happened at a node. */
export interface Occurrence {
  /** The event that the node was handling. Pass its number to `sentBy` or `reportedBy` to see what else the handler did. */
  readonly event: { readonly number: number }
  readonly time: Millis
  readonly node: number
}

export interface Received<M extends Message = AnyMessage> extends Occurrence {
  readonly event: TracedEvent
  readonly from: number
  readonly message: M
}

export interface Sent<M extends Message = AnyMessage> extends Occurrence {
  /** The intended receiver, or -1 if no node has the destination address. */
  readonly to: number
  readonly message: M
}

export interface Commanded<C extends Message = AnyMessage> extends Occurrence {
  readonly event: TracedEvent
  readonly command: C
}

export interface Reported extends Occurrence {
  readonly name: string
  /** The fields of the report's detail. It's empty if the node passed anything but an object. */
  readonly detail: AnyFields
}

/** Returns the messages that reached a handler. */
export function received<M extends Message = AnyMessage>(
  evidence: Pick<Evidence, 'trace'>,
  selector?: Selector<M>,
  where?: Where,
): Received<M>[] {
  return inputs(evidence, 'message', selector, where).map(([event, message]) => {
    return { event, time: event.time, node: event.node, from: event.peer, message }
  })
}

/** Returns the commands that reached a handler. */
export function commanded<C extends Message = AnyMessage>(
  evidence: Pick<Evidence, 'trace'>,
  selector?: Selector<C>,
  where?: Where,
): Commanded<C>[] {
  return inputs(evidence, 'command', selector, where).map(([event, command]) => {
    return { event, time: event.time, node: event.node, command }
  })
}

/** Returns the messages that nodes sent, including those that the network dropped. */
export function sent<M extends Message = AnyMessage>(
  evidence: Pick<Evidence, 'sent'>,
  selector?: Selector<M>,
  where?: Where,
): Sent<M>[] {
  return evidence.sent.flatMap(({ cause, time, from, to, message }) =>
    isAt(from, where) && isSelected(message, selector)
      ? [{ event: { number: cause }, time, node: from, to, message }]
      : [],
  )
}

/** Returns the calls to `host.report(name, detail)`. */
export function reported({ trace }: Pick<Evidence, 'trace'>, name: string, where?: Where): Reported[] {
  return trace.reports
    .filter(({ event, node }) => event === name && isAt(node, where))
    .map(({ cause, time, node, detail }) => ({ event: { number: cause }, time, node, name, detail: fieldsOf(detail) }))
}

/** Returns the fields of a message or a report's detail, or no fields if the value isn't an object. */
export function fieldsOf(value: unknown): AnyFields {
  return typeof value === 'object' && value !== null ? (value as AnyFields) : {}
}

/** Returns the first of the expected fields that a message or a report's detail gets wrong. Extra fields are allowed. */
export function wrongField(actual: unknown, expected: object): string | undefined {
  const fields = fieldsOf(actual)
  return Object.entries(expected).find(([name, value]) => firstDifference(value, fields[name]) !== undefined)?.[0]
}

export function matchesPacket(packet: SentPacket, { message, to = packet.to }: PacketPattern): boolean {
  const fields = typeof message === 'string' ? { type: message } : message
  return packet.to === to && wrongField(packet.message, fields) === undefined
}

/** Returns the index of the node that has this address, or -1 if the value isn't any node's address. */
export function nodeAt({ run }: Pick<Evidence, 'run'>, address: unknown): number {
  return isAddress(address) ? run.session.simulation.addresses.nodeOf(address) : -1
}

/** Returns the run's value for a numeric parameter. Throws a RangeError if the scenario has no such parameter. */
export function numberParameter({ run }: Pick<Evidence, 'run'>, name: string): number {
  const value = run.parameters[name]
  if (typeof value === 'number') return value
  const available = Object.keys(run.parameters).filter((each) => typeof run.parameters[each] === 'number')
  throw new RangeError(
    `the scenario has no numeric parameter ${describe(name)}; available: ${available.join(', ') || 'none'}`,
  )
}

function inputs<M extends Message>(
  { trace }: Pick<Evidence, 'trace'>,
  kind: 'message' | 'command',
  selector: Selector<M> | undefined,
  where: Where | undefined,
): [TracedEvent, M][] {
  const found: [TracedEvent, M][] = []
  for (const event of trace.events()) {
    if (event.kind !== kind || !isAt(event.node, where)) continue
    const input = event.subject as Message
    if (isSelected(input, selector)) found.push([event, input])
  }
  return found
}

function isSelected<M extends Message>(message: Message, selector: Selector<M> | undefined): message is M {
  return typeof selector === 'function' ? selector(message) : selector === undefined || message.type === selector
}

function isAt(node: number, where: Where | undefined): boolean {
  return where?.node === undefined || where.node === node
}
