import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A lookup has no deadline, so one periodic timer can drive them all.
  {
    name: 'advances-lookups-on-a-tick',
    changes: [
      ['  readonly #requests: Requests\n', '  readonly #requests: Requests\n  #lookups: Lookup[] = []\n'],
      [
        'known)\n    this.#advance(lookup)',
        "known)\nif (this.#lookups.push(lookup) === 1) this.#host.setTimer('tick', 20)",
      ],
      ['nodes.contacts)\n      this.#advance(lookup)', 'nodes.contacts)'],
      [
        'this.#requests.onTimer(name)',
        `if (this.#requests.onTimer(name)) return
        for (const lookup of this.#lookups) this.#advance(lookup)
        this.#lookups = this.#lookups.filter(({ isOver }) => !isOver)
        if (this.#lookups.length > 0) this.#host.setTimer('tick', 20)`,
      ],
    ],
  },
  // `alpha` is an upper limit, so a lookup may wait for all of a round's responses before it starts the next round.
  {
    name: 'queries-in-rounds',
    changes: [
      [
        'for (const candidate of best) {',
        "const isWaiting = candidates.some(({ state }) => state === 'pending')\nfor (const candidate of isWaiting ? [] : best) {",
      ],
    ],
  },
  // Any newcomer may get the slot of a dead contact, and the paper's replacement cache prefers the latest.
  {
    name: 'admits-the-latest-newcomer',
    changes: [
      ['new Set<Address>()', 'new Map<Address, Contact>()'],
      [
        'if (this.#pendingPings.has(oldest.address)) return\n    this.#pendingPings.add(oldest.address)',
        'const isPending = this.#pendingPings.has(oldest.address)\nthis.#pendingPings.set(oldest.address, newcomer)\nif (isPending) return',
      ],
      [
        'this.#pendingPings.delete(',
        'const latest = this.#pendingPings.get(oldest.address)!\nthis.#pendingPings.delete(',
      ],
      ['this.#seen(newcomer)', 'this.#seen(latest)'],
    ],
  },
  // A request with the same ID from the same peer can only be a retry of the first.
  {
    name: 'recognizes-retries',
    changes: [
      ['  onStart(', '#recent = []\n  onStart('],
      [
        "if (isValid && message.type === 'ping') {",
        `if (isValid) {
          this.#recent = [...this.#recent.slice(-7), { from, message }]
          message = this.#recent.find((each) => each.from === from && each.message.requestId === message.requestId).message
        }
        if (isValid && message.type === 'ping') {`,
      ],
    ],
  },
  // A malformed reply may end its request at once, and a lookup may skip the far end of a long list.
  {
    name: 'gives-up-after-a-malformed-reply',
    changes: [
      [
        'question, isReply, (reply) => {',
        "question, () => true, (reply) => {\nif (reply && !isReply(reply)) return onDone(void this.#host.report('malformed', { type: reply.type }))",
      ],
      ['lookup, nodes.contacts)', 'lookup, closestContacts(nodes.contacts, lookup.target, 20))'],
    ],
  },
  // A node whose table is empty may bootstrap again, and an ID that has responded needs no second address.
  {
    name: 'bootstraps-again-and-skips-impostors',
    changes: [
      ['lookup, known)', 'lookup, known.length > 0 ? known : this.#options.contacts)'],
      [
        'candidates.push(',
        "if (!candidates.some(({ id, state }) => state === 'answered' && sameId(id, contact.id))) candidates.push(",
      ],
    ],
  },
  // `Requests` doesn't have to see a message first.
  {
    name: 'validates-before-dispatching',
    changes: [
      [
        'if (this.#requests.onMessage(',
        `const id = ['pong', 'nodes'].includes(message.type) ? message.replyTo : message.requestId
        if (!Number.isInteger(id) || id < 0 || !this.#isWellFormed(message)) return this.#host.report('malformed', { type: message.type })
        if (this.#requests.onMessage(`,
      ],
      ['isRequest(message) && this.#isWellFormed(message)', 'true'],
    ],
  },
]
