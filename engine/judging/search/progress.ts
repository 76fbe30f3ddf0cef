/** What the search's callers pass in and get back. */

/** `message` stands for forged messages and a lab's own attackers. */
export type FaultKind = 'delay' | 'drop' | 'duplicate' | 'crash' | 'message'

export interface SearchCounts {
  /** The runs so far, not counting those that shrink a failure. */
  readonly runs: number
  readonly budget: number
  /** How many of the runs had each kind of fault. */
  readonly tried: { readonly [Kind in FaultKind]: number }
}

export interface SearchProgress extends SearchCounts {
  readonly phase: 'single' | 'combined' | 'shrinking'
}

export interface SearchSummary extends SearchCounts {
  /** The optional tasks whose rules weren't searched, because the code doesn't pass them yet. */
  readonly skipped: readonly string[]
}

export interface SearchOptions {
  /** Overrides the lab's budget. */
  readonly runs?: number | undefined
  /** The IDs of the tasks that the code passes. By default, the search runs the optional tasks' short tests. */
  readonly passed?: readonly string[] | undefined
  /** Ends the search after the current run. */
  readonly signal?: { readonly aborted: boolean } | undefined
  /** Called and awaited after every run. */
  readonly onProgress?: ((progress: SearchProgress) => void | Promise<void>) | undefined
  /** Also reports runs that the reference solution fails, which is how an author finds an unsound target. */
  readonly isStrict?: boolean
}

/** A search can't show that code is correct, so we only say how long it held out. */
export function describeSurvival(runs: number): string {
  return `Survived ${String(runs).replace(/\B(?=(?:\d{3})+$)/g, ',')} ${runs === 1 ? 'run' : 'runs'}`
}
