import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // Each neighbor needs its turn, but neither the order nor the exact length of a round matters.
  {
    name: 'takes-turns-with-jitter',
    changes: [
      ['  onStart(): void {', '  #turn = 0\n  onStart(): void {'],
      ['random.pick(neighbors)', 'neighbors[this.#turn++ % neighbors.length]!'],
      ["'beat', this.#options.period)", "'beat', this.#options.period * (0.75 + random.next() / 2))"],
    ],
  },
  // Nothing forbids extra announcements, such as one for a neighbor that has just started.
  {
    name: 'greets-empty-neighbors',
    changes: [
      [
        'const before = this.#offers.get(from) ?? []',
        `if (pieces.length === 0 && this.#pieces.size > 0) this.#announceAll(from)
        const before = this.#offers.get(from) ?? []`,
      ],
    ],
  },
  // A ban may survive a restart, and a malicious neighbor needs no announcements.
  {
    name: 'saves-its-bans',
    changes: [
      ['this.#banned.add(from)', 'this.#banned.add(from)\nthis.#host.storage.set(`-${from}`, true)'],
      [
        'const piece = Number(key)',
        `const piece = Number(key)
        if (key.startsWith('-')) {
          this.#banned.add(-piece as Address)
          continue
        }`,
      ],
      [
        '#announceAll(peer: Address): void {',
        '#announceAll(peer: Address): void {\nif (this.#banned.has(peer)) return',
      ],
    ],
  },
  // A late piece may end the request that replaced it, and a neighbor with the whole file needs no rounds.
  {
    name: 'cancels-retries-and-spares-seeders',
    changes: [
      [
        'this.#announce(piece)',
        'this.#announce(piece)\nfor (const [to, sent] of this.#pending) if (sent.piece === piece) this.#pending.delete(to)',
      ],
      [
        'if (neighbors.length > 0)',
        'const needy = neighbors.filter((peer) => this.#offers.get(peer)?.size !== this.#options.hashes.length)\nif (neighbors.length > 0)',
      ],
      ['random.pick(neighbors)', 'random.pick(needy.length > 0 ? needy : neighbors)'],
    ],
  },
  // A node may have many requests open at a neighbor, expire each one on time, and keep asking a silent neighbor.
  {
    name: 'pipelines-requests-with-a-timer-each',
    changes: [
      [
        'onTimer(): void {',
        `#inFlight = new Map()
        #pump(): void {
          const { random } = this.#host
          for (const [peer, offer] of random.sample([...this.#offers], this.#offers.size)) {
            if ([...this.#inFlight.values()].filter((to) => to === peer).length >= 2) continue
            const wanted = [...offer].filter((piece) => !this.#pieces.has(piece) && !this.#inFlight.has(piece))
            const piece = pickPiece(wanted, this.#offers.values(), random)
            if (piece === undefined) continue
            this.#inFlight.set(piece, peer)
            this.#host.setTimer(String(piece), this.#options.timeout)
            this.#host.send(peer, { type: 'request', piece })
          }
        }
        onTimer(name: string): void {
          if (name !== 'beat') return void (this.#inFlight.delete(Number(name)) && this.#pump())`,
      ],
      ['this.#requestFrom(from)', 'this.#pump()'],
      ['for (const peer of this.#offers.keys()) this.#requestFrom(peer)', 'this.#pump()'],
      ['this.#announce(piece)', 'this.#announce(piece); this.#inFlight.delete(piece)'],
    ],
  },
  // A finished peer may ignore offers, answer later, skip hashing a copy, and save the file in any layout.
  {
    name: 'seeds-with-a-delay-from-a-log',
    changes: [
      [
        "if (message.type === 'request') this",
        `if (this.#options.pieces.length === 0 && this.#pieces.size === this.#options.hashes.length) {
          if (message.type === 'have') return
          if (message.type === 'request')
            return this.#host.setTimer(\`\${from} \${this.#host.now} \${message.piece}\`, 50, [from, message])
        }
        if (message.type === 'request') this`,
      ],
      ['onTimer(): void {', 'onTimer(name, request) { if (request) return this.#onRequest(...request)'],
      [
        'bytesEqual(sha256(data), this.#options.hashes[piece]!)',
        `this.#pieces.has(piece)
          ? bytesEqual(data, this.#pieces.get(piece))
          : bytesEqual(sha256(data), this.#options.hashes[piece])`,
      ],
      ['set(String(piece), data)', 'set(String(this.#pieces.size), [piece, data])'],
      ['const piece = Number(key)', 'const [piece, data] = storage.get(key)'],
      ['storage.get(key) as Uint8Array', 'data'],
    ],
  },
]
