import { complete, type Address, type Message } from '@peerlab/engine'
import { isInRange, type StoreEntry } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { plainData } from '../../../support/plain-data.ts'
import { periodsToConverge, put, replicas, traffic } from '../../../support/replicas.ts'
import { recordEvents } from '../../../support/reports.ts'

describe('handling a range message', () => {
  const entry = (key: string, time: number, value = 'v'): StoreEntry => ({ key, value, time, writer: 5 as Address })

  /** Sends these entries to a replica that has three keys at time 2, and returns its responses and reports. */
  function responseTo(entries: readonly StoreEntry[]): { sent: Message[]; learned: string[] } {
    const { simulation } = replicas({ topology: complete(2) })
    simulation.inject(0, 1, { type: 'entries', entries: [entry('a', 2), entry('b', 2), entry('c', 2)] })
    simulation.runUntil(20)
    const sent: Message[] = []
    const learned: string[] = []
    simulation.inject(0, 1, { type: 'range', prefix: '', entries })
    simulation.observe({
      onSend: (_time, _from, _to, message) => void sent.push(message),
      onReport: (_time, _node, event, detail) => void learned.push(`${event} ${(detail as unknown as StoreEntry).key}`),
    })
    simulation.runUntil(40)
    return { sent, learned }
  }

  test('sends no response if the sender has every entry', () => {
    expect(responseTo([entry('a', 2), entry('b', 2), entry('c', 2)])).toEqual({ sent: [], learned: [] })
  })

  test('responds with only the entries that the sender is missing or has older versions of', () => {
    const { sent, learned } = responseTo([entry('a', 1), entry('c', 2)])
    expect(sent).toEqual([{ type: 'entries', entries: [entry('a', 2), entry('b', 2)] }])
    expect(learned).toEqual([])
  })

  test('stores a received entry if its key is unknown or the entry is newer than the local version', () => {
    const { sent, learned } = responseTo([entry('a', 3), entry('b', 2), entry('c', 2), entry('d', 1)])
    expect({ sent, learned }).toEqual({ sent: [], learned: ['learned a', 'learned d'] })
  })

  test('two keys are synced correctly even if their hashes share the longest supported prefix', () => {
    const keys = ['key 116758', 'key 118758'] // found by brute force; both hash to cda5d990
    expect(keys.map((key) => isInRange(entry(key, 1), 'cda5d990'))).toEqual([true, true])
    const run = replicas({ topology: complete(2), rangeSize: 1 })
    for (const [i, key] of keys.entries()) {
      put(run, 0, key, 'x')
      put(run, 1, key, 'y')
      put(run, i, key, 'later')
    }
    periodsToConverge(run)
    for (const key of keys) expect(run.nodes[1]!.get(key)).toBe('later')
  })
})

describe('anti-entropy with malicious peers', () => {
  const entry = { key: 'a', value: 'b', time: 1, writer: 3 }
  // index.message-guards.test.ts checks every field.
  const malformed: Record<string, unknown>[] = [
    { type: 'entries', entries: [entry, { ...entry, writer: null }] },
    { type: 'nonsense' },
  ]

  test.each(malformed.map((message) => [JSON.stringify(message).slice(0, 60), message] as const))(
    'drops and reports %s',
    (_title, message) => {
      const run = replicas({ topology: complete(2) })
      const reports = recordEvents(run.simulation)
      const sent = traffic(run)
      run.simulation.inject(0, 1, message as unknown as Message)
      run.simulation.runUntil(20)
      expect(reports).toEqual(['malformed'])
      expect(run.nodes[1]!.entries).toEqual([])
      expect(sent.messages).toBe(1)
    },
  )

  test("arbitrary messages don't destroy stored data or prevent convergence", async () => {
    const field = fc.oneof(fc.nat(3), plainData)
    const someEntry = fc.oneof(fc.record({ key: field, value: field, time: field, writer: field }), fc.constant(entry))
    const message = fc.record(
      {
        type: fc.constantFrom('compare', 'range', 'entries'),
        prefix: fc.oneof(fc.constantFrom('', 'a', '0f'), plainData),
        ranges: fc.oneof(fc.array(fc.record({ prefix: fc.constantFrom('', '3', 'q'), digest: field })), plainData),
        entries: fc.oneof(fc.array(someEntry, { maxLength: 4 }), plainData),
      },
      { requiredKeys: ['type'] },
    )
    await fc.assert(
      fc.property(fc.array(message, { minLength: 1, maxLength: 8 }), (messages) => {
        const run = replicas({ topology: complete(3) })
        put(run, 1, 'mine', 'stays')
        for (const each of messages) run.simulation.inject(0, 1, each as Message)
        run.simulation.runUntil(20)
        expect(run.nodes[1]!.get('mine')).toBe('stays')
        periodsToConverge(run)
      }),
      cases(150),
    )
  })

  test('a flood of new keys fills the store only to maxEntries, and existing keys stay writable', () => {
    const run = replicas({ topology: complete(2), maxEntries: 50 })
    put(run, 1, 'mine', 'old')
    for (let i = 0; i < 10; i++) {
      const entries = Array.from({ length: 32 }, (_, j) => ({ key: `${i} ${j}`, value: '', time: 1, writer: 0 }))
      run.simulation.inject(0, 1, { type: 'entries', entries })
    }
    run.simulation.runUntil(20)
    expect(run.nodes[1]!.entries.length).toBe(50)
    put(run, 1, 'mine', 'new')
    expect(run.nodes[1]!.get('mine')).toBe('new')
  })
})
