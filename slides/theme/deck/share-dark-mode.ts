/** Lets the presenter view switch the projector's color scheme, even from another device. */
import { useDarkMode } from '@slidev/client'
import { watch } from 'vue'
import { darkModeEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'

/** Whether the projector is dark. A remote has its own color scheme until the presenter switches both. */
export const isProjectorDark = (): boolean => room.get(darkModeEntry) ?? useDarkMode().isDark.value

export function toggleDarkMode(): void {
  const isDark = !isProjectorDark()
  useDarkMode().isDark.value = isDark
  room.say(darkModeEntry, isDark)
}

/** Publishes a projector's color scheme, and follows the presenter's changes. The audience never receives them. */
export function shareDarkMode(isProjector: () => boolean): void {
  const { isDark } = useDarkMode()
  watch(
    () => room.get(darkModeEntry),
    (shared) => {
      if (shared !== undefined && isProjector()) isDark.value = shared
    },
  )
  // The entry is deleted when the window that set it closes.
  watch(
    [isDark, isProjector, room.leads, () => room.get(darkModeEntry) === undefined],
    ([dark, projects, , isMissing], [wasDark = dark]) => {
      if (projects && (isMissing || dark !== wasDark)) room.say(darkModeEntry, dark)
    },
    { immediate: true },
  )
}
