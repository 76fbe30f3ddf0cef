import { useEventListener } from '@vueuse/core'
import { type Ref } from 'vue'
import { shortcutFor, type Shortcuts } from './keys.ts'
import { useHost } from './host.ts'

/** Matches Slidev's visible overlays, such as the slide grid and dialogs. */
export const overlaySelector = '.z-modal:not([style*="display: none"])'

export function isOverlayOpen(): boolean {
  return document.querySelector(`${overlaySelector}, dialog[open]`) !== null
}

/**
 * Listens for keyboard shortcuts, ignoring auto-repeat.
 *
 * @param isShown for a component on a slide, whether that slide is active. Its shortcuts are also disabled while an
 * overlay is open, because Slidev's slide grid uses digits to select a slide.
 */
export function useKeys(shortcuts: Shortcuts, isShown?: Readonly<Ref<boolean>>): void {
  if (!useHost().hasShortcuts) return
  const isEnabled = (): boolean => isShown === undefined || (isShown.value && !isOverlayOpen())
  useEventListener('keydown', (event) => {
    if (!event.repeat && isEnabled()) shortcutFor(event, shortcuts)?.()
  })
}
