// These checks run on every event, and `assert` is much faster than `expect`.
import assert from 'node:assert/strict'
import type { Simulation } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import type { Chat, Ledger } from '../../support/chatter.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { horizon, script, ScriptedRun } from '../../support/scripts.ts'

/** Tracks every packet from send to delivery or drop, using only observer callbacks. */
class PacketTracker {
  /** The number of packet copies in flight, keyed by message ID, link, and arrival time. */
  readonly inFlightCopies = new Map<string, number>()
  readonly outcomeCounts = new Map<string, number>()
  /** The link of each copy in flight, keyed by sequence number. */
  readonly linkBySequence = new Map<number, string>()
  delivered = 0
  dropped = 0
  lastTime = 0
  readonly #ledger: Ledger
  readonly #simulation: Simulation

  constructor({ simulation, ledger }: ScriptedRun) {
    this.#simulation = simulation
    this.#ledger = ledger
    simulation.observe({
      onEvent: (_number, time, kind, node, peer, subject, _cause, sequence) => {
        this.#advanceTo(time)
        if (kind !== 'message') return
        this.delivered++
        this.#close(sequence, `${peer}→${node}`)
        this.#arrive(time, peer, node, subject as Chat)
      },
      onSend: (time, from, to, message, arrival, _cause, sequence) => {
        this.#advanceTo(time)
        assert(!this.linkBySequence.has(sequence), 'two packets have the same sequence number')
        this.linkBySequence.set(sequence, `${from}→${to}`)
        assert(arrival >= time, 'a packet arrives before it was sent')
        this.#checkSent(time, from, to, message as Chat)
        const key = `${(message as Chat).id} ${from}→${to} at ${arrival}`
        this.inFlightCopies.set(key, (this.inFlightCopies.get(key) ?? 0) + 1)
      },
      onDrop: (time, from, to, message, reason, _cause, sequence) => {
        this.#advanceTo(time)
        this.dropped++
        if (reason === 'receiver down') {
          assert.equal(simulation.isUp(to), false)
          this.#close(sequence, `${from}→${to}`)
          this.#arrive(time, from, to, message as Chat)
        } else {
          assert.equal(sequence, 0)
          this.#checkSent(time, from, to, message as Chat)
          this.#countOutcome(message as Chat)
        }
      },
    })
  }

  get inFlight(): number {
    return [...this.inFlightCopies.values()].reduce((sum, count) => sum + count, 0)
  }

  /** A delivery or drop must carry the same sequence number as the send. */
  #close(sequence: number, link: string): void {
    assert.equal(this.linkBySequence.get(sequence), link)
    this.linkBySequence.delete(sequence)
  }

  #advanceTo(time: number): void {
    assert(time >= this.lastTime, 'simulated time decreased')
    this.lastTime = time
  }

  /** Rules and latency must be applied at the time of the send. */
  #checkSent(time: number, from: number, to: number, { id }: Chat): void {
    const { addresses } = this.#simulation
    const sent = this.#ledger.get(id)
    assert(sent !== undefined, `${id} was never sent`)
    assert.deepEqual([sent.time, addresses.nodeOf(sent.from), addresses.nodeOf(sent.to)], [time, from, to])
  }

  #arrive(time: number, from: number, to: number, chat: Chat): void {
    const key = `${chat.id} ${from}→${to} at ${time}`
    assert((this.inFlightCopies.get(key) ?? 0) > 0, `${key} was not in flight`)
    assert(this.#ledger.get(chat.id)!.time <= time, `${key} arrived before it was sent`)
    this.inFlightCopies.set(key, this.inFlightCopies.get(key)! - 1)
    this.#countOutcome(chat)
  }

  #countOutcome({ id }: Chat): void {
    this.outcomeCounts.set(id, (this.outcomeCounts.get(id) ?? 0) + 1)
  }
}

describe('packet invariants in random runs', () => {
  test('the packet counters match the observed packets and are consistent with each other after every event', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        const run = new ScriptedRun(plan)
        const { simulation } = run
        const tracker = new PacketTracker(run)
        const check = (): void => {
          const { sent, copied, delivered, dropped, inFlight } = simulation.packets
          assert.deepEqual([delivered, dropped, inFlight], [tracker.delivered, tracker.dropped, tracker.inFlight])
          assert.equal(sent, run.ledger.size)
          assert.equal(sent + copied, delivered + dropped + inFlight)
        }
        for (const { time, input } of plan.inputs) {
          while (simulation.run({ until: time, maxEvents: 1 }) === 'events') check()
          check()
          run.apply(input)
          check()
        }
        do check()
        while (simulation.step())
      }),
      cases(200),
    )
  })

  test('every copy of every packet is delivered or dropped exactly once, after it was sent', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        const run = new ScriptedRun(plan)
        const tracker = new PacketTracker(run)
        const { packets } = run.finish().simulation
        expect(packets.inFlight).toBe(0)
        expect(run.simulation.now).toEqual(horizon)
        expect(tracker.lastTime).toBeLessThanOrEqual(horizon)
        expect([...run.ledger.keys()].filter((id) => !tracker.outcomeCounts.has(id))).toEqual([])
        expect([...tracker.outcomeCounts.values()].reduce((sum, count) => sum + count, 0)).toBe(
          packets.sent + packets.copied,
        )
      }),
      cases(300),
    )
  })

  test('simulation.now equals the time of the current event and never decreases', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        const run = new ScriptedRun(plan)
        const { simulation } = run
        let last = 0
        simulation.observe({
          onEvent: (_number, time) => {
            assert.equal(simulation.now, time)
            assert(time >= last, 'simulated time decreased')
            last = time
          },
        })
        run.finish()
        expect(simulation.lastEventTime).toBe(last)
      }),
    )
  })

  test('the randomly generated runs send, drop, duplicate, and deliver enough packets to exercise the invariants', async () => {
    const totals = { sent: 0, copied: 0, delivered: 0, dropped: 0, inFlight: 0 }
    for (const plan of await fc.sample(script, { numRuns: 200 })) {
      const { packets } = new ScriptedRun(plan).finish().simulation
      for (const key of Object.keys(totals) as (keyof typeof totals)[]) totals[key] += packets[key]
    }
    expect(totals.sent).toBeGreaterThan(5000)
    expect(totals.delivered).toBeGreaterThan(2000)
    expect(totals.dropped).toBeGreaterThan(500)
    expect(totals.copied).toBeGreaterThan(200)
  })
})
