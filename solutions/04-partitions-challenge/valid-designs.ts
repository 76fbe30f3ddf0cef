import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A replica may report entries that it already has.
  {
    name: 'reports-its-store-at-startup',
    changes: [['this.#snapshot.set(', "this.#host.report('learned', entry)\nthis.#snapshot.set("]],
  },
]
