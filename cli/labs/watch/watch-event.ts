import type { Manifest } from '../../grading/lab/manifest.ts'

/** Everything that `lab watch` responds to, whether it comes from a key, a saved file, or a check. */
export type WatchEvent =
  | { readonly type: 'check' }
  | { readonly type: 'redraw' }
  | { readonly type: 'show-hint'; readonly hint: ShownHint }
  | { readonly type: 'show-page'; readonly page: ShownPage }
  | { readonly type: 'close-pages' }
  | { readonly type: 'notify'; readonly notice: string }
  | { readonly type: 'open-browser' }
  | { readonly type: 'run-command'; readonly args: readonly string[] }
  | { readonly type: 'ask-for-help' }
  | { readonly type: 'cancel-help' }
  | { readonly type: 'session-changed' }
  | { readonly type: 'suspend' }
  | { readonly type: 'switch-lab'; readonly lab: Manifest }
  | { readonly type: 'quit' }

/** What the screen depends on, apart from the latest check and the saved progress. */
export interface ScreenState {
  /** The index of the furthest task that the student has reached. */
  readonly furthestTask: number
  readonly hint?: ShownHint | undefined
  readonly page?: ShownPage | undefined
  readonly notice?: string | undefined
}

/** The hint that replaces a task's text. */
export interface ShownHint {
  readonly task: string
  /** Starts at 1. It's 0 once the student has gone back to the task's text. */
  readonly number: number
}

/** One page of a text that's too long for the task's screen. */
export interface ShownPage {
  readonly topic: 'more' | 'postmortem' | 'solution'
  readonly index: number
}
