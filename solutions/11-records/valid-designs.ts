import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // An exact copy has already been verified, and the size limit is on the whole record.
  {
    name: 'verifies-once-and-limits-the-sum',
    changes: [
      ['!isSigned(record)', 'JSON.stringify(record) !== JSON.stringify(current) && !isSigned(record)'],
      ['record.value.length > maxValueBytes', '96 + record.salt.length + record.value.length > 2 * maxValueBytes'],
      ['if (record.salt.length > maxSaltBytes) return 207', ''],
    ],
  },
  // A republish may be 10% early or late.
  {
    name: 'republishes-with-jitter',
    changes: [
      [
        'this.#options.rules.announceInterval',
        'this.#options.rules.announceInterval * (0.9 + 0.2 * this.#host.random.next())',
      ],
    ],
  },
  // Nothing says how a record expires.
  {
    name: 'deletes-each-record-on-a-timer',
    changes: [
      [
        'const until = this.#host.now + this.#options.rules.lifetime',
        'const until = Infinity\nthis.#host.setTimer(keyOf(record), this.#options.rules.lifetime)',
      ],
      ['this.#requests.onTimer(name)', 'this.#entries.delete(name) || this.#requests.onTimer(name)'],
    ],
  },
]
