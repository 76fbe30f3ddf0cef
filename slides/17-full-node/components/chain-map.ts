/** The data and geometry of the module's main picture. */
import type { Point } from '@peerlab/ui/figures'

export type MapState = 'synced' | 'forked' | 'behind' | 'service' | 'down' | 'attacker'

export interface MapNode {
  readonly id: number
  readonly name: string
  readonly state: MapState
  /** The height of the node's head. */
  readonly height?: number | undefined
}

export type PlacedNode = MapNode & Point
export type MapLink = readonly [number, number]

export interface Size {
  readonly width: number
  readonly height: number
}

/** Estimates a node's size in pixels. A name that turns out to be wider ends in an ellipsis. */
export function sizeOf({ name, state, height }: MapNode, fontPx: number): Size {
  if (state === 'attacker') return { width: fontPx, height: fontPx }
  // Characters from U+2E80 on, such as CJK, are about twice as wide, and so are M and W.
  const columns = Math.min(11, name.replace(/[mwMW\u2e80-\u{10ffff}]/gu, '..').length)
  const digits = height === undefined ? 0 : String(height).length
  return { width: fontPx * (1.7 + 0.5 * columns + 0.65 * digits), height: fontPx * 1.4 }
}

const gapPx = 6
const maxPasses = 200

/** Spreads nodes evenly over a box, in their current order along each axis, and then pushes overlapping ones apart. */
export function spread(nodes: readonly PlacedNode[], box: Size, fontPx: number): PlacedNode[] {
  const rank = (node: PlacedNode, axis: keyof Point): number =>
    (nodes.toSorted((a, b) => a[axis] - b[axis]).indexOf(node) + 0.5) / nodes.length
  const labels = nodes.map((node) => ({
    ...sizeOf(node, fontPx),
    x: box.width * rank(node, 'x'),
    y: box.height * rank(node, 'y'),
  }))
  for (let pass = 0; pass < maxPasses; pass++) {
    for (const [i, label] of labels.entries()) {
      for (let j = i + 1; j < labels.length; j++) pushApart(label, labels[j]!)
      label.x = Math.max(label.width / 2, Math.min(box.width - label.width / 2, label.x))
      label.y = Math.max(label.height / 2, Math.min(box.height - label.height / 2, label.y))
    }
  }
  return nodes.map((node, i) => ({ ...node, x: labels[i]!.x, y: labels[i]!.y }))
}

type Label = Size & { x: number; y: number }

function pushApart(a: Label, b: Label): void {
  const overlapX = (a.width + b.width) / 2 + gapPx - Math.abs(a.x - b.x)
  const overlapY = (a.height + b.height) / 2 + gapPx - Math.abs(a.y - b.y)
  if (overlapX <= 0 || overlapY <= 0) return
  const axis = overlapX < overlapY ? 'x' : 'y'
  const shift = (Math.min(overlapX, overlapY) / 2) * (a[axis] < b[axis] ? -1 : 1)
  a[axis] += shift
  b[axis] -= shift
}

/** The largest font, up to `maxPx`, at which the nodes cover so little of a box that they can all be kept apart. */
export function fittingFont(nodes: readonly MapNode[], box: Size, maxPx: number): number {
  const area = nodes.map((node) => sizeOf(node, 1)).reduce((sum, { width, height }) => sum + width * height, 0)
  return Math.min(maxPx, Math.floor(Math.sqrt((0.36 * box.width * box.height) / area)))
}
