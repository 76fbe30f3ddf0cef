import { useEventListener } from '@vueuse/core'

/** Handles Ctrl+Enter, and Ctrl+S for students who are used to `lab watch`, before the editor sees them. */
export function useCheckKeys(onPress: (key: string) => void): void {
  function onKey(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || !['Enter', 's'].includes(event.key)) return
    event.preventDefault()
    event.stopPropagation()
    if (!event.repeat) onPress(event.key)
  }
  useEventListener('keydown', onKey, { capture: true })
}
