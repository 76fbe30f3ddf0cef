/** What a switch tells a node about the finale. */

/** How long a victim has to reach the head once the jam lifts. */
export const recoveryLimitSeconds = 35

/** `behind` means that the node wasn't at the head before the fault either. */
export const setbacks = ['not-yet', 'behind', 'left', 'cut-short'] as const
/** The whole seconds that a node took to announce the head after a fault ended, or why there's no such time. */
export type Outcome = number | (typeof setbacks)[number]

export const defenses = ['anchors', 'feelers', 'none'] as const
export type Defense = (typeof defenses)[number]

export const finalePhases = ['partitioned', 'healing', 'healed', 'jammed', 'recovering', 'finished'] as const

/** Where one node is in the finale, with its latest results. */
export type Standing = {
  readonly phase: (typeof finalePhases)[number]
  readonly partition: Outcome | null
  readonly attack: Outcome | null
  readonly defense: Defense | null
}

/** What to try next, if the node didn't recover from the attack and its packets suggest a reason. */
export function adviceFor({
  attack,
  defense,
}: {
  readonly attack?: Outcome | null | undefined
  readonly defense?: Defense | null | undefined
}): string | undefined {
  if (attack === 'behind') return 'catch up first'
  if (attack !== 'not-yet') return undefined
  return defense === 'none' ? 'add feelers' : defense === 'feelers' ? 'add anchors' : undefined
}
