/** The values that this deck's captions and results derive from a run. */
import { findScenario } from '@peerlab/engine'
import type { BeatValues } from '@peerlab/ui/player'

export const values: BeatValues = {
  merged: ({ spec, recording, time }) => {
    const { states } = findScenario(spec.scenario)
    const nodes = recording.statesAt(time)
    return nodes.filter((state) => states[state]?.id === 'merged').length / nodes.length
  },
}
