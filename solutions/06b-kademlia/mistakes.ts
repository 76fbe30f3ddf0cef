import type { Mistake } from '@peerlab/engine/judging'

const seenRequester = '      this.#seen(requester)\n'
const evictionCheck = `    } else if (!this.#pendingPings.has(oldest.address)) {
      this.#pendingPings.add(oldest.address)
      this.#ask(oldest, { type: 'ping', sender: this.#options.id }, this.#isPong, (pong) => {
        this.#pendingPings.delete(oldest.address)
        if (pong === undefined) this.#seen(contact)
      })
    }`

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
    says: /it returned 0\. The distances first differ in byte 1/,
  },
  {
    name: 'buckets-of-bytes',
    changes: [['8 * byte + Math.clz32(a[byte]! ^ b[byte]!) - 24', '8 * byte']],
    task: 'bucket',
    says: /should return \d+, because byte \d+ is [01]{8} and [01]{8} in binary[^]*it returned \d+/,
  },
  {
    name: 'farthest-first',
    changes: [
      ['compareDistance(target, a.id, b.id)).slice(0, count)', 'compareDistance(target, b.id, a.id)).slice(0, count)'],
    ],
    task: 'closest',
    says: /it put the farthest first/,
  },
  {
    name: 'tells-the-asker-of-itself',
    changes: [['.filter((contact) => !sameContact(contact, requester))', '']],
    task: 'answer',
    says: /includes the requester itself/,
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
    says: /didn't return node \d+, which had sent it 'find-node'/,
  },
  {
    name: 'buckets-without-a-bottom',
    changes: [['bucket.length < this.#options.k', 'bucket.length < 1000']],
    task: 'table',
    says: /node \d+ doesn't belong in the routing table/,
  },
  {
    name: 'asks-only-whom-it-knew-before',
    changes: [['if (nodes !== undefined) add(nodes.contacts)\n', '']],
    task: 'lookup',
    says: /the lookup never queried it.*Node \d+ had returned its address/,
  },
  {
    name: 'reports-contacts-for-addresses',
    changes: [
      ['closest: closest.map(({ address }) => address) })', 'closest: closest.map(({ address }) => ({ address })) })'],
    ],
    task: 'lookup',
    says: /closest\[0\] is \{ address: node \d+ \}/,
  },
  {
    name: 'reports-bytes-for-digits',
    changes: [["this.#host.report('lookup', { target: toHex(target),", "this.#host.report('lookup', { target,"]],
    task: 'lookup',
    says: /the target as a hex string/,
  },
  {
    name: 'reports-whom-it-only-heard-of',
    changes: [['!closest.every(({ state }) => state ===', '!closest.slice(0, 1).every(({ state }) => state ===']],
    task: 'lookup',
    says: /included node \d+, which (it never queried|hadn't responded)/,
  },
  {
    name: 'guesses-addresses',
    changes: [
      [
        '    add(this.#closest(target, k))\n',
        '    add(this.#closest(target, k))\n    add([{ id: target, address: (k + 9) as Address }, { id: target, address: (k + 10) as Address }])\n',
      ],
    ],
    task: 'lookup',
    says: /neither in options.contacts nor in any message/,
  },
  {
    name: 'asks-all-at-once',
    changes: [['        if (inFlight >= alpha) break\n', '']],
    task: 'alpha',
    says: /at most alpha = \d requests in flight per lookup/,
  },
  {
    name: 'asks-one-after-the-other',
    changes: [['        if (inFlight >= alpha) break\n', '        if (inFlight >= Math.min(alpha, 1)) break\n']],
    task: 'alpha',
    says: /start a lookup with 2 concurrent requests.*\n.*it sent 1/,
  },
  {
    name: 'waits-for-the-dead',
    changes: [["nodes === undefined ? 'failed' : 'answered'", "nodes === undefined ? 'pending' : 'answered'"]],
    task: 'dead',
    says: /never reported a result[^]*continue after a timeout/,
  },
  {
    name: 'gives-up-when-one-is-silent',
    changes: [['          advance()\n', '          if (nodes !== undefined) advance()\n']],
    task: 'dead',
    says: /never reported a result[^]*continue after a timeout/,
  },
  {
    name: 'never-forgets-the-dead',
    changes: [['      else this.#forget(contact)\n', '']],
    task: 'dead',
    says: /after a request to it times out\n.*still returned that contact/,
  },
  {
    name: 'believes-hearsay',
    changes: [
      [
        'if (nodes !== undefined) add(nodes.contacts)\n',
        'for (const contact of nodes?.contacts ?? []) this.#seen(contact)\n          if (nodes !== undefined) add(nodes.contacts)\n',
      ],
    ],
    task: 'dead',
    says: /had never sent it a message|Only a direct message proves that a node is alive/,
  },
  {
    name: 'trusts-what-is-malformed',
    changes: [['return this.#isId(contact?.id) && isAddress', 'return isAddress || true']],
    task: 'bad-input',
    says: /node 0 to handle a message of type "nodes"[^]*it threw/,
  },
  {
    name: 'believes-any-sender',
    changes: [[' && sameId(reply.sender, contact.id)', '']],
    task: 'bad-input',
    says: /accept a response only if its sender matches the ID that you queried/,
  },
  {
    name: 'asks-itself',
    changes: [['!this.#isSelf(contact) && isNew(contact)', 'isNew(contact)']],
    task: 'bad-input',
    says: /sent find-node to itself/,
  },
  {
    name: 'evicts-without-asking',
    changes: [[evictionCheck, '    } else {\n      bucket.shift()\n      bucket.push(contact)\n    }']],
    task: 'eviction',
    says: /in a full bucket\n.*it sent no ping/,
  },
  {
    name: 'doubts-the-newest',
    changes: [['const [oldest] = bucket\n', 'const oldest = bucket.at(-1)\n']],
    task: 'eviction',
    says: /the least recently seen contact.*\n.*it pinged node \d+/,
  },
  {
    name: 'evicts-who-answered',
    changes: [['if (pong === undefined) this.#seen(contact)', 'this.#forget(oldest)\n        this.#seen(contact)']],
    task: 'eviction',
    says: /node \d+ doesn't belong in the routing table/,
  },
  {
    name: 'evicts-the-next-one-too',
    changes: [
      [
        evictionCheck,
        `    } else {
      this.#requests.ask(oldest.address, { type: 'ping', sender: this.#options.id }, this.#isPong, (pong) => {
        if (pong === undefined) bucket.shift()
        this.#seen(pong === undefined ? contact : oldest)
      })
    }`,
      ],
    ],
    task: 'eviction',
    says: /only contacts that fail a ping may be evicted\n.*omits that node/,
  },
  {
    name: 'asks-everybody-it-hears-of',
    changes: [
      ["'failed').slice(0, k)", "'failed')"],
      ['closest: closest.map(', 'closest: closest.slice(0, k).map('],
    ],
    task: 'cost',
    says: /at most 8 \+ 3 · 5 = 23 requests[^]*queried \d+ nodes/,
  },
  {
    name: 'a-ping-makes-known',
    changes: [["'pong', sender })", "'pong', sender })\n      this.#seen({ id: message.sender, address: from })"]],
    task: 'table',
    says: /node \d+ doesn't belong in the routing table/,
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
    says: /didn't return node \d+, which had sent it 'find-node' at 51\d\d/,
  },
  {
    name: 'tells-contacts-apart-by-address-only',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => each.address === contact.address)']],
    task: 'bad-input',
    says: /omits that node[^]*by both ID and address/,
  },
  {
    name: 'tells-contacts-apart-by-id-only',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => sameId(each.id, contact.id))']],
    task: 'bad-input',
    says: /omits that node[^]*by both ID and address/,
  },
  {
    name: 'refuses-answers-longer-than-its-own',
    changes: [['contacts.length > 100', 'contacts.length > this.#options.k']],
    task: 'bad-input',
    says: /response, with \d+ contacts, was reported as malformed/,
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
    task: 'table',
    says: /didn't return node \d+, which had sent it 'nodes'/,
  },
  {
    name: 'one-list-for-all-lookups',
    changes: [
      ['    let candidates: Candidate[] = []\n', '    this.#candidates = []\n'],
      ['  /** Addresses with an outstanding', '  #candidates: Candidate[] = []\n  /** Addresses with an outstanding'],
      ['!candidates.some(', '!this.#candidates.some('],
      ['candidates.push({', 'this.#candidates.push({'],
      ['candidates = closestContacts(candidates,', 'this.#candidates = closestContacts(this.#candidates,'],
      ['closest = candidates.filter', 'closest = this.#candidates.filter'],
      ['inFlight = candidates.filter', 'inFlight = this.#candidates.filter'],
    ],
    task: 'lookup',
    says: /never reported a result[^]*Does each lookup have its own state/,
  },
  {
    name: 'waits-until-there-are-k',
    changes: [['if (isOver || !closest', 'if (isOver || closest.length < k || !closest']],
    task: 'lookup',
    says: /never reported a result[^]*finish with fewer than k/,
  },
  {
    name: 'does-not-look-itself-up',
    changes: [
      [
        '    const { k, alpha } = this.#options\n',
        '    const { id, k, alpha } = this.#options\n    if (sameId(target, id)) return\n',
      ],
    ],
    task: 'lookup',
    says: /after 0 requests[^]*the node's own ID/,
  },
  {
    name: 'takes-any-target',
    changes: [["message.type === 'find-node' && this.#isId(message.target)", "message.type === 'find-node'"]],
    task: 'bad-input',
    says: /it sent 1 packet.*target: Uint8Array\(7\)/,
  },
  {
    name: 'one-ping-for-all-buckets',
    changes: [['!this.#pendingPings.has(oldest.address)', 'this.#pendingPings.size === 0']],
    task: 'eviction',
    says: /in a full bucket\n.*it sent no ping/,
  },
  {
    name: 'pings-each-contact-once',
    changes: [['        this.#pendingPings.delete(oldest.address)\n', '']],
    task: 'eviction',
    says: /in a full bucket\n.*it sent no ping[^]*It last pinged node/,
  },
  {
    name: 'questions-are-no-sign-of-life',
    changes: [
      [
        seenRequester,
        '      if (!this.#bucketOf(requester).some((contact) => sameContact(contact, requester))) this.#seen(requester)\n',
      ],
    ],
    task: 'eviction',
    says: /the least recently seen contact.*\n.*it pinged node \d+/,
  },
  {
    name: 'never-retries-a-failed-contact',
    changes: [
      ['  readonly #requests: Requests\n', '  readonly #requests: Requests\n  readonly #failed = new Set<Address>()\n'],
      ['&& isNew', '&& !this.#failed.has(contact.address) && isNew'],
      ['add(nodes.contacts)', 'add(nodes.contacts)\n          else this.#failed.add(candidate.address)'],
    ],
    task: 'dead',
    says: /the lookup never queried it[^]*Does a timeout affect/,
  },
  {
    name: 'keeps-finished-lookups',
    changes: [
      [
        '  readonly #requests: Requests\n',
        '  readonly #requests: Requests\n  readonly #finished = new Map<string, Candidate[]>()\n',
      ],
      ['      isOver = true\n', '      isOver = true\n      this.#finished.set(toHex(target), candidates)\n'],
    ],
    task: 'cost',
    says: /kept growing: .* lookups/,
  },
  {
    name: 'compares-bucket-ids-by-identity',
    changes: [['({ id }) => sameId(id, contact.id)', '({ id }) => id === contact.id']],
    task: 'answer',
    says: /appears more than once\n.*compare their bytes/,
  },
  {
    name: 'compares-candidate-ids-by-identity',
    changes: [['some((each) => sameContact(each, contact))', 'some((each) => each.id === contact.id)']],
    task: 'lookup',
    says: /queried node \d+ for \S+ a second time/,
  },
  {
    name: 'reports-again-after-a-timeout',
    changes: [['      isOver = true\n', '']],
    task: 'dead',
    says: /finish a lookup a second time/,
  },
  {
    name: 'accepts-negative-addresses',
    changes: [[' && (address as number) >= 0', '']],
    task: 'bad-input',
    says: /whose response was malformed.*message.contacts\[0\].address is -1/,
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
    says: /should keep node \d+, because no request to it has failed/,
  },
  {
    name: 'evicts-the-rest-of-the-bucket',
    changes: [['if (at >= 0) bucket.splice(at, 1)', 'if (at >= 0) bucket.splice(at)']],
    task: 'dead',
    says: /should keep node \d+, because no request to it has failed/,
  },
  {
    name: 'skips-address-zero',
    changes: [['!this.#isSelf(contact) && isNew', 'contact.address && !this.#isSelf(contact) && isNew']],
    task: 'bad-input',
    says: /node 0 has the address 0/,
  },
]
