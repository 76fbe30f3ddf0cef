import type { Mistake } from '@peerlab/engine/judging'

const giveUp = 'for (const [peer, deadline] of this.#calls) if (now >= deadline) this.#giveUp(peer)'
const bye = "    } else this.#host.send(from, { type: 'bye' }) // too late, or never called"

/** One more field. */
const state = (field: string): readonly [string, string] => [
  '  readonly #options: DiscoveryOptions\n',
  `  readonly #options: DiscoveryOptions\n  ${field}\n`,
]

export const mistakes: readonly Mistake[] = [
  {
    name: 'answers-nobody-who-asks',
    changes: [
      ["if (message.type === 'get-peers') this.#host.send(from, { type: 'peers', peers: this.#somePeers(from) })", ''],
    ],
    task: 'welcome',
    says: /asked node \d+ for peers and got no answer/,
  },
  {
    name: 'does-not-report-who-called',
    changes: [
      [
        "this.#host.report('connected', { peer, isOutgoing })",
        "this.#host.report('connected', { peer, isOutgoing: true })",
      ],
    ],
    task: 'welcome',
    says: /reported it with isOutgoing true/,
  },
  {
    name: 'claims-a-connection-when-it-calls',
    changes: [
      [
        "this.#calls.set(peer, now + dialTimeout)\n      this.#host.send(peer, { type: 'hello' })",
        "this.#connect(peer, true)\n      this.#host.send(peer, { type: 'hello' })",
      ],
    ],
    task: 'enter',
    says: /reported a connection with node \d+, although no welcome at this moment had opened that connection/,
  },
  {
    name: 'calls-the-bootnode-once',
    changes: [[giveUp, '']],
    task: 'enter',
    says: /called a bootnode \d times, the last time at [\d.]+ ms, and it has no connection/,
  },
  {
    name: 'asks-nobody',
    changes: [['      this.#connect(from, true)\n      this.#ask(from)\n', '      this.#connect(from, true)\n']],
    task: 'enter',
    says: /was welcomed by node 0, but did not ask it for peers/,
  },
  {
    name: 'guesses-addresses',
    changes: [
      [
        'const candidates = heardOf.length > 0 ? heardOf : Array.from(neighbors).filter(isFree)',
        'const candidates = [1, 2, 3, 4, 5, 6, 7].map((step) => (this.#host.address + step) as Address)',
      ],
    ],
    task: 'loop',
    says: /called an address that no node has, which was in none of its messages/,
  },
  {
    name: 'calls-itself',
    changes: [
      ['if (peer === this.#host.address || this.#known.has(peer)) continue', 'if (this.#known.has(peer)) continue'],
    ],
    task: 'loop',
    says: /sent a packet to itself/,
  },
  {
    name: 'asks-only-once',
    changes: [
      [
        'if (this.#outgoing < target) for (const peer of random.sample([...this.#connections.keys()], 1)) this.#ask(peer)',
        '',
      ],
    ],
    task: 'loop',
    says: /it last asked for peers at [\d.]+ ms, and knows nobody else/,
  },
  {
    name: 'waits-for-ever',
    changes: [[giveUp, '']],
    task: 'dead',
    says: /got no answer, and has called nobody since [\d.]+ ms; a call waits 2000 ms/,
  },
  {
    name: 'remembers-the-dead',
    changes: [["if (this.#known.delete(peer)) this.#host.report('forgot', { peer })", '']],
    task: 'dead',
    says: /called node \d+ for the 4th time in a row without an answer/,
  },
  {
    name: 'takes-late-welcomes',
    changes: [[bye, '    } else this.#connect(from, true)']],
    task: 'slow',
    says: /by a welcome that came [\d.]+ ms after its call: a call waits 2000 ms/,
  },
  {
    name: 'says-no-bye',
    changes: [[bye, '    }']],
    task: 'slow',
    says: /after its call; a call waits 2000 ms, and sent no bye/,
  },
  {
    name: 'welcomes-everybody',
    changes: [['incoming >= limit - target', 'incoming >= 1000']],
    task: 'limits',
    says: /got a hello from node \d+ and sent welcome/,
  },
  {
    name: 'counts-no-waiting-calls',
    changes: [['target - this.#outgoing - this.#calls.size', 'target - this.#outgoing']],
    task: 'limits',
    says: /has 5 outgoing connections/,
  },
  {
    name: 'trusts-its-input',
    changes: [
      [
        'return Array.isArray(peers) && peers.length <= maxShared && peers.every(isAddress)',
        'return Array.isArray(peers)',
      ],
    ],
    task: 'bad-input',
    says: /got \{"type":"(peers|full)","peers":\[.*\]\} and did not report it/,
  },
  {
    name: 'passes-on-hearsay',
    changes: [['const others = this.#verified.filter', 'const others = [...this.#known.keys()].filter']],
    task: 'hearsay',
    says: /has node \d+, from which it never got a packet: the address may be a lie/,
  },
  {
    name: 'believes-what-it-did-not-ask-for',
    changes: [
      [
        "else if (connection === undefined) this.#host.send(from, { type: 'bye' })",
        "else if (message.type === 'peers') this.#learn(message.peers, from)\n    else if (connection === undefined) this.#host.send(from, { type: 'bye' })",
      ],
    ],
    task: 'hearsay',
    says: /called an address that no node has, which was only in a list that it had not asked for/,
  },
  {
    name: 'believes-one-source-without-bound',
    changes: [
      [
        'if (room <= 0 || this.#known.size >= maxKnown) return',
        'if (room <= -1000 || this.#known.size >= maxKnown) return',
      ],
    ],
    task: 'hearsay',
    says: /can only be from the last answer of node \d+/,
  },
  {
    name: 'knows-without-bound',
    changes: [
      ['if (room <= 0 || this.#known.size >= maxKnown) return', 'if (this.#known.size >= 10_000) return'],
      [
        '    let room = maxPerSource - [...this.#known.values()].filter((known) => isHearsayOf(known, source)).length\n',
        '    let room = 16 + maxPerSource\n',
      ],
    ],
    task: 'hearsay',
    says: /address that (it had received before the last answer|can only be from the last answer of node \d+)/,
  },
  {
    name: 'drops-the-quiet',
    changes: [["} else if (quiet >= silence / 3) this.#host.send(peer, { type: 'ping' })", '}']],
    task: 'silence',
    says: /dropped node \d+, but none of its pings was unanswered/,
  },
  {
    name: 'counts-on-the-dead',
    changes: [["      this.#disconnect(peer, 'silence')\n      this.#giveUp(peer)\n", '']],
    task: 'silence',
    says: /still counts node \d+ as connected, which crashed at [\d.]+ ms/,
  },
  {
    name: 'answers-no-ping',
    changes: [["if (message.type === 'ping') this.#host.send(from, { type: 'pong' })", '']],
    task: 'silence',
    says: /sent node \d+ a ping, but got no pong/,
  },
  {
    name: 'stores-nothing',
    changes: [["    storage.set('peers', this.#verified)\n", '']],
    task: 'restart',
    says: /its storage is empty, and it called only the bootnode, which is gone/,
  },
  {
    name: 'asks-everybody-on-every-beat',
    changes: [
      [
        'if (this.#outgoing < target) for (const peer of random.sample([...this.#connections.keys()], 1)) this.#ask(peer)',
        'for (const peer of this.#connections.keys()) this.#ask(peer)',
      ],
    ],
    task: 'cost',
    says: /connections took \d+ packets \(.*\d+ get-peers/,
  },
  {
    name: 'pings-on-every-beat',
    changes: [['quiet >= silence / 3', 'quiet > 0']],
    task: 'silence',
    says: /sent a ping to node \d+, from which a packet had come [\d.]+ ms before/,
  },
  {
    name: 'ignores-bye',
    changes: [["this.#disconnect(from, 'bye')", 'return']],
    task: 'slow',
    says: /got a bye from node \d+, but still counts it as connected/,
  },
  {
    name: 'waits-too-long',
    changes: [['now + dialTimeout', 'now + 2 * dialTimeout']],
    task: 'slow',
    says: /by a welcome that came [\d.]+ ms after its call: a call waits 2000 ms/,
  },
  {
    name: 'refuses-who-called-at-the-same-time',
    changes: [['    if (this.#connections.has(from)) return\n    if (this.#calls', '    if (this.#calls']],
    task: 'loop',
    says: /got a welcome from node \d+, to which it was already connected, and sent bye/,
  },
  {
    name: 'is-full-and-names-nobody',
    changes: [["{ type: 'full', peers: this.#somePeers(from) }", "{ type: 'full', peers: [] }"]],
    task: 'limits',
    says: /a full with an empty list, so that one has nobody to call/,
  },
  {
    name: 'refuses-the-longest-list',
    changes: [['peers.length <= maxShared', 'peers.length < maxShared']],
    task: 'bad-input',
    says: /and reported it as malformed/,
  },
  {
    name: 'names-always-the-same',
    changes: [
      ['this.#host.random.sample(others, this.#options.maxShared)', 'others.slice(0, this.#options.maxShared)'],
    ],
    task: 'hearsay',
    says: /sent \d+ lists with the same \d/,
  },
  {
    name: 'gives-up-after-one-ping',
    changes: [['if (quiet >= silence) {', 'if (quiet >= silence / 2) {']],
    task: 'silence',
    says: /dropped node \d+ after [\d.]+ ms without a packet from it, and 1 ping/,
  },
  {
    name: 'stores-hearsay',
    changes: [["storage.set('peers', this.#verified)", "storage.set('peers', [...this.#known.keys()])"]],
    task: 'restart',
    says: /called node \d+, which had never answered it before the restart/,
  },
  {
    name: 'calls-the-first-bootnode-only',
    changes: [['Array.from(neighbors).filter(isFree)', 'Array.from(neighbors).slice(0, 1).filter(isFree)']],
    task: 'enter',
    says: /called a bootnode \d+ times, the last time at [\d.]+ ms, and it has no connection/,
  },
  {
    name: 'knows-the-period-by-heart',
    changes: [["this.#host.setTimer('beat', period)", "this.#host.setTimer('beat', 1000)"]],
    task: 'loop',
    says: /to send get-peers every 500 ms/,
  },
  {
    name: 'never-forgives-an-address',
    changes: [
      state('readonly #dead = new Set<Address>()'),
      [
        'this.#calls.delete(peer)\n    if (this.#known',
        'this.#calls.delete(peer)\n    this.#dead.add(peer)\n    if (this.#known',
      ],
      ['|| this.#known.has(peer)) continue', '|| this.#known.has(peer) || this.#dead.has(peer)) continue'],
    ],
    task: 'dead',
    says: /never called there again\. .* until somebody sends it again/,
  },
  {
    name: 'keeps-the-place-of-who-left',
    changes: [
      state('#incoming = 0'),
      ['const incoming = this.#connections.size - this.#outgoing', 'const incoming = this.#incoming'],
      ['    this.#connections.set(peer, {', '    if (!isOutgoing) this.#incoming++\n    this.#connections.set(peer, {'],
    ],
    task: 'limits',
    says: /got a hello from node 9 and sent full/,
  },
  {
    name: 'does-not-read-who-else-there-is',
    changes: [['    this.#verify(from)\n    this.#learn(peers, from)\n', '    this.#verify(from)\n']],
    task: 'limits',
    says: /sent node 1 the address of node 2, but it never called there/,
  },
  {
    name: 'knows-the-time-of-a-call-by-heart',
    changes: [['now + dialTimeout', 'now + 2000']],
    task: 'limits',
    says: /was welcomed by node \d+ and did not report it/,
  },
  {
    name: 'believes-all-from-whom-it-once-asked',
    changes: [['this.#asked.delete(from)) this.#learn', 'this.#asked.has(from)) this.#learn']],
    task: 'hearsay',
    says: /which was only in a list that it had not asked for/,
  },
  {
    name: 'names-eight-whatever-is-allowed',
    changes: [['this.#host.random.sample(others, this.#options.maxShared)', 'this.#host.random.sample(others, 8)']],
    task: 'hearsay',
    says: /with \d addresses, although maxShared is 6/,
  },
  {
    name: 'knows-the-silence-by-heart',
    changes: [['const { silence } = this.#options', 'const silence = 6000']],
    task: 'silence',
    says: /and to drop it after 7500 ms/,
  },
]
