import type { InjectionKey, Ref } from 'vue'

/** The text of the tag beside each participant's node. It's undefined while the audience only watches. */
export type NodeTags = ReadonlyMap<number, string> | undefined

export const nodeTagsKey: InjectionKey<Readonly<Ref<NodeTags>> | undefined> = Symbol('node tags')
