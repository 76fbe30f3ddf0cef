import { fromLink, Run, type Address, type Host, type RunSpec } from '@peerlab/engine'
import {
  judgeTask,
  LocalSubject,
  publicDraw,
  repeat,
  replayLink,
  type Contract,
  type Verdict,
} from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { expandRepeats } from '../../../engine/framework/repeat.ts'
import { contract as gossipChecks } from '../../../labs/03-gossip/contract/index.ts'
import { Gossip, type GossipMessage, type GossipOptions } from '../../../solutions/03-gossip/gossip.ts'

function grade(contract: Contract, id: string, exports: Record<string, unknown>): Promise<Verdict> {
  const task = contract.tasks(publicDraw).find((each) => each.id === id)!
  return judgeTask(task, async () => new LocalSubject(exports))
}

/**
 * Deduplicates rumors with an LRU cache whose entries expire, and passes each new rumor to a fresh instance of the
 * reference solution.
 */
function withCache(capacity: number, lifetime: number) {
  return class {
    readonly seen = new Map<string, number>()
    readonly host: Host<GossipMessage>
    readonly options: GossipOptions

    constructor(host: Host<GossipMessage>, options: GossipOptions) {
      this.host = host
      this.options = options
    }

    onCommand(command: Parameters<Gossip['onCommand']>[0]): void {
      if (this.isNew(command.id)) new Gossip(this.host, this.options).onCommand(command)
    }

    onMessage(from: Address, message: GossipMessage & { type: 'rumor' }): void {
      if (this.isNew(message.id)) new Gossip(this.host, this.options).onMessage(from, message)
    }

    isNew(id: string): boolean {
      const since = this.seen.get(id) ?? -Infinity
      const isNew = this.host.now - since > lifetime
      this.seen.delete(id)
      this.seen.set(id, isNew ? this.host.now : since)
      if (this.seen.size > capacity) this.seen.delete(this.seen.keys().next().value!)
      return isNew
    }
  }
}

describe('soak tests', () => {
  test('a cache with exactly the size and lifetime that the README requires passes the soak tests', async () => {
    expect(await grade(gossipChecks, 'once', { Gossip: withCache(2000, 600_000) })).toMatchObject({ status: 'passed' })
  })

  test('a cache that expires entries too early fails the soak tests, and the report has a short link to the failing run', async () => {
    const verdict = await grade(gossipChecks, 'once', { Gossip: withCache(2000, 300_000) })
    if (verdict.status === 'passed') return expect.unreachable()
    expect(verdict.finding.cause).toMatch(/must remember each one for 10 minutes/)
    const link = replayLink(verdict.finding, '03-gossip')
    expect(link.length).toBeLessThan(2500)
    expect(fromLink(link).actions).toEqual(verdict.finding.spec.actions)
  })

  test('code whose timer keeps firing through weeks of idle time passes the soak tests', async () => {
    class Polling extends Gossip {
      readonly host: Host<GossipMessage>
      constructor(host: Host<GossipMessage>, options: GossipOptions) {
        super(host, options)
        this.host = host
      }
      onStart(): void {
        this.host.setTimer('poll', 500)
      }
      override onTimer(name?: string): void {
        if (name === 'poll') this.onStart()
        else super.onTimer()
      }
    }
    expect(await grade(gossipChecks, 'restart', { Gossip: Polling })).toMatchObject({ status: 'passed' })
  })

  test.each([
    ['a clock beyond 2^31 microseconds', 2 ** 31 / 1000 - 10_000, true],
    ['any restart', 0, false],
  ])('a failure after %s mentions 32-bit clocks only if the clock is the cause', async (_, failsAfter, hasHint) => {
    class Forgetful extends Gossip {
      readonly host: Host<GossipMessage>
      isDeaf = false
      constructor(host: Host<GossipMessage>, options: GossipOptions) {
        super(host, options)
        this.host = host
      }
      onStart(): void {
        this.isDeaf = this.host.now > failsAfter && this.host.neighbors.length === 7
      }
      override onMessage(from: Address, message: GossipMessage): void {
        if (!this.isDeaf) super.onMessage(from, message)
      }
    }
    const verdict = await grade(gossipChecks, 'restart', { Gossip: Forgetful })
    if (verdict.status === 'passed') return expect.unreachable()
    expect(verdict.finding.cause).toContain('The node had just restarted')
    expect(verdict.finding.cause!.includes('32 bits')).toBe(hasHint)
  })

  test('a leak names the field that grows, even if another field is larger', async () => {
    class Leaking extends Gossip {
      readonly table = Array.from({ length: 5000 }, () => 0)
      readonly heard: Address[] = []
      override onMessage(from: Address, message: GossipMessage): void {
        this.heard.push(from)
        super.onMessage(from, message)
      }
    }
    const verdict = await grade(gossipChecks, 'bad-input', { Gossip: Leaking })
    const sentence = { but: '`heard` gained 200 entries over 200 malformed messages' }
    expect(verdict).toMatchObject({ finding: { rule: 'state/leak', focus: { sentence } } })
  })

  test('code that leaks a timer for every malformed message fails the soak tests', async () => {
    class Leaking extends Gossip {
      readonly host: Host<GossipMessage>
      constructor(host: Host<GossipMessage>, options: GossipOptions) {
        super(host, options)
        this.host = host
      }
      override onMessage(from: Address, message: GossipMessage): void {
        this.host.setTimer(`at ${this.host.now}`, 1e9)
        super.onMessage(from, message)
      }
    }
    const verdict = await grade(gossipChecks, 'bad-input', { Gossip: Leaking })
    expect(verdict).toMatchObject({ finding: { happened: expect.stringContaining('pending timers kept growing') } })
  })
})

describe('the repeat action', () => {
  const publishing = (loop: object): RunSpec => ({
    scenario: 'gossip',
    seed: 1,
    parameters: { size: 4, topology: 'ring', rumors: 0, duration: 1000 },
    actions: [repeat(0, { times: 3, every: 5000, steps: [['publish', { node: '$n' }]], ...loop })],
  })

  test('the repeat action substitutes the iteration number into numbers, strings, and byte arrays', () => {
    const steps = [['x', { number: '$n/2%3+1', list: ['r$n'], bytes: '$n:4' }, 1]] as const
    expect(expandRepeats([repeat(10, { times: 2, every: 5, n: 7, by: -2, steps })])).toEqual([
      { time: 11, input: { action: 'x', with: { number: 1, list: ['r7'], bytes: expect.any(Uint8Array) } } },
      { time: 16, input: { action: 'x', with: { number: 3, list: ['r5'], bytes: expect.any(Uint8Array) } } },
    ])
  })

  test("the repeat action extends a run beyond the scenario's duration, and is stored as a single action in the run spec", () => {
    const run = new Run(publishing({}))
    run.finish()
    expect(run.session.simulation.now).toBe(11_000)
    expect(run.spec.actions).toEqual(publishing({}).actions)
  })

  test.each([
    [{ times: 1e9 }, /repeat: times/],
    [{ every: -1 }, /repeat: every/],
    [{ steps: [7] }, /repeat: steps/],
    [{ steps: [['repeat', {}]] }, /no action "repeat"/],
    [{ steps: [['publish', { node: '$n%0' }]] }, /isn't an integer/],
  ])('rejects %j', (loop, message) => {
    expect(() => new Run(publishing(loop))).toThrow(message)
  })
})
