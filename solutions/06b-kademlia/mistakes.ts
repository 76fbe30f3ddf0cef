import type { Mistake } from '@peerlab/engine/judging'

const seenRequester = 'this.#seen(requester)'
const evictionCheck = 'else this.#replaceIfDead(bucket[0]!, contact)'

export const mistakes: readonly Mistake[] = [
  {
    name: 'distance-by-subtraction',
    changes: [['byte ^ b[i]!)', 'Math.abs(byte - b[i]!))']],
    task: 'distance',
    says: /XOR of two IDs[^]*xorDistance\(/,
  },
  {
    name: 'compares-the-first-byte-only',
    changes: [['for (let i = 0; i < target.length; i++)', 'for (let i = 0; i < 1; i++)']],
    task: 'distance',
    says: /it returned 0\. The distances are equal until byte 1/,
  },
  {
    name: 'buckets-of-bytes',
    changes: [['8 * byte + Math.clz32(a[byte]! ^ b[byte]!) - 24', '8 * byte']],
    task: 'bucket',
    says: /should count \d+ shared bits?\n.*it returned \d+/,
  },
  {
    name: 'farthest-first',
    changes: [['.toSorted((a, b)', '.toSorted((b, a)']],
    task: 'closest',
    says: /it ranked them differently/,
  },
  {
    name: 'tells-the-asker-of-itself',
    changes: [['.filter((contact) => !sameContact(contact, requester))', '']],
    task: 'answer',
    says: /leave the requester out/,
  },
  {
    name: 'answers-without-the-name-of-the-question',
    changes: [
      [
        "this.#requests.reply(from, message, { type: 'pong', sender })",
        "this.#host.send(from, { type: 'pong', sender } as Pong)",
      ],
    ],
    task: 'answer',
    says: /sent pong, which has no replyTo/,
  },
  {
    name: 'never-learns',
    changes: [[seenRequester, '']],
    task: 'table',
    says: /store node \d+ after its find-node message/,
  },
  {
    name: 'buckets-without-a-bottom',
    changes: [['bucket.length < this.#options.k', 'bucket.length < 1000']],
    task: 'table',
    says: /keep node \d+ out of a full bucket/,
  },
  {
    name: 'asks-only-whom-it-knew-before',
    changes: [['if (nodes !== undefined) this.#addCandidates(lookup, nodes.contacts)', '']],
    task: 'lookup',
    says: /it queried only its initial contacts/,
  },
  {
    name: 'reports-contacts-for-addresses',
    changes: [['({ address }) => address', '({ address }) => ({ address })']],
    task: 'lookup',
    says: /closest\[0\] is \{ address: \d+ \}/,
  },
  {
    name: 'reports-bytes-for-digits',
    changes: [["this.#host.report('lookup', { target: toHex(target),", "this.#host.report('lookup', { target,"]],
    task: 'lookup',
    says: /the target as a hex string/,
  },
  {
    name: 'reports-whom-it-only-heard-of',
    changes: [['best.some(', 'best.slice(0, 1).some(']],
    task: 'lookup',
    says: /which it never queried|still in flight/,
  },
  {
    name: 'guesses-addresses',
    changes: [
      [
        'this.#addCandidates(lookup, known)',
        'const guesses = [9, 10].map((n) => ({ id: target, address: (this.#options.k + n) as Address }))\n' +
          '    this.#addCandidates(lookup, [...known, ...guesses])',
      ],
    ],
    task: 'lookup',
    says: /neither in options.contacts nor in any message/,
  },
  {
    name: 'asks-all-at-once',
    changes: [['>= this.#options.alpha', '>= Infinity']],
    task: 'alpha',
    says: /at most alpha = \d requests in flight/,
  },
  {
    name: 'asks-one-after-the-other',
    changes: [['>= this.#options.alpha', '>= 1']],
    task: 'alpha',
    says: /start a lookup with 2 concurrent requests.*\n.*it sent 1/,
  },
  {
    name: 'waits-for-the-dead',
    changes: [["nodes === undefined ? 'failed' : 'answered'", "nodes === undefined ? 'pending' : 'answered'"]],
    task: 'dead',
    says: /which timed out\n.*never reported a result/,
  },
  {
    name: 'gives-up-when-one-is-silent',
    changes: [
      ['this.#addCandidates(lookup, nodes.contacts)', 'this.#addCandidates(lookup, nodes.contacts)\n      else return'],
    ],
    task: 'dead',
    says: /which timed out\n.*never reported a result/,
  },
  {
    name: 'never-forgets-the-dead',
    changes: [['      else this.#forget(contact)\n', '']],
    task: 'dead',
    says: /times out\n.*a later response lists it/,
  },
  {
    name: 'believes-hearsay',
    changes: [
      [
        'if (nodes !== undefined)',
        'for (const contact of nodes?.contacts ?? []) this.#seen(contact)\n      if (nodes !== undefined)',
      ],
    ],
    task: 'lookup',
    says: /heard from directly|a later response/,
  },
  {
    name: 'trusts-what-is-malformed',
    changes: [['listOf(contact,', 'listOf((item): item is Contact => true,']],
    task: 'bad-input',
    says: /node 0 to handle a message of type "nodes"[^]*it threw/,
  },
  {
    name: 'believes-any-sender',
    changes: [[' && sameId(reply.sender, contact.id)', '']],
    task: 'bad-input',
    says: /returned the address of node \d+ with a forged ID/,
  },
  {
    name: 'asks-itself',
    changes: [['if (this.#isSelf(contact)) continue', '']],
    task: 'bad-input',
    says: /sent find-node to itself/,
  },
  {
    name: 'evicts-without-asking',
    changes: [[evictionCheck, 'else {\n      bucket.shift()\n      bucket.push(contact)\n    }']],
    task: 'eviction',
    says: /in a full bucket\n.*it sent no ping/,
  },
  {
    name: 'doubts-the-newest',
    changes: [['bucket[0]!', 'bucket.at(-1)!']],
    task: 'eviction',
    says: /the oldest in a full bucket\n.*it pinged node \d+/,
  },
  {
    name: 'evicts-who-answered',
    changes: [['if (pong === undefined) this.#seen(newcomer)', 'this.#forget(oldest)\n      this.#seen(newcomer)']],
    task: 'eviction',
    says: /although node \d+ answered its ping/,
  },
  {
    name: 'evicts-the-next-one-too',
    changes: [
      [
        evictionCheck,
        `else {
      const oldest = bucket[0]!
      this.#requests.ask(oldest.address, { type: 'ping', sender: this.#options.id }, this.#isPong, (pong) => {
        if (pong === undefined) bucket.shift()
        this.#seen(pong === undefined ? contact : oldest)
      })
    }`,
      ],
    ],
    task: 'eviction',
    says: /which timed out\n.*node \d+ is gone too/,
  },
  {
    name: 'asks-everybody-it-hears-of',
    changes: [
      ['live.slice(0, this.#options.k)', 'live'],
      ['best.map(', 'best.slice(0, this.#options.k).map('],
    ],
    task: 'cost',
    says: /at most 23 requests[^]*it sent \d+/,
  },
  {
    name: 'a-ping-makes-known',
    changes: [["'pong', sender })", "'pong', sender })\n      this.#seen({ id: message.sender, address: from })"]],
    task: 'table',
    says: /for a mere ping/,
  },
  {
    name: 'remembers-the-dead-by-address',
    changes: [
      [
        '  #forget(contact: Contact): void {\n',
        '  readonly #dead = new Set<Address>()\n\n  #forget(contact: Contact): void {\n    this.#dead.add(contact.address)\n',
      ],
      [
        '    if (this.#isSelf(contact)) return\n',
        '    if (this.#isSelf(contact) || this.#dead.has(contact.address)) return\n',
      ],
    ],
    task: 'dead',
    says: /had timed out earlier, and then came back/,
  },
  {
    name: 'tells-contacts-apart-by-address-only',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => each.address === contact.address)']],
    task: 'bad-input',
    says: /omits that node[^]*with a forged ID/,
  },
  {
    name: 'tells-contacts-apart-by-id-only',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => sameId(each.id, contact.id))']],
    task: 'bad-input',
    says: /omits that node[^]*with a forged address/,
  },
  {
    name: 'refuses-answers-longer-than-its-own',
    changes: [
      [
        "message.type === 'nodes' && this.#isWellFormed(message)",
        "message.type === 'nodes' && this.#isWellFormed(message) && (message as Nodes).contacts.length <= this.#options.k",
      ],
    ],
    task: 'bad-input',
    says: /valid response with \d+ contacts\n.*malformed/,
  },
  {
    name: 'knows-k-by-heart',
    changes: [['const { id: sender, k } = this.#options', 'const [sender, k] = [this.#options.id, 8]']],
    task: 'answer',
    says: /at most k = 6 contacts\n.*it returned 8/,
  },
  {
    name: 'learns-from-questions-only',
    changes: [
      [
        'if (isAlive) this.#seen({ id: contact.id, address: contact.address })\n      else this.#forget(contact)',
        'if (!isAlive) this.#forget(contact)',
      ],
    ],
    task: 'lookup',
    says: /store node \d+ after its nodes message/,
  },
  {
    name: 'one-list-for-all-lookups',
    changes: [
      ['  readonly #pendingPings', '  #candidates: Candidate[] = []\n  readonly #pendingPings'],
      [
        'const lookup: Lookup = { target, candidates: [],',
        'this.#candidates.length = 0\n    const lookup: Lookup = { target, candidates: this.#candidates,',
      ],
    ],
    task: 'lookup',
    says: /one stalled after another started/,
  },
  {
    name: 'waits-until-there-are-k',
    changes: [['lookup.isOver ||', 'lookup.isOver || best.length < this.#options.k ||']],
    task: 'lookup',
    says: /it never did[^]*fewer than k/,
  },
  {
    name: 'does-not-look-itself-up',
    changes: [['const lookup: Lookup', 'if (sameId(target, this.#options.id)) return\n    const lookup: Lookup']],
    task: 'lookup',
    says: /it sent no request[^]*the node's own ID/,
  },
  {
    name: 'takes-any-target',
    changes: [[', target: id', '']],
    task: 'bad-input',
    says: /it sent 1 packet.*message\.target. is Uint8Array\(7\)/,
  },
  {
    name: 'one-ping-for-all-buckets',
    changes: [['this.#pendingPings.has(oldest.address)', 'this.#pendingPings.size > 0']],
    task: 'eviction',
    says: /in a full bucket\n.*it sent no ping/,
  },
  {
    name: 'pings-each-contact-once',
    changes: [['this.#pendingPings.delete(oldest.address)', '']],
    task: 'eviction',
    says: /it sent no ping[^]*had already been answered/,
  },
  {
    name: 'questions-are-no-sign-of-life',
    changes: [[seenRequester, 'if (others.length === known.length) this.#seen(requester)']],
    task: 'eviction',
    says: /the oldest in a full bucket\n.*it pinged node \d+.*should have moved it to the end/,
  },
  {
    name: 'never-retries-a-failed-contact',
    changes: [
      ['  readonly #requests: Requests\n', '  readonly #requests: Requests\n  readonly #failed = new Set<Address>()\n'],
      ['this.#isSelf(contact)) continue', 'this.#isSelf(contact) || this.#failed.has(contact.address)) continue'],
      [
        'this.#addCandidates(lookup, nodes.contacts)',
        'this.#addCandidates(lookup, nodes.contacts)\n      else this.#failed.add(candidate.address)',
      ],
    ],
    task: 'dead',
    says: /timed out in an earlier lookup[^]*kept crashing/,
  },
  {
    name: 'keeps-finished-lookups',
    changes: [
      [
        '  readonly #requests: Requests\n',
        '  readonly #requests: Requests\n  readonly #finished = new Map<string, Candidate[]>()\n',
      ],
      ['    lookup.isOver = true\n', '    lookup.isOver = true\n      this.#finished.set(toHex(target), candidates)\n'],
    ],
    task: 'cost',
    says: /kept growing: .* lookups/,
  },
  {
    name: 'compares-bucket-ids-by-identity',
    changes: [['({ id }) => sameId(id, contact.id)', '({ id }) => id === contact.id']],
    task: 'answer',
    says: /appears again/,
  },
  {
    name: 'compares-candidate-ids-by-identity',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => each.id === contact.id)']],
    task: 'lookup',
    says: /queried node \d+ again after its response/,
  },
  {
    name: 'reports-again-after-a-timeout',
    changes: [['    lookup.isOver = true\n', '']],
    task: 'dead',
    says: /Each lookup should be reported once/,
  },
  {
    name: 'accepts-negative-addresses',
    changes: [['whole(0,', 'whole(-Infinity,']],
    task: 'bad-input',
    says: /malformed response[^]*message.contacts\[0\].address is -1/,
  },
  {
    name: 'prunes-contacts-after-a-week',
    changes: [
      [
        'const { id: sender, k } = this.#options',
        'const { id: sender, k } = this.#options\n    if (this.#host.now > 7 * 86_400_000) this.#buckets.get(0)?.splice(2)',
      ],
    ],
    task: 'table',
    says: /however long it has been quiet/,
  },
  {
    name: 'evicts-at-index-minus-one',
    changes: [['if (at >= 0) bucket.splice(at, 1)', 'bucket.splice(at, 1)']],
    task: 'dead',
    says: /which timed out\n.*node \d+ is gone too.*wasn't in that bucket/,
  },
  {
    name: 'evicts-the-rest-of-the-bucket',
    changes: [['if (at >= 0) bucket.splice(at, 1)', 'if (at >= 0) bucket.splice(at)']],
    task: 'dead',
    says: /which timed out\n.*node \d+ is gone too/,
  },
  {
    name: 'skips-address-zero',
    changes: [['this.#isSelf(contact)) continue', '!contact.address || this.#isSelf(contact)) continue']],
    task: 'bad-input',
    says: /node 0 has the address 0/,
  },
  {
    name: 'compares-twenty-bytes',
    changes: [['i < target.length', 'i < Math.min(20, target.length)']],
    task: 'distance',
    says: /The distances are equal until byte 31/,
  },
  {
    name: 'assumes-160-bit-ids',
    changes: [['return 8 * a.length', 'return 160']],
    task: 'bucket',
    says: /for equal IDs\n.*it returned 160/,
  },
  {
    name: 'returns-one-contact-too-many',
    changes: [['.slice(0, count)', '.slice(0, count + 1)']],
    task: 'closest',
    says: /it returned 3/,
  },
  {
    name: 'ignores-pings-from-strangers',
    changes: [
      [
        '    const sender = this.#options.id\n',
        '    const sender = this.#options.id\nif (this.#contacts().every(({ address }) => address !== from)) return\n',
      ],
    ],
    task: 'answer',
    says: /with one 'pong' reply\n.*it sent nothing/,
  },
  {
    name: 'stores-a-requester-twice',
    changes: [['if (known) bucket.splice(bucket.indexOf(known), 1)', '']],
    task: 'table',
    says: /appears again/,
  },
  {
    name: 'reports-again-after-a-response',
    changes: [['lookup.isOver || best', 'best']],
    task: 'lookup',
    says: /reported one again after a response/,
  },
  {
    name: 'ignores-late-responders',
    changes: [
      [
        'this.#ask(candidate, question, this.#isNodes, (nodes) => {',
        `this.#requests.ask(candidate.address, question, this.#isNodes, (nodes) => {
          if (lookup.isOver) return
          if (nodes) this.#seen({ id: candidate.id, address: candidate.address })`,
      ],
    ],
    task: 'lookup',
    says: /after its nodes message\n.*a later response omits it/,
  },
  {
    name: 'shares-alpha-between-lookups',
    changes: [['pending.length >=', 'this.#requests.pending >=']],
    task: 'alpha',
    says: /it sent no request/,
  },
  {
    name: 'never-reports-an-empty-result',
    changes: [['lookup.isOver ||', 'lookup.isOver || best.length === 0 ||']],
    task: 'dead',
    says: /never reported a result/,
  },
  {
    name: 'accepts-any-request-id',
    changes: [['isRequest(message) &&', "'requestId' in message &&"]],
    task: 'bad-input',
    says: /`message.requestId` is "1"/,
  },
  {
    name: 'accepts-a-negative-request-id',
    changes: [['isRequest(message) &&', "'requestId' in message && Number.isInteger(message.requestId) &&"]],
    task: 'bad-input',
    says: /`message.requestId` is -1/,
  },
  { name: 'accepts-101-contacts', changes: [['0, 100)', '0, 101)']], task: 'bad-input', says: /101/ },
  {
    name: 'rejects-an-empty-response',
    changes: [['0, 100)', '1, 100)']],
    task: 'bad-input',
    says: /valid response with 0 contacts/,
  },
  {
    name: 'evicts-by-id-alone',
    changes: [['findIndex((each) => sameContact(each, contact))', 'findIndex(({ id }) => sameId(id, contact.id))']],
    task: 'bad-input',
    says: /should keep node 1/,
  },
]
