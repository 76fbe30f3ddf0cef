import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'tells-its-inside-address',
    changes: [['[this.#relay.observed!]', '[this.#host.address]']],
    task: 'endpoint',
    says: /it sent its private `host\.address`/,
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
    says: /only the dialer did/,
  },
  {
    name: 'waits-for-a-whole-round-trip',
    changes: [['(this.#host.now - this.#sentAt) / 2', 'this.#host.now - this.#sentAt']],
    task: 'moment',
    says: /it waited 160 ms\. That's the whole round trip/,
  },
  {
    name: 'does-not-wait',
    changes: [["this.#host.setTimer('probe', (this.#host.now - this.#sentAt) / 2)", 'this.#probe()']],
    task: 'moment',
    says: /half a round trip \(80 ms\)[^]*it waited 0 ms/,
  },
  {
    name: 'draws-a-new-nonce-for-the-answer',
    changes: [['      this.#nonce = nonce\n', '      this.#nonce = randomToken(this.#host.random)\n']],
    task: 'moment',
    says: /echo the nonce.*\n.*its punch-connect carried/,
  },
  {
    name: 'sends-one-probe',
    changes: [["    this.#host.setTimer('probe', pause)\n", '']],
    task: 'punch',
    says: /it stopped after 1 probe/,
  },
  {
    name: 'does-not-answer-probes',
    changes: [["    this.#host.send(from, { type: 'probe-reply', token: this.#peerToken })\n", '']],
    task: 'punch',
    says: /answer a probe.*\n.*sent no probe-reply/,
  },
  {
    name: 'takes-a-probe-for-a-way',
    changes: [['this.#onProbe(from)', 'this.#onProbeReply(from)']],
    task: 'punch',
    says: /only for a probe-reply\n.*it accepted a probe/,
  },
  {
    name: 'takes-any-answer',
    changes: [['    if (!isDialer && nonce !== this.#nonce) return', '']],
    task: 'loss',
    says: /without its latest nonce\n.*it sent punch-sync/,
  },
  {
    name: 'sends-its-own-token',
    changes: [
      [
        "this.#host.send(address, { type: 'probe', token: this.#peerToken })",
        "this.#host.send(address, { type: 'probe', token: this.#ownToken })",
      ],
    ],
    task: 'moment',
    says: /probe with Alice's token\n.*its own token/,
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
    says: /also probe the new port/,
  },
  {
    name: 'never-gives-up',
    changes: [["    this.#host.setTimer('over', attempts * attemptDuration)\n", '']],
    task: 'fallback',
    says: /'relayed' 15000 ms.*\n.*no timer fired then/,
  },
  {
    name: 'probes-on-after-it-gave-up',
    changes: [['    this.#hasGivenUp = true\n', '']],
    task: 'fallback',
    says: /after reporting 'relayed'\n.*another probe/,
  },
  {
    name: 'is-silent-without-a-direct-way',
    changes: [["this.#sendOverCircuit({ type: 'talk', payload })", '']],
    task: 'fallback',
    says: /through the relay.*\n.*it sent nothing/,
  },
  {
    name: 'tries-once',
    changes: [["this.#host.setTimer('attempt', attemptDuration)", '']],
    task: 'loss',
    says: /start attempt 2 of 3.*\n.*no timer fired then/,
  },
  {
    name: 'asks-once',
    changes: [["    this.#host.setTimer('answer', this.#options.connectTimeout)\n", '']],
    task: 'loss',
    says: /repeat an unanswered punch-connect after 1000 ms.*\n.*no timer fired then/,
  },
  {
    name: 'answers-strangers',
    changes: [['message.token !== this.#ownToken', 'false']],
    task: 'strangers',
    says: /it accepted another token/,
  },
  {
    name: 'can-be-aimed-at-victims',
    changes: [['0, this.#options.maxAddresses', '0, Infinity']],
    task: 'strangers',
    says: /more than 3 addresses.*\n.*it answered/,
  },
  {
    name: 'lets-the-door-close',
    changes: [["    this.#host.setTimer('probe', this.#options.keepAlive)\n", "    this.#host.cancelTimer('probe')\n"]],
    task: 'keep-alive',
    says: /probe every 15000 ms.*\n.*no timer fired then/,
  },
  {
    name: 'punches-for-ever',
    changes: [
      ["'probe', keepAlive", "'probe', this.#options.probeInterval[1]"],
      ["    this.#host.setTimer('probe', this.#options.keepAlive)\n", ''],
    ],
    task: 'cost',
    says: /probe every 15000 ms.*\n.*it waited 200 ms/,
  },
  {
    name: 'keeps-the-relay-busy',
    changes: [["    this.#host.setTimer('grace', this.#options.grace)\n", '']],
    task: 'cost',
    says: /close the circuit 5000 ms.*\n.*no timer fired then/,
  },
  {
    name: 'obeys-any-sync',
    changes: [['if (message.nonce === this.#nonce) this.#probe()', 'this.#probe()']],
    task: 'strangers',
    says: /it probed after one with another nonce/,
  },
  {
    name: 'collects-victims',
    changes: [
      ['this.#candidates = new Set(addresses)', 'for (const address of addresses) this.#candidates.add(address)'],
    ],
    task: 'strangers',
    says: /sent 6 probes\n.*only the latest list counts/,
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
    says: /a new random token for each circuit[^]*it repeated a value/,
  },
  {
    name: 'counts-its-nonces',
    changes: [['this.#nonce = randomToken(this.#host.random)', 'this.#nonce = (this.#nonce || 0) + 1']],
    task: 'strangers',
    says: /a new random nonce for each attempt[^]*a value below 1000/,
  },
  {
    name: 'says-nothing-of-what-was-malformed',
    changes: [['{ type: message.type }', '{ type: typeof message.type }']],
    task: 'strangers',
    says: /its `type` was "string"/,
  },
  {
    name: 'answers-another-attempt',
    changes: [['      this.#attempt = attempt\n', '']],
    task: 'moment',
    says: /echo the attempt.*\n.*its punch-connect carried/,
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
    says: /should stay open for 5000 ms.*\n.*closed it after 0 ms/,
  },
  {
    name: 'knocks-too-rarely',
    changes: [
      ["    this.#host.setTimer('probe', this.#options.keepAlive)\n", "    this.#host.setTimer('probe', 25_000)\n"],
    ],
    task: 'keep-alive',
    says: /it waited 25000 ms/,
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
    task: 'moment',
    says: /each of the 3 advertised addresses[^]*sent 1 probe/,
  },
  {
    name: 'listener-probes-one-address',
    changes: [['new Set(addresses)', 'new Set(isDialer ? addresses : addresses.slice(0, 1))']],
    task: 'moment',
    says: /Bob should probe each of the 3 advertised addresses/,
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
    says: /the reply went elsewhere/,
  },
  {
    name: 'knows-the-pauses-by-heart',
    changes: [['this.#options.probeInterval', '[10, 200]']],
    task: 'punch',
    says: /a random 30 to 60 ms \(`probeInterval`\)/,
  },
  {
    name: 'knows-the-number-of-attempts-by-heart',
    changes: [['if (this.#attempt < attempts)', 'if (this.#attempt < Math.min(attempts, 3))']],
    task: 'fallback',
    says: /start attempt 4 of 4/,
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
    says: /until this circuit's punch succeeds\n.*sent it directly/,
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
    says: /an unanswered punch-connect again after 100 ms/,
  },
  {
    name: 'measures-from-the-first-question',
    changes: [
      ['    this.#sentAt = this.#host.now\n', ''],
      ['    this.#attempt++\n', '    this.#attempt++\n    this.#sentAt = this.#host.now\n'],
    ],
    task: 'loss',
    says: /it waited 580 ms.*since its first punch-connect/,
  },
  {
    name: 'changes-its-token-in-the-middle',
    changes: [
      [
        '    this.#nonce = randomToken(this.#host.random)\n',
        '    this.#nonce = randomToken(this.#host.random)\n    this.#ownToken = randomToken(this.#host.random)\n',
      ],
    ],
    task: 'fallback',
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
    says: /it probed after one with another nonce/,
  },
  {
    name: 'knows-the-pause-of-keep-alive-by-heart',
    changes: [
      ["'probe', keepAlive", "'probe', 15_000"],
      ["setTimer('probe', this.#options.keepAlive)", "setTimer('probe', 15_000)"],
    ],
    task: 'keep-alive',
    says: /probe every 3000 ms/,
  },
  {
    name: 'knows-the-grace-by-heart',
    changes: [["setTimer('grace', this.#options.grace)", "setTimer('grace', 5000)"]],
    task: 'cost',
    says: /close the circuit 1500 ms/,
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
    says: /didn't report 'heard'[^]*is falsy/,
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
    says: /probe every 15000 ms.*\n.*no timer fired then/,
  },
  {
    name: 'rejects-address-zero',
    changes: [['whole(0,', 'whole(1,']],
    task: 'strangers',
    says: /accept a valid punch-connect\n.*reported 'malformed'/,
  },
  {
    name: 'hard-codes-its-token',
    changes: [['this.#ownToken = randomToken(this.#host.random)', 'this.#ownToken = 123_456_789']],
    task: 'endpoint',
    says: /generate a token of its own/,
  },
  {
    name: 'uses-its-token-as-the-nonce',
    changes: [['this.#nonce = randomToken(this.#host.random)', 'this.#nonce = this.#ownToken']],
    task: 'endpoint',
    says: /it sent the nonce/,
  },
  {
    name: 'both-peers-begin',
    changes: [["if (circuit.direction === 'inbound') this.#startAttempt()", 'this.#startAttempt()']],
    task: 'endpoint',
    says: /Alice, the dialer, started one too/,
  },
  {
    name: 'echoes-the-token',
    changes: [['      this.#attempt = attempt\n', '      this.#attempt = attempt\nthis.#ownToken = token\n']],
    task: 'moment',
    says: /it sent Bob's token/,
  },
  {
    name: 'stops-answering-once-connected',
    changes: [
      ['if (Number.isNaN(this.#peerToken))', 'if (Number.isNaN(this.#peerToken) || this.#direct !== undefined)'],
    ],
    task: 'punch',
    says: /sent no probe-reply/,
  },
  {
    name: 'accepts-any-probe-reply',
    changes: [['message.token !== this.#ownToken', "type !== 'probe-reply' && message.token !== this.#ownToken"]],
    task: 'punch',
    says: /it accepted another token/,
  },
  {
    name: 'reports-the-advertised-address',
    changes: [['{ peer, address,', '{ peer, address: [...this.#candidates][0]!,']],
    task: 'punch',
    says: /the reply's source/,
  },
  {
    name: 'only-the-dialer-learns-new-ports',
    changes: [['if (hasRoom)', "if (hasRoom && this.#circuit!.direction === 'outbound')"]],
    task: 'matrix',
    says: /Bob should also probe the new port/,
  },
  {
    name: 'gives-up-one-attempt-late',
    changes: [['attempts * attemptDuration', '(attempts + 0.9) * attemptDuration']],
    task: 'fallback',
    says: /'relayed' 2800 ms after the circuit opens/,
  },
  {
    name: 'reuses-its-nonce',
    changes: [
      [
        'this.#nonce = randomToken(this.#host.random)',
        'if (this.#attempt === 1) this.#nonce = randomToken(this.#host.random)',
      ],
    ],
    task: 'fallback',
    says: /a new random nonce for each attempt/,
  },
  {
    name: 'gives-up-for-good',
    changes: [['    this.#hasGivenUp = false\n', '']],
    task: 'fallback',
    says: /never sent a probe on this circuit\. This is Alice's second circuit\. On the first, it reported 'relayed'/,
  },
  {
    name: 'repeats-after-giving-up',
    changes: [["true\n    this.#host.cancelTimer('answer')", 'true']],
    task: 'loss',
    says: /stop punching after/,
  },
  {
    name: 'repeats-after-connecting',
    changes: [["})\n    this.#host.cancelTimer('answer')", '})']],
    task: 'loss',
    says: /sent punch-connect again/,
  },
  { name: 'learns-every-source', changes: [['if (hasRoom) ', '']], task: 'strangers', says: /kept probing 4/ },
  {
    name: 'accepts-any-nonce',
    changes: [['nonce: whole(),', '']],
    task: 'strangers',
    says: /reject a punch-connect with `nonce: /,
  },
  {
    name: 'rejects-token-zero',
    changes: [['token: whole()', 'token: whole(1)']],
    task: 'strangers',
    says: /token: 0/,
  },
  {
    name: 'only-the-dialer-validates',
    changes: [['return hasValidFields', "return this.#circuit!.direction === 'inbound' || hasValidFields"]],
    task: 'strangers',
    says: /Bob should reject/,
  },
  {
    name: 'stops-after-a-lost-keep-alive',
    changes: [
      ["this.#host.setTimer('probe', keepAlive)", ''],
      [
        'if (this.#direct !== undefined) return',
        "if (this.#direct !== undefined) return this.#host.setTimer('probe', this.#options.keepAlive - 100)",
      ],
    ],
    task: 'keep-alive',
    says: /went longer without a probe/,
  },
]
