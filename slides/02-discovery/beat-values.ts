import { findScenario } from '@peerlab/engine'
import type { BeatRun, BeatValues } from '@peerlab/ui/player'
import { networksAt } from './views/networks.ts'

const componentsOf = ({ recording, spec, time }: BeatRun) =>
  networksAt(recording, findScenario(spec.scenario), time).components

export const joinValues: BeatValues = {
  joined: (run) =>
    componentsOf(run)
      .filter(({ length }) => length > 1)
      .flat().length,
}
