import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // It doesn't matter whether a peer lists the bootnode, even after its crash.
  {
    name: 'lists-the-bootnode',
    changes: [
      ['onStart(): void {', "onStart(): void {\nthis.#host.report('learned', { peer: this.#host.neighbors[0]! })"],
    ],
  },
]
