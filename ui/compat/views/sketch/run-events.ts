import type { State } from '@peerlab/engine'
import type { BeatRun } from '../../../player/beat-runs.ts'
import * as current from '../../../views/sketch/run-events.ts'
import { withToneLetter } from '../../tone-letters.ts'

export * from '../../../views/sketch/run-events.ts'

export function statesOf(run: BeatRun, time?: number): State[] {
  return current.statesOf(run, time).map(withToneLetter)
}
