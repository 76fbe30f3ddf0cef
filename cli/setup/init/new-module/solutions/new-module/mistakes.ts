import type { Mistake } from '@peerlab/engine/judging'

const recipients = 'of this.#subscribers)'
const recordLatest = 'this.#latestByAuthor.set(message.author, message.number)'

/**
 * Known-wrong solutions. `npx peerlab module check new-module` applies each patch to the reference solution and
 * verifies that the lab's checks catch it.
 */
export const mistakes: readonly Mistake[] = [
  { name: 'forgets-subscribers', changes: [['this.#subscribers.add(from)', '{}']], task: 'pass-on', says: /to 0 of/ },
  { name: 'forwards-nothing', changes: [[recipients, 'of [])']], task: 'pass-on', says: /to 0 of/ },
  {
    name: 'forwards-to-one-subscriber',
    changes: [[recipients, 'of [...this.#subscribers].slice(0, 1))']],
    task: 'pass-on',
    says: /to 1 of/,
  },
  {
    name: 'forwards-to-every-neighbor',
    changes: [[recipients, 'of Array.from(this.#host.neighbors))']],
    task: 'pass-on',
    says: /didn't subscribe/,
  },
  {
    name: 'one-counter-for-all-authors',
    changes: [
      ['get(message.author)', 'get(0)'],
      [recordLatest, 'this.#latestByAuthor.set(0, message.number)'],
    ],
    task: 'pass-on',
    says: /to 0 of/,
  },
  { name: 'forwards-duplicates', changes: [[recordLatest, '']], task: 'once', says: /a duplicate of post/ },
  { name: 'drops-first-posts', changes: [['?? 0', '?? 1']], task: 'once', says: /should get post/ },
  {
    name: 'trusts-every-message',
    changes: [['!relayMessages.has(message)', 'false']],
    task: 'bad-input',
    says: /malformed/,
  },
  {
    name: 'ignores-malformed-messages',
    changes: [["this.#host.report('malformed', { type: message.type })", 'return']],
    task: 'bad-input',
    says: /malformed/,
  },
]
