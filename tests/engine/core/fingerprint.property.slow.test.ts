import {
  complete,
  constantLatency,
  Simulation,
  type Address,
  type Data,
  type Host,
  type Message,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { node } from '../../support/nodes.ts'
import { script, ScriptedRun, snapshot, transcript } from '../../support/scripts.ts'

describe('fingerprints of random runs', () => {
  test('the same seed produces the same fingerprint and transcript', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        const first = new ScriptedRun(plan)
        const second = new ScriptedRun(plan)
        const once = transcript(first.simulation)
        const again = transcript(second.simulation)
        expect(snapshot(second.finish().simulation)).toEqual(snapshot(first.finish().simulation))
        expect(again).toEqual(once)
      }),
      cases(100),
    )
  })

  test('runs with different seeds and transcripts have different fingerprints', async () => {
    await fc.assert(
      fc.property(script, fc.nat(), (plan, seed) => {
        const run = new ScriptedRun({ ...plan, size: 8 })
        const other = new ScriptedRun({ ...plan, size: 8, seed })
        const once = transcript(run.simulation)
        const again = transcript(other.simulation)
        run.finish()
        other.finish()
        fc.pre(once.join('\n') !== again.join('\n'))
        expect(other.simulation.fingerprint).not.toBe(run.simulation.fingerprint)
      }),
      cases(200),
    )
  })

  test('foldPayloads changes the fingerprint without changing the run', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        const plain = new ScriptedRun(plan)
        const folded = new ScriptedRun(plan, { foldPayloads: true })
        const once = transcript(plain.simulation)
        const again = transcript(folded.simulation)
        const { fingerprint: _plain, ...rest } = snapshot(plain.finish().simulation)
        const { fingerprint: _folded, ...same } = snapshot(folded.finish().simulation)
        expect(again).toEqual(once)
        expect(same).toEqual(rest)
        if (rest.packets.delivered > 0) expect(_folded).not.toBe(_plain)
      }),
      cases(100),
    )
  })
})

/** Returns the fingerprint of a minimal run with one message and one report. The options vary individual details. */
function minimalRunFingerprint({
  latency = 10,
  from = 0,
  to = 1,
  type = 'hello',
  body = 1,
  event = 'got',
  detail = 1 as Data,
  timer = 'later',
  wait = 5,
  foldPayloads = false,
} = {}): string {
  const simulation = new Simulation({
    seed: 1,
    topology: complete(3),
    latency: constantLatency(latency),
    foldPayloads,
    protocol: node((index) => ({
      onStart: (host) => {
        if (index !== 1) host.setTimer(timer, wait)
      },
      onTimer: (host) => {
        if (index === from) host.send(to as Address, { type, body } as Message)
      },
      onMessage: (host) => host.report(event, detail),
    })),
  })
  simulation.run()
  return simulation.fingerprint
}

describe('fingerprint sensitivity', () => {
  test.each<[string, Parameters<typeof minimalRunFingerprint>[0]]>([
    ['a delivery time (by 1 µs)', { latency: 10.001 }],
    ['the receiver', { to: 2 }],
    ['the sender', { from: 2 }],
    ['a message type', { type: 'hallo' }],
    ['a report name', { event: 'heard' }],
    ['a report detail', { detail: 2 }],
    ['the structure of a report detail', { detail: [1] }],
    ['a timer name', { timer: 'soon' }],
    ['a timer delay', { wait: 6 }],
  ])('detects a change in %s', (_name, change) => {
    expect(minimalRunFingerprint(change)).not.toBe(minimalRunFingerprint())
  })

  test('detects a change in a message payload only if foldPayloads is set', () => {
    expect(minimalRunFingerprint({ body: 2 })).toBe(minimalRunFingerprint())
    expect(minimalRunFingerprint({ body: 2, foldPayloads: true })).not.toBe(
      minimalRunFingerprint({ foldPayloads: true }),
    )
  })

  test('the fingerprint changes with the content and order of command, crash, restart, and control events', () => {
    const run = (...acts: ((simulation: Simulation) => unknown)[]): string => {
      const simulation = new Simulation({ seed: 1, topology: complete(3), protocol: node(() => ({})) })
      simulation.runUntil(0)
      for (const act of acts) act(simulation)
      return simulation.fingerprint
    }
    const crash = (index: number) => (simulation: Simulation) => simulation.crash(index)
    const restart = (index: number) => (simulation: Simulation) => simulation.restart(index)
    const command = (type: string) => (simulation: Simulation) => simulation.command(0, { type })
    const control = (label: string) => (simulation: Simulation) => simulation.control(label, () => undefined)
    const runs = [
      run(),
      run(crash(1)),
      run(crash(2)),
      run(crash(1), restart(1)),
      run(crash(1), crash(2)),
      run(crash(2), crash(1)),
      run(command('a')),
      run(command('b')),
      run(command('a'), command('b')),
      run(command('b'), command('a')),
      run(control('a')),
      run(control('b')),
    ]
    expect(new Set(runs).size).toBe(runs.length)
  })

  test('distinguishes two events that differ only in their kind', () => {
    // Both events are named "a", happen at 5 ms on node 0, and have the same sequence number.
    const protocol = (sets: boolean) => node(() => ({ onStart: (host) => sets && host.setTimer('a', 5) }))
    const timer = new Simulation({ seed: 1, topology: complete(1), protocol: protocol(true) })
    timer.runUntil(5)
    const command = new Simulation({ seed: 1, topology: complete(1), protocol: protocol(false) })
    command.runUntil(5)
    command.command(0, { type: 'a' })
    expect(timer.events).toBe(2)
    expect(command.events).toBe(2)
    expect(command.fingerprint).not.toBe(timer.fingerprint)
  })

  test('canceling a timer changes the fingerprint, because later events get different sequence numbers', () => {
    const run = (cancels: boolean): string => {
      const act = (host: Host): void => {
        if (cancels) host.setTimer('void', 1)
        if (cancels) host.cancelTimer('void')
        host.setTimer('a', 5)
      }
      const simulation = new Simulation({ seed: 1, topology: complete(1), protocol: node(() => ({ onStart: act })) })
      simulation.run()
      return simulation.fingerprint
    }
    expect(run(true)).not.toBe(run(false))
  })
})
