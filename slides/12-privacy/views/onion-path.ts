/** Computes a request's position in its circuit. */
import type { OnionHistory } from '@peerlab/engine/scenarios'

type Journey = OnionHistory['journeys'][number]

/** Returns a client's most recent request. */
export function journeyAt({ journeys }: OnionHistory, client: number, now: number): Journey | undefined {
  return journeys.findLast((journey) => journey.client === client && journey.asked <= now)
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
