/** Reconstructs a swarm's state at a given time from the history of a `choking` or `missing-piece` run. */

import type { ChokingHistory, MissingPieceHistory } from '@peerlab/engine/scenarios'

/** Returns the leechers in the order in which they finish. The time is Infinity for one that never does. */
export function finishersOf({
  size,
  seeds,
  pieces,
  held,
  freeRiders,
}: ChokingHistory): { readonly timeMs: number; readonly isFreeRider: boolean }[] {
  const riders = new Set(freeRiders)
  const nodes = Array.from({ length: size }, (_, node) => ({ timeMs: Infinity, isFreeRider: riders.has(node) }))
  for (let i = 0; i < held.length; i += 3) if (held[i + 2] === pieces) nodes[held[i + 1]!]!.timeMs = held[i]!
  // The tracker and the seeds come first.
  return nodes.slice(1 + seeds).sort((a, b) => a.timeMs - b.timeMs || 0)
}

export interface PeerInSwarm {
  readonly node: number
  readonly has: readonly boolean[]
}

/** Returns the leechers present at `time` in arrival order, and the swarm's peak size over the whole run. */
export function swarmAt(
  { pieces, missing, waiting, events }: MissingPieceHistory,
  time: number,
): { readonly peers: readonly PeerInSwarm[]; readonly most: number } {
  const peers = new Map<number, boolean[]>()
  let present = 0
  let most = 0
  for (let i = 0; i < events.length; i += 3) {
    const at = events[i]!
    const node = events[i + 1]!
    const code = events[i + 2]!
    if (code < 0) present += code === -1 ? 1 : -1
    most = Math.max(most, present)
    if (at > time) continue
    if (code === -2) peers.delete(node)
    else if (code >= 0) peers.get(node)![code] = true
    else
      peers.set(
        node,
        Array.from({ length: pieces }, (_, piece) => at === 0 && node <= waiting && piece !== missing),
      )
  }
  return { peers: Array.from(peers, ([node, has]) => ({ node, has })), most }
}
