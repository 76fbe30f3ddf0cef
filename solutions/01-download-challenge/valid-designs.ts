import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A peer may report a piece at any time, and more than once.
  {
    name: 'reports-pieces-as-they-decode',
    changes: [
      ['if (this.#isComplete) this.#reportFile()', 'this.#reportFile()'],
      [
        '[pivot, { words }] of this.#basis) {',
        '[pivot, { mask, words }] of this.#basis) {\nif (mask !== pivot) continue',
      ],
    ],
  },
]
