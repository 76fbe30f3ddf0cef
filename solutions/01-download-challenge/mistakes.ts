import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'forwards-blocks-without-mixing-them',
    changes: [['blocks.filter(() => this.#host.random.next() < 0.5)', 'this.#host.random.sample(blocks, 1)']],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ seconds .*90% after/,
  },
  {
    name: 'peers-never-upload',
    changes: [['if (this.#basis.size === 1) this.onTimer()', '']],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ seconds/,
  },
  {
    name: 'claims-pieces-without-data',
    changes: [
      [
        'if (this.#isServer) this.onTimer()',
        "for (let piece = 0; piece < this.#pieceCount; piece++) this.#host.report('piece', { piece })",
      ],
    ],
    task: 'bronze',
    says: /its report doesn't match a piece of the file/,
  },
  {
    name: 'reports-blocks-before-decoding',
    changes: [['if (this.#isComplete) this.#reportFile()', 'this.#reportFile()']],
    task: 'bronze',
    says: /its report doesn't match a piece of the file/,
  },
  {
    name: 'sends-each-peer-one-block',
    changes: [['this.#recipients.push(peer)', '']],
    task: 'bronze',
    says: /it reported 0 pieces/,
  },
]
