import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A post has to be sent for 20 seconds, and not until it expires.
  {
    name: 'rebroadcasts-for-20-seconds',
    changes: [['slot >= this.#rules.slot - postTtlSlots', 'slot > this.#rules.slot - 20_000 / slotMs']],
  },
]
