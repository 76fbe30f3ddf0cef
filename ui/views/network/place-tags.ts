import { footer, type Places } from './places.ts'

/** A rectangle in CSS pixels. */
export interface Box {
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

export interface Tag extends Box {
  readonly node: number
  readonly text: string
}

// The size of a tag with 18 px text. Its width is an estimate, so that we don't have to measure the DOM.
const tagHeight = 22
const paddingWidth = 12
const capitalWidth = 13
const letterWidth = 10

/** Where a tag can go relative to its node, in order of preference. */
const sides = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
  [1, 1],
  [-1, 1],
  [1, -1],
  [-1, -1],
] as const

/** Hiding a pixel of text, or losing it at the edge, costs as much as hiding this many pixels of nodes. */
const textWeight = 10

/**
 * Puts each name tag on the side of its node where it hides the least of the picture's labels, the nodes, and the other
 * tags.
 */
export function placeTags(
  names: ReadonlyMap<number, string>,
  places: Places,
  labels: readonly Box[] = [],
): readonly Tag[] {
  if (names.size === 0) return []
  const { x, y, radius, radiusOf = () => radius } = places
  const view = { left: 0, top: 0, width: places.width, height: places.height - footer - 8 }
  const obstacles = Array.from(x, (_, node) => boxAround(x[node]!, y[node]!, 2 * radiusOf(node), 2 * radiusOf(node)))
  return Array.from(names, ([node, text]) => {
    const width = widthOf(text)
    const dx = radiusOf(node) + 2 + width / 2
    const dy = radiusOf(node) + 2 + tagHeight / 2
    const candidates = sides.map(([right, down]) => {
      const box = boxAround(x[node]! + right * dx, y[node]! + down * dy, width, tagHeight)
      const clipped = width * tagHeight - overlap(box, view)
      return { box, cost: Math.round(textWeight * (clipped + hidden(box, labels)) + hidden(box, obstacles)) }
    })
    const { box } = candidates.reduce((best, each) => (each.cost < best.cost ? each : best))
    obstacles.push(box)
    return { ...box, node, text }
  })
}

function widthOf(text: string): number {
  const widths = Array.from(text, (char) => (/[a-z ,\d]/.test(char) ? letterWidth : capitalWidth))
  return widths.reduce((sum, width) => sum + width, paddingWidth)
}

const boxAround = (x: number, y: number, width: number, height: number): Box => ({
  left: x - width / 2,
  top: y - height / 2,
  width,
  height,
})

const hidden = (tag: Box, boxes: readonly Box[]): number => boxes.reduce((sum, box) => sum + overlap(tag, box), 0)

/** Returns the area that two boxes share. */
function overlap(a: Box, b: Box): number {
  const width = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left)
  const height = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top)
  return Math.max(0, width) * Math.max(0, height)
}
