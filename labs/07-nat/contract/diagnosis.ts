/** Finds the facts that tell apart bugs with the same symptom. */
import { whole, type Millis } from '@peerlab/engine'
import { fieldsOf, ms, show, type SentPacket, type RuleFacts } from '@peerlab/engine/judging'
import { nodeLabel, type PunchEvidence, type PunchFields } from './evidence.ts'

/** Says which field of the handshake a wrong token or nonce is equal to. */
export function nameSecret({ circuitSent, tokensOf }: PunchEvidence, node: number, value: unknown): string {
  if (typeof value !== 'number' || !value) return show(value)
  if (tokensOf(node).has(value)) return 'its own token'
  if (circuitSent.some(({ message }) => message.token === value)) return "the other peer's token"
  const isNonce = circuitSent.some(({ from, message }) => from !== node && message.nonce === value)
  return isNonce ? 'the nonce' : show(value)
}

/** Returns the packet that closed a peer's latest circuit, if it was sent before the event `until`. */
export function findClose(
  { trace, sent, reportsOf }: PunchEvidence,
  node: number,
  until: number,
): SentPacket | undefined {
  const opened = reportsOf(node, 'circuit').findLast(({ cause }) => cause < until)
  const { circuit } = fieldsOf(opened && trace.event(opened.cause).subject)
  return sent.find(
    ({ message, cause }) => cause < until && message.type === 'circuit-close' && fieldsOf(message).circuit === circuit,
  )
}

export function describeClose({ from, time }: SentPacket): string {
  return `${nodeLabel(from)} closed the circuit at ${ms(time)}`
}

/** The packet or report from which a delay is counted. */
type Start = Pick<SentPacket, 'cause' | 'time'>
type Location = Omit<RuleFacts, 'should'>

/** Tells a timer that fired to no effect from one that didn't fire when the missing action was due. */
export function locateOverdue({ trace }: PunchEvidence, start: Start, delay: Millis): Location {
  const due = start.time + delay
  const { node, kind } = trace.event(start.cause)
  const fired = [...trace.events()].filter(
    (each) => each.kind === 'timer' && each.node === node && Math.abs(each.time - due) < 1,
  )
  const timer = fired.find(({ cause }) => cause === start.cause)
  if (timer === undefined)
    return {
      but: fired.length > 0 ? "it didn't" : 'no timer fired then',
      at: start.cause,
      due,
      state: ['timers'],
      // A relayed message passes through several methods, any of which could have set the timer.
      method: kind === 'timer' && fired.length === 0 ? undefined : null,
      shows: ['line'],
    }
  return {
    but: `it didn't when timer ${show(timer.subject)} fired`,
    related: [start.cause],
    at: timer.number,
    background: false,
  }
}

/** Points at the timer that delayed a packet by the wrong amount. */
export function locateDelay({ trace }: PunchEvidence, start: Start, packet: SentPacket): Location {
  return {
    but: `it waited ${ms(packet.time - start.time)}`,
    related: [start.cause],
    at: packet.cause,
    packet,
    mark: 'too late',
    timer: trace.event(packet.cause).kind === 'timer',
  }
}

/** Names a malformed message by what's wrong with it. */
export function describeDefect(
  { options }: PunchEvidence,
  message: PunchFields,
): { readonly text: string; readonly fields?: string[] } {
  const { type, addresses } = message
  if (type === 'talk') return { text: 'a talk without a payload' }
  if (type !== 'punch-connect') return { text: `a ${show(type)} message` }
  const field = (['attempt', 'nonce', 'token'] as const).find((name) => !whole()(message[name])) ?? 'addresses'
  const isTooLong = field === 'addresses' && Array.isArray(addresses) && addresses.length > options.maxAddresses
  const defect = isTooLong ? `more than ${options.maxAddresses} addresses` : `\`${field}: ${show(message[field])}\``
  return { text: `a punch-connect with ${defect}`, fields: [field] }
}

export interface Exchange {
  readonly firstSent: Millis
  readonly lastSent: Millis
  readonly answered: Millis
}

/** Says what the listener's wrong delay between punch-sync and its first probe is equal to. */
export function describeSyncDelay(delay: Millis, { firstSent, lastSent, answered }: Exchange): string | undefined {
  if (delay <= 0) return undefined
  const delays = {
    "That's the whole round trip.": answered - lastSent,
    [`That's half the time since 0 ms, not since its punch-connect at ${ms(lastSent)}.`]: answered / 2,
    "That's half the time since its first punch-connect, not its latest.": (answered - firstSent) / 2,
  }
  const match = Object.entries(delays).find(([, value]) => Math.abs(value - delay) < 0.01)
  return match?.[0] ?? `Its latest punch-connect left at ${ms(lastSent)}, and the reply arrived at ${ms(answered)}.`
}
