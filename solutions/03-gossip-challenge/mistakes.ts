import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'never-prunes',
    changes: [["first.type === 'push' && copy.type === 'push'", 'false']],
    task: 'silver',
    says: /the goal was met, but at [\d.]+ bytes per delivery .*"push": \d+ packets/,
  },
  {
    name: 'never-repairs',
    changes: [['if (ids.length === 0) return', 'return']],
    task: 'bronze',
    says: /never did\. \d+ of \d+ deliveries were missing/,
  },
  {
    name: 'only-pulls',
    changes: [['if (peer !== from) this.#host.send(peer, copy)', '']],
    task: 'bronze',
    says: /never did|were late/,
  },
  {
    name: 'leaves-out-the-payload',
    changes: [['this.#host.send(peer, copy)', 'this.#host.send(peer, { ...copy, payload: 0 })']],
    task: 'bronze',
    says: /reported an ID or payload that wasn't published/,
  },
]
