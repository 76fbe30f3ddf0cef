import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // Only the requester's first report counts, so it may report every copy of the response.
  {
    name: 'reports-every-response',
    changes: [['if (this.#pending.delete(toHex(target))) {', 'this.#pending.delete(toHex(target))\n{']],
  },
]
