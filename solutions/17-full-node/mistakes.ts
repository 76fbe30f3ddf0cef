import type { Mistake } from '@peerlab/engine/judging'

const rumorCheck = 'if (!this.#accepts(from, payload)) return'
const replyCheck = 'if (!this.#accepts(from, block)) return'

export const mistakes: readonly Mistake[] = [
  {
    name: 'stays-connected-to-another-chain',
    changes: [['genesisId) return this.#ban(from)', 'genesisId) return']],
    task: 'join',
    says: /from node \d+ \(foreigner\)\n.*sent no peers\/bye/,
  },
  {
    name: 'answers-only-peers',
    changes: [['return this.#sendStatus(from)', 'return this.#peers.has(from) ? this.#sendStatus(from) : undefined']],
    task: 'join',
    says: /answer sync\/get-status from node 2 \(probe\) within 1 s\n.*sent no sync\/status/,
  },
  {
    name: 'relays-before-validating',
    changes: [[rumorCheck, '']],
    task: 'relay',
    says: /gossip\/rumor .* invalid signature/,
  },
  {
    name: 'trusts-the-id',
    changes: [['if (this.#rules.idOf(payload) !== id) return this.#ban(from)', '']],
    task: 'relay',
    says: /under its payload's ID[^]*a different id/,
  },
  {
    name: 'marks-forgeries-as-seen',
    changes: [
      ['const banMs', 'const seen = new Set()\nconst banMs'],
      [rumorCheck, 'if (seen.has(id)) return\nseen.add(id)\nif (!this.#accepts(from, payload)) return'],
    ],
    task: 'relay',
    says: /neither forwarded nor announced it[^]*had already sent a rumor with that ID/,
  },
  {
    name: 'trusts-downloaded-blocks',
    changes: [[replyCheck, '']],
    task: 'sync',
    says: /sync\/blocks .* invalid signature/,
  },
  {
    name: 'follows-the-highest-claim',
    changes: [
      ['const banMs', 'let highest = 0\nconst banMs'],
      ['&& !isWaiting)', '&& !isWaiting && height >= (highest = Math.max(highest, height)))'],
    ],
    task: 'sync',
    says: /lacks \d+ of the best chain's/,
  },
  {
    name: 'forgets-the-chain',
    changes: [["key.startsWith('block/')", 'false']],
    task: 'sync',
    says: /downloaded \d+ blocks again/,
  },
  {
    name: 'never-looks-for-a-better-chain',
    changes: [
      ['    this.#sendFeeler()\n', ''],
      ['staleTipMs = 3 * slotMs', 'staleTipMs = 10 * slotMs'],
    ],
    task: 'heal',
    says: /lacks \d+ of the best chain's[^]*sent no sync\/ message there after the network recovered at 76 s/,
  },
  {
    name: 'forgets-its-addresses',
    changes: [
      ['this.#table.save()', ''],
      ["this.#host.storage.set('anchors', this.#anchors)", ''],
    ],
    task: 'eclipse',
    says: /no handshake from an honest node/,
  },
  {
    name: 'counts-messages-instead-of-bytes',
    changes: [['wireSize(message)', '100']],
    task: 'flood',
    says: /sent \d+ kB to node \d+ \((sync-)?leech\)/,
  },
  {
    name: 'lets-gossip-bypass-the-limit',
    changes: [['send: (to, message) => this.#send(to, message),', '']],
    task: 'flood',
    says: /The largest share was gossip\/rumor messages/,
  },
  {
    name: 'has-no-quota',
    changes: [['if (accounts.has(account)) return false', '']],
    task: 'flood',
    says: /relayed both "Spam/,
  },
  {
    name: 'bans-the-relay',
    changes: [['takeQuota(payload)) return', 'takeQuota(payload)) return this.#ban(from)']],
    task: 'flood',
    says: /\((relay|validator)\) within 1 s\n.*sent no sync\/status/,
  },
  {
    name: 'sends-its-post-once',
    changes: [['this.#ownPosts.push(post)', '']],
    task: 'mainnet',
    says: /only attackers until 88 s, and didn't send the post again/,
  },
  {
    name: 'keeps-every-budget',
    changes: [['deleteIf(this.#budgets, (budget) => budget.isFull(now))', '']],
    task: 'mainnet',
    says: /still had \d+ .*There are \d+ in #budgets/,
  },
  {
    name: 'drops-the-timers-of-its-parts',
    changes: [['return this.#mux.onTimer(name, payload)', 'return']],
    task: 'join',
    says: /never sent a peers\/hello[^]*Does onTimer pass it to the parts/,
  },
  {
    name: 'expires-peers-at-once',
    changes: [['now - seenAt >= peeringTtlMs', 'now - seenAt >= 10']],
    task: 'mainnet',
    says: /Its honest peers included node \d+.*never sent them the post/,
  },
  {
    name: 'checks-the-genesis-only-in-hellos',
    changes: [['if (genesis !== this.#rules.genesisId)', 'if (isHello && genesis !== this.#rules.genesisId)']],
    task: 'join',
    says: /only in sync\/status/,
  },
  {
    name: 'checks-the-genesis-once',
    changes: [['if (genesis !==', 'if (!this.#peers.has(from) && genesis !==']],
    task: 'join',
    says: /your genesis at first, and then another/,
  },
  {
    name: 'leaves-its-own-end-open',
    changes: [["this.#discovery.onMessage(peer, { type: 'bye' })", '']],
    task: 'join',
    says: /still sent peers\/ping on that connection/,
  },
  {
    name: 'trusts-the-shape-of-sync-messages',
    changes: [['!syncMessages.has(message)', "!message.type.startsWith('sync/')"]],
    task: 'join',
    says: /TypeError/,
  },
  {
    name: 'never-renews-a-peering',
    changes: [
      ['  #ownPosts: Post[] = []', '  #ownPosts: Post[] = []\n#greeted = new Set()'],
      [
        'of this.#chosenPeers) {',
        'of this.#chosenPeers) {\n      if (this.#greeted.has(peer)) continue\n      this.#greeted.add(peer)',
      ],
    ],
    task: 'join',
    says: /waits for your sync\/hello/,
  },
  {
    name: 'trusts-its-anchors',
    changes: [
      [rumorCheck, 'if (!(this.#anchors.includes(from) && payload?.posts) && !this.#accepts(from, payload)) return'],
    ],
    task: 'relay',
    says: /valid blocks and posts at first, and then a forged block/,
  },
  {
    name: 'trusts-repaired-rumors',
    changes: [[rumorCheck, 'if (ttl > 1 && !this.#accepts(from, payload)) return']],
    task: 'relay',
    says: /a forged block with a ttl of 1/,
  },
  {
    name: 'trusts-the-ids-of-posts',
    changes: [['idOf(payload) !== id', "idOf(payload) !== id && 'height' in payload"]],
    task: 'relay',
    says: /a post under the wrong ID/,
  },
  {
    name: 'relays-what-it-should-ignore',
    changes: [["return validity === 'accept'", "return validity !== 'reject'"]],
    task: 'relay',
    says: /which was 40 slots (old|early)/,
  },
  {
    name: 'bans-for-clock-skew',
    changes: [["validity === 'reject'", "validity !== 'accept'"]],
    task: 'relay',
    says: /sent no sync\/status[^]*is honest, but some of its rumors are early/,
  },
  {
    name: 'drops-orphans',
    changes: [
      ['const withoutPadding', "if ('height' in payload && !this.#chain.get(id)) return\nconst withoutPadding"],
    ],
    task: 'relay',
    says: /neither forwarded nor announced it[^]*orphans/,
  },
  {
    name: 'never-evicts-a-peer',
    changes: [['now - seenAt >= peeringTtlMs', 'false']],
    task: 'relay',
    says: /whose last handshake arrived at/,
  },
  {
    name: 'validates-only-the-ends-of-a-reply',
    changes: [[replyCheck, 'if ([blocks[0], blocks.at(-1)].includes(block) && !this.#accepts(from, block)) return']],
    task: 'sync',
    says: /serves .*block \d+[^]*invalid signature/,
  },
  {
    name: 'trusts-a-known-id',
    changes: [[rumorCheck, 'if (!this.#chain.get(id) && !this.#accepts(from, payload)) return']],
    task: 'sync',
    says: /gossips .*block \d+ with the signature of/,
  },
  {
    name: 'repeats-a-claimed-height',
    changes: [
      [
        'this.#sendStatus(from)\n        return this.#onStatus',
        "this.#send(from, { ...message, type: 'sync/status' })\nreturn this.#onStatus",
      ],
    ],
    task: 'sync',
    says: /announced height 1000000/,
  },
  {
    name: 'restarts-each-download-from-its-head',
    changes: [['locator(cursor)', 'locator()']],
    task: 'heal',
    says: /a reorg takes several replies/,
  },
  {
    name: 'assumes-that-its-table-has-an-address',
    changes: [
      [
        '    this.#sendFeeler()\n',
        "this.#sendFeeler()\nthis.#send(this.#table.choose(), { type: 'sync/get-status' })\n",
      ],
    ],
    task: 'heal',
    says: /not an address/,
  },
  {
    name: 'has-no-anchors',
    changes: [['>= staleTipMs) this.#askAnchors()', '< 0) this.#askAnchors()']],
    task: 'eclipse',
    says: /lacks \d+ of the best chain's/,
  },
  {
    name: 'never-evicts-an-anchor',
    changes: [['this.#anchors = withFirst', 'if (this.#anchors.length < maxAnchors) this.#anchors = withFirst']],
    task: 'eclipse',
    says: /lacks \d+ of the best chain's/,
  },
  {
    name: 'scans-its-whole-table',
    changes: [
      [
        'const anchor of this.#anchors) {\n      if (!this',
        'const anchor of this.#table.tried.values()) {\n      if (!this',
      ],
    ],
    task: 'eclipse',
    says: /at most 60 unanswered/,
  },
  {
    name: 'forgets-the-quota-early',
    changes: [['slot < this.#rules.slot - postTtlSlots', 'slot < this.#rules.slot - 15']],
    task: 'flood',
    says: /relayed both "Spam/,
  },
  {
    name: 'exempts-its-own-posts',
    changes: [['if (!this.#takeQuota(post))', 'if (false)']],
    task: 'flood',
    says: /relayed both "Hello from node 0/,
  },
  {
    name: 'limits-only-peers',
    changes: [['if (budget.take(', 'if (!this.#peers.has(to) || budget.take(']],
    task: 'flood',
    says: /requests blocks without a handshake/,
  },
  {
    name: 'exempts-statuses-from-the-limit',
    changes: [["this.#send(to, { type: 'sync/status'", "this.#host.send(to, { type: 'sync/status'"]],
    task: 'flood',
    says: /The largest share was sync\/status/,
  },
  {
    name: 'never-prunes-its-quota',
    changes: [['slot < this.#rules.slot - postTtlSlots', 'false']],
    task: 'mainnet',
    says: /The most entries are in #posters/,
  },
  {
    name: 'keeps-every-orphan',
    changes: [
      ['  #ownPosts: Post[] = []', '  #ownPosts: Post[] = []\n#orphans = []'],
      [
        "if (this.#chain.add(block) !== 'added') return",
        "if (this.#chain.add(block) !== 'added') return void this.#orphans.push(block)",
      ],
    ],
    task: 'mainnet',
    says: /The most entries are in #orphans/,
  },
  {
    name: 'trusts-the-nodes-that-it-dialed',
    changes: [
      ['const validity = ', "const validity = this.#discovery.connections.get(from)?.isOutgoing ? 'accept' : "],
    ],
    task: 'relay',
    says: /valid blocks and posts at first, and then a forged block/,
  },
  {
    name: 'exempts-anchors-from-the-limit',
    changes: [['if (budget.take(', 'if (this.#anchors.includes(to) || budget.take(']],
    task: 'flood',
    says: /delivers each block first/,
  },
  {
    name: 'rebroadcasts-once',
    changes: [['slot < this.#rules.slot - 1', 'slot === this.#rules.slot - 2']],
    task: 'mainnet',
    says: /keep sending its post.*\n.*stopped at/,
  },
  {
    name: 'rebroadcasts-expired-posts',
    changes: [['slot >= this.#rules.slot - postTtlSlots', 'true']],
    task: 'mainnet',
    says: /which was 33 slots old/,
  },
  {
    name: 'peers-with-any-status',
    changes: [['(isHello && hasRoom)', 'hasRoom']],
    task: 'relay',
    says: /neither node ever sent the other a sync\/hello/,
  },
  {
    name: 'ignores-hellos-when-full',
    changes: [
      ["case 'sync/hello':", "case 'sync/hello':\nif (!this.#peers.has(from) && this.#peers.size >= maxPeers) return"],
    ],
    task: 'mainnet',
    says: /answer sync\/hello from node \d+ \(\w+\) within 1 s\n.*sent no sync\/status/,
  },
  {
    name: 'never-evicts-an-address',
    changes: [['this.#table.failed(this.#pendingFeeler)', '{}']],
    task: 'mainnet',
    says: /to dead addresses, and none to node 3/,
  },
  {
    name: 'never-tests-or-evicts-an-address',
    changes: [
      ['this.#table.failed(this.#pendingFeeler)', '{}'],
      ['this.#table.test(),', ''],
    ],
    task: 'mainnet',
    says: /to dead addresses, and none to node 3/,
  },
  {
    name: 'trusts-a-known-signature',
    changes: [
      [
        'const validity = ',
        "const validity = this.#chain.best.some((b) => b.signature === item?.signature) ? 'accept' : ",
      ],
    ],
    task: 'relay',
    says: /gossips .*block \d+ with the [^]*invalid signature/,
  },
  {
    name: 'keeps-one-block-per-height',
    changes: [['this.#rules.idOf(block)}`', 'block.height}`']],
    task: 'heal',
    says: /fork \(blocks[^]*fell from height \d+ to \d+/,
  },
  {
    name: 'deletes-its-chain-before-saving-it',
    changes: [
      [
        'set(`block/${this.#rules.idOf(block)}`, block)',
        "delete('block/all')\nthis.#host.storage.set('block/all', this.#chain.best)",
      ],
    ],
    task: 'heal',
    says: /just before it stores "block\/all"[^]*fell from height \d+ to 0/,
  },
]
