/** What `peerlab lab watch` tells the page that it opens. */
import type { FailureDiagram } from '@peerlab/engine/judging'
import type { Outdated } from './passes.ts'

export interface WatchState {
  readonly lab: string
  /** Undefined once every task passes. */
  readonly task: string | undefined
  readonly passed: readonly string[]
  readonly outdated?: Outdated | undefined
  /** Changes with each check, which makes the page fetch the code again. */
  readonly checkCount: number
  readonly failure?: WatchFailure | undefined
  /** The student's seed, in an incident lab. */
  readonly seed?: number | undefined
}

export interface WatchFailure {
  readonly message: string
  readonly diagram?: FailureDiagram | undefined
  /** A link to the failing run, for the debugger. */
  readonly replay?: string | undefined
}

/** The URL fragment that selects the page within the practice site. */
export const watchFragment = 'watch'

/** Relative to the page. */
export const watchPaths = { state: 'state.json', code: 'code.json' }
