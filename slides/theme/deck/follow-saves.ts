/// <reference types="vite/types/importMeta.d.ts" />
import { computed, shallowRef, type Ref } from 'vue'

/**
 * Applies an author's saves to a slide's notes, even those that arrive before the notes have loaded. Vite drops a
 * module's listeners when a save makes it load that module again, so this one must not import anything from the deck.
 */
export function followSaves(slide: number, loaded: Readonly<Ref<object | null>>): Readonly<Ref<object | null>> {
  const changes = shallowRef({})
  function apply({ no }: { readonly no: number }, change: object): void {
    if (no === slide) changes.value = { ...changes.value, ...change }
  }
  import.meta.hot?.on('slidev:update-note', (update: { no: number }) => apply(update, update))
  import.meta.hot?.on('slidev:update-slide', (update: { no: number; data: object }) =>
    apply(update, { note: undefined, noteHTML: undefined, ...update.data }),
  )
  return computed(() => loaded.value && { ...loaded.value, ...changes.value })
}
