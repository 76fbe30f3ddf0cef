import type { Scenario, Tone } from '@peerlab/engine'
import type { Recording } from '../../../recording/recording.ts'

/** An entry in a node's address table, annotated with what's really at that address. */
export interface Entry {
  /** -1 if the address is unassigned. */
  readonly node: number
  readonly tone: Tone
}

/** An honest node's address table. */
export interface Belief {
  readonly node: number
  readonly entries: readonly Entry[]
  /** `right` counts the entries that point to live honest nodes, and `wrong` counts attackers and dead addresses. */
  readonly right: number
  readonly wrong: number
}

/** Returns the table of every online honest node at a given time. Tone `bad` marks attackers, and `special` marks bootnodes. */
export function beliefsAt(recording: Recording, scenario: Scenario, time: number): readonly Belief[] {
  const { known } = recording
  if (known === undefined) return []
  const tones = Array.from(recording.statesAt(time), (state) => scenario.states[state]!.tone)
  return tones.flatMap((tone, node) => {
    if (tone === 'bad' || tone === 'special' || tone === 'dead' || known.at(node, time).length === 0) return []
    const entries = Array.from(known.at(node, time), (peer): Entry => ({
      node: peer,
      tone: tones[peer] ?? 'dead',
    }))
    const wrong = entries.filter(({ tone: each }) => each === 'bad' || each === 'dead').length
    return [{ node, entries, right: entries.length - wrong, wrong }]
  })
}
