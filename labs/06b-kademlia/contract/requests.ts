/** Finds the events that began and ended a node's request. */
import type { TracedEvent } from '@peerlab/engine'
import { fieldsOf } from '@peerlab/engine/judging'
import type { Lookup } from '@peerlab/engine/scenarios'
import type { KademliaEvidence } from './evidence.ts'

/** Returns the number of the event whose handler sent the query. */
export function findSendEvent(sent: KademliaEvidence['sent'], node: number, query: Lookup['asks'][number]): number {
  return sent.find(
    ({ from, time, message }) =>
      from === node && time === query.time && Object.is(fieldsOf(message).requestId, query.requestId),
  )!.cause
}

export function findLastTimeout(
  { trace }: KademliaEvidence,
  node: number,
  requestId: unknown,
): TracedEvent | undefined {
  return [...trace.events()].findLast(
    (event) => event.kind === 'timer' && event.node === node && event.subject === `request/${String(requestId)}`,
  )
}

/** Whether one of the node's lookups before this event queried the peer and never got a response. */
export function hasTimedOut({ lookups }: KademliaEvidence, node: number, peer: number, until: number): boolean {
  return lookups.some(
    (lookup) =>
      lookup.node === node && lookup.event < until && lookup.asks.some(({ to, answer }) => to === peer && answer === 0),
  )
}
