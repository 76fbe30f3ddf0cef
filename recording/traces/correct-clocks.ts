import type { PubsubEvent } from './pubsub-trace.ts'

/**
 * Corrects clocks, if a message arrived before it was sent by them; if none did, they stay as they are.
 *
 * A message from a to b tells by how much b's clock can be ahead of a's at most: by what it seemed to take. Messages in the
 * other direction tell by how much at least. The corrected clock stands in the middle, as in NTP.
 *
 * @param events in the order of time
 * @param peers how many there are
 */
export function correctClocks(
  events: readonly PubsubEvent[],
  peers: number,
): { readonly events: readonly PubsubEvent[]; readonly remark: string | undefined } {
  const bounds = leastTimes(events, peers)
  if (bounds.every(({ time }) => time >= 0)) return { events, remark: undefined }
  const errors = clockErrors(bounds, peers)
  const corrected = events.map((event) => ({ ...event, time: event.time - errors[event.node]! }))
  const first = corrected.reduce((least, { time }) => Math.min(least, time), Infinity)
  for (const event of corrected) event.time -= first
  corrected.sort((a, b) => a.time - b.time)
  const range = Math.max(...errors) - Math.min(...errors)
  return {
    events: corrected,
    remark: `The clocks disagreed by up to ${range.toFixed(1)} ms and were corrected: some messages arrived before they were sent`,
  }
}

/** The least time that a message seemed to take from one peer to another. */
interface Bound {
  readonly from: number
  readonly to: number
  /** In ms, by the clocks of both. */
  time: number
}

/** A peer sends on what it has: it had the message when it noted that, or before. */
function leastTimes(events: readonly PubsubEvent[], peers: number): readonly Bound[] {
  const had = new Map<number, number>()
  for (const { kind, node, message, time } of events) {
    if (kind !== 'publish' && kind !== 'deliver') continue
    const key = message * peers + node
    if (!had.has(key)) had.set(key, time)
  }
  const bounds = new Map<number, Bound>()
  for (const { kind, node, peer, message, time } of events) {
    if ((kind !== 'deliver' && kind !== 'duplicate') || peer < 0 || peer === node) continue
    const sent = had.get(message * peers + peer)
    if (sent === undefined) continue
    const key = peer * peers + node
    const bound = bounds.get(key)
    if (bound === undefined) bounds.set(key, { from: peer, to: node, time: time - sent })
    else bound.time = Math.min(bound.time, time - sent)
  }
  return [...bounds.values()]
}

/** By how much each clock is ahead, in ms. */
function clockErrors(bounds: readonly Bound[], peers: number): Float64Array {
  const most = new Map(bounds.map(({ from, to, time }) => [from * peers + to, time]))
  const neighbors = Array.from({ length: peers }, (): number[] => [])
  for (const { from, to } of bounds) {
    neighbors[from]!.push(to)
    neighbors[to]!.push(from)
  }
  const errors = new Float64Array(peers).fill(NaN)
  for (let root = 0; root < peers; root++) {
    if (!Number.isNaN(errors[root])) continue
    errors[root] = 0
    const reached = [root]
    for (const one of reached) {
      for (const other of neighbors[one]!) {
        if (!Number.isNaN(errors[other])) continue
        const high = most.get(one * peers + other) ?? Infinity
        const low = -(most.get(other * peers + one) ?? Infinity)
        const areBoth = high < Infinity && low > -Infinity
        errors[other] = errors[one]! + (areBoth ? (high + low) / 2 : Math.min(Math.max(0, low), high))
        reached.push(other)
      }
    }
  }
  return withinBounds(errors, bounds)
}

/**
 * What is right between the neighbors of a tree may be wrong between others: lowers errors until no message arrives before
 * it was sent (Bellman and Ford). Clocks that ran at different speeds can have no such errors, and keep the first ones.
 */
function withinBounds(errors: Float64Array, bounds: readonly Bound[]): Float64Array {
  const lowered = errors.slice()
  for (let round = 0; round < errors.length; round++) {
    let isWithin = true
    for (const { from, to, time } of bounds) {
      if (lowered[to]! <= lowered[from]! + time + 1e-6) continue
      lowered[to] = lowered[from]! + time
      isWithin = false
    }
    if (isWithin) return lowered
  }
  return errors
}
