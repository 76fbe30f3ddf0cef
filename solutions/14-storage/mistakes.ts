import type { Mistake } from '@peerlab/engine/judging'

const free = 'const free = disks.filter(({ pieces }) => pieces.length === 0)'
const sort = 'free.sort((a, b) => load(a.site) - load(b.site))'
const thresholdCheck = 'if (left.size > (needed + total) / 2) return []'
const lost = '.filter((piece) => !left.has(piece))'
const hashCheck = 'return hashOf(data) === this.#hashes[piece]'

export const mistakes: readonly Mistake[] = [
  {
    name: 'stores-all-on-one-disk',
    changes: [['const { peer, site } = free.shift()!', 'const { peer, site } = free[0]!']],
    task: 'disks',
    says: /to which it had just sent piece \d+/,
  },
  {
    name: 'forgets-the-last-piece',
    changes: [['chosen.length < count &&', 'chosen.length < count - 1 &&']],
    task: 'disks',
    says: /should store \d+ pieces, since \d+ disks responded/,
  },
  {
    name: 'takes-no-notice-of-sites',
    changes: [[sort, '']],
    task: 'sites',
    says: /Site \d+ still had \d+ free disks?/,
  },
  {
    name: 'forgets-which-sites-have-pieces',
    changes: [['load(site) + pieces.length', '0']],
    task: 'mend',
    says: /A repair should spread the pieces evenly/,
  },
  {
    name: 'never-repairs',
    changes: [[thresholdCheck, 'if (left.size >= 0) return []']],
    task: 'mend',
    says: /it downloaded 0 and uploaded 0/,
  },
  {
    name: 'counts-copies-for-pieces',
    changes: [[thresholdCheck, 'if (disks.flatMap(({ pieces }) => pieces).length > needed + 1) return []']],
    task: 'mend',
    says: /of which only \d+ are distinct/,
  },
  {
    name: 'knows-the-number-of-pieces-by-heart',
    changes: [['length: total }', 'length: 16 }']],
    task: 'mend',
    says: /it skipped piece 16/,
  },
  {
    name: 'makes-all-pieces-anew',
    changes: [[lost, '']],
    task: 'mend',
    says: /which node \d+ had already reported holding/,
  },
  {
    name: 'makes-one-piece-at-a-time',
    changes: [[lost, `${lost}.slice(0, 1)`]],
    task: 'mend',
    says: /it skipped 10 of them/,
  },
  {
    name: 'gives-a-second-piece-to-a-disk',
    changes: [[free, 'const free = disks.slice()']],
    task: 'mend',
    says: /which had reported holding piece \d+/,
  },
  {
    name: 'waits-for-the-last-moment',
    changes: [[thresholdCheck, 'if (left.size > needed + 1) return []']],
    task: 'alive',
    says: /a fire at site \d would leave \d pieces? and 4 are needed/,
  },
  {
    name: 'repairs-each-loss-at-once',
    changes: [[thresholdCheck, 'if (left.size === total + 0 * needed) return []']],
    task: 'lazy',
    says: /should transfer at most 2\.5 pieces/,
  },
  {
    name: 'believes-every-disk',
    changes: [[hashCheck, 'return data.length > 0 || this.#hashes[piece] === undefined']],
    task: 'wrong',
    says: /Node \d+ returned corrupt data for piece \d+/,
  },
  {
    name: 'looks-at-the-length-only',
    changes: [[hashCheck, 'return this.#hashes[piece] !== undefined && data.length === 60']],
    task: 'wrong',
    says: /Node \d+ returned corrupt data for piece \d+/,
  },
  {
    name: 'takes-one-piece-for-another',
    changes: [[hashCheck, 'return piece >= 0 && this.#hashes.includes(hashOf(data))']],
    task: 'wrong',
    says: /Node \d+ returned the contents of piece \d+ for piece \d+/,
  },
  {
    name: 'keeps-four-pieces-more-than-needed',
    changes: [[thresholdCheck, 'if (left.size > needed + 4) return []']],
    task: 'alive',
    says: /a fire at site \d would leave 7 pieces and 8 are needed/,
  },
  {
    name: 'looks-at-the-last-byte',
    changes: [
      [hashCheck, 'return String(data.at(-1)) === this.#hashes[piece]'],
      ['this.#hashes = pieces.map(hashOf)', 'this.#hashes = pieces.map((data) => String(data.at(-1)))'],
    ],
    task: 'wrong',
    says: /returned corrupt data/,
  },
  {
    name: 'tracks-pieces-in-a-32-bit-mask',
    changes: [
      [
        '.filter((piece) => !left.has(piece))',
        '.filter((piece) => ![...left].some((held) => 1 << held === 1 << piece))',
      ],
    ],
    task: 'mend',
    says: /should rebuild 252 pieces/,
  },
  {
    name: 'rejects-every-piece',
    changes: [[hashCheck, 'return hashOf(data) === this.#hashes[piece + 1]']],
    task: 'mend',
    says: /downloaded 5 and uploaded 0\ncause +#isValidPiece may/,
  },
  {
    name: 'verifies-each-piece-only-once',
    changes: [
      ["  #fileHash = ''\n", "  #fileHash = ''\n  readonly #verified = new Set<number>()\n"],
      [
        'return hashOf(data) === this.#hashes[piece]',
        'if (hashOf(data) === this.#hashes[piece]) this.#verified.add(piece)\n    return this.#verified.has(piece)',
      ],
    ],
    task: 'wrong',
    says: /intact last time may be corrupt now/,
  },
]
