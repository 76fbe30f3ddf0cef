import { useEventListener } from '@vueuse/core'
import { nextTick, onMounted, type Ref } from 'vue'

/**
 * After Back, focuses the link that the reader left a list by. The browser can't restore the position itself, because
 * the list is filtered after the page has loaded.
 *
 * @param isComplete resolves when the list has all of its links
 */
export function useReturnToLink(list: Readonly<Ref<HTMLElement | undefined>>, isComplete?: Promise<unknown>): void {
  function save({ target }: Event): void {
    const leftBy = (target as Element).closest('a')?.href
    if (leftBy !== undefined) history.replaceState({ ...history.state, leftBy }, '')
  }
  // We capture, so that we save before a router's link adds its history entry.
  useEventListener(list, 'click', save, { capture: true })
  onMounted(async () => {
    const leftBy: unknown = history.state?.leftBy
    await isComplete
    await nextTick()
    const links = [...(list.value?.querySelectorAll('a') ?? [])]
    links.find(({ href }) => href === leftBy)?.focus()
  })
}
