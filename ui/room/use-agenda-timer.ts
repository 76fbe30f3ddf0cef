import { computed, onScopeDispose, ref, watch } from 'vue'
import { agendaEntry } from '../../stage/protocol/messages.ts'
import { room } from './room-state.ts'

/** Follows the countdown of a slide's lab or break. Both values are undefined until the presenter starts it. */
export function useAgendaTimer(slide: () => number) {
  /** A Unix timestamp, taken from the presenter's clock. */
  const endTimeMs = computed(() => room.get(agendaEntry(slide())))
  const now = ref(Date.now())
  const timer = setInterval(() => (now.value = Date.now()), 1000)
  onScopeDispose(() => clearInterval(timer))
  // `now` can be up to a second old, which would make a 10-minute timer start at 10:01.
  watch(endTimeMs, () => (now.value = Date.now()))
  const secondsLeft = computed(() =>
    endTimeMs.value === undefined ? undefined : Math.max(0, Math.ceil((endTimeMs.value - now.value) / 1000)),
  )

  function start(minutes: number): void {
    room.save(agendaEntry(slide()), Date.now() + minutes * 60_000)
  }

  /** If the time has run out, the extra minutes count from now. */
  function adjust(minutes: number): void {
    room.save(agendaEntry(slide()), Math.max(endTimeMs.value ?? 0, Date.now()) + minutes * 60_000)
  }

  return { endTimeMs, secondsLeft, start, adjust }
}
