import { shelfOf } from '@peerlab/ui/figures'
import type { RecordingData } from '../../../recording/recording.ts'
import { linkOpacity } from '../../../ui/views/network/link-opacity.ts'
import { footer, margin, maxDots, placesIn, type Places } from '../../../ui/views/network/places.ts'

/** Returns true if a network has too many links to draw, so that its layout would tell the viewer nothing. */
export function isTangled(data: RecordingData, width: number, height: number): boolean {
  return data.size <= maxDots && width > 0 && linkOpacity(data.links, placesIn(data, width, height)) === 0
}

/**
 * Places the peers of a tangled network on a grid, with the earliest to receive the rumor nearest to the center. The
 * informed peers then form a growing disc. Other networks keep their layout.
 */
export function placeByArrival(data: RecordingData, width: number, height: number): Places {
  if (!isTangled(data, width, height)) return placesIn(data, width, height)
  const { size, changes } = data
  const { columns, cell } = shelfOf(size, width - margin, height - margin - 2 * footer)
  const rows = Math.ceil(size / columns)
  const cells = Array.from({ length: columns * rows }, (_, i) => ({
    dx: (i % columns) - (columns - 1) / 2,
    dy: Math.floor(i / columns) - (rows - 1) / 2,
  })).sort((a, b) => Math.hypot(a.dx, a.dy) - Math.hypot(b.dx, b.dy))
  const x = new Float32Array(size)
  const y = new Float32Array(size)
  // Changes are in time order, and a set keeps each node's first position. Peers that never change come last.
  for (const [rank, node] of [...new Set([...changes.node, ...x.keys()])].entries()) {
    x[node] = width / 2 + cells[rank]!.dx * cell
    y[node] = height / 2 + cells[rank]!.dy * cell
  }
  return { width, height, x, y, radius: Math.max(1.2, 0.36 * cell) }
}
