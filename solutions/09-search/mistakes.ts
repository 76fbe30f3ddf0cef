import type { Mistake } from '@peerlab/engine/judging'

const step = "this.#host.send(next, { type: 'walk', id, item, asker, steps: steps + 1 })"

export const mistakes: readonly Mistake[] = [
  {
    name: 'one-walker',
    changes: [['i < this.#options.walkers', 'i < 1']],
    task: 'walk',
    says: /walk message 3 times \(options\.walkers\)/,
  },
  {
    name: 'floods',
    changes: [
      [step, `for (const peer of others) this.#host.send(peer, { type: 'walk', id, item, asker, steps: steps + 1 })`],
    ],
    task: 'walk',
    says: /walk message 3 times .*\n.*sent it \d+ times/,
  },
  {
    name: 'counts-no-steps',
    changes: [[step, "this.#host.send(next, { type: 'walk', id, item, asker, steps: steps || 1 })"]],
    task: 'walk',
    says: /steps: 2/,
  },
  {
    name: 'sends-back-to-the-sender',
    changes: [['.filter((peer) => peer !== from)', '']],
    task: 'walk',
    says: /which had just sent it/,
  },
  {
    name: 'takes-the-first-neighbor',
    changes: [['random.pick(others.length > 0 ? others : neighbors)', '(others[0] ?? neighbors[0])!']],
    task: 'walk',
    says: /sent all \d+ of its walkers to node \d+/,
  },
  {
    name: 'sends-all-walkers-one-way',
    changes: [
      [
        'this.#step({ id, item, steps: 0 }, this.#host.address)',
        "this.#host.send(to, { type: 'walk', id, item, asker: this.#host.address, steps: 1 })",
      ],
      ['for (let i', 'const to = this.#host.random.pick(this.#host.neighbors)\n    for (let i'],
    ],
    task: 'walk',
    says: /all walkers went to the same neighbor/,
  },
  {
    name: 'mutates-a-received-message',
    changes: [
      [
        'this.#step(walker, asker, from)',
        ';(walker as { steps: number }).steps++\n      this.#step({ ...walker, steps }, asker, from)',
      ],
    ],
    task: 'walk',
    says: /changed the message it received/,
  },
  {
    name: 'goes-on-after-the-hit',
    changes: [['item, holders })\n      return', 'item, holders })']],
    task: 'hit',
    says: /to send one hit and stop the walker/,
  },
  {
    name: 'reports-each-hit',
    changes: [['this.#searches.has(hit.id)', 'this.#previousHop.get(hit.id) === undefined']],
    task: 'hit',
    says: /search s\d already had a hit/,
  },
  {
    name: 'walks-for-ever',
    changes: [['if (steps >= this.#options.ttl) return', '']],
    task: 'ttl',
    says: /the walker has reached options\.ttl \(\d+ steps\)/,
  },
  {
    name: 'ends-before-it-looks',
    changes: [['} = walker', '} = walker\n    if (steps >= this.#options.ttl) return']],
    task: 'ttl',
    says: /to send one hit to the requester/,
  },
  {
    name: 'asks-for-one-step-too-many',
    changes: [
      ['if (steps >= this.#options.ttl) return', ''],
      ['} else {', '} else if (steps < this.#options.ttl) {'],
    ],
    task: 'ttl',
    says: /the walker has reached options\.ttl \(\d+ steps\)/,
  },
  {
    name: 'never-asks',
    changes: [['steps % this.#options.checkEvery === 0', 'false']],
    task: 'check',
    says: /check back with the requester, node \d+, at step \d/,
  },
  {
    name: 'asks-and-goes-on',
    changes: [['} else {\n      this.#step(walker, asker, from)\n    }', '}\n    this.#step(walker, asker, from)']],
    task: 'check',
    says: /send only the check, and wait for a go-on/,
  },
  {
    name: 'lets-all-go-on',
    changes: [['    if (!this.#searches.has(id)) return\n', '']],
    task: 'check',
    says: /ignore the check, because search s\d already/,
  },
  {
    name: 'never-gives-up',
    changes: [["    this.#host.report('not-found', { id })\n", '']],
    task: 'give-up',
    says: /when it times out\n.*it reported nothing/,
  },
  {
    name: 'waits-for-the-first-walker-that-asks',
    changes: [['    this.#host.setTimer(id, this.#options.patience)\n    for', '    for']],
    task: 'give-up',
    says: /it never reported 'not-found'/,
  },
  {
    name: 'loses-patience-with-walkers-that-ask',
    changes: [
      [
        "    this.#host.setTimer(id, this.#options.patience)\n    this.#host.send(from, { type: 'go-on'",
        "    this.#host.send(from, { type: 'go-on'",
      ],
    ],
    task: 'give-up',
    says: /should restart search s\d's timeout on each check/,
  },
  {
    name: 'gives-up-what-it-has-found',
    changes: [['this.#host.cancelTimer(hit.id)', '']],
    task: 'give-up',
    says: /later reported the search as 'not-found'/,
  },
  {
    name: 'goes-on-when-it-has-given-up',
    changes: [['    this.#searches.delete(id)\n', '']],
    task: 'give-up',
    says: /ignore the check, because search s\d already timed out/,
  },
  {
    name: 'drops-unknown-types-in-silence',
    changes: [
      [
        'if (!isValid(message))',
        "if (!['walk', 'check', 'go-on', 'hit'].includes(message.type)) return\n    if (!isValid(message))",
      ],
    ],
    task: 'bad-input',
    says: /received \{ type: "hello".* and did not report it/,
  },
  {
    name: 'takes-any-list-for-holders',
    changes: [['holders.length === 1 && holders.every(isAddress)', 'holders.length > 0']],
    task: 'bad-input',
    says: /holders: \[/,
  },
  {
    name: 'trusts-its-input',
    changes: [['!isValid(message)', "typeof message.id !== 'string'"]],
    task: 'bad-input',
    says: /did not report it|threw/,
  },
  {
    name: 'takes-any-number-for-an-address',
    changes: [['value >= 0 && ', '']],
    task: 'bad-input',
    says: /asker: -1/,
  },
  {
    name: 'sends-hits-straight',
    changes: [['this.#options.copying > 0 ? from : asker', 'asker']],
    task: 'way-back',
    says: /the walker's previous hop/,
  },
  {
    name: 'remembers-the-last-walker',
    changes: [[' && !this.#previousHop.has(id)', '']],
    task: 'way-back',
    says: /which sent it this search's first walker/,
  },
  {
    name: 'sends-the-hit-of-its-own-search-on',
    changes: [['asker !== this.#host.address && !this', '!this']],
    task: 'way-back',
    says: /no return path for a walker that names it as the asker/,
  },
  {
    name: 'has-room-for-every-copy',
    changes: [
      ['#replica: string | undefined', '#replicas = new Set<string>()'],
      ['this.#replica === item', 'this.#replicas.has(item)'],
      ['this.#replica = item', 'this.#replicas.add(item)'],
    ],
    task: 'copies',
    says: /The cache holds only the latest replica/,
  },
  {
    name: 'keeps-nothing',
    changes: [['    this.#replica = item\n', '']],
    task: 'copies',
    says: /with a hit from its replica/,
  },
  {
    name: 'keeps-every-copy',
    changes: [['!this.#host.random.chance(this.#options.copying)', 'this.#options.copying === 0']],
    task: 'copies',
    says: /about \d+ replicas from \d+ hits/,
  },
  {
    name: 'copies-what-it-has',
    changes: [['    if (this.#has(item)) return\n', '']],
    task: 'copies',
    says: /not to cache a replica/,
  },
  {
    name: 'shares-its-copy-with-all-nodes',
    changes: [
      ['export class RandomWalk', 'let shared: string | undefined\n\nexport class RandomWalk'],
      ['  #replica: string | undefined\n', ''],
      ['this.#replica === item', 'shared === item'],
      ['this.#replica = item', 'shared = item'],
    ],
    task: 'copies',
    says: /doesn't have that item/,
  },
  {
    name: 'pays-for-walkers-that-never-stop',
    changes: [['    if (!this.#searches.has(id)) return\n', '']],
    task: 'cost',
    says: /at most 150 messages per search/,
  },
  {
    name: 'sends-every-hit-back',
    changes: [['this.#previousHop.set(hit.id, undefined)', '']],
    task: 'way-back',
    says: /search s\d already had a hit/,
  },
  {
    name: 'one-timer-for-all-searches',
    changes: [
      [
        'this.#searches.add(id)\n    this.#host.setTimer(id,',
        "this.#searches.add(id)\n    this.#host.setTimer('patience',",
      ],
      [
        "this.#host.setTimer(id, this.#options.patience)\n    this.#host.send(from, { type: 'go-on'",
        "this.#host.setTimer('patience', this.#options.patience)\n    this.#host.send(from, { type: 'go-on'",
      ],
      ['this.#host.cancelTimer(hit.id)', "this.#host.cancelTimer('patience')"],
      ['onTimer(id: string): void {\n', 'onTimer(): void {\n    const id = [...this.#searches].at(-1)!\n'],
    ],
    task: 'give-up',
    says: /Another search was running/,
  },
  {
    name: 'one-search-at-a-time',
    changes: [['this.#searches.add(id)\n', 'this.#searches.clear()\n    this.#searches.add(id)\n']],
    task: 'way-back',
    says: /report its search "s\d" as 'found'/,
  },
  {
    name: 'remembers-three-searches',
    changes: [
      [
        'this.#previousHop.set(id, from)',
        '{\n      this.#previousHop.set(id, from)\n      if (this.#previousHop.size > 3) this.#previousHop.delete([...this.#previousHop.keys()][0]!)\n    }',
      ],
    ],
    task: 'way-back',
    says: /which sent it this search's first walker/,
  },
  {
    name: 'gives-its-copy-away',
    changes: [
      ['this.#host.send(to,', 'if (this.#replica === item) this.#replica = undefined\n      this.#host.send(to,'],
    ],
    task: 'copies',
    says: /with a hit from its replica/,
  },
  {
    name: 'counts-steps-in-one-byte',
    changes: [['steps: steps + 1', 'steps: (steps + 1) % 256']],
    task: 'walk',
    says: /steps: 258.*\n.*soak test/,
  },
  {
    name: 'rejects-an-empty-id',
    changes: [["typeof id !== 'string'", "!id || typeof id !== 'string'"]],
    task: 'bad-input',
    says: /id: "".*reported 'malformed'/,
  },
  {
    name: 'tracks-128-active-searches',
    changes: [
      [
        'this.#searches.add(id)',
        'if (this.#searches.add(id).size > 128) this.#searches.delete([...this.#searches][0]!)',
      ],
    ],
    task: 'hit',
    says: /and reported nothing.*soak test/,
  },
  {
    name: 'skips-address-zero',
    changes: [['previous === undefined', '!previous']],
    task: 'way-back',
    says: /node 0 has the address 0, which is valid but falsy/,
  },
  {
    name: 'rejects-address-zero',
    changes: [['value >= 0', 'value > 0']],
    task: 'bad-input',
    says: /'malformed'.*node 0 has the address 0/,
  },
  {
    name: 'shifts-by-48-bits',
    changes: [['< 2 ** 48', '< 1 << 48']],
    task: 'walk',
    says: /asker: (\d+).*Your code saw node \1 as the address 0x[\da-f]{9}/,
  },
]
