/** The numbers that the deck's captions and results derive from a run. */
import { findScenario } from '@peerlab/engine'
import type { BeatRun, BeatValues } from '@peerlab/ui/player'

export const values: BeatValues = {
  messagesPerSearch: (run) => Math.round(run.metric('perSearch')),
  copiesPerMinute: (run) => Math.round((60_000 * run.metric('complete')) / run.metric('time')),
  homeLatency,
  settledSuccess,
}

/**
 * Returns the share of searches that succeed, or NaN from a failure until the run ends. The metric covers the last 40
 * searches, so at first it would still report the network as it was before the failure.
 */
export function settledSuccess(run: BeatRun): number {
  const changedAt = run.spec.actions?.at(-1)?.time ?? Number(run.parameter('killAt'))
  const isSettling = run.time >= changedAt && run.time < run.recording.data.end
  return isSettling ? NaN : run.metric('found')
}

/** Returns the mean time in ms that the latest message took to reach the other peers in the sender's region. */
function homeLatency({ spec, recording, time }: BeatRun): number {
  const { states } = findScenario(spec.scenario)
  const { changes } = recording.data
  const timesOf = (...ids: string[]): Float64Array =>
    changes.time.filter((at, i) => at <= time && ids.includes(states[changes.state[i]!]!.id))
  const sent = timesOf('origin').at(-1) ?? 0
  const arrivals = timesOf('direct', 'detour').filter((at) => at >= sent)
  return arrivals.reduce((sum, at) => sum + at - sent, 0) / arrivals.length
}
