import type { Mistake } from '@peerlab/engine/judging'

const signatureCheck = 'if (!isSigned(record)) return 206'
const rollbackCheck = 'if (record.sequence < current.sequence) return 302'
const storeEntry = 'this.#entries.set(keyOf(record), { record, until })'
const selectLatest =
  '.filter((record) => keyOf(record) === keyOf(name))\n      .sort((a, b) => b.sequence - a.sequence)\n      .find(isSigned)'

export const mistakes: readonly Mistake[] = [
  {
    name: 'verifies-nothing',
    changes: [[signatureCheck, '']],
    task: 'forged',
    says: /with code 206, because its signature is invalid/,
  },
  {
    name: 'keeps-before-it-verifies',
    changes: [
      [signatureCheck, ''],
      [storeEntry, 'this.#entries.set(keyOf(record), { record, until })\n    if (!isSigned(record)) return 206'],
    ],
    task: 'forged',
    says: /refusing it should have changed nothing/,
  },
  {
    name: 'signs-without-the-salt',
    changes: [['salt.length === 0', 'salt.length >= 0']],
    task: 'newer',
    says: /responded "refused" with code 206/,
  },
  {
    name: 'takes-what-came-last',
    changes: [[rollbackCheck, '']],
    task: 'newer',
    says: /because version \d+ is newer/,
  },
  {
    name: 'compares-the-lengths-of-values',
    changes: [[' && a.every((byte, i) => byte === b[i])', '']],
    task: 'newer',
    says: /already has a different value/,
  },
  {
    name: 'refuses-the-same-version-again',
    changes: [[rollbackCheck, rollbackCheck.replace('<', '<=')]],
    task: 'newer',
    says: /accept an identical repeat/,
  },
  {
    name: 'has-one-record-for-each-owner',
    changes: [['return `${publicKey.join()}/${salt.join()}`', 'return publicKey.join(salt.length < 0 ? "" : ",")']],
    task: 'newer',
    says: /should store version 1[^]*another salt/,
  },
  {
    name: 'compares-with-the-record-of-anybody',
    changes: [['this.#entries.get(keyOf(name))', 'this.#entries.get(keyOf(name)) ?? [...this.#entries.values()][0]']],
    task: 'newer',
    says: /should store version 1[^]*No version should be stored yet/,
  },
  {
    name: 'keeps-values-of-any-length',
    changes: [['if (record.value.length > maxValueBytes) return 205', '']],
    task: 'limits',
    says: /its value is 1001 bytes long[^]*up to 1000/,
  },
  {
    name: 'knows-one-network-only',
    changes: [['record.value.length > maxValueBytes', 'record.value.length > Math.min(maxValueBytes, 1000)']],
    task: 'limits',
    says: /responded "refused" with code 205/,
  },
  {
    name: 'refuses-what-is-just-long-enough',
    changes: [['record.value.length > maxValueBytes', 'record.value.length >= maxValueBytes']],
    task: 'limits',
    says: /responded "refused" with code 205/,
  },
  {
    name: 'keeps-salts-of-any-length',
    changes: [['if (record.salt.length > maxSaltBytes) return 207', '']],
    task: 'limits',
    says: /its salt is 65 bytes long/,
  },
  {
    name: 'believes-the-first-answer',
    changes: [[selectLatest, '.find((record) => keyOf(record) === keyOf(name) && isSigned(record))']],
    task: 'read',
    says: /should pick version \d from \d+ responses/,
  },
  {
    name: 'believes-the-highest-number',
    changes: [[selectLatest, selectLatest.replace('.find(isSigned)', '[0]')]],
    task: 'read',
    says: /\d{4} \(bad signature\)/,
  },
  {
    name: 'believes-any-signature',
    changes: [[selectLatest, selectLatest.replace('.filter((record) => keyOf(record) === keyOf(name))', '.slice()')]],
    task: 'read',
    says: /\d{4} \(wrong key\)/,
  },
  {
    name: 'takes-any-record-of-the-owner',
    changes: [
      [
        selectLatest,
        selectLatest.replace('keyOf(record) === keyOf(name)', 'bytesEqual(record.publicKey, name.publicKey)'),
      ],
    ],
    task: 'read',
    says: /should pick nothing[^]*\(wrong salt\)/,
  },
  {
    name: 'overwrites-the-other-device',
    changes: [['if (cas !== undefined && cas !== current.sequence) return 301', '']],
    task: 'swap',
    says: /its cas is \d+, not \d+/,
  },
  {
    name: 'takes-zero-for-no-cas',
    changes: [['if (cas !== undefined && cas', 'if (cas && cas']],
    task: 'swap',
    says: /its cas is 0/,
  },
  {
    name: 'lets-the-same-version-pass',
    changes: [['cas !== current.sequence)', 'cas !== current.sequence && record.sequence !== current.sequence)']],
    task: 'swap',
    says: /its cas is \d+, not \d+/,
  },
  {
    name: 'wants-a-version-to-compare-with',
    changes: [
      [
        'if (current !== undefined) {',
        'if (current === undefined && cas !== undefined) return 301\n    if (current !== undefined) {',
      ],
    ],
    task: 'swap',
    says: /doesn't apply when no version is stored/,
  },
  {
    name: 'never-forgets',
    changes: [[' || entry.until <= this.#host.now', '']],
    task: 'expire',
    says: /Version 2 should have expired/,
  },
  {
    name: 'forgets-what-is-announced-again',
    changes: [[storeEntry, `if (current?.sequence !== record.sequence) ${storeEntry}`]],
    task: 'expire',
    says: /\d+ minutes ago, and rules\.lifetime is 2880 minutes/,
  },
  {
    name: 'announces-once',
    changes: [["this.#host.setTimer('announce', this.#options.rules.announceInterval)", '']],
    task: 'announce',
    says: /it sent no put to node \d for/,
  },
  {
    name: 'reminds-one-neighbor-only',
    changes: [
      ['#announce(): void {', '#announce(most = this.#host.neighbors.length): void {'],
      [
        'neighbors)) {\n      this.#requests.ask(peer, put',
        'neighbors).slice(0, most)) {\n      this.#requests.ask(peer, put',
      ],
      ['onTimer(name)) return\n    this.#announce()', 'onTimer(name)) return\n    this.#announce(1)'],
    ],
    task: 'announce',
    says: /it sent no put to node \d for/,
  },
  {
    name: 'signs-anew-to-announce',
    changes: [
      [
        'onTimer(name)) return\n    this.#announce()',
        'onTimer(name)) return\n    this.#publish(Uint8Array.from(ascii(name)))',
      ],
    ],
    task: 'announce',
    says: /version 1 unchanged\n.*it sent version 2/,
  },
  {
    name: 'draws-new-keys-after-a-restart',
    changes: [["this.#keys = storage.get('keys') as KeyPair | undefined", '']],
    task: 'restart',
    says: /with a different public key/,
  },
  {
    name: 'begins-to-count-anew',
    changes: [['1 + (this.#ownRecord?.sequence ?? 0)', '1 + this.#entries.size']],
    task: 'restart',
    says: /it signed version 1/,
  },
  {
    name: 'is-silent-after-a-restart',
    changes: [['if (this.#ownRecord !== undefined) this.#announce()', '']],
    task: 'restart',
    says: /even after a restart\n.*it sent no put/,
  },
  {
    name: 'has-room-for-one-record',
    changes: [[storeEntry, `this.#entries.clear()\n    ${storeEntry}`]],
    task: 'newer',
    says: /should respond with version \d+/,
  },
  {
    name: 'prolongs-with-what-it-refuses',
    changes: [
      [
        'if (current !== undefined) {',
        'if (current !== undefined) {\n      this.#entries.get(keyOf(current))!.until = this.#host.now + this.#options.rules.lifetime',
      ],
    ],
    task: 'expire',
    says: /Version 2 should have expired/,
  },
  {
    name: 'keeps-all-records-for-two-hours',
    changes: [['this.#options.rules.lifetime', '7_200_000']],
    task: 'expire',
    says: /\d+ minutes ago, and rules\.lifetime is 2880 minutes/,
  },
  {
    name: 'sets-one-more-timer-each-time',
    changes: [["this.#host.setTimer('announce', this", 'this.#host.setTimer(`announce at ${this.#host.now}`, this']],
    task: 'announce',
    says: /may run several timers at once/,
  },
  {
    name: 'stores-its-first-version-only',
    changes: [["this.#host.storage.set('record'", "if (sequence === 1) this.#host.storage.set('record'"]],
    task: 'restart',
    says: /should sign version 3 next\n.*it signed version 2/,
  },
  {
    name: 'keeps-only-256-records',
    changes: [
      [
        storeEntry,
        `${storeEntry}\n    if (this.#entries.size > 512) this.#entries.delete(this.#entries.keys().next().value!)`,
      ],
    ],
    task: 'newer',
    says: /must remember the last 550 records/,
  },
  {
    name: 'stores-expiry-in-32-bits',
    changes: [
      ['this.#host.now + this.#options.rules.lifetime', '(this.#host.now + this.#options.rules.lifetime) >>> 0'],
    ],
    task: 'expire',
    says: /store a time in 32 bits/,
  },
  {
    name: 'returns-the-code-as-a-string',
    changes: [['return 206', "return '206' as never"]],
    task: 'forged',
    says: /message\.code is "206"/,
  },
  {
    name: 'wraps-its-sequence-number',
    changes: [['1 + (this.#ownRecord?.sequence ?? 0)', '(1 + (this.#ownRecord?.sequence ?? 0)) % 256']],
    task: 'restart',
    says: /should sign version 256/,
  },
]
