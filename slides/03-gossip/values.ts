/** The numbers that the deck's captions and results derive from a run. */
import { findScenario } from '@peerlab/engine'
import type { BeatRun, BeatValues } from '@peerlab/ui/player'
import { hasRumor } from './views/spread.ts'

export const values: BeatValues = {
  reached,
  moreReached: (run, runs) => reached(run) - reached(runs.at(-2) ?? run),
  moreDuplicates: (run, runs) => run.metric('duplicates') - (runs.at(-2) ?? run).metric('duplicates'),
  growth: (run, runs) => run.recording.data.size / baselineOf(runs).recording.data.size,
  slowdown: (run, runs) => run.metric('time95') / baselineOf(runs).metric('time95'),
  secondHalf: (run) => run.metric('rounds') - roundsToHalf(run),
}

/** Close-ups have no label, so this skips them. */
const baselineOf = (runs: readonly BeatRun[]): BeatRun => runs.find(({ label }) => label) ?? runs[0]!

function reached({ spec, recording, time }: BeatRun): number {
  const { states } = findScenario(spec.scenario)
  return recording.statesAt(time).filter((state) => hasRumor(states[state]!.tone)).length
}

function roundsToHalf(run: BeatRun): number {
  return Math.floor(run.metric('time50') / Number(run.parameter('period')))
}
