import type { Mistake } from '@peerlab/engine/judging'

const isOld = 'this.#epochOf(attestation.slot) < currentEpoch - 1'
const cacheHit = 'if (this.#cache.has(root)) return'

export const mistakes: readonly Mistake[] = [
  {
    name: 'copies-answers-to-another-seed',
    changes: [['seed: 424242', 'seed: 424243']],
    task: 'triage',
    says: /doesn't match seed 424243/,
  },
  {
    name: 'blames-the-message-rate',
    changes: [["'expensive-messages'", "'message-flood'"]],
    task: 'cause',
    says: /if "message-flood" is right/,
  },
  {
    name: 'doubles-the-cache',
    changes: [
      [isOld, 'false'],
      ['cacheSize = 4', 'cacheSize = 8'],
    ],
    task: 'recover',
    says: /votes on time: at least/,
  },
  {
    name: 'caches-every-state',
    changes: [
      [isOld, 'false'],
      ['cacheSize = 4', 'cacheSize = 1000'],
    ],
    task: 'recover',
    says: /restarts: at most 0/,
  },
  {
    name: 'drops-every-attestation',
    changes: [[isOld, 'true']],
    task: 'recover',
    says: /attestations forwarded in time: at least/,
  },
  {
    name: 'skips-verification',
    changes: [[cacheHit, 'return']],
    task: 'recover',
    says: /forwarded without verification: at most 0/,
  },
  {
    name: 'drops-whatever-arrives-during-a-load',
    changes: [[isOld, 'this.#waiting.size > 0']],
    task: 'recover',
    says: /(votes on|forwarded in) time: at least/,
  },
  {
    name: 'drops-the-previous-epoch',
    changes: [
      [cacheHit, `if (this.#epochOf(attestation.slot) < this.#epochOf(this.#currentSlot())) return\n${cacheHit}`],
    ],
    task: 'no-regression',
    says: /attestations forwarded in time: at least/,
  },
  {
    name: 'ignores-forks',
    changes: [
      [isOld, `${isOld} || this.#host.storage.get(String(attestation.slot)) !== undefined`],
      ['this.#waiting.set(root,', 'this.#host.storage.set(String(attestation.slot), true)\nthis.#waiting.set(root,'],
    ],
    task: 'drill-1',
    says: /attestations forwarded in time: at least/,
  },
  {
    name: 'allows-a-generous-age',
    changes: [[isOld, 'this.#currentSlot() - attestation.slot >= 12']],
    task: 'drill-2',
    says: /votes on time: at least/,
  },
]
