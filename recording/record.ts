import type { Run, RunSpec } from '@peerlab/engine'
import type { LoadedLab } from './loaded-lab.ts'
import { Recorder } from './recorder.ts'
import type { RecordingData } from './recording.ts'

/** Events between two signs of life, at most: few, since a busy machine needs seconds for 20,000 of a lab's. */
export const slice = 4000

/**
 * Makes a run from its beginning to its end, and keeps what a player draws.
 *
 * @param onSlice is told the events so far, now and then
 */
export function record(
  spec: RunSpec,
  {
    lab,
    onSlice,
    maxEvents = Infinity,
  }: {
    readonly lab?: LoadedLab | undefined
    readonly onSlice?: (run: Run) => void
    /** A run that is not over then is cut off, and says so. */
    readonly maxEvents?: number
  } = {},
): RecordingData {
  const recorder = new Recorder(spec, lab?.substitute)
  const { simulation } = recorder.run.session
  const tell = (): void => onSlice?.(recorder.run)
  for (let told = 0; recorder.step(slice, tell);) {
    if (simulation.events >= maxEvents)
      return recorder.finish(lab?.code, `it is not over after ${maxEvents} events, and ends here`)
    if (simulation.events - told < slice) continue
    told = simulation.events
    tell()
  }
  return recorder.finish(lab?.code)
}
