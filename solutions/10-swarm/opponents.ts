import type { Opponent } from '@peerlab/engine/judging'

const choose = 'const { slots } = this.#options'

/** The arena's built-in bots. Each one patches the reference solution with a different strategy. */
export const opponents: readonly Opponent[] = [
  { name: 'tit-for-tat', idea: 'reciprocates and adds one optimistic unchoke (the reference solution)', changes: [] },
  {
    name: 'free-rider',
    idea: 'downloads but never uploads',
    changes: [[choose, 'const slots = 0 * this.#options.slots']],
  },
  {
    name: 'generous',
    idea: 'unchokes random neighbors, regardless of what they upload',
    changes: [
      [
        '.sort((a, b) => receivedFrom(b) - receivedFrom(a))',
        '.sort((a, b) => 0 * (receivedFrom(b) - receivedFrom(a)))',
      ],
    ],
  },
  {
    name: 'loyal',
    idea: 'unchokes only its top uploaders, with no optimistic unchoke',
    changes: [['this.#host.random.pick(others)', 'others[0]!']],
  },
  {
    name: 'in-order',
    idea: 'requests pieces in order, like a video player',
    changes: [['sort((a, b) => holders(a) - holders(b))', 'sort((a, b) => a - b + 0 * holders(a))']],
  },
  {
    name: 'long-memory',
    idea: 'also counts what its neighbors uploaded in earlier rounds',
    changes: [['this.#given.clear()', 'for (const [peer, count] of this.#given) this.#given.set(peer, 0.7 * count)']],
  },
  {
    name: 'one-partner',
    idea: 'uploads to only one neighbor at a time',
    changes: [[choose, 'const slots = Math.min(1, this.#options.slots)']],
  },
]
