import type { OnionHistory } from '@peerlab/engine/scenarios'

/** Computes a request's position in its circuit, and which parts of the request each node has seen. */

type Journey = OnionHistory['journeys'][number]

export interface CircuitNode {
  readonly node: number
  /** Null if the request hasn't reached this node yet or there's no such hop. */
  readonly from: number | null
  readonly to: number | null
  /** The request text, or null if this node only sees ciphertext. */
  readonly reads: string | null
  readonly hasCome: boolean
}

/** Returns a client's most recent request. */
export function journeyAt({ journeys }: OnionHistory, client: number, now: number): Journey | undefined {
  return journeys.findLast((journey) => journey.client === client && journey.asked <= now)
}

/** Returns the client, the relays, and the site, along with what each has seen by the given time. */
export function circuitNodesAt({ client, site, relays, legs, text }: Journey, now: number): CircuitNode[] {
  return [client, ...relays, site].map((node, i) => {
    const incoming = i === 0 ? undefined : legs[i - 1]
    const outgoing = i > relays.length ? undefined : legs[i]
    const hasCome = i === 0 || (incoming !== undefined && !incoming.isLost && incoming.arrives <= now)
    const hasForwarded = outgoing !== undefined && outgoing.sent <= now
    return {
      node,
      from: hasCome && incoming !== undefined ? incoming.from : null,
      to: hasCome && hasForwarded ? outgoing.to : null,
      reads: i === 0 ? text : hasCome ? (outgoing?.reads ?? incoming?.reads ?? null) : null,
      hasCome,
    }
  })
}

/**
 * Returns the packet's fractional position in the circuit (0 is the client) and its number of encryption layers.
 * Returns undefined once the packet is lost or the response has arrived.
 */
export function packetAt(
  { relays, legs }: Journey,
  now: number,
): { readonly at: number; readonly layers: number } | undefined {
  const index = legs.findLastIndex(({ sent }) => sent <= now)
  const leg = legs[index]
  if (leg === undefined || leg.isLost || (leg.arrives <= now && index === 2 * relays.length + 1)) return undefined
  const progress = leg.arrives === leg.sent ? 1 : Math.min(1, (now - leg.sent) / (leg.arrives - leg.sent))
  const forwardLegs = relays.length + 1
  const isResponse = index >= forwardLegs
  return {
    at: isResponse ? 2 * forwardLegs - index - progress : index + progress,
    layers: isResponse ? index - forwardLegs : relays.length - index,
  }
}
