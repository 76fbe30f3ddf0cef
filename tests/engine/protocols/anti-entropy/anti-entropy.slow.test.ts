import { complete, duplication, loss, partition, uniformLatency } from '@peerlab/engine'
import { merge, type StoreEntry } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { period, periodsToConverge, put, remove, replicas, traffic, type Replicas } from '../../../support/replicas.ts'
import { recordReports, recordSent } from '../../../support/reports.ts'

/** Creates two replicas that have converged on 1,000 entries. */
function syncedPair(): Replicas {
  const run = replicas({ topology: complete(2) })
  for (let i = 0; i < 1000; i++) put(run, i % 2, `key ${i}`, 'v'.repeat(100))
  periodsToConverge(run)
  return run
}

describe('an anti-entropy write', () => {
  test('a write reaches all 64 replicas in fewer than 15 rounds', () => {
    const run = replicas({ topology: complete(64) })
    put(run, 17, 'color', 'blue')
    expect(run.nodes[17]!.get('color')).toBe('blue')
    expectBetween(periodsToConverge(run), 2, 8)
    for (const node of run.nodes) expect(node.get('color')).toBe('blue')
  })

  test('a write replaces an earlier write that the writing node had already seen', () => {
    const run = replicas()
    put(run, 9, 'color', 'zinc')
    periodsToConverge(run)
    put(run, 0, 'color', 'blue')
    put(run, 0, 'color', 'amber')
    periodsToConverge(run)
    expect(run.nodes[9]!.get('color')).toBe('amber')
  })

  test('a write is reported as overwritten when a concurrent write replaces it, but not when a subsequent write does', () => {
    const run = replicas()
    const reports = recordReports<StoreEntry>(run.simulation)
    put(run, 3, 'color', 'blue')
    put(run, 4, 'color', 'amber')
    put(run, 3, 'shape', 'round')
    periodsToConverge(run)
    put(run, 4, 'shape', 'square')
    periodsToConverge(run)
    const overwritten = reports.filter(({ event }) => event === 'overwritten')
    expect(overwritten.map(({ node, detail }) => [node, detail])).toContainEqual([
      3,
      { key: 'color', value: 'blue', time: 1, writer: 3 },
    ])
    for (const { detail } of overwritten) expect(detail.key).toBe('color')
  })

  test("a deletion isn't undone by a replica that was offline", () => {
    const run = replicas()
    put(run, 0, 'color', 'blue')
    periodsToConverge(run)
    run.simulation.crash(5)
    remove(run, 1, 'color')
    periodsToConverge(run)
    run.simulation.restart(5)
    expect(run.nodes[5]!.get('color')).toBe('blue')
    periodsToConverge(run)
    for (const node of run.nodes) expect(node.get('color')).toBeUndefined()
    put(run, 5, 'color', 'red')
    periodsToConverge(run)
    expect(run.nodes[0]!.get('color')).toBe('red')
  })

  test('a node reports "written" for a stored write, and "refused" if the write is invalid or the store is full', () => {
    const run = replicas({ maxEntries: 2 })
    const reports = recordReports<StoreEntry>(run.simulation)
    put(run, 0, 'one', '1')
    put(run, 0, 'k'.repeat(257), 'too long')
    put(run, 0, 'big', 'v'.repeat(5000))
    run.simulation.command(0, { type: 'put', key: 'non' })
    remove(run, 0, 'two')
    put(run, 0, 'six', 'no room')
    put(run, 0, 'one', 'room for a key that is there')
    expect(reports.map(({ event, detail }) => `${event} ${detail.key.slice(0, 3)}`)).toEqual([
      'written one',
      'refused kkk',
      'refused big',
      'refused non',
      'written two',
      'refused six',
      'written one',
    ])
  })
})

describe('durability of acknowledged writes', () => {
  const step = fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({
        act: fc.constant('write' as const),
        node: fc.nat(4),
        key: fc.nat(5),
        isDelete: fc.boolean(),
      }),
    },
    {
      weight: 2,
      arbitrary: fc.record({ act: fc.constantFrom('crash' as const, 'restart' as const), node: fc.nat(4) }),
    },
    { weight: 2, arbitrary: fc.record({ act: fc.constantFrom('cut' as const, 'heal' as const), node: fc.nat(4) }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('wait' as const), node: fc.nat(3000) }) },
  )

  test('replicas converge on all writes despite crashes, partitions, loss, duplication, and reordering', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(step, { maxLength: 30 }), (seed, steps) => {
        const run = replicas({ seed, topology: complete(5), latency: uniformLatency(0, 2 * period) })
        const { simulation } = run
        const removeFaults = [simulation.addRule(loss(0.3)), simulation.addRule(duplication(0.3))]
        for (const [i, each] of steps.entries()) {
          if (each.act === 'write' && each.isDelete) remove(run, each.node, `key ${each.key}`)
          else if (each.act === 'write') put(run, each.node, `key ${each.key}`, `value ${i}`)
          else if (each.act === 'crash') simulation.crash(each.node)
          else if (each.act === 'restart') simulation.restart(each.node)
          else if (each.act === 'cut')
            removeFaults.push(simulation.addRule(partition([each.node, (each.node + 1) % 5])))
          else if (each.act === 'heal') removeFaults.splice(2).forEach((undo) => undo())
          else simulation.runUntil(simulation.now + each.node)
        }
        for (const undo of removeFaults) undo()
        for (let node = 0; node < 5; node++) simulation.restart(node)
        periodsToConverge(run)
        const written = run.reports.filter(({ event }) => event === 'written').map(({ detail }) => detail as StoreEntry)
        expect(run.nodes[0]!.entries).toEqual(merge(written, []))
      }),
      cases(60),
    )
  })

  test('a write survives and spreads after a restart, even if the writer crashed immediately', () => {
    const run = replicas()
    put(run, 4, 'color', 'blue')
    run.simulation.crash(4)
    run.simulation.runUntil(10 * period)
    expect(run.nodes[0]!.get('color')).toBeUndefined()
    run.simulation.restart(4)
    expect(run.nodes[4]!.get('color')).toBe('blue')
    periodsToConverge(run)
    expect(run.nodes[0]!.get('color')).toBe('blue')
    // A write after the restart must supersede the one from before the crash.
    put(run, 4, 'color', 'amber')
    periodsToConverge(run)
    expect(run.nodes[0]!.get('color')).toBe('amber')
  })
})

describe('anti-entropy traffic', () => {
  test('each node sends one digest per round when the replicas are in sync', () => {
    const run = syncedPair()
    run.simulation.runUntil(run.simulation.now + period)
    const counts = traffic(run)
    run.simulation.runUntil(run.simulation.now + 20 * period)
    expect(counts.messages).toBe(2 * 20)
    expect(counts.entries).toBe(0)
    expectBetween(counts.characters / counts.messages, 50, 100)
  })

  test.each([1, 10, 50])(
    'traffic for %d new writes among 1,000 entries scales with the number of writes rather than the store size',
    (writes) => {
      const run = syncedPair()
      const storeSize = JSON.stringify(run.nodes[0]!.entries).length
      for (let i = 0; i < writes; i++) put(run, i % 2, `new ${i}`, 'v'.repeat(100))
      const counts = traffic(run)
      periodsToConverge(run)
      // Each write costs up to three levels of 16 digests, a range of at most 8 entries, and the missing entries.
      expect(counts.entries).toBeLessThan(writes * (8 + 2) + 10)
      expect(counts.messages).toBeLessThan(writes * 6 + 20)
      expect(counts.characters).toBeLessThan(storeSize * (0.05 + writes * 0.02))
    },
  )

  test('never exceeds 16 digests or 32 entries per message', () => {
    const run = replicas({ topology: complete(2) })
    for (let i = 0; i < 3000; i++) put(run, 0, `key ${i}`, 'v')
    const sent = recordSent<{ ranges?: unknown[]; entries?: unknown[] }>(run.simulation)
    expectBetween(periodsToConverge(run), 1, 5)
    expect(Math.max(...sent.map(({ message }) => message.ranges?.length ?? 0))).toBe(16)
    expect(Math.max(...sent.map(({ message }) => message.entries?.length ?? 0))).toBe(32)
    expect(run.nodes[1]!.entries.length).toBe(3000)
  })
})

test("AntiEntropy rejects invalid options with the option's name and range", () => {
  expect(() => replicas({ rangeSize: 0 })).toThrow('rangeSize is 0; it must be an integer from 1 to 32')
  expect(() => replicas({ maxEntries: 0 })).toThrow('maxEntries is 0; it must be an integer from 1')
})
