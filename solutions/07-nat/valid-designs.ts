import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // `maxAddresses` limits addresses rather than packets, and the second copies fit in the budget of `cost`.
  {
    name: 'probes-each-address-twice',
    changes: [['address of this.#candidates', 'address of [...this.#candidates, ...this.#candidates]']],
  },
  // A second copy of the reply guards against loss, and the listener has already answered the first.
  {
    name: 'sends-its-reply-twice',
    changes: [
      ['this.#nonce = nonce\n', 'this.#nonce = nonce\nthis.#sendConnect()\n'],
      [
        "this.#host.cancelTimer('answer')\n      this.#sendOverCircuit(",
        "this.#nonce = NaN\nthis.#host.cancelTimer('answer')\nthis.#sendOverCircuit(",
      ],
    ],
  },
  // As in ICE, a probe from a new source triggers one in return, and keep-alives come a little early at random.
  {
    name: 'triggers-probes-and-jitters-keep-alives',
    changes: [
      [
        'if (hasRoom) this.#candidates.add(from)',
        "if (!this.#candidates.has(from) && this.#direct === undefined) this.#host.send(from, { type: 'probe', token: this.#peerToken })",
      ],
      ["'probe', keepAlive", "'probe', keepAlive * (1 - this.#host.random.next() / 5)"],
    ],
  },
  // The limit doesn't say which addresses to keep.
  {
    name: 'prefers-new-sources',
    changes: [
      [
        'if (hasRoom) this.#candidates.add(from)',
        'this.#candidates = new Set([...this.#candidates.add(from)].slice(-this.#options.maxAddresses))',
      ],
    ],
  },
  // A timer that does nothing once the punch has ended is as good as a canceled one.
  {
    name: 'lets-its-retransmission-timer-fire',
    changes: [
      ["true\n    this.#host.cancelTimer('answer')", 'true'],
      ["})\n    this.#host.cancelTimer('answer')", '})'],
      ["name === 'answer'", "name === 'answer' && !this.#hasGivenUp && this.#direct === undefined"],
    ],
  },
  // Strangers need no report, a listener has no use for a SYNC, and an empty address list needs no timer.
  {
    name: 'ignores-what-it-cannot-use',
    changes: [
      ['const { type } = message', 'const { type } = message\nif (message.token !== this.#ownToken) return'],
      ['if (message.nonce ===', "if (this.#circuit.direction === 'outbound' && message.nonce ==="],
      ['if (this.#hasGivenUp)', 'if (this.#hasGivenUp || this.#candidates.size === 0)'],
      ['nonce: whole()', 'nonce: (value) => Number.isSafeInteger(value) && value >= 0'],
    ],
  },
  // `keepAlive` is the longest pause, and a new attempt may end the probes of the previous one.
  {
    name: 'retries-keep-alives-and-pauses-between-attempts',
    changes: [
      ["'probe', keepAlive)", "'probe', keepAlive / 4)\nthis.#sentAt = this.#host.now"],
      [
        'if (this.#direct !== undefined) return',
        "if (this.#direct !== undefined) return this.#host.setTimer('probe', Math.max(0, this.#sentAt + this.#options.keepAlive - this.#host.now))",
      ],
      ['this.#attempt++', "this.#attempt++\nthis.#host.cancelTimer('probe')"],
    ],
  },
]
