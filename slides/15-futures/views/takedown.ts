/** Data for the takedown view, which shows either node degrees or one day's domains. */

import type { DomainsHistory } from '@peerlab/engine/scenarios'

/** With more nodes or domains than this, they'd be too small to see. */
export const maxItems = 400

/** @param links a flat list of node pairs */
export function degreesOf(links: Int32Array, size: number): Int32Array {
  const degrees = new Int32Array(size)
  for (const node of links) degrees[node]!++
  return degrees
}

export interface Stem {
  readonly node: number
  /** The node's degree, relative to the highest degree. */
  readonly height: number
}

/**
 * Returns each node's line in the stem plot, highest degree first.
 *
 * @param links a flat list of node pairs
 */
export function stemsOf(links: Int32Array, size: number): readonly Stem[] {
  const degrees = degreesOf(links, size)
  const maxDegree = Math.max(1, ...degrees)
  return Array.from(degrees, (count, node) => ({ node, height: count / maxDegree })).sort((a, b) => b.height - a.height)
}

type Day = DomainsHistory['days'][number]

export function dayAt(days: readonly Day[], length: number, time: number): Day {
  return days[Math.min(Math.floor(time / length), days.length - 1)] ?? { writer: [], researchers: [] }
}

/**
 * Splits `nodes` into the groups that can still reach each other, largest first.
 *
 * @param links a flat list of node pairs
 */
export function fragmentsOf(links: Int32Array, nodes: readonly number[]): number[][] {
  const groups = new Map(nodes.map((node) => [node, [node]]))
  for (let i = 0; i < links.length; i += 2) {
    const kept = groups.get(links[i]!)
    const merged = groups.get(links[i + 1]!)
    if (kept === undefined || merged === undefined || kept === merged) continue
    kept.push(...merged)
    for (const node of merged) groups.set(node, kept)
  }
  return [...new Set(groups.values())].sort((a, b) => b.length - a.length)
}
