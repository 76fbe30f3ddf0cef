/**
 * Declares the parts of Slidev that our presenter view is built from. They aren't a public API, so check them when you
 * upgrade Slidev. See slidev-client.d.ts for why we can't use the package's own types.
 */
import type { DefineComponent, Ref } from 'vue'
import type { SlideRoute } from './slidev-client.d.ts'

/** Stands for each of the components in `internals/`. */
declare const component: DefineComponent<Record<string, unknown>>
export default component

export function createFixedClicks(route: SlideRoute | undefined): object
export function useSlideInfo(no: number): {
  readonly info: Ref<{ readonly note?: string; readonly noteHTML?: string } | null>
}
export function useWakeLock(): void
export function registerShortcuts(): void
export function toggleOverview(): void
/** A multiple of the default size. */
export const presenterNotesFontSize: Ref<number>
export function increasePresenterFontSize(): void
export function decreasePresenterFontSize(): void
export const showInfoDialog: Ref<boolean>
/** The pen drawings as SVG, keyed by slide number. */
export const drawingState: { [slide: number]: string | undefined }
export function onDrawingUpdate(state: { readonly [slide: number]: string | undefined }): void
