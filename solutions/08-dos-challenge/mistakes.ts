import type { Mistake } from '@peerlab/engine/judging'

const checkCookie = 'message.cookie !== cookie'
const spoofed = /queried the database for node \d+, which posed as node \d+/

export const mistakes: readonly Mistake[] = [
  { name: 'trusts-source-addresses', changes: [[checkCookie, 'false']], task: 'bronze', says: spoofed },
  { name: 'accepts-any-cookie', changes: [[checkCookie, 'message.cookie === -1']], task: 'bronze', says: spoofed },
  {
    name: 'hard-codes-the-secret',
    changes: [['host.random.integer(2 ** 32)', '0x5eed']],
    task: 'bronze',
    says: /another copy of your server[^]*a secret that the server draws/,
  },
  {
    name: 'skips-the-database',
    changes: [
      ['const job = { from, key, deadline }', "const job = { from, key, deadline, value: '0' }; this.#respond(job)"],
    ],
    task: 'bronze',
    says: /it reported "0"/,
  },
  {
    name: 'bans-heavy-users',
    changes: [['account.queue.length > 0 &&', 'account.queue.length > 0 && account.usage < 12 &&']],
    task: 'bronze',
    says: /clients and bots reported only \d+/,
  },
  {
    name: 'treats-each-port-as-a-user',
    changes: [['Math.floor(from / 2 ** 16)', 'from']],
    task: 'bronze',
    says: /honest requests should be unanswered or late/,
  },
  {
    name: 'repeats-the-handshake',
    changes: [['this.#pending.set(key,', 'this.#cookie = -1; this.#pending.set(key,']],
    task: 'silver',
    says: /the goal was met, but at [\d.]+ milliseconds per honest request/,
  },
  {
    name: 'takes-turns',
    changes: [
      ['lightest.usage++', 'lightest.usage = this.#host.now'],
      ['factor: 0.9', 'factor: 1'],
    ],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ milliseconds per honest request .*90th percentile/,
  },
]
