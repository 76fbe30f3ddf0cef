import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // No peer advertised a waiting address, so keeping it in `heard` doesn't count toward the limit of its netgroup.
  {
    name: 'keeps-waiting-addresses-in-heard',
    changes: [
      [
        'else this.#waiting.set(slot, address)',
        'else { this.#waiting.set(slot, address); this.hear(address, this.#host.address) }',
      ],
    ],
  },
  // The limit on a netgroup is a maximum, and contests may be tested in any order.
  {
    name: 'gives-a-netgroup-one-slot-and-tests-in-order',
    changes: [
      ['groupOf(address), triedPerGroup', 'groupOf(address), 1'],
      ['this.#host.random.pick([...this.#waiting.keys()])', '[...this.#waiting.keys()][0]!'],
    ],
  },
  // An evicted address may move to `heard`, and a promoted one may stay there.
  {
    name: 'demotes-the-evicted-and-keeps-copies',
    changes: [
      [
        'if (next !== undefined) this.#promote(slot, next)',
        'if (next !== undefined) { this.#promote(slot, next); this.hear(address, address) }',
      ],
      ['this.#waiting.delete(slot)\n    this.#removeFromHeard(address)', 'this.#waiting.delete(slot)'],
    ],
  },
  // Each connection may start a contest of its own, even if that address is already waiting.
  {
    name: 'queues-a-second-contest',
    changes: [
      ['#key = 0', '#key = 0\n#queued = new Map()'],
      ['else this.#waiting.set', 'else (this.#waiting.has(slot) ? this.#queued : this.#waiting).set'],
      [
        'if (incumbent === address)',
        `const queued = this.#queued.get(slot)
        if (incumbent === address && this.#queued.delete(slot)) this.#waiting.set(slot, queued)
        else if (incumbent === address)`,
      ],
      ['#promote(slot: number, address: Address): void {', '#promote(slot, address) {\nthis.#queued.delete(slot)'],
    ],
  },
  // Contests may survive a restart, the first newcomer may keep its place, and choose() may alternate between the maps.
  {
    name: 'saves-contests-and-alternates-maps',
    changes: [
      [
        "this.#host.storage.set('table', saved)",
        "this.#host.storage.set('table', JSON.stringify({ ...saved, waiting: [...this.#waiting] }))",
      ],
      ["this.#host.storage.get('table') as Saved | undefined", "JSON.parse(this.#host.storage.get('table') ?? 'null')"],
      [
        'if (saved === undefined) return',
        `if (saved === null) return this.save()
        for (const [slot, address] of saved.waiting) this.#waiting.set(slot, address)`,
      ],
      ['of saved.heard)', 'of saved.heard.toReversed())'],
      ['else this.#waiting.set', 'else if (!this.#waiting.has(slot)) this.#waiting.set'],
      ['#key = 0', '#key = 0; #draws = 0'],
      ['random.chance(0.5)', 'this.#draws++ % 2'],
    ],
  },
]
