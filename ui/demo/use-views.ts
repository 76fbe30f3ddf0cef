import type { RunSpec } from '@peerlab/engine'
import { computed, inject, type Ref } from 'vue'
import { network, type View } from '../views/view.ts'
import { viewsKey } from '../views/views-key.ts'

/**
 * Lists the views that a run can be shown in. The list is undefined until they have loaded.
 *
 * @param requested the ID of the view that the slide asks for, which may be unlisted
 */
export function useViews(
  spec: () => RunSpec,
  requested: () => string | undefined,
): Readonly<Ref<readonly View[] | undefined>> {
  const viewsOf = inject(viewsKey, () => [])
  return computed(() =>
    viewsOf(spec().scenario)
      ?.filter(({ id, isUnlisted }) => !isUnlisted || id === requested())
      .filter(({ isBuiltInOnly }) => !isBuiltInOnly || spec().lab === undefined),
  )
}

/** Falls back to the first view. */
export function chooseView(views: readonly View[] | undefined, id: string | undefined): View {
  return views?.find((view) => view.id === id) ?? views?.[0] ?? network
}
