import { useIntersectionObserver } from '@vueuse/core'
import { ref, type Ref } from 'vue'

/**
 * Tracks whether an element is in the viewport.
 *
 * @param margin a CSS margin by which to expand the viewport
 */
export function useInViewport(
  element: Readonly<Ref<HTMLElement | null | undefined>>,
  margin = '0px',
): Readonly<Ref<boolean>> {
  const isSeen = ref(false)
  // On a busy page, one callback can receive several intersection changes, oldest first.
  useIntersectionObserver(element, (entries) => (isSeen.value = entries.at(-1)!.isIntersecting), { rootMargin: margin })
  return isSeen
}
