/** `@peerlab/ui/player`: reads a demo's run, for a view or for the values in a caption. */

// The current run
export { parameterOf, useHistory, useOverview, useStates, valueOf } from '../player/use-overview.ts'
export type { Player } from '../player/use-player.ts'

// The runs of a demo's beats
export { BeatRun, beatRunsKey, useBeatRuns, type BeatValues } from '../player/beat-runs.ts'

// Views that are a drawing function
export { packetsOf, replyTo, statesOf, type Packet } from '../views/sketch/run-events.ts'
export { point, Sketch, type Draw } from '../views/sketch/sketch.ts'
