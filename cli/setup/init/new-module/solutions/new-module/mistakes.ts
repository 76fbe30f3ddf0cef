import type { Mistake } from '@peerlab/engine/judging'

const skip = 'if (number <= (this.#last.get(author) ?? 0)) return'
const send = 'for (const subscriber of this.#subscribers) this.#host.send(subscriber, message)'

/** Mistakes that students make. `npx peerlab course check new-module` puts each into the solution: the contract must notice. */
export const mistakes: readonly Mistake[] = [
  { name: 'forgets-subscribers', changes: [['this.#subscribers.add(from)', '']], task: 'pass-on', says: /to 0 of/ },
  { name: 'passes-nothing-on', changes: [[send, '']], task: 'pass-on', says: /to 0 of/ },
  {
    name: 'tells-one-subscriber',
    changes: [[send, 'for (const one of [...this.#subscribers].slice(0, 1)) this.#host.send(one, message)']],
    task: 'pass-on',
    says: /to 1 of/,
  },
  {
    name: 'tells-everyone',
    changes: [[send, 'for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, message)']],
    task: 'pass-on',
    says: /did not subscribe/,
  },
  {
    name: 'one-counter-for-all-authors',
    changes: [
      ['this.#last.get(author)', 'this.#last.get(0)'],
      ['this.#last.set(author, number)', 'this.#last.set(0, number)'],
    ],
    task: 'pass-on',
    says: /to 0 of/,
  },
  { name: 'passes-copies-on', changes: [[skip, '']], task: 'once', says: /a copy of post/ },
  {
    name: 'trusts-every-post',
    changes: [
      [
        "type !== 'post' || !Number.isInteger(author) || !Number.isInteger(number) || author < 0 || number < 1",
        'false',
      ],
    ],
    task: 'bad-input',
    says: /malformed/,
  },
  {
    name: 'is-silent-about-bad-input',
    changes: [["this.#host.report('malformed', { type })", '']],
    task: 'bad-input',
    says: /malformed/,
  },
]
