import { useEventListener, useResizeObserver } from '@vueuse/core'
import { onUpdated, type Ref } from 'vue'

const minScale = 0.3

/**
 * Lowers an element's `--fit` from 1 until its content stops overflowing. The element's styles decide what that scales.
 * Returns a function that fits it again.
 */
export function useFit(element: Readonly<Ref<HTMLElement | null | undefined>>): () => void {
  function fit(): void {
    const frame = element.value
    if (!frame) return
    for (let scale = 1; scale >= minScale; scale -= 0.05) {
      frame.style.setProperty('--fit', String(scale))
      if (frame.scrollHeight <= frame.clientHeight + 1 && frame.scrollWidth <= frame.clientWidth + 1) return
    }
  }
  // A hidden slide has no size, so we measure when it appears, and again when its fonts have loaded.
  useResizeObserver(element, fit)
  useEventListener(() => globalThis.document?.fonts, 'loadingdone', fit)
  onUpdated(fit)
  return fit
}
