import type { Mistake } from '@peerlab/engine/judging'

const persistEntry = 'this.#host.storage.set(entry.key, { ...entry })'

export const mistakes: readonly Mistake[] = [
  {
    name: 'the-last-to-come-wins',
    changes: [['other === undefined || supersedes(entry, other)', 'true']],
    task: 'merge',
    says: /its second argument wins/,
  },
  {
    name: 'forgets-deletions',
    changes: [['return [...merged.values()]', 'return [...merged.values()].filter(({ value }) => value !== null)']],
    task: 'merge',
    says: /keep a newer tombstone/,
  },
  {
    name: 'leaves-a-tie-to-the-order',
    changes: [['return JSON.stringify(a.value) > JSON.stringify(b.value)', 'return false']],
    task: 'laws',
    says: /the argument order decided/,
  },
  {
    name: 'compares-a-text-with-null',
    changes: [['return JSON.stringify(a.value) > JSON.stringify(b.value)', 'return a.value! > b.value!']],
    task: 'laws',
    says: /choose consistently between "x" and null/,
  },
  {
    name: 'digest-of-an-order',
    changes: [['texts.sort().join()', 'texts.join()']],
    task: 'digest',
    says: /should ignore the order of the entries/,
  },
  {
    name: 'sorts-by-the-first-letter',
    changes: [['texts.sort()', 'texts.sort((a, b) => a.charCodeAt(2) - b.charCodeAt(2))']],
    task: 'digest',
    says: /reordering them changed the digest/,
  },
  {
    name: 'digest-without-the-time',
    changes: [['JSON.stringify([key, value, time, writer])', 'JSON.stringify([key, value, writer])']],
    task: 'digest',
    says: /an entry's time changes[^]*it stayed the same/,
  },
  {
    name: 'takes-the-time-from-a-clock',
    changes: [['(this.#find(key)?.time ?? 0) + 1', 'Math.round(this.#host.now)']],
    task: 'write',
    says: /it used time 900. That equals host.now/,
  },
  {
    name: 'module-level-state',
    changes: [
      ['export class AntiEntropy', 'let shared: readonly StoreEntry[] = []\n\nexport class AntiEntropy'],
      ['return this.#entries.find(', 'return shared.find('],
      ['this.#entries = merge(this.#entries, [entry])', 'this.#entries = shared = merge(this.#entries, [entry])'],
    ],
    task: 'write',
    says: /it used time \d+/,
  },
  {
    name: 'acknowledges-what-is-not-on-disk',
    changes: [[persistEntry, '']],
    task: 'restart',
    says: /its storage is empty/,
  },
  {
    name: 'stores-only-its-own-writes',
    changes: [[persistEntry, `if (entry.writer === this.#host.address) ${persistEntry}`]],
    task: 'restart',
    says: /in host.storage when it's learned/,
  },
  {
    name: 'takes-up-only-new-keys',
    changes: [
      [
        'const before = this.#find(entry.key)\n',
        'const before = this.#find(entry.key)\n      if (before !== undefined) continue\n',
      ],
    ],
    task: 'heal',
    says: /report the newer entry for coin \d+/,
  },
  {
    name: 'sorts-the-message-that-it-got',
    changes: [['this.#learn(message.entries)', 'this.#learn((message.entries as StoreEntry[]).reverse())']],
    task: 'heal',
    says: /changed the message it received/,
  },
  {
    name: 'every-replaced-write-is-a-loss',
    changes: [['if (before?.time === entry.time)', 'if (before !== undefined)']],
    task: 'overwritten',
    says: /time 2 replaced time 1/,
  },
  {
    name: 'loses-in-silence',
    changes: [['if (before?.time === entry.time)', 'if (before === entry)']],
    task: 'overwritten',
    says: /'overwritten' when the times are equal\n.*it didn't/,
  },
  {
    name: 'sends-the-whole-store',
    changes: [['mine.length <= this.#options.rangeSize', 'mine.length >= 0']],
    task: 'split',
    says: /more than 8 entries[^]*it sent all \d+/,
  },
  {
    name: 'sends-all-small-ranges-at-once',
    changes: [
      [
        "this.#host.send(peer, { type: 'compare', ranges })",
        "for (const range of ranges) this.#compare(peer, { ...range, digest: '' })",
      ],
    ],
    task: 'cost',
    says: /The replicas sent \d+ bytes to repair \d+ missing entries/,
  },
  {
    name: 'never-sends-its-subranges',
    changes: [["this.#host.send(peer, { type: 'compare', ranges })", '']],
    task: 'split',
    says: /should answer a digest that differs[^]*It had \d+ entries in the root range/,
  },
  {
    name: 'looks-keys-up-in-an-object',
    changes: [
      [
        'new Map(mine.map((entry) => [entry.key, entry]))\n  for',
        'new Map(mine.filter(({ key }) => !(key in {})).map((entry) => [entry.key, entry]))\n  for',
      ],
    ],
    task: 'merge',
    says: /keep the key "constructor"/,
  },
  {
    name: 'compares-times-as-texts',
    changes: [['return a.time > b.time', 'return String(a.time) > String(b.time)']],
    task: 'merge',
    says: /compare times as numbers[^]*time 9 over 10/,
  },
  {
    name: 'takes-a-deletion-for-nothing',
    changes: [['(this.#find(key)?.time ?? 0) + 1', '(this.#find(key)?.value ? this.#find(key)!.time : 0) + 1']],
    task: 'write',
    says: /started over at time 1/,
  },
  {
    name: 'learns-one-entry-of-a-message',
    changes: [['newTo(this.#entries, entries)', 'newTo(this.#entries, entries).slice(0, 1)']],
    task: 'heal',
    says: /It reported 1 of the message's 2 entries/,
  },
  {
    name: 'leaves-out-empty-parts',
    changes: [
      [
        'hexDigits.map((digit) => prefix + digit)',
        'hexDigits.map((digit) => prefix + digit).filter((part) => this.#inRange(part).length > 0)',
      ],
    ],
    task: 'split',
    says: /even for empty subranges[^]*it sent \d/,
  },
  {
    name: 'writes-the-text-null',
    changes: [['const entry = { key, value, time,', 'const entry = { key, value: String(value), time,']],
    task: 'write',
    says: /should write null[^]*a = "null"/,
  },
  {
    name: 'stores-no-deletions',
    changes: [
      [persistEntry, `if (entry.value === null) this.#host.storage.delete(entry.key)\n    else ${persistEntry}`],
    ],
    task: 'restart',
    says: /it reported no entry as learned/,
  },
  {
    name: 'learns-the-same-again',
    changes: [
      [
        '    for (const entry of newTo(',
        '    for (const entry of entries) {\n      if (newTo(this.#entries, [entry]).length === 0 && this.#find(entry.key)?.time === entry.time) {\n' +
          "        this.#host.report('learned', { ...this.#find(entry.key)! })\n      }\n    }\n    for (const entry of newTo(",
      ],
    ],
    task: 'heal',
    says: /it reported the same one again/,
  },
  {
    name: 'knows-the-size-of-a-range-by-heart',
    changes: [['mine.length <= this.#options.rangeSize', 'mine.length <= 8']],
    task: 'split',
    says: /With 6 entries and a rangeSize of 5[^]*it sent 6 entries/,
  },
  {
    name: 'splits-one-entry-too-early',
    changes: [['mine.length <= this.#options.rangeSize', 'mine.length < this.#options.rangeSize']],
    task: 'split',
    says: /With 5 entries and a rangeSize of 5[^]*it sent 16 digests/,
  },
  {
    name: 'sums-up-the-first-entries',
    changes: [['texts.sort().join()', 'texts.sort().slice(0, 20).join()']],
    task: 'digest',
    says: /one of 40 entries/,
  },
  {
    name: 'saves-1000-entries',
    changes: [
      [
        'this.#host.storage.set(entry.key, { ...entry })',
        'if (this.#entries.length < 1000) this.#host.storage.set(entry.key, { ...entry })',
      ],
    ],
    task: 'restart',
    says: /it isn't there[^]*however large the store is/,
  },
  {
    name: 'splits-three-levels',
    changes: [
      ['mine.length <= this.#options.rangeSize', 'mine.length <= this.#options.rangeSize || prefix.length >= 3'],
    ],
    task: 'split',
    says: /it sent all \d+[^]*share a long prefix/,
  },
  {
    name: 'purges-tombstones-after-a-month',
    changes: [
      [
        '    const root =',
        '    if (this.#host.now > 30 * 86_400_000) this.#entries = this.#entries.filter(({ value }) => value !== null)\n    const root =',
      ],
    ],
    task: 'heal',
    says: /keep k7.0 = null forever[^]*sent no entry/,
  },
  {
    name: 'deletes-empty-strings',
    changes: [['const entry = { key, value, time,', 'const entry = { key, value: value || null, time,']],
    task: 'write',
    says: /should write ""[^]*a = null/,
  },
  {
    name: 'digest-depends-on-field-order',
    changes: [
      [
        '({ key, value, time, writer }) =>\n    JSON.stringify([key, value, time, writer])',
        '(entry) => JSON.stringify(entry)',
      ],
    ],
    task: 'digest',
    says: /digest\(\) should ignore the order of an entry's fields/,
  },
  {
    name: 'prefers-the-lower-writer',
    changes: [['a.writer > b.writer', 'a.writer < b.writer']],
    task: 'merge',
    says: /keep the higher writer/,
  },
  {
    name: 'blends-a-tie',
    changes: [
      [
        'if (other === undefined ||',
        "if (other?.time === entry.time && other.value !== entry.value) merged.set(entry.key, { ...entry, value: '' })\nelse if (other === undefined ||",
      ],
    ],
    task: 'laws',
    says: /return one unmodified entry/,
  },
  {
    name: 'ignores-case-in-a-tie',
    changes: [
      [
        'return JSON.stringify(a.value) > JSON.stringify(b.value)',
        'return JSON.stringify(a.value).toLowerCase() > JSON.stringify(b.value).toLowerCase()',
      ],
    ],
    task: 'laws',
    says: /choose consistently between "X" and "x"/,
  },
  {
    name: 'breaks-a-tie-by-field-order',
    changes: [
      ['return JSON.stringify(a.value) > JSON.stringify(b.value)', 'return JSON.stringify(a) > JSON.stringify(b)'],
    ],
    task: 'laws',
    says: /ignore the order of an entry's fields/,
  },
  {
    name: 'joins-fields-with-a-separator',
    changes: [['JSON.stringify([key, value, time, writer])', "[key, value, value === null, time, writer].join('|')"]],
    task: 'digest',
    says: /it stayed the same/,
  },
  {
    name: 'never-hashes',
    changes: [['hash(texts.sort().join())', 'texts.sort().join()']],
    task: 'digest',
    says: /at most 100 characters/,
  },
  {
    name: 'skips-a-repeated-value',
    changes: [['const time = (', 'if (this.#find(key)?.value === value) return\nconst time = (']],
    task: 'write',
    says: /as 'written' once, with time 2/,
  },
  {
    name: 'signs-as-a-neighbor',
    changes: [['writer: this.#host.address', 'writer: this.#host.neighbors[0]!']],
    task: 'write',
    says: /with the writer 0/,
  },
  {
    name: 'reloads-without-a-report',
    changes: [['this.#learn(saved)', 'this.#entries = saved']],
    task: 'restart',
    says: /report it as learned\n.*it reported nothing/,
  },
  {
    name: 'rounds-large-times',
    changes: [['return a.time > b.time', 'return Math.fround(a.time) > Math.fround(b.time)']],
    task: 'merge',
    says: /times up to 2\^53 - 1/,
  },
  {
    name: 'refuses-an-empty-key',
    changes: [['const time = (', 'if (!key) return\nconst time = (']],
    task: 'write',
    says: /report "" as/,
  },
  {
    name: 'learns-nothing-from-a-tie',
    changes: [
      [
        'this.#find(entry.key)',
        'this.#find(entry.key)\nif (before?.time === entry.time && before.writer === entry.writer) continue',
      ],
    ],
    task: 'heal',
    says: /same time and writer/,
  },
  {
    name: 'reloads-only-truthy-keys',
    changes: [['storage.keys()', 'storage.keys().filter(Boolean)']],
    task: 'restart',
    says: /whole store/,
  },
  {
    name: 'reports-no-lost-deletion',
    changes: [['before?.time === entry.time', 'before?.value && before.time === entry.time']],
    task: 'overwritten',
    says: /as 'overwritten' exactly/,
  },
  {
    name: 'counts-no-tombstones-in-a-range',
    changes: [['mine.length <=', 'mine.filter(({ value }) => value !== null).length <=']],
    task: 'split',
    says: /are tombstones/,
  },
]
