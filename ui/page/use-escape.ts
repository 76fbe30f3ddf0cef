import { onBeforeUnmount, onMounted, toValue, type MaybeRefOrGetter, type Ref } from 'vue'
import { isOverlayOpen } from './use-keys.ts'

interface Panel {
  readonly isShown: () => boolean
  readonly close: () => void
}

const panels = new Set<Panel>()

/**
 * Closes a panel on Escape, wherever the focus is, because a click on a slide or in Safari leaves it on the page's body.
 * Each press closes only the newest panel, and skips those on hidden slides.
 *
 * @param isOpen for an element that's still rendered while its panel is closed
 */
export function useEscape(
  element: Readonly<Ref<HTMLElement | null | undefined>>,
  close: () => void,
  isOpen: MaybeRefOrGetter<boolean> = true,
): void {
  const panel: Panel = { isShown: () => Boolean(element.value?.getClientRects().length) && toValue(isOpen), close }
  onMounted(() => {
    panels.add(panel)
    // We capture, because sliders and panels keep their keys from reaching the deck.
    addEventListener('keydown', closeNewest, true)
  })
  onBeforeUnmount(() => {
    panels.delete(panel)
    if (panels.size === 0) removeEventListener('keydown', closeNewest, true)
  })
}

function closeNewest({ key, target }: KeyboardEvent): void {
  const isInEditor = target instanceof HTMLElement && target.isContentEditable
  if (key !== 'Escape' || isInEditor || isOverlayOpen()) return
  const newest = [...panels].findLast(({ isShown }) => isShown())
  newest?.close()
}
