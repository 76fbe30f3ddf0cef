import type { Mistake } from '@peerlab/engine/judging'

const knowsTarget = 'for (const { address } of closest.slice(0, knowsTarget ? 1 : count))'

export const mistakes: readonly Mistake[] = [
  {
    name: 'takes-a-single-route',
    changes: [['knowsTarget ? 1 : count', 'attempt']],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ milliseconds of overhead/,
  },
  {
    name: 'floods',
    changes: [['knowsTarget ? 1 : count', 'knowsTarget ? 1 : 4']],
    task: 'bronze',
    says: /it sent \d+ bytes per lookup/,
  },
  {
    name: 'trusts-the-routing-table',
    changes: [
      [
        knowsTarget,
        `if (knowsTarget) this.#host.report('lookup', { target: toHex(target), closest: [closest[0]!.address] })\n${knowsTarget}`,
      ],
    ],
    task: 'bronze',
    says: /before any such round trip/,
  },
  {
    name: 'reports-a-guess-first',
    changes: [
      [
        'onCommand({ target }: StartLookup): void {',
        "onCommand({ target }: StartLookup): void { this.#host.report('lookup', { target: toHex(target), closest: [1] })",
      ],
    ],
    task: 'bronze',
    says: /reported closest: .*\. 60 of 60 lookups failed/,
  },
  {
    name: 'responds-to-the-last-hop',
    changes: [
      ['this.#host.send(message.origin,', 'this.#host.send(from,'],
      ['maxAttempts = 4', 'maxAttempts = 1'],
    ],
    task: 'bronze',
    says: /never reported 'lookup' with that target/,
  },
]
