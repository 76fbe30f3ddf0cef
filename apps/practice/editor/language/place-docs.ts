import type { Rect } from '@codemirror/view'

const minWidth = 240
const maxWidth = 400
const minHeight = 40

/**
 * Returns the CSS that places a completion's docs relative to the list. They always grow away from the line that's being
 * edited, whereas CodeMirror's default slides them over it when space is short.
 *
 * @param isAbove whether the list is above that line
 */
export function placeDocs(list: Rect, isAbove: boolean, space: Rect): string {
  const edge = isAbove ? 'bottom' : 'top'
  const beyond = isAbove ? list.top - space.top : space.bottom - list.bottom
  const sides = [
    { anchor: 'left', width: space.right - list.right },
    { anchor: 'right', width: list.left - space.left },
  ]
  const side = sides.find(({ width }) => width >= minWidth)
  if (side !== undefined)
    return `${edge}: -1px; ${side.anchor}: 100%; ${limit(side.width, beyond + list.bottom - list.top)}`
  if (beyond < minHeight) return 'visibility: hidden; max-height: 0; max-width: 0; overflow: hidden'
  return `${edge}: 100%; left: -1px; ${limit(space.right - list.left, beyond)}`
}

const limit = (width: number, height: number): string =>
  `max-width: ${Math.min(width, maxWidth)}px; max-height: ${height}px`
