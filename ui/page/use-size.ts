import { useResizeObserver } from '@vueuse/core'
import { ref, watch, type Ref } from 'vue'

/** Tracks an element's size in slide pixels, which are unaffected by the slide's scale. */
export function useSize(
  element: Ref<HTMLElement | undefined>,
): Ref<{ readonly width: number; readonly height: number }> {
  const size = ref({ width: 0, height: 0 })
  const measure = (): void => {
    const { offsetWidth: width = 0, offsetHeight: height = 0 } = element.value ?? {}
    // An element on a hidden slide measures zero, so keep the last known size.
    if (width > 0 && (width !== size.value.width || height !== size.value.height)) size.value = { width, height }
  }
  useResizeObserver(element, measure)
  watch(element, measure, { flush: 'post' })
  return size
}
