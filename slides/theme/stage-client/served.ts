/// <reference types="vite/types/importMeta.d.ts" />
import { stageTag } from '../../../stage/messages.ts'

const tag = globalThis.document?.querySelector<HTMLMetaElement>(`meta[name="${stageTag}"]`)

/** A server of ours holds where the room is, and has the student's files. A site on the web has nobody who does. */
export const isServed = import.meta.hot !== undefined || (tag ?? undefined) !== undefined

/** The id of the module or workshop plan that is being presented, or empty for the whole course. */
export const shows = tag?.content ?? ''
