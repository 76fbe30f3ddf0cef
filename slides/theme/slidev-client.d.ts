/**
 * Declares the parts of Slidev's client that this theme uses. The package ships source files that fail under our
 * compiler settings, so `paths` in tsconfig.json substitutes this file during type checking.
 */
import type { ComputedRef, Ref } from 'vue'

export function useIsSlideActive(): ComputedRef<boolean>
export function useDarkMode(): { readonly isDark: Ref<boolean> }
export function useNav(): {
  readonly slides: Ref<readonly SlideRoute[]>
  readonly currentSlideNo: ComputedRef<number>
  readonly currentPage: ComputedRef<number>
  /** The number of clicks that the current slide has consumed. */
  readonly clicks: ComputedRef<number>
  readonly clicksTotal: ComputedRef<number>
  readonly clicksContext: ComputedRef<{ readonly isMounted: boolean }>
  readonly hasNext: ComputedRef<boolean>
  readonly isPresenter: ComputedRef<boolean>
  /** Whether to offer a switch to the presenter view. */
  readonly isPresenterAvailable: ComputedRef<boolean>
  /** True while Slidev is rendering the slides for export. */
  readonly isPrintMode: ComputedRef<boolean>
  readonly next: () => Promise<void>
  readonly prev: () => Promise<void>
  readonly enterPresenter: () => void
}
export function useDrawings(): { readonly drawingEnabled: Ref<boolean> }
/** Disables Slidev's shortcuts until the returned function is called. */
export function lockShortcuts(): () => void
export function useSlideContext(): {
  readonly $clicks: Ref<number>
  readonly $nav: Ref<{ go(slide: number, clicks: number): Promise<void>; next(): Promise<void> }>
  readonly $page: Ref<number>
  readonly $renderContext: Ref<string>
  readonly $frontmatter: { readonly [name: string]: unknown }
  readonly $route: SlideRoute | undefined
}

/** The state that Slidev syncs between windows: the slide position and the presenter's cursor and timer. */
export interface SharedState {
  readonly page: number
  readonly clicks: number
  readonly cursor?: object | undefined
  readonly timer: object
  readonly lastUpdate?: object
}
export const sharedState: SharedState
export function onSharedUpdate(state: Partial<SharedState>): void
export function disableBuiltinSync(): void

export interface SlideRoute {
  readonly no: number
  readonly meta: {
    readonly slide: {
      readonly title?: string
      readonly noteHTML?: string
      readonly frontmatter: { readonly [name: string]: unknown }
    }
  }
}
