/** The states of Try to break it, and their wording in the browser and in `lab watch`. */
import { describeSurvival, type FaultKind, type SearchProgress, type SearchSummary } from '@peerlab/engine/judging'

/** `counts` is missing before the first run, and if an author's own fuzzer doesn't report any. */
export type SearchStatus<Failure = unknown> = { readonly seed: number } & (
  | { readonly kind: 'running' | 'stopped'; readonly counts?: SearchProgress | undefined }
  | { readonly kind: 'survived'; readonly counts?: SearchSummary | undefined }
  | { readonly kind: 'failed'; readonly counts?: SearchSummary | undefined; readonly failure: Failure }
)

export const searchTitle = 'Try to break it'

const faultNames: { readonly [Kind in FaultKind]: string } = {
  delay: 'a late packet',
  drop: 'a lost packet',
  duplicate: 'a duplicate',
  crash: 'a crash',
  message: 'a hostile message',
}

/** A fix has to face the runs that broke the code, so we move on only once the current code has survived them. */
export function nextSearchSeed(
  status: SearchStatus | undefined,
  { isOutdated }: { readonly isOutdated: boolean },
): number {
  if (status === undefined) return 1
  return status.kind === 'survived' && !isOutdated ? status.seed + 1 : status.seed
}

export function describeSearch(status: SearchStatus): string {
  const { counts } = status
  const runs = formatCount(counts?.runs ?? 0)
  switch (status.kind) {
    case 'running':
      if (status.counts?.phase === 'shrinking') return `Run ${runs} failed. Simplifying it …`
      return counts ? `Run ${runs} of ${formatCount(counts.budget)}` : 'Starting the search …'
    case 'stopped':
      if (status.counts?.phase === 'shrinking') return `Stopped after run ${runs} failed`
      return counts ? `Stopped at run ${runs} of ${formatCount(counts.budget)}` : 'Stopped'
    case 'survived':
      return counts ? describeSurvival(counts.runs) : 'Survived the search'
    case 'failed':
      return counts ? `Run ${runs} broke your code` : 'Your code failed'
  }
}

/** Returns phrases such as `412 with a late packet`. A run with several kinds of fault counts toward each. */
export function listTriedFaults({ counts }: SearchStatus): string[] {
  return Object.entries(counts?.tried ?? {})
    .filter(([, runs]) => runs > 0)
    .map(([kind, runs]) => `${formatCount(runs)} with ${faultNames[kind as FaultKind]}`)
}

/** Says what the result doesn't mean. */
export function describeSearchLimits(status: SearchStatus): string {
  if (status.kind !== 'survived') return "The search doesn't affect your points."
  const caveat = 'Other runs may still break it.'
  const skipped = status.counts?.skipped ?? []
  return skipped.length === 0 ? caveat : `${caveat} Skipped the tasks that don't pass yet: ${skipped.join(', ')}.`
}

function formatCount(count: number): string {
  return count.toLocaleString('en-US')
}
