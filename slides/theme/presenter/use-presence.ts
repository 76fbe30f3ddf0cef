import { useEventListener } from '@vueuse/core'
import { onScopeDispose, ref, watchEffect } from 'vue'
import { presenterViewEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'

/** Tells the other windows that a presenter view is open, so that they can act as projectors. */
export function usePresence(): void {
  const openedAtMs = Date.now()
  const isOpen = ref(true)

  // The entry disappears when the connection drops, or when another presenter view closes.
  watchEffect(() => {
    if (isOpen.value && room.get(presenterViewEntry) === undefined) room.say(presenterViewEntry, openedAtMs)
  })

  /** A published site has no server to clear this entry. */
  function leave(): void {
    isOpen.value = false
    room.say(presenterViewEntry, null)
  }
  onScopeDispose(leave)
  useEventListener('pagehide', leave)
  useEventListener('pageshow', () => (isOpen.value = true))
}
