import type { Seat } from '../../stage/protocol/messages.ts'

// Above these limits, the tags would obscure the network.
const maxMarkers = 80
const maxMarkersPerNode = 4

/** Omits the letters that look like digits or like a node's shape. */
const letters = 'ABCDEFGHJKLMNPRSTUVWYZ'

/**
 * Returns the letters that help a participant find their node on the projector: A to Z, then AA, AB, and so on. We use
 * letters because shapes and colors show a node's state, and numbers identify nodes.
 *
 * @param phone the one-based participant number
 */
export function markerOf(phone: number): string {
  return phone < 1 ? '' : markerOf(Math.floor((phone - 1) / letters.length)) + letters[(phone - 1) % letters.length]!
}

/** Whether a network of `size` nodes has room for every connected participant's marker. */
export function fitsMarkers(seats: readonly Seat[], size: number): boolean {
  return seats.filter(({ isHere }) => isHere).length <= Math.min(maxMarkers, maxMarkersPerNode * size)
}
