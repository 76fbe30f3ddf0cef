import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  {
    name: 'assumes-that-a-writer-saw-its-own-entry',
    changes: [['before?.time === entry.time', 'before?.time === entry.time && before.writer !== entry.writer']],
  },
  {
    name: 'reports-only-lost-values',
    changes: [['before?.time === entry.time', 'before?.time === entry.time && before.value !== entry.value']],
  },
  // Writes are acknowledged at the same simulated time, and after they're saved.
  {
    name: 'commits-in-groups',
    changes: [
      [
        'onCommand({ key, value }: Put): void {',
        `readonly #queue: Put[] = []
        onCommand(put: Put): void {
          this.#queue.push(put)
          this.#host.setTimer('commit', 0)
        }
        #commit({ key, value }: Put): void {`,
      ],
      [
        'onTimer(): void {',
        `onTimer(name: string): void {
          if (name === 'commit') return this.#queue.splice(0).forEach((put) => this.#commit(put))`,
      ],
    ],
  },
  // Any storage layout will do, such as one that keeps each key's previous entry too, and replays both.
  {
    name: 'replays-older-entries',
    changes: [
      ['storage.set(entry.key,', 'storage.set(`${entry.time % 2} ${entry.key}`,'],
      ['this.#learn(saved)', 'for (const entry of saved.sort((a, b) => a.time - b.time)) this.#learn([entry])'],
    ],
  },
  // Nothing forbids starting an exchange between rounds.
  {
    name: 'compares-as-soon-as-it-learns',
    changes: [
      ['  onStart(): void {', '  #quietUntil = 0\n  onStart(): void {'],
      [
        'this.#learn(message.entries)',
        `const before = this.#entries
        this.#learn(message.entries)
        if (this.#entries !== before && this.#host.now >= this.#quietUntil) {
          this.#quietUntil = this.#host.now + 500
          const root = { prefix: '', digest: digest(this.#entries) }
          this.#host.send(this.#host.random.pick(this.#host.neighbors), { type: 'compare', ranges: [root] })
        }`,
      ],
    ],
  },
  // Any entry may win a tie, as long as every replica picks the same one.
  {
    name: 'breaks-ties-by-hash',
    changes: [['JSON.stringify(a.value) > JSON.stringify(b.value)', 'digest([a]) < digest([b])']],
  },
  // A deletion may lose a tie, a loss may be reported first, and neither storage keys nor subranges have a fixed form.
  {
    name: 'saves-tuples-and-reports-losses-first',
    changes: [
      [
        'JSON.stringify(a.value) > JSON.stringify(b.value)',
        'a.value !== null && (b.value === null || a.value < b.value)',
      ],
      [
        'set(entry.key, { ...entry })',
        'set(hash(entry.key), [entry.writer, String(entry.time), entry.value, entry.key])',
      ],
      [
        'this.#learn(saved)',
        'this.#learn(saved.map(([writer, time, value, key]) => ({ writer, time: Number(time), value, key })))',
      ],
      ["this.#host.report('overwritten', { ...before })", ''],
      [
        'this.#find(entry.key)',
        `this.#find(entry.key)
        if (before && entry.time <= before.time) this.#host.report('overwritten', before)`,
      ],
      ['hexDigits.map', 'hexDigits.toReversed().map'],
    ],
  },
]
