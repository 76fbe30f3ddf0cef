import type { PeerScoringInspection } from '@peerlab/engine/scenarios'
import type { Recording } from '../../../recording/recording.ts'

export interface ScoreLine {
  readonly node: number
  /** Whether the peer attacked at any point in the run. */
  readonly isAttacker: boolean
  /** Whether the peer was honest but got graylisted at some point. */
  readonly isFalsePositive: boolean
  readonly time: readonly number[]
  readonly score: readonly number[]
}

/** Returns each peer's score over the whole run, as recorded by the scoring node. */
export function scoreLines(recording: Recording): ScoreLine[] {
  const snapshots = recording.data.inspections.find(({ node }) => node === 0)
  if (snapshots === undefined) return []
  const lines = new Map<number, { time: number[]; score: number[]; states: Set<string> }>()
  for (const [i, data] of snapshots.data.entries()) {
    const snapshot = data as PeerScoringInspection
    if (!('scores' in snapshot)) continue
    for (const { node, score, state } of snapshot.scores) {
      let line = lines.get(node)
      if (line === undefined) {
        line = { time: [], score: [], states: new Set() }
        lines.set(node, line)
      }
      line.states.add(state)
      // Skip unchanged scores, since a step line doesn't need them.
      if (score === line.score.at(-1) && i < snapshots.data.length - 1) continue
      line.time.push(snapshots.time[i]!)
      line.score.push(score)
    }
  }
  return [...lines].map(([node, { time, score, states }]) => {
    const isAttacker = states.has('traitor') || states.has('caught')
    return { node, isAttacker, isFalsePositive: !isAttacker && states.has('wronged'), time, score }
  })
}

/** Returns a line's score at the given time. */
export function scoreAt({ time, score }: ScoreLine, timeMs: number): number {
  let at = 0
  while (at + 1 < time.length && time[at + 1]! <= timeMs) at++
  return score[at] ?? 0
}
