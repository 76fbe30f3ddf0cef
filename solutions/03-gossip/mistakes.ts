import type { Mistake } from '@peerlab/engine/judging'

const answer = 'if (rumor !== undefined) this.#host.send(from, { ...rumor, ttl: 1 })'
const resetRounds = 'this.#roundsLeft.set(rumor.id, repairRounds)'
const sample = 'this.#host.random.sample(others, this.#options.fanout)'
const keep = 'this.#rumors.set(rumor.id, rumor)'

/** Returns a patch that adds a field to the class. */
const addField = (field: string): readonly [string, string] => [
  '  readonly #options: GossipOptions\n',
  `  readonly #options: GossipOptions\n  ${field}\n`,
]

export const mistakes: readonly Mistake[] = [
  {
    name: 'no-de-duplication',
    changes: [['if (this.#rumors.has(rumor.id))', 'if (false)']],
    task: 'deliver',
    says: /as delivered again, on copy 2/,
  },
  {
    name: 'never-records-a-rumor',
    changes: [[keep, '']],
    task: 'spread',
    says: /had already received rumor m\d[^]*the run was stopped/,
  },
  {
    name: 'sends-back-to-the-sender',
    changes: [['.filter((peer) => peer !== from)', '']],
    task: 'once',
    says: /back to node \d+/,
  },
  {
    name: 'ignores-ttl',
    changes: [['rumor.ttl - 1', 'this.#options.ttl']],
    task: 'ttl',
    says: /should forward it with ttl 3\n.*sent it with ttl 4/,
  },
  {
    name: 'module-level-state',
    changes: [
      ['export class Gossip', 'const shared = new Map<string, Rumor>()\n\nexport class Gossip'],
      ['#rumors = new Map<string, Rumor>()', '#rumors = shared'],
    ],
    task: 'deliver',
    says: /didn't deliver its first copy/,
  },
  {
    name: 'mutates-a-received-message',
    changes: [
      [
        'this.#accept({ ...rumor, ttl: rumor.ttl - 1 }, from)',
        ';(rumor as { ttl: number }).ttl--\n    this.#accept(rumor, from)',
      ],
    ],
    task: 'ttl',
    says: /changed the message it received \(message\.ttl: \d+ → \d+\)/,
  },
  {
    name: 'floods-everyone',
    changes: [['this.#host.random.sample(others, this.#options.fanout)', 'others']],
    task: 'fanout',
    says: /which is flooding/,
  },
  {
    name: 'never-repairs',
    changes: [["if (isIdle) this.#host.setTimer('repair', repairInterval)", '']],
    task: 'repair',
    says: /should announce its rumors in each repair round/,
  },
  {
    name: 'repairs-for-ever',
    changes: [['      else this.#roundsLeft.delete(id)\n', '']],
    task: 'silence',
    says: /for 6 rounds.*\n.*announced it \d+ times/,
  },
  {
    name: 'claims-deliveries-that-never-came',
    changes: [
      [
        "if (ids.length > 0) this.#host.send(from, { type: 'want', ids })",
        "for (const id of ids) this.#host.report('delivered', { id, payload: { nonce: 'made up' } })",
      ],
    ],
    task: 'repair',
    says: /delivered "m\d" without a valid copy/,
  },
  {
    name: 'trusts-its-input',
    changes: [["typeof id === 'string' && payload !== undefined && isTtlValid", 'true']],
    task: 'bad-input',
    says: /threw NotPlainData: detail\.\w+ is undefined/,
  },
  {
    name: 'never-answers',
    changes: [[answer, '']],
    task: 'repair',
    says: /which asked for it\n.*it sent nothing/,
  },
  {
    name: 'one-packet-for-each-name',
    changes: [
      [
        "this.#host.send(random.pick(neighbors), { type: 'have', ids })",
        "for (const id of ids) this.#host.send(random.pick(neighbors), { type: 'have', ids: [id] })",
      ],
    ],
    task: 'cost',
    says: /deliveries took \d+ packets/,
  },
  {
    name: 'tells-the-first-neighbors',
    changes: [['this.#host.random.sample(others, this.#options.fanout)', 'others.slice(0, this.#options.fanout)']],
    task: 'fanout',
    says: /each of \d+ nodes sent only to the first 3 of host\.neighbors/,
  },
  {
    name: 'samples-only-when-publishing',
    changes: [
      [
        'chosen = this.#host.random',
        'chosen = others.length < neighbors.length ? others.slice(0, this.#options.fanout) : this.#host.random',
      ],
    ],
    task: 'fanout',
    says: /sent only to the first \d of host\.neighbors/,
  },
  {
    name: 'repairs-while-that-is-off',
    changes: [['if (repairInterval === 0 || repairRounds === 0) return\n', '']],
    task: 'ttl',
    says: /no have messages, because options\.repairInterval is 0/,
  },
  {
    name: 'checks-no-names',
    changes: [['!isValid(message)', "message.type !== 'have' && !isValid(message)"]],
    task: 'bad-input',
    says: /a message of type "have"[^]*it threw TypeError/,
  },
  {
    name: 'takes-zero-for-nothing',
    changes: [['payload !== undefined', 'Boolean(payload)']],
    task: 'bad-input',
    says: /with the payload .+\n.*as malformed/,
  },
  {
    name: 'remembers-garbage',
    changes: [
      [
        "this.#host.report('malformed'",
        "if (message.type === 'rumor') this.#rumors.set(message.id, message)\n      this.#host.report('malformed'",
      ],
    ],
    task: 'bad-input',
    says: /message with ID n5 was malformed/,
  },
  {
    name: 'looks-names-up-in-an-object',
    changes: [['if (this.#rumors.has(rumor.id))', 'if (this.#rumors.has(rumor.id) || rumor.id in {})']],
    task: 'bad-input',
    says: /Every plain object inherits a property named constructor/,
  },
  {
    name: 'answers-with-a-new-wave',
    changes: [['{ ...rumor, ttl: 1 }', '{ ...rumor, ttl: this.#options.ttl }']],
    task: 'repair',
    says: /sent it with ttl 32/,
  },
  {
    name: 'keeps-the-last-copy',
    changes: [["this.#host.report('duplicate', { id: rumor.id })", keep]],
    task: 'repair',
    says: /sent a different payload/,
  },
  {
    name: 'asks-for-what-it-has',
    changes: [['message.ids.filter((id) => !this.#rumors.has(id))', 'message.ids']],
    task: 'repair',
    says: /requested \w+, which it already had/,
  },
  {
    name: 'sends-rumors-on-each-beat',
    changes: [
      [
        "{ type: 'have', ids })",
        "{ type: 'have', ids })\n      this.#onWant(random.pick(neighbors), { type: 'want', ids })",
      ],
    ],
    task: 'repair',
    says: /sent \w+ while handling a/,
  },
  {
    name: 'begins-anew-with-each-rumor',
    changes: [[resetRounds, 'for (const id of this.#rumors.keys()) this.#roundsLeft.set(id, repairRounds)']],
    task: 'silence',
    says: /announced rumor m0 for \d+ rounds/,
  },
  {
    name: 'beats-too-fast',
    changes: [['this.#options.repairInterval)', 'this.#options.repairInterval / 2)']],
    task: 'cost',
    says: /should send one have message every 1000 ms/,
  },
  {
    name: 'counts-hops-for-the-first-rumor-only',
    changes: [
      ['const { ttl } = this.#options', 'const ttl = this.#options.ttl + Math.min(1, this.#rumors.size)'],
      ['rumor.ttl - 1', 'this.#rumors.size === 0 ? rumor.ttl - 1 : rumor.ttl'],
    ],
    task: 'ttl',
    says: /should publish m1 .*\n.*sent it with ttl 5/,
  },
  {
    name: 'floods-from-the-second-rumor-on',
    changes: [addField('#pushes = 0'), [sample, `this.#pushes++ === 0 ? ${sample} : others`]],
    task: 'fanout',
    says: /sent m1 to \d+ neighbors, which is flooding/,
  },
  {
    name: 'tells-the-same-few-of-everything',
    changes: [
      addField('#few: readonly Address[] | undefined'),
      [sample, '(this.#few ??= this.#host.random.sample(others, this.#options.fanout))'],
    ],
    task: 'fanout',
    says: /sent all \d rumors to only \d different neighbors/,
  },
  {
    name: 'remembers-the-last-rumor-only',
    changes: [
      ['if (this.#rumors.has(rumor.id))', 'if ([...this.#rumors.keys()].at(-1) === rumor.id)'],
      ['this.#rumors.set(', 'this.#rumors.delete(rumor.id)\n    this.#rumors.set('],
    ],
    task: 'deliver',
    says: /reported r\d as delivered again/,
  },
  {
    name: 'remembers-the-last-forty-rumors',
    changes: [[keep, `${keep}\n    if (this.#rumors.size > 40) this.#rumors.delete([...this.#rumors.keys()][0]!)`]],
    task: 'once',
    says: /reported m0 as delivered again/,
  },
  {
    name: 'puts-off-the-beat-with-each-rumor',
    changes: [['if (isIdle) ', '']],
    task: 'repair',
    says: /should announce \w+ within \d+ ms[^]*it took/,
  },
  {
    name: 'repairs-once-and-never-again',
    changes: [['if (isIdle)', 'if (this.#rumors.size === 1)']],
    task: 'silence',
    says: /should announce m\d.*\n.*no timer fired after that/,
  },
  {
    name: 'knows-the-interval-by-heart',
    changes: [["this.#host.setTimer('repair', this.#options.repairInterval)", "this.#host.setTimer('repair', 1000)"]],
    task: 'silence',
    says: /within 800 ms|for 6 rounds/,
  },
  {
    name: 'checks-the-first-name-only',
    changes: [["ids.every((id) => typeof id === 'string')", "ids.slice(0, 1).every((id) => typeof id === 'string')"]],
    task: 'bad-input',
    says: /received \{ type: "have", ids: \["n8", 7\] \} and/,
  },
  {
    name: 'skips-its-own-rumor',
    changes: [["this.#host.report('delivered'", "if (from !== undefined) this.#host.report('delivered'"]],
    task: 'spread',
    says: /to call host\.report\('delivered'/,
  },
  {
    name: 'publishes-with-a-fixed-ttl',
    changes: [['const { ttl } = this.#options', 'const ttl = 32']],
    task: 'spread',
    says: /publish m0 with ttl 7 \(options\.ttl\)/,
  },
  {
    name: 'forgets-its-own-rumor',
    changes: [['this.#rumors.set(rumor.id, rumor)', 'if (from !== undefined) this.#rumors.set(rumor.id, rumor)']],
    task: 'once',
    says: /when publishing it, and again when a copy came back/,
  },
  {
    name: 'picks-a-neighbor-twice',
    changes: [
      [
        'this.#host.random.sample(others, this.#options.fanout)',
        'this.#host.random.sample(others, this.#options.fanout).map(() => this.#host.random.pick(others))',
      ],
    ],
    task: 'fanout',
    says: /picked node \d+ more than once/,
  },
  {
    name: 'samples-the-sender-too',
    changes: [['sample(others,', 'sample(neighbors,']],
    task: 'fanout',
    says: /to 0 neighbors \(all that it can\)/,
  },
  {
    name: 'never-picks-the-last-neighbor',
    changes: [['sample(others,', 'sample(others.length > this.#options.fanout ? others.slice(0, -1) : others,']],
    task: 'fanout',
    says: /chose that neighbor \d+ times/,
  },
  {
    name: 'accepts-only-rumors',
    changes: [["Array.isArray(ids) && ids.every((id) => typeof id === 'string')", 'false']],
    task: 'bad-input',
    says: /accept a valid (have|want) message/,
  },
  // Only the soak tests expose the remaining bugs.
  {
    name: 'clears-a-full-cache',
    changes: [[keep, `if (this.#rumors.size === 1024) this.#rumors.clear()\n${keep}`]],
    task: 'once',
    says: /delivered again[^]*with \d+ newer rumors in between. A node must remember the last 2000/,
  },
  {
    name: 'truncates-want',
    changes: [['of new Set(message.ids))', 'of new Set(message.ids.slice(0, 256)))']],
    task: 'repair',
    says: /left that rumor out[^]*listed 300 IDs/,
  },
  {
    name: 'stores-the-round-time-in-32-bits',
    changes: [
      addField('readonly #roundAt = new Int32Array(1)'),
      ['onTimer(): void {', 'onTimer(): void {\n    this.#roundAt[0] = this.#host.now + this.#options.repairInterval'],
      [
        'if (isIdle)',
        'const isDue = isIdle || this.#host.now > this.#roundAt[0]! + 1\n    if (isDue) this.#roundAt[0] = this.#host.now + repairInterval\n    if (isDue)',
      ],
    ],
    task: 'restart',
    says: /2\^3[12] milliseconds/,
  },
  {
    name: 'clears-the-rumors-every-hour',
    changes: [
      [
        '  #accept(rumor: Rumor, from: Address | undefined): void {',
        `  #clearedAt = 0
  #accept(rumor: Rumor, from: Address | undefined): void {
    if (this.#host.now - this.#clearedAt > 3_600_000) {
      this.#rumors.clear()
      this.#clearedAt = this.#host.now
    }`,
      ],
    ],
    task: 'once',
    says: /repeats old rumors/,
  },
  {
    name: 'forwards-and-accepts-ttl-zero',
    changes: [
      ['rumor.ttl > 0', 'rumor.ttl >= 0'],
      ['ttl >= 1', 'ttl >= 0'],
    ],
    task: 'ttl',
    says: /whose ttl has run out[^]*with ttl 0/,
  },
  {
    name: 'records-a-rumor-from-a-timer',
    changes: [
      [
        'this.#accept({ ...rumor, ttl: rumor.ttl - 1 }, from)',
        'this.#host.setTimer(`${from}/${rumor.id}`, 0, [{ ...rumor, ttl: rumor.ttl - 1 }, from])',
      ],
      ['onTimer(): void {', 'onTimer(_name, copy): void {\nif (copy) return this.#accept(...copy)'],
    ],
    task: 'once',
    says: /as delivered again/,
  },
  {
    name: 'forwards-falsy-payloads-as-null',
    changes: [['send(peer, rumor)', 'send(peer, { ...rumor, payload: rumor.payload || null })']],
    task: 'spread',
    says: /original payload/,
  },
  {
    name: 'publishes-only-truthy-payloads',
    changes: [['const { ttl } =', 'if (!payload) return\nconst { ttl } =']],
    task: 'spread',
    says: /whose payload is 0/,
  },
  {
    name: 'serves-only-truthy-payloads',
    changes: [['rumor !== undefined', 'rumor?.payload']],
    task: 'repair',
    says: /payload is \S+, which is valid/,
  },
  {
    name: 'never-requests-an-empty-id',
    changes: [['!this.#rumors.has(id)', 'id && !this.#rumors.has(id)']],
    task: 'repair',
    says: /should request ""/,
  },
  {
    name: 'announces-only-if-it-can-push',
    changes: [['this.#startAnnouncing(rumor)', 'if (this.#host.neighbors.length > 1) this.#startAnnouncing(rumor)']],
    task: 'repair',
    says: /should announce/,
  },
  {
    name: 'repairs-with-an-interval-of-zero',
    changes: [['repairInterval === 0 || ', '']],
    task: 'repair',
    says: /repairInterval is 0/,
  },
]
