import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A quarter of the requests may be wasted, and only a piece with a single holder has to come first.
  {
    name: 'ignores-requests-in-flight-and-ranks-nothing',
    changes: [
      [' && !inFlight.has(piece)', ''],
      ['ranked.sort((a, b) => holders(a) - holders(b))', ''],
      ['ranked[0]', 'ranked.find((piece) => holders(piece) === 1) ?? ranked[0]'],
    ],
  },
  // A choker has three rounds to notice a better partner.
  {
    name: 'halves-old-uploads',
    changes: [['this.#given.clear()', 'for (const [peer, count] of given) this.#given.set(peer, count / 2)']],
  },
  // Peers have to choose differently, but not at random.
  {
    name: 'orders-pieces-by-its-address',
    changes: [
      [
        'this.#host.random.shuffle(wanted)',
        'wanted.toSorted((a, b) => (this.#host.address % (101 + a)) - (this.#host.address % (101 + b)))',
      ],
    ],
  },
  // The round timer can have any name, and needn't be the only one with its period.
  {
    name: 'renames-its-timer-and-adds-another',
    changes: [
      ["'round', 200", "'idle', 100)\nthis.#host.setTimer('rechoke', 200"],
      ["'round', round", "'rechoke', round"],
      [
        "if (name === 'line')",
        "if (name === 'idle') return this.#host.setTimer(name, this.#options.round)\nif (name === 'line')",
      ],
    ],
  },
  // A round can wait for the next tick of a faster timer, which also notices timeouts sooner.
  {
    name: 'polls-for-rounds-and-timeouts',
    changes: [
      ['#isSending = false\n\n', '#isSending = false\n#nextRound = 0\n'],
      ["'round', round", "'round', 700"],
      [
        'this.#setUnchoked(this.#choose())',
        'if (now >= this.#nextRound) { this.#nextRound = (this.#nextRound || now) + round; this.#setUnchoked(this.#choose()) }',
      ],
    ],
  },
  // A free slot needn't wait for the next round, and uploads can expire by their age.
  {
    name: 'fills-slots-at-once-and-ranks-by-a-sliding-window',
    changes: [
      ['#isSending = false\n\n', '#isSending = false\n#uploads = []\n'],
      [
        "if (message.type === 'unchoke') this",
        `const hasRoom = this.#unchoked.length < this.#options.slots && !this.#unchoked.includes(from)
        if (message.type === 'have' && hasRoom && this.#isInterested(from)) this.#setUnchoked([...this.#unchoked, from])
        if (message.type === 'unchoke') this`,
      ],
      ['this.#onReceived(from)', 'this.#uploads.push({ from, until: this.#host.now + 3 * this.#options.round })'],
      ['this.#given.clear()', 'this.#uploads = this.#uploads.filter(({ until }) => until > this.#host.now)'],
      ['=> given.get(peer) ?? 0', '=> this.#uploads.filter(({ from }) => from === peer).length'],
    ],
  },
  // A request can have its own timer, and a neighbor that times out can lose its slot at once.
  {
    name: 'times-each-request',
    changes: [
      ['this.#asked.set(', 'this.#host.setTimer(`request ${peer}`, this.#options.round, peer)\nthis.#asked.set('],
      [
        'onTimer(name: string): void {',
        `onTimer(name: string, late): void {
          if (name.startsWith('request')) {
            if (this.#asked.has(late)) this.#forget(late)
            this.#setUnchoked(this.#unchoked.filter((peer) => this.#offers.has(peer)))
            return this.#requestPieces()
          }`,
      ],
    ],
  },
  // The guest can be drawn first, and the other slots only have to respect three rounds of better uploads.
  {
    name: 'draws-the-guest-first-and-counts-better-partners',
    changes: [
      ['#isSending = false\n\n', '#isSending = false\n#history = []\n'],
      [
        'this.#given.clear()',
        `this.#given.clear()
        this.#history = [...this.#history.slice(-2), given]
        const beats = (a, b) => this.#history.every((round) => round.get(a) > (round.get(b) ?? 0))`,
      ],
      ['=> given.get(peer) ?? 0', '=> -[...given.keys()].filter((other) => beats(other, peer)).length'],
      ['ranked.sort((a, b) => receivedFrom', 'const guest = ranked.splice(0, 1)\nranked.sort((a, b) => receivedFrom'],
      ['ranked.slice(slots - 1)', 'guest'],
    ],
  },
]
