import { computed, type Ref } from 'vue'
import { addressEntry, presenterViewEntry } from '../../stage/protocol/messages.ts'
import { useSlide } from '../page/host.ts'
import { room } from '../room/room-state.ts'

/** Whether this copy of a slide shows the presenter's buttons. */
export function usePresenterControls(): Readonly<Ref<boolean>> {
  const { renderContext } = useSlide()
  return computed(() => renderContext.value !== 'print' && hasPresenterControls(renderContext.value === 'presenter'))
}

/**
 * The presenter's buttons stay off the projector, which is any other window once the session is shared or a presenter
 * view is open. Someone with a single window needs them.
 */
export function hasPresenterControls(isPresenterView: boolean): boolean {
  const isProjector = room.get(addressEntry) !== undefined || room.get(presenterViewEntry) !== undefined
  return room.leads.value && (isPresenterView || !isProjector)
}
