/** The 40 nodes that every figure in the chapter searches. */
import { deriveStream, topologyFromEdges } from '@peerlab/engine'
import type { Point } from '@peerlab/ui/figures'

const columns = 8
export const nodes = Array.from({ length: 5 * columns }, (_, node) => node)
export const you = 17

const rowOf = (node: number): number => Math.floor(node / columns)
/** Odd rows are shifted by half a column, so that the links form triangles. */
const columnOf = (node: number): number => (node % columns) + (rowOf(node) % 2) / 2

const random = deriveStream(1, 'overlay')
export const links = nodes.flatMap((from) =>
  nodes
    .filter((to) => to > from && rowOf(to) - rowOf(from) <= 1 && Math.abs(columnOf(to) - columnOf(from)) <= 1)
    .filter((to) => rowOf(to) !== rowOf(from) || random.chance(0.5))
    .map((to): [number, number] => [from, to]),
)
export const topology = topologyFromEdges(nodes.length, links)

export function positionOf(node: number, isNarrow: boolean): Point {
  if (isNarrow) return { x: 37 + 69 * rowOf(node), y: 24 + 42 * columnOf(node) }
  return { x: 30 + 56 * columnOf(node), y: 38 + 72 * rowOf(node) }
}
