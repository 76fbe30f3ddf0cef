import type { Mistake } from '@peerlab/engine/judging'

const rarest = 'sort((a, b) => holders(a) - holders(b))'
const partners = 'sort((a, b) => receivedFrom(b) - receivedFrom(a))'
const last = 'return [...best, this.#host.random.pick(others)]'
const addField = (field: string) => ['#isSending = false\n\n', `#isSending = false\n  ${field}\n\n`] as const

export const mistakes: readonly Mistake[] = [
  {
    name: 'asks-for-what-is-here',
    changes: [['!this.#pieces.has(piece) && !inFlight.has(piece)', '!inFlight.has(piece)']],
    task: 'ask',
    says: /requested piece \d+, which it already has/,
  },
  {
    name: 'asks-two-for-the-same',
    changes: [
      [' && !inFlight.has(piece)', ''],
      ['return ranked[0]', 'return wanted[0]'],
    ],
    task: 'ask',
    says: /\d+ of \d+ would bring a piece twice/,
  },
  {
    name: 'asks-for-any-piece',
    changes: [['[...offer]', 'Array.from({ length: this.#options.pieces }, (_, piece) => piece)']],
    task: 'ask',
    says: /only for pieces in its latest offer/,
  },
  {
    name: 'one-request-at-a-time',
    changes: [['return ranked[0]', 'return this.#asked.size > 0 ? undefined : ranked[0]']],
    task: 'ask',
    says: /sent no request\. It had 1 request outstanding/,
  },
  {
    name: 'takes-any-piece',
    changes: [[rarest, 'slice()']],
    task: 'rarest',
    says: /it would lose piece \d+ for good/,
  },
  {
    name: 'takes-the-commonest',
    changes: [[rarest, 'sort((a, b) => holders(b) - holders(a))']],
    task: 'rarest',
    says: /which it could also get elsewhere/,
  },
  {
    name: 'ignores-neighbors-that-choke',
    changes: [
      ['[...this.#offers.values()]', '[...this.#unchokedBy].flatMap((other) => this.#offers.get(other) ?? [])'],
    ],
    task: 'rarest',
    says: /it would lose piece \d+ for good/,
  },
  {
    name: 'serves-who-has-all',
    changes: [['.filter((peer) => this.#isInterested(peer))', '']],
    task: 'places',
    says: /whatever pieces they have/,
  },
  {
    name: 'leaves-a-place-empty',
    changes: [[last, 'return best']],
    task: 'places',
    says: /unchoke 3 interested neighbors\n.*it unchoked 2/,
  },
  {
    name: 'serves-more-than-it-can',
    changes: [
      ['slice(0, slots - 1)', 'slice(0, slots)'],
      ['slice(slots - 1)', 'slice(slots)'],
    ],
    task: 'places',
    says: /it unchoked 4/,
  },
  {
    name: 'draws-from-all-neighbors',
    changes: [['pick(others)', 'pick(ranked)']],
    task: 'places',
    says: /chose the same neighbor twice/,
  },
  {
    name: 'serves-anybody',
    changes: [[`.${partners}`, '']],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'rewards-any-upload',
    changes: [['=> given.get(peer) ?? 0', '=> Number(given.has(peer))']],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'has-no-guest',
    changes: [['this.#host.random.pick(others)', 'others[0]!']],
    task: 'guest',
    says: /went to the next best uploader in all \d+ rounds/,
  },
  {
    name: 'serves-in-order',
    changes: [
      ['this.#host.random.shuffle(interested)', 'interested'],
      ['this.#host.random.pick(others)', 'others[0]!'],
    ],
    task: 'chance',
    says: /unchoked node \d+, node \d+, node \d+ in all \d+ rounds/,
  },
  {
    name: 'begins-with-piece-0',
    changes: [['this.#host.random.shuffle(wanted)', 'wanted']],
    task: 'early-seed',
    says: /all asked it for piece \d+/,
  },
  {
    name: 'feeds-one-free-rider',
    changes: [
      addField('#optimistic: Address | undefined'),
      [
        last,
        `if (slots === 0 || others.length === 0) return best
    if (this.#optimistic === undefined || !others.includes(this.#optimistic)) this.#optimistic = this.#host.random.pick(others)
    return [...best, this.#optimistic]`,
      ],
    ],
    task: 'guest',
    says: /draw its last slot at random in every round/,
  },
  {
    name: 'serves-by-name',
    changes: [
      ['this.#host.random.shuffle(interested)', 'interested'],
      ['receivedFrom(b) - receivedFrom(a)', 'a - b'],
      ['this.#host.random.pick(others)', 'others[0]!'],
    ],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'serves-only-givers',
    changes: [
      [
        '.filter((peer) => this.#isInterested(peer))',
        '.filter((peer) => this.#isInterested(peer) && (this.#options.isSeed || this.#given.has(peer)))',
      ],
    ],
    task: 'partners',
    says: /should unchoke \d interested neighbor/,
  },
  {
    name: 'never-serves-newcomers',
    changes: [
      ['if (slots === 0) return []', 'if (!this.#options.isSeed) return ranked.filter(receivedFrom).slice(0, slots)'],
    ],
    task: 'early-seed',
    says: /node \d+ had only \d+\. The seed left at/,
  },
  {
    name: 'keeps-the-order-of-equals',
    changes: [['this.#host.random.shuffle(interested)', 'interested']],
    task: 'chance',
    says: /unchoked node \d+, node \d+ in all \d+ rounds\n.*node 1 \(seed\) started/,
  },
  {
    name: 'has-three-places',
    changes: [['const { slots } = this.#options', 'const slots = 3']],
    task: 'places',
    says: /it unchoked 3/,
  },
  {
    name: 'counts-what-came-in-all-rounds',
    changes: [['this.#given.clear()', '']],
    task: 'partners',
    says: /In the last 3 rounds, node \d sent \d, \d, \d; node \d sent/,
  },
  {
    name: 'counts-copies-once',
    changes: [
      addField('readonly #copies = new Map<number, number>()'),
      [
        'const ranked = this.#host.random.shuffle(wanted)',
        'for (const piece of wanted) if (!this.#copies.has(piece)) this.#copies.set(piece, holders(piece))\n' +
          'const ranked = this.#host.random.shuffle(wanted)',
      ],
      ['holders(a) - holders(b)', 'this.#copies.get(a)! - this.#copies.get(b)!'],
    ],
    task: 'rarest',
    says: /it would lose piece \d+ for good/,
  },
  {
    name: 'serves-the-silent',
    changes: [
      ['[...this.#offers.keys()]', 'Array.from(this.#host.neighbors)'],
      ['this.#offers.get(peer)!', 'this.#offers.get(peer) ?? new Set<number>()'],
    ],
    task: 'places',
    says: /never announced its pieces, or it timed out/,
  },
  {
    name: 'considers-only-256-pieces',
    changes: [['[...offer]', '[...offer].slice(0, 256)']],
    task: 'ask',
    says: /a piece such as 270/,
  },
  {
    name: 'considers-only-48-neighbors',
    changes: [['peers.filter(', 'peers.slice(0, 48).filter(']],
    task: 'places',
    says: /interested neighbor[^]*soak test/,
  },
  {
    name: 'samples-only-16-neighbors',
    changes: [
      ['this.#host.random.pick(others)', 'this.#host.random.pick(others.toSorted((a, b) => a - b).slice(0, 16))'],
    ],
    task: 'guest',
    says: /Only 16 of \d+ neighbors ever got a slot/,
  },
  {
    name: 'renames-its-timer-and-serves-anybody',
    changes: [
      ["'round', 200", "'rechoke', 200"],
      ["'round', round", "'rechoke', round"],
      [`.${partners}`, ''],
    ],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'polls-and-serves-the-least-generous',
    changes: [
      addField('#ticks = 0'),
      ["'round', 200", "'tick', 200"],
      ["'round', round", "'tick', round / 8"],
      ['this.#setUnchoked(', 'if (this.#ticks++ % 8 === 0) this.#setUnchoked('],
      [partners, `${partners}.reverse()`],
    ],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'expects-an-offer-before-an-unchoke',
    changes: [['this.#offers.get(peer) ?? []', 'this.#offers.get(peer)!']],
    task: 'ask',
    says: /threw TypeError/,
  },
  {
    name: 'counts-holders-that-timed-out',
    changes: [
      addField('#known = new Map()'),
      ['[...this.#offers.values()]', '[...(this.#known = new Map([...this.#known, ...this.#offers])).values()]'],
    ],
    task: 'rarest',
    says: /it would lose piece 0 for good/,
  },
  {
    name: 'never-forgives-a-timeout',
    changes: [
      addField('#silent = new Set()'),
      ['this.#offers.delete(peer)', 'this.#offers.delete(peer)\nthis.#silent.add(peer)'],
      ['this.#isInterested(peer))', 'this.#isInterested(peer) && !this.#silent.has(peer))'],
    ],
    task: 'places',
    says: /should unchoke \d interested neighbor/,
  },
  {
    name: 'always-keeps-a-regular-slot',
    changes: [['slice(0, slots - 1)', 'slice(0, slots - 1 || 1)']],
    task: 'places',
    says: /it unchoked 2/,
  },
  {
    name: 'resets-only-interested-neighbors',
    changes: [['this.#given.clear()', 'for (const peer of interested) this.#given.delete(peer)']],
    task: 'partners',
    says: /stayed choked/,
  },
  {
    name: 'compares-counts-as-text',
    changes: [['receivedFrom(b) - receivedFrom(a)', 'String(receivedFrom(b)).localeCompare(String(receivedFrom(a)))']],
    task: 'partners',
    says: /sent 10, 10, 10/,
  },
  {
    name: 'credits-only-48-neighbors',
    changes: [['=> given.get(peer) ?? 0', '=> (peers.indexOf(peer) < 48 && given.get(peer)) || 0']],
    task: 'partners',
    says: /stayed choked[^]*soak test/,
  },
  {
    name: 'dates-uploads-in-32-bits',
    changes: [
      addField('#lastUpload = 0'),
      ['this.#onReceived(from)', 'this.#onReceived(from)\nthis.#lastUpload = this.#host.now | 0'],
      ['new Map(this.#given)', 'new Map(this.#host.now - this.#lastUpload > 15_000 ? [] : this.#given)'],
    ],
    task: 'partners',
    says: /stayed choked[^]*soak test/,
  },
]
