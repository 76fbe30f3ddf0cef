import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A forger may get three chances.
  {
    name: 'blames-on-the-third-forgery',
    changes: [
      [
        'return this.#blame(from)',
        'peer.forgeries = (peer.forgeries ?? 0) + 1\nif (peer.forgeries === 3) this.#blame(from)\nreturn',
      ],
    ],
  },
  // The peers that announce a head needn't be asked in any order.
  {
    name: 'asks-peers-in-random-order',
    changes: [['[address, peer] of this.#peers', '[address, peer] of this.#host.random.shuffle([...this.#peers])']],
  },
  // Nothing says how many blocks a report has.
  {
    name: 'reports-each-block-separately',
    changes: [
      [
        "if (blocks.length > 0) this.#host.report('imported', { blocks })",
        "for (const block of blocks) this.#host.report('imported', { blocks: [block] })",
      ],
    ],
  },
]
