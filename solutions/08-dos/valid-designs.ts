import type { ValidDesign } from '@peerlab/engine/judging'

const onTimer = 'if (this.#line.onTimer(name)) return'
const start = '  onMessage(from'

export const validDesigns: readonly ValidDesign[] = [
  // The task doesn't say when a second begins, so one timer can decay every score.
  {
    name: 'decays-on-a-timer',
    changes: [
      ['    this.#applyDecay(account)\n', ''],
      [start, `onStart(): void { this.#host.setTimer('decay', 1000) }\n${start}`],
      [
        onTimer,
        `${onTimer}
        if (name === 'decay') {
          for (const account of this.#accounts.values()) account.score *= this.#options.decay
          return this.onStart()
        }`,
      ],
    ],
  },
  // A late request only matters when its slot or its next part does, so the server can look for it then.
  {
    name: 'expires-requests-lazily',
    changes: [
      ['this.#host.setTimer(name, deadline - now)', 'request.deadline = deadline'],
      ['  parts: number\n', '  parts: number\n  deadline?: Millis\n'],
      [
        'if (isServiceRequest(message)) {',
        `for (const [name, { deadline = Infinity }] of this.#partials) if (deadline < this.#host.now) this.onTimer(name)
        if (isServiceRequest(message)) {`,
      ],
    ],
  },
  // The README's limits let the server evict all but the 1000 peers that it heard from last.
  {
    name: 'keeps-peers-in-an-lru-cache',
    changes: [
      [
        'if (account !== undefined &&',
        `if (this.#accounts.delete(peer)) this.#accounts.set(peer, account!)
        if (this.#accounts.size > 1000) this.#accounts.delete(this.#accounts.keys().next().value!)
        if (account !== undefined &&`,
      ],
    ],
  },
  // A tolerance far below one microsecond's refill is as exact as integers are.
  {
    name: 'counts-tokens-in-floating-point',
    changes: [
      ['Math.round(now * 1000)', 'now * 1000'],
      ['this.#level < unitsPerToken', 'this.#level < unitsPerToken - 0.01'],
    ],
  },
  // The starter promises a decay of less than 1, and a score may decay continuously.
  {
    name: 'decays-continuously-by-less-than-one',
    changes: [
      ['this.#options = options', "this.#options = options\nif (options.decay >= 1) throw new RangeError('decay')"],
      ['Math.floor(this.#host.now / 1000)', 'this.#host.now / 1000'],
      ['*= this.#options.decay', '*= this.#options.decay ** (second - account.second)'],
      ['account.second++', 'account.second = second'],
    ],
  },
  // The server can work out when a ban ends as soon as it begins.
  {
    name: 'computes-the-end-of-each-ban',
    changes: [
      ['account.score <= this.#options.graylistAt', 'account.second <= account.bannedUntil'],
      [
        'account.score--',
        `const { graylistAt, decay } = this.#options
        account.bannedUntil = account.second + Math.log(graylistAt / --account.score) / Math.log(decay)`,
      ],
    ],
  },
]
