import { slides } from '#slidev/slides'
// `@slidev/client` has these too, but they do nothing until the app mounts.
import { drawingState, onDrawingUpdate } from '@slidev/addon-drawing/client/state.ts'
import { watch } from 'vue'
import { strokeEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'

/**
 * Syncs the presenter's drawings to every screen, publishing each stroke as its own entry. Slidev stores a slide's
 * whole drawing as one string, which would keep growing and be resent on every pen movement.
 */
export function shareDrawings(): void {
  watch(
    drawingState,
    () => {
      for (const [slide, svg = ''] of Object.entries(drawingState))
        if (svg !== publishedStrokes(slide).join('')) publishStrokes(slide, svg)
    },
    { deep: true },
  )
  watch(
    () => slides.value.map(({ no }) => [no, publishedStrokes(no).join('')] as const),
    (drawings) => {
      const changed = drawings.filter(([slide, svg]) => svg !== (drawingState[slide] ?? ''))
      if (changed.length > 0) onDrawingUpdate(Object.fromEntries(changed))
    },
    { immediate: true },
  )
}

/** Returns a slide's strokes from the session state. */
function publishedStrokes(slide: number | string): readonly string[] {
  const strokes: string[] = []
  for (;;) {
    const stroke = room.get(strokeEntry(`${slide} ${strokes.length}`))
    if (stroke === undefined) return strokes
    strokes.push(stroke as string)
  }
}

function publishStrokes(slide: string, svg: string): void {
  const previous = publishedStrokes(slide)
  const strokes = strokesIn(svg)
  for (let i = 0; i < Math.max(previous.length, strokes.length); i++)
    if (strokes[i] !== previous[i]) room.say(strokeEntry(`${slide} ${i}`), strokes[i] ?? null)
}

function strokesIn(svg: string): readonly string[] {
  const drawing = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  drawing.innerHTML = svg
  return Array.from(drawing.children, (stroke) => stroke.outerHTML)
}
