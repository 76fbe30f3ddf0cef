/** Stacks dots like oranges, in rows that alternate between full and one short. All lengths are in pixels. */

export interface PileSpace {
  readonly width: number
  readonly height: number
  readonly maxDiameter: number
  readonly minDiameter: number
}

export interface PileShape {
  readonly diameter: number
  readonly columns: number
}

/** The distance between the centers of neighboring dots, in diameters. */
const spacing = 1.14
const rowSpacing = 1.02

/** Returns the largest dots with which `count` of them fit, or undefined if even the smallest don't. */
export function fitPile(count: number, { width, height, maxDiameter, minDiameter }: PileSpace): PileShape | undefined {
  for (let diameter = maxDiameter; diameter >= minDiameter; diameter--) {
    const shape = { diameter, columns: Math.floor(width / (diameter * spacing)) }
    if (shape.columns < 2) continue
    const top = placeDots(count, shape).at(-1)?.y ?? 0
    if (top + diameter / 2 <= height) return shape
  }
  return undefined
}

/** Returns the dots' centers from the bottom up. `x` is measured from the pile's middle, and `y` up from its base. */
export function placeDots(count: number, { diameter, columns }: PileShape): { x: number; y: number }[] {
  const dots: { x: number; y: number }[] = []
  for (let row = 0; dots.length < count; row++) {
    const length = Math.min(count, columns - (row % 2))
    const offsets = Array.from({ length }, (_, i) => i - (length - 1) / 2).sort((a, b) => Math.abs(a) - Math.abs(b))
    for (const offset of offsets) dots.push({ x: offset * diameter * spacing, y: (0.5 + row * rowSpacing) * diameter })
  }
  return dots.slice(0, count)
}

/** Returns the furthest stop that someone has just moved to. People who join or leave don't count as moving. */
export function findArrival(before: readonly number[], after: readonly number[]): number | undefined {
  const countFrom = (dots: readonly number[], stop: number): number => dots.slice(stop).reduce((a, b) => a + b, 0)
  if (countFrom(before, 0) !== countFrom(after, 0)) return undefined
  const stop = after.findLastIndex((_, i) => countFrom(after, i) > countFrom(before, i))
  return stop > 0 ? stop : undefined
}
