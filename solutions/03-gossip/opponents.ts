import type { Opponent } from '@peerlab/engine/judging'

const push = 'this.#host.random.sample(others, this.#options.fanout)'

/** The arena's built-in bots. Each is the reference solution patched to use a different strategy. */
export const opponents: readonly Opponent[] = [
  { name: 'by-the-book', idea: 'runs the reference solution with the default options', changes: [] },
  { name: 'loudspeaker', idea: 'floods all of its neighbors', changes: [[push, 'others']] },
  {
    name: 'whisperer',
    idea: 'pushes to one neighbor and relies on repair',
    changes: [[push, 'this.#host.random.sample(others, 1)']],
  },
  {
    name: 'no-repair',
    idea: 'pushes but never announces IDs',
    changes: [['repairInterval === 0 || repairRounds === 0', 'repairInterval * repairRounds >= 0']],
  },
  {
    name: 'sponge',
    idea: 'receives rumors but never forwards them',
    changes: [
      [push, 'this.#host.random.sample(others, 0)'],
      ['this.#onWant(from, message)', 'return'],
      ['this.#startAnnouncing(rumor)', ''],
    ],
  },
  {
    name: 'short-repair',
    idea: 'announces each rumor for only three rounds',
    changes: [
      ['this.#roundsLeft.set(rumor.id, repairRounds)', 'this.#roundsLeft.set(rumor.id, Math.min(3, repairRounds))'],
    ],
  },
]
