import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The challenge doesn't say when to retransmit, so a client may add jitter.
  {
    name: 'jitters-retransmissions',
    changes: [['setTimer(key, retransmitMs)', 'setTimer(key, retransmitMs + this.#host.random.integer(30))']],
  },
]
