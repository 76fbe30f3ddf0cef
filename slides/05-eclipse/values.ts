/** The values that this deck's captions and results derive from a run. */
import type { BeatRun, BeatValues } from '@peerlab/ui/player'
import { capturedOf, pictureOf, victimAt } from './views/victim.ts'

const dollars = (run: BeatRun): string => `$${(run.metric('bill') || 0).toLocaleString('en')}`

export const values: BeatValues = {
  slots: ({ recording, time }) => capturedOf(pictureOf(victimAt(recording, time), true).peers),
  oddsAtRestart: (run) => {
    const restartTime = Number(run.parameter('strike')) || Infinity
    return run.recording.measureAt('odds', Math.min(run.time, restartTime - 1)) ?? NaN
  },
  dollars,
  purchase: (run) => `${dollars(run)} for ${run.metric('places') || 0}`,
}
