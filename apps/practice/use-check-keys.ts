import { useEventListener } from '@vueuse/core'

/** Handles Ctrl+Enter, and Ctrl+S for students who are used to `lab watch`, before the editor sees them. */
export function useCheckKeys(onPress: (key: 'Enter' | 's') => void): void {
  function onKey(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || (event.key !== 'Enter' && event.key !== 's')) return
    event.preventDefault()
    event.stopPropagation()
    if (!event.repeat) onPress(event.key)
  }
  useEventListener('keydown', onKey, { capture: true })
}
