import type { Opponent } from '@peerlab/engine/judging'

/** The arena's built-in bots, each a variation on the reference solution. */
export const opponents: readonly Opponent[] = [
  { name: 'careful-table', idea: 'uses test-before-evict (the reference solution)', changes: [] },
  {
    name: 'trusting-table',
    idea: 'always gives a slot to the newest address',
    changes: [['else this.#waiting.set(slot, address)', 'else this.#promote(slot, address)']],
  },
  {
    name: 'open-table',
    idea: 'has no limit per netgroup',
    changes: [['keyedHash(this.#key, group, choice)', 'keyedHash(this.#key, address, 0)']],
  },
  {
    name: 'botnet',
    of: 'attacker.ts',
    idea: 'buys addresses in many netgroups, which advertise each other',
    changes: [],
  },
  {
    name: 'landlord',
    of: 'attacker.ts',
    idea: 'buys many addresses in a few netgroups',
    changes: [['const perGroup = 2', 'const perGroup = 12']],
  },
  {
    name: 'fog-machine',
    of: 'attacker.ts',
    idea: 'advertises dead addresses to crowd out honest newcomers',
    changes: [
      [
        'this.#host.random.sample(addresses, told)',
        'Array.from({ length: told }, () => (11 * 2 ** 40 + this.#host.random.integer(2 ** 32) * 2 ** 8) as Address)',
      ],
    ],
  },
]
