import { watch } from 'vue'
import { slidesVersionName } from '../../../stage/protocol/presentation.ts'
import { leavePage } from '../../../ui/page/leave-page.ts'
import { room } from '../../../ui/room/room-state.ts'

/** Reloads a window that stayed open while the server restarted with other slides, since its slide numbers are stale. */
export function reloadOnNewSlides(): void {
  const loaded = document.querySelector<HTMLMetaElement>(`meta[name="${slidesVersionName}"]`)?.content
  if (loaded === undefined) return
  watch(
    () => room.get(slidesVersionName),
    (current) => {
      if (current !== undefined && current !== loaded) leavePage()
    },
  )
}
