import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'tells-its-inside-address',
    changes: [['[this.#relay.observed!]', '[this.#host.address]']],
    task: 'endpoint',
    says: /it sent its private address \(host\.address\)/,
  },
  {
    name: 'the-caller-begins',
    changes: [
      [
        "circuit.direction === 'inbound') this.#startAttempt()",
        "circuit.direction === 'outbound') this.#startAttempt()",
      ],
    ],
    task: 'endpoint',
    says: /sent one, but the listener must go first/,
  },
  {
    name: 'waits-for-a-whole-round-trip',
    changes: [['(this.#host.now - this.#sentAt) / 2', 'this.#host.now - this.#sentAt']],
    task: 'moment',
    says: /Bob \(node 2\) should probe at 520 ms.*\n.*80 ms too late/,
  },
  {
    name: 'does-not-wait',
    changes: [["this.#host.setTimer('probe', (this.#host.now - this.#sentAt) / 2)", 'this.#probe()']],
    task: 'moment',
    says: /80 ms too early/,
  },
  {
    name: 'draws-a-new-nonce-for-the-answer',
    changes: [['      this.#nonce = nonce\n', '      this.#nonce = randomToken(this.#host.random)\n']],
    task: 'moment',
    says: /its punch-connect has a different nonce/,
  },
  {
    name: 'sends-one-probe',
    changes: [["    this.#host.setTimer('probe', pause)\n", '']],
    task: 'punch',
    says: /sent 1 probe, and then none/,
  },
  {
    name: 'does-not-answer-probes',
    changes: [["    this.#host.send(from, { type: 'probe-reply', token: this.#peerToken })\n", '']],
    task: 'punch',
    says: /answer a valid probe.*\n.*sent no probe-reply/,
  },
  {
    name: 'takes-a-probe-for-a-way',
    changes: [['this.#onProbe(from)', 'this.#onProbeReply(from)']],
    task: 'punch',
    says: /Do you count a probe as a reply/,
  },
  {
    name: 'takes-any-answer',
    changes: [['    if (!isDialer && nonce !== this.#nonce) return // A stale reply.\n', '']],
    task: 'loss',
    says: /sent punch-sync after a reply with the nonce 7/,
  },
  {
    name: 'sends-its-own-token',
    changes: [
      [
        "this.#host.send(address, { type: 'probe', token: this.#peerToken })",
        "this.#host.send(address, { type: 'probe', token: this.#ownToken })",
      ],
    ],
    task: 'punch',
    says: /its first probe carried its own token/,
  },
  {
    name: 'reports-each-answer',
    changes: [['if (this.#direct !== undefined) return', '']],
    task: 'punch',
    says: /only for the first probe-reply\n.*it reported again/,
  },
  {
    name: 'knocks-only-where-it-was-told',
    changes: [['if (hasRoom) this.#candidates.add(from)', '']],
    task: 'matrix',
    says: /of which 0 reached Bob[^]*Do you also probe the source address/,
  },
  {
    name: 'never-gives-up',
    changes: [["    this.#host.setTimer('over', attempts * attemptDuration)\n", '']],
    task: 'fallback',
    says: /'relayed'.*\n.*it still hadn't by 20000 ms/,
  },
  {
    name: 'probes-on-after-it-gave-up',
    changes: [["    this.#host.cancelTimer('probe')\n", '']],
    task: 'fallback',
    says: /it still sent probe to/,
  },
  {
    name: 'is-silent-without-a-direct-way',
    changes: [["this.#sendOverCircuit({ type: 'talk', payload })", '']],
    task: 'fallback',
    says: /through the relay\n.*Bob \(node 2\) sent nothing/,
  },
  {
    name: 'tries-once',
    changes: [["this.#host.setTimer('attempt', attemptDuration)", '']],
    task: 'loss',
    says: /the relay dropped a punch-sync for Alice \(node 1\), and neither peer used the circuit/,
  },
  {
    name: 'asks-once',
    changes: [["    this.#host.setTimer('answer', this.#options.connectTimeout)\n", '']],
    task: 'loss',
    says: /the relay dropped a punch-connect for Alice \(node 1\), and neither peer used the circuit/,
  },
  {
    name: 'answers-strangers',
    changes: [['message.token !== this.#ownToken', 'false']],
    task: 'strangers',
    says: /no such reply had arrived.*\{ type: "probe-reply", token: 7 \}/,
  },
  {
    name: 'can-be-aimed-at-victims',
    changes: [['0, this.#options.maxAddresses', '0, Infinity']],
    task: 'strangers',
    says: /it sent 1 packet.*addresses: \[0, 1, 2, 3\]/,
  },
  {
    name: 'lets-the-door-close',
    changes: [["    this.#host.setTimer('probe', this.#options.keepAlive)\n", "    this.#host.cancelTimer('probe')\n"]],
    task: 'keep-alive',
    says: /it sent nothing directly from \S+ ms to 100000 ms/,
  },
  {
    name: 'punches-for-ever',
    changes: [
      ["'probe', keepAlive", "'probe', this.#options.probeInterval[1]"],
      ["    this.#host.setTimer('probe', this.#options.keepAlive)\n", ''],
    ],
    task: 'cost',
    says: /They sent \d{3,} after both had connected directly/,
  },
  {
    name: 'keeps-the-relay-busy',
    changes: [["    this.#host.setTimer('grace', this.#options.grace)\n", '']],
    task: 'cost',
    says: /the circuit was still open/,
  },
  {
    name: 'obeys-any-sync',
    changes: [['if (message.nonce === this.#nonce) this.#probe()', 'this.#probe()']],
    task: 'strangers',
    says: /it probed after punch-sync with nonce 7099/,
  },
  {
    name: 'collects-victims',
    changes: [
      ['this.#candidates = new Set(addresses)', 'for (const address of addresses) this.#candidates.add(address)'],
    ],
    task: 'strangers',
    says: /sent 6 probes\n.*replace the previous list/,
  },
  {
    name: 'has-one-token-for-all-circuits',
    changes: [
      [
        'this.#ownToken = randomToken(this.#host.random)',
        'if (Number.isNaN(this.#ownToken)) this.#ownToken = randomToken(this.#host.random)',
      ],
    ],
    task: 'strangers',
    says: /a new token for each circuit[^]*it repeated a value/,
  },
  {
    name: 'counts-its-nonces',
    changes: [['this.#nonce = randomToken(this.#host.random)', 'this.#nonce = (this.#nonce || 0) + 1']],
    task: 'strangers',
    says: /a new nonce for each attempt[^]*a value below 1000/,
  },
  {
    name: 'says-nothing-of-what-was-malformed',
    changes: [['{ type: message.type }', '{ type: typeof message.type }']],
    task: 'strangers',
    says: /reported 'malformed' with \{ type: "string" \}/,
  },
  {
    name: 'answers-another-attempt',
    changes: [['      this.#attempt = attempt\n', '']],
    task: 'moment',
    says: /its punch-connect has a different attempt/,
  },
  {
    name: 'does-not-say-to-whom-the-way-leads',
    changes: [['{ peer, address,', '{ address,']],
    task: 'punch',
    says: /peer is undefined/,
  },
  {
    name: 'hangs-up-at-once',
    changes: [["this.#host.setTimer('grace', this.#options.grace)", "this.#host.setTimer('grace', 0)"]],
    task: 'cost',
    says: /should stay open for 5000 ms.*\n.*it was closed after 40 ms/,
  },
  {
    name: 'knocks-too-rarely',
    changes: [
      ["    this.#host.setTimer('probe', this.#options.keepAlive)\n", "    this.#host.setTimer('probe', 25_000)\n"],
    ],
    task: 'keep-alive',
    says: /its NAT mapping expires after 20000 ms/,
  },
  {
    name: 'counts-attempts-from-zero',
    changes: [
      ['    this.#attempt++\n    if (this.#attempt < attempts)', '    if (this.#attempt++ < attempts)'],
      ['attempt: this.#attempt,', 'attempt: this.#attempt - 1,'],
    ],
    task: 'endpoint',
    says: /its first punch-connect had attempt 0/,
  },
  {
    name: 'probes-one-address',
    changes: [['new Set(addresses)', 'new Set(addresses.slice(0, 1))']],
    task: 'punch',
    says: /each of the 3 advertised addresses[^]*sent 1 probe/,
  },
  {
    name: 'answers-where-it-was-told',
    changes: [
      [
        "this.#host.send(from, { type: 'probe-reply'",
        "this.#host.send([...this.#candidates][0]!, { type: 'probe-reply'",
      ],
    ],
    task: 'punch',
    says: /no reply reached him[^]*a probe's source address/,
  },
  {
    name: 'knows-the-pauses-by-heart',
    changes: [['this.#options.probeInterval', '[10, 200]']],
    task: 'punch',
    says: /a random 30 to 60 ms \(probeInterval\)/,
  },
  {
    name: 'knows-the-number-of-attempts-by-heart',
    changes: [['if (this.#attempt < attempts)', 'if (this.#attempt < Math.min(attempts, 3))']],
    task: 'fallback',
    says: /attempts 1 to 4[^]*its attempts were 1, 2, 3(?!,)/,
  },
  {
    name: 'tries-on-when-there-is-a-way',
    changes: [["this.#host.cancelTimer('attempt')", '']],
    task: 'fallback',
    says: /once it's connected directly\n.*sent punch-connect again/,
  },
  {
    name: 'gives-up-what-it-has',
    changes: [["this.#host.cancelTimer('over')", '']],
    task: 'fallback',
    says: /once it's connected directly\n.*reported 'relayed'/,
  },
  {
    name: 'takes-the-way-of-an-old-circuit',
    changes: [['    this.#direct = undefined\n', '']],
    task: 'fallback',
    says: /didn't report 'heard'.*belongs to an earlier circuit/,
  },
  {
    name: 'goes-on-asking-after-the-answer',
    changes: [["      this.#host.cancelTimer('answer')\n      this.#sendOverCircuit(", '      this.#sendOverCircuit(']],
    task: 'loss',
    says: /once the reply arrives\n.*it sent another one/,
  },
  {
    name: 'asks-twice-at-most',
    changes: [
      [
        "    this.#host.setTimer('answer', this.#options.connectTimeout)\n",
        "    if (this.#connectCount++ % 2 === 0) this.#host.setTimer('answer', this.#options.connectTimeout)\n",
      ],
      ['  #ownToken = NaN\n', '  #ownToken = NaN\n  #connectCount = 0\n'],
    ],
    task: 'loss',
    says: /it never retransmitted.*punch-connect number 2/,
  },
  {
    name: 'measures-from-the-first-question',
    changes: [
      ['    this.#sentAt = this.#host.now\n', ''],
      ['    this.#attempt++\n', '    this.#attempt++\n    this.#sentAt = this.#host.now\n'],
    ],
    task: 'loss',
    says: /half of its 160 ms round trip[^]*500 ms too late/,
  },
  {
    name: 'changes-its-token-in-the-middle',
    changes: [
      [
        '    this.#nonce = randomToken(this.#host.random)\n',
        '    this.#nonce = randomToken(this.#host.random)\n    this.#ownToken = randomToken(this.#host.random)\n',
      ],
    ],
    task: 'strangers',
    says: /should keep its token for the lifetime of the circuit/,
  },
  {
    name: 'remembers-old-nonces',
    changes: [
      ['if (message.nonce === this.#nonce) this.#probe()', 'if (this.#nonces.has(message.nonce)) this.#probe()'],
      ['  #ownToken = NaN\n', '  #ownToken = NaN\n  readonly #nonces = new Set<number>()\n'],
      ['      this.#nonce = nonce\n', '      this.#nonce = nonce\n      this.#nonces.add(nonce)\n'],
    ],
    task: 'strangers',
    says: /it probed after punch-sync with nonce 7003/,
  },
  {
    name: 'knows-the-pause-of-keep-alive-by-heart',
    changes: [
      ["'probe', keepAlive", "'probe', 15_000"],
      ["setTimer('probe', this.#options.keepAlive)", "setTimer('probe', 15_000)"],
    ],
    task: 'keep-alive',
    says: /its NAT mapping expires after 4000 ms/,
  },
  {
    name: 'knows-the-grace-by-heart',
    changes: [["setTimer('grace', this.#options.grace)", "setTimer('grace', 5000)"]],
    task: 'cost',
    says: /the circuit was still open/,
  },
  {
    name: 'truncates-the-send-time-to-32-bits',
    changes: [['this.#sentAt = this.#host.now', 'this.#sentAt = this.#host.now | 0']],
    task: 'fallback',
    says: /The clock was near 2\^31 milliseconds/,
  },
  {
    name: 'keeps-every-circuit',
    changes: [
      ['  #ownToken = NaN\n', '  #ownToken = NaN\n  readonly #circuits: Circuit[] = []\n'],
      ['this.#circuit = circuit\n', 'this.#circuit = circuit\n    this.#circuits.push(circuit)\n'],
    ],
    task: 'cost',
    says: /forget a circuit.*\n.*kept growing/,
  },
  {
    name: 'drops-falsy-payloads',
    changes: [['payload === undefined', '!payload']],
    task: 'fallback',
    says: /didn't report 'heard'[^]*Only undefined is missing/,
  },
  {
    name: 'stops-keep-alives-after-four-hours',
    changes: [
      [
        "this.#host.setTimer('probe', keepAlive)",
        "if (this.#host.now < 4 * 3_600_000) this.#host.setTimer('probe', keepAlive)",
      ],
    ],
    task: 'keep-alive',
    says: /it sent nothing directly/,
  },
  {
    name: 'rejects-address-zero',
    changes: [['whole(0,', 'whole(1,']],
    task: 'strangers',
    says: /sent 0 probes.*listed \[0, 21\]/,
  },
]
