import type { SecretSumOverview } from '@peerlab/engine/scenarios'
import type { BeatValues } from '@peerlab/ui/player'

/** The `sum` metric keeps its value after a failed round, so we read the current round's from the overview. */
export const roundValues: BeatValues = {
  total: (run) => (run.overview() as SecretSumOverview | undefined)?.sum ?? NaN,
}
