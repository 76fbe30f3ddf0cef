/** Layout helpers for the grid of viewer screens. */

/** A frame is a square grid with this many tiles per side. */
export const tilesPerRow = 4

const aspectRatio = 4 / 3

export interface Wall {
  readonly columns: number
  /** The size of one cell, including the gap around the screen. */
  readonly width: number
  readonly height: number
}

/** Finds the grid with the largest screens that fits the available space. */
export function wallOf(screens: number, width: number, height: number): Wall {
  let best: Wall = { columns: 1, width: 0, height: 0 }
  for (let columns = 1; columns <= screens; columns++) {
    const rows = Math.ceil(screens / columns)
    const cell = Math.min(width / columns, (height / rows) * aspectRatio)
    if (cell > best.width) best = { columns, width: cell, height: cell / aspectRatio }
  }
  return best
}

/** Returns an SVG path that covers the missing tiles of a 4 × 3 frame. */
export function missingTilesPath(missing: readonly number[]): string {
  const width = 4 / tilesPerRow
  const height = 3 / tilesPerRow
  return missing
    .map(
      (part) =>
        `M${(part % tilesPerRow) * width} ${Math.floor(part / tilesPerRow) * height}h${width}v${height}h${-width}z`,
    )
    .join('')
}
