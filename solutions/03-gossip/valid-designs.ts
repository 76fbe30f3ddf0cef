import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The network has to go quiet, but a timer may keep running.
  {
    name: 'runs-rounds-forever',
    changes: [
      [
        '  onTimer(): void {',
        `  onStart(): void {
          const { repairInterval } = this.#options
          if (repairInterval > 0) this.#host.setTimer('repair', this.#host.random.next() * repairInterval)
        }
        onTimer(): void {`,
      ],
      ['neighbors.length > 0', 'neighbors.length > 0 && ids.length > 0'],
      ['if (this.#roundsLeft.size === 0) return', ''],
      ["if (isIdle) this.#host.setTimer('repair', repairInterval)", ''],
    ],
  },
  // A want has no deadline, so a node may first give the push time to arrive.
  {
    name: 'delays-its-requests',
    changes: [
      [
        "this.#host.send(from, { type: 'want', ids })",
        'this.#host.setTimer(`want ${from} ${this.#host.now} ${ids[0]}`, 200, { from, ids })',
      ],
      [
        '  onTimer(): void {',
        `  onTimer(name: string, offer: { from: Address; ids: string[] }): void {
          if (name !== 'repair') {
            const missing = offer.ids.filter((id) => !this.#rumors.has(id))
            if (missing.length > 0) this.#host.send(offer.from, { type: 'want', ids: missing })
            return
          }`,
      ],
    ],
  },
  // A node may forget a rumor once it has 2000 newer ones.
  {
    name: 'remembers-only-2000-rumors',
    changes: [
      [
        'this.#rumors.set(rumor.id, rumor)',
        `this.#rumors.set(rumor.id, rumor)
        if (this.#rumors.size > 2000) this.#rumors.delete(this.#rumors.keys().next().value!)`,
      ],
    ],
  },
  // Requests and answers may come in any order and grouping, and need no handling while repair is off.
  {
    name: 'requests-singly-and-serves-in-reverse',
    changes: [
      [
        "if (ids.length > 0) this.#host.send(from, { type: 'want', ids })",
        "if (this.#options.repairInterval > 0) for (const id of ids) this.#host.send(from, { type: 'want', ids: [id] })",
      ],
      ['new Set(message.ids)', 'message.ids.toReversed()'],
    ],
  },
  // A node may push before it delivers, rebuild each message, and start its rounds at once.
  {
    name: 'pushes-first-and-announces-at-once',
    changes: [
      ['if (rumor.ttl > 0) this.#push(rumor, from)', ''],
      [
        'this.#rumors.set(rumor.id, rumor)',
        `const { ttl, payload, id } = rumor
        if (ttl >= 1) this.#push({ ttl, payload, id, type: 'rumor' }, from)
        this.#rumors.set(id, payload)`,
      ],
      ['{ ...rumor, ttl: 1 }', "{ ttl: 1, payload: rumor, id, type: 'rumor' }"],
      ['sample(others, this.#options.fanout)', 'sample(others, others.length).slice(-this.#options.fanout)'],
      ["setTimer('repair', repairInterval)", "setTimer('repair', Math.max(0, this.#nextRoundAt - this.#host.now))"],
      [
        'onTimer(): void {',
        `#nextRoundAt = 0
        onTimer(): void {
          this.#nextRoundAt = this.#host.now + this.#options.repairInterval`,
      ],
    ],
  },
]
