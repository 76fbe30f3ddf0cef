/** Uses marching squares to find the region where a 2D function is positive, and the contour where it's zero. */

/** A square part of the plane and its position on screen, in pixels. */
export interface Plane {
  readonly left: number
  readonly top: number
  readonly side: number
  /** Both axes run from `-reach` to `reach`, and y increases upward. */
  readonly reach: number
  /** The number of grid cells per side. */
  readonly squares: number
}

interface Corner {
  readonly x: number
  readonly y: number
  readonly value: number
}

export function toPixels({ left, top, side, reach }: Plane, x: number, y: number): readonly [x: number, y: number] {
  return [left + (side * (x + reach)) / (2 * reach), top + (side * (reach - y)) / (2 * reach)]
}

/** Returns SVG paths for the region where `valueAt` is positive and for its boundary. */
export function regionOf(
  plane: Plane,
  valueAt: (x: number, y: number) => number,
): { readonly region: string; readonly border: string } {
  const { squares, reach } = plane
  const at = (i: number): number => reach * ((2 * i) / squares - 1)
  const rows = Array.from({ length: squares + 1 }, (_, row) =>
    Array.from({ length: squares + 1 }, (_, column): Corner => {
      const [x, y] = toPixels(plane, at(column), -at(row))
      return { x, y, value: valueAt(at(column), -at(row)) }
    }),
  )
  let region = ''
  let border = ''
  for (let row = 0; row < squares; row++) {
    for (let column = 0; column < squares; column++) {
      const above = rows[row]!
      const below = rows[row + 1]!
      const corners = [above[column]!, above[column + 1]!, below[column + 1]!, below[column]!]
      const inside: string[] = []
      const crossings: string[] = []
      for (const [i, corner] of corners.entries()) {
        const next = corners[(i + 1) % 4]!
        if (corner.value > 0) inside.push(point(corner))
        if (corner.value > 0 === next.value > 0) continue
        const crossing = point(zeroCrossing(corner, next))
        inside.push(crossing)
        crossings.push(crossing)
      }
      if (inside.length > 0) region += `M${inside.join('L')}z`
      for (let i = 0; i + 1 < crossings.length; i += 2) border += `M${crossings[i]}L${crossings[i + 1]}`
    }
  }
  return { region, border }
}

function zeroCrossing(a: Corner, b: Corner): { readonly x: number; readonly y: number } {
  const fraction = a.value / (a.value - b.value)
  return { x: a.x + fraction * (b.x - a.x), y: a.y + fraction * (b.y - a.y) }
}

function point({ x, y }: { readonly x: number; readonly y: number }): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`
}
