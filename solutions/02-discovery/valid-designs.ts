import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The tasks allow any order of dials, any number at a time, and a pause of 10 rounds after a failure.
  {
    name: 'dials-one-random-address-with-backoff',
    changes: [
      ['  onStart(): void {', '  #pauseUntil = 0\n  onStart(): void {'],
      ['known.length > 0 ? known : bootnodes', '[...known, ...bootnodes]'],
      [
        'sample(candidates, missing)',
        'sample(candidates, this.#dials.size > 0 || this.#host.now < this.#pauseUntil ? 0 : 1)',
      ],
      [
        '#giveUp(peer: Address): void {',
        `#giveUp(peer: Address): void {
        if (this.#connections.size === 0) this.#pauseUntil = this.#host.now + 10 * this.#options.period`,
      ],
    ],
  },
  // A node needn't wait for a round to fill a slot or ask a new peer, and a bye may end a dial.
  {
    name: 'acts-on-every-message',
    changes: [
      ["else this.#host.send(from, { type: 'bye' })", "else this.#host.send(from, { type: 'bye' })\nthis.#dialMore()"],
      [
        "if (message.type === 'hello')",
        "if (message.type === 'bye') this.#dials.delete(from)\nif (message.type === 'hello')",
      ],
      [
        'this.#connect(from, { isOutgoing })',
        'if (!this.#connections.has(from)) this.#ask(from)\nthis.#connect(from, { isOutgoing })',
      ],
    ],
  },
  // An address has to be saved only within 10 rounds, and every node already knows the bootnodes.
  {
    name: 'saves-rarely-and-shares-no-bootnodes',
    changes: [
      ['  onStart(): void {', '  #rounds = 0\n  onStart(): void {'],
      ['this.#saveAddresses()', 'if (++this.#rounds % 10 === 0) this.#saveAddresses()'],
      ['peer !== except', 'peer !== except && !Array.from(this.#host.neighbors).includes(peer)'],
    ],
  },
  // A node may drop an address that refused it, load addresses as verified, and say bye to a silent peer.
  {
    name: 'forgets-full-nodes-and-saves-reloaded-addresses',
    changes: [
      ['this.#verify(from)\n    this.#learn(peers', 'this.#known.delete(from)\nthis.#learn(peers'],
      ['this.#learn(saved ?? [], this.#host.address)', 'for (const peer of saved ?? []) this.#verify(peer)'],
      ["'silence')\n        this.#giveUp(peer)", "'silence')\nthis.#host.send(peer, { type: 'bye' })"],
    ],
  },
  // Any packet verifies its sender, even a refused hello. A full table may evict, and a dial may have its own timer.
  {
    name: 'verifies-every-sender-and-times-each-dial',
    changes: [
      [
        'const connection = this',
        `if (!this.#known.has(from) && this.#known.size >= this.#options.maxKnown)
          this.#known.delete([...this.#known.keys()][0])
        this.#verify(from)
        const connection = this`,
      ],
      ['this.#host.random.next() * this.#options.period', '0'],
      [
        '#dial(peer: Address): void {',
        '#dial(peer) { this.#host.setTimer(String(peer), this.#options.dialTimeout, peer)',
      ],
      [
        'onTimer(): void {',
        `onTimer(name, dialed) {
          if (this.#dials.has(dialed)) this.#giveUp(dialed)
          if (name !== 'beat') return this.#dialMore()`,
      ],
      ["else this.#host.send(from, { type: 'bye' })", "if (message.type === 'bye') this.#dialMore()"],
    ],
  },
  // Requests and idle timers may belong to a connection, and a node may keep any part of a list that exceeds the quota.
  {
    name: 'counts-requests-and-times-each-connection',
    changes: [
      ['this.#requested.add(peer)', 'this.#connections.get(peer).owed++'],
      ['this.#requested.has(from)', 'this.#connections.get(from).owed > 0'],
      ['this.#requested.delete(from)', 'this.#connections.get(from).owed--'],
      ['of addresses)', 'of addresses.toReversed())'],
      ['lastSeen: this.#host.now })', 'owed: 0 }); this.#touch(peer)'],
      ['connection.lastSeen = this.#host.now', 'this.#touch(from)'],
      ['this.#requested.delete(peer)', 'this.#host.cancelTimer(String(peer))'],
      [
        'onTimer(): void {',
        `#touch(peer) {
          this.#connections.get(peer).lastSeen = this.#host.now
          this.#host.setTimer(String(peer), this.#options.silence)
        }
        onTimer(name) {
          if (name !== 'beat') return this.#disconnect(Number(name), 'silence')`,
      ],
    ],
  },
]
