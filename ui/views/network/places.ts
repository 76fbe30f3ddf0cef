import type { RecordingData } from '../../../recording/recording.ts'

/** Networks with more nodes than this are drawn as a grid of squares, each representing many nodes. */
export const maxDots = 12_000

/** We compare every pair of nodes to find overlaps, which is too slow for a larger network. */
const maxSpacedNodes = 100

/** The padding around the network, in CSS pixels. */
export const margin = 28

/** Space reserved for the view switcher. */
const header = 18

/** Space reserved for the status line. */
export const footer = 22

/** The positions of a recording's nodes in a view of the given size, in CSS pixels. */
export interface Places {
  readonly width: number
  readonly height: number
  readonly x: Float32Array
  readonly y: Float32Array
  /** The node radius, which grows with the available space. */
  readonly radius: number
  /** Set this if some nodes are drawn larger, so that their tags keep clear of them. */
  readonly radiusOf?: (node: number) => number
}

export function placesIn({ size, positions }: RecordingData, width: number, height: number): Places {
  const x = new Float32Array(size)
  const y = new Float32Array(size)
  for (let node = 0; node < size; node++) {
    x[node] = margin + positions[2 * node]! * (width - 2 * margin)
    y[node] = margin + header + positions[2 * node + 1]! * (height - 2 * margin - header - footer)
  }
  const radius = Math.min(11, Math.max(1.2, 0.28 * Math.sqrt((width * height) / size)))
  return { width, height, x, y, radius: size > maxSpacedNodes ? radius : spacedRadius(x, y, radius) }
}

/** Shrinks the nodes by up to a third if any two would overlap, as they do at the narrow ends of a stretched ring. */
function spacedRadius(x: Float32Array, y: Float32Array, radius: number): number {
  let nearest = Infinity
  for (let a = 0; a < x.length; a++)
    for (let b = 0; b < a; b++) nearest = Math.min(nearest, Math.hypot(x[a]! - x[b]!, y[a]! - y[b]!))
  return Math.min(radius, Math.max((2 / 3) * radius, nearest / 2))
}

/** Returns the nearest node within touch distance of a point, or undefined if there isn't one. */
export function nodeAt({ x, y, radius }: Places, atX: number, atY: number): number | undefined {
  let best: number | undefined
  let nearest = (radius + 8) ** 2
  for (let node = 0; node < x.length; node++) {
    const distance = (atX - x[node]!) ** 2 + (atY - y[node]!) ** 2
    if (distance < nearest) {
      best = node
      nearest = distance
    }
  }
  return best
}

/** Returns the grid dimensions and the number of nodes per square for an aggregated view. */
export function cellsFor(
  size: number,
  width: number,
  height: number,
): { columns: number; rows: number; perCell: number } {
  const perCell = Math.ceil(size / 1500)
  const cells = Math.ceil(size / perCell)
  const columns = Math.ceil(Math.sqrt((cells * width) / height))
  return { columns, rows: Math.ceil(cells / columns), perCell }
}
