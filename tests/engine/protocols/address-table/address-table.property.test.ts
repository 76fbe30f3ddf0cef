import { expect, test } from 'vitest'
import { checkTable, contents, day, endpoint, restarted, tableUnderTest } from '../../../support/address-table.ts'
import { cases, fc } from '../../../support/fast-check.ts'

test('AddressTable keeps its invariants under any sequence of operations, and survives a save and restore', async () => {
  const step = fc.record({
    kind: fc.constantFrom('add', 'add', 'good', 'good', 'attempt', 'connected', 'select', 'test', 'wait'),
    address: fc.nat(25),
    source: fc.nat(25),
    seen: fc.oneof(fc.integer({ min: -10 * day, max: 0 }), fc.integer({ min: -40 * day, max: day })),
  })
  await fc.assert(
    fc.property(
      fc.array(step, { maxLength: 200, size: 'max' }),
      fc.record({
        eviction: fc.constantFrom('oldest-of-four' as const, 'fixed-position' as const),
        selection: fc.constantFrom('fresh' as const, 'uniform' as const),
        tableChoice: fc.constantFrom('by-size' as const, 'even' as const),
        testBeforeEvict: fc.boolean(),
        bucketSize: fc.integer({ min: 1, max: 5 }),
        maxNewPositions: fc.integer({ min: 1, max: 8 }),
        distinguishesPorts: fc.boolean(),
      }),
      (steps, options) => {
        const small = { triedBuckets: 3, newBuckets: 5, triedBucketsPerGroup: 2, newBucketsPerSourceGroup: 4 }
        const run = tableUnderTest({ ...small, ...options })
        const at = (i: number): ReturnType<typeof endpoint> => endpoint(`${20 + (i % 7)}.5.${i % 13}.9:${1 + (i % 3)}`)
        for (const { kind, address, source, seen } of steps) {
          if (kind === 'add') run.table.add(at(address), at(source), run.clock.now + seen)
          else if (kind === 'good') run.table.good(at(address))
          else if (kind === 'attempt') run.table.attempt(at(address))
          else if (kind === 'connected') run.table.connected(at(address))
          else if (kind === 'select') expect(run.table.select() === undefined).toBe(run.table.size === 0)
          else if (kind === 'test') run.table.selectTriedCollision()
          else run.clock.now += Math.abs(seen) / 50
          checkTable(run.table)
        }
        const { table } = restarted(run)
        checkTable(table)
        expect(contents(table)).toEqual(contents(run.table))
      },
    ),
    cases(60),
  )
})
