import { describe, expect, test } from 'vitest'
import { EventQueue } from '../../../engine/core/event-queue.ts'
import { fc } from '../../support/fast-check.ts'

interface Entry {
  readonly time: number
  readonly sequence: number
  readonly fields: readonly unknown[]
}

/** The reference model: a list that's sorted again for every pop. */
class SortedList {
  readonly #entries: Entry[] = []

  get nextTime(): number {
    return this.#entries.reduce((earliest, { time }) => Math.min(earliest, time), Infinity)
  }

  get size(): number {
    return this.#entries.length
  }

  get nodes(): unknown[] {
    return this.#entries.map(({ fields }) => fields[1])
  }

  get first(): Entry {
    return this.#entries.toSorted((a, b) => a.time - b.time || a.sequence - b.sequence)[0]!
  }

  push(entry: Entry): void {
    this.#entries.push(entry)
  }

  pop(): Entry | undefined {
    this.#entries.sort((a, b) => a.time - b.time || a.sequence - b.sequence)
    return this.#entries.shift()
  }
}

/**
 * A push has a delay relative to the last pop, chosen so that both ties and distant times are common. `undefined` is a
 * plain pop, and a number is a pop with that time limit. Sequences are long enough to make the buffers grow.
 */
const push = fc.record({
  delay: fc.oneof(fc.nat(12), fc.nat(1000), fc.nat(2 ** 17), fc.nat(2 ** 30), fc.nat(2 ** 48)),
  kind: fc.nat(6),
  node: fc.integer({ min: -1, max: 99 }),
})
const operations = fc.array(
  fc.oneof(
    { weight: 6, arbitrary: push },
    { weight: 2, arbitrary: fc.constant(undefined) },
    { weight: 1, arbitrary: fc.oneof(fc.nat(12), fc.nat(2 ** 17), fc.nat(2 ** 48)) },
  ),
  { maxLength: 400, size: 'max' },
)

describe('EventQueue', () => {
  test('behaves like a list sorted by time and insertion order for any sequence of pushes and pops', async () => {
    await fc.assert(
      fc.property(operations, (list) => {
        const model = new SortedList()
        const queue = new EventQueue((nodes, count) => {
          const waiting = new Set(model.nodes)
          for (const node of nodes.subarray(0, count)) expect(waiting).toContain(node)
          return 0
        })
        let pushed = 0
        const expectFields = ({ sequence, fields }: Entry): void => {
          expect(queue.sequence).toBe(sequence)
          expect([queue.kind, queue.node, queue.peer, queue.cause, queue.subject]).toEqual(fields)
        }
        const popBoth = (end?: number): void => {
          const isDue = model.size > 0 && model.nextTime <= (end ?? Infinity)
          const { time } = queue
          if (model.size > 0) {
            queue.peek()
            expectFields(model.first)
            expect(queue.time).toBe(time)
          }
          expect(queue.pop(end)).toBe(isDue)
          if (!isDue) return
          expect(queue.time).toBe(model.nextTime)
          expectFields(model.pop()!)
        }
        for (const operation of list) {
          if (typeof operation !== 'object') {
            popBoth(operation === undefined ? undefined : queue.time + operation)
          } else {
            const { delay, kind, node } = operation
            const time = queue.time + delay
            const fields = [kind, node, node - 1, 2 ** 40 + pushed, `subject ${pushed++}`] as const
            model.push({ time, sequence: queue.push(time, ...fields), fields })
          }
          expect(queue.size).toEqual(model.size)
          expect(queue.nextTime).toEqual(model.nextTime)
        }
        while (model.size > 0) popBoth()
        expect(queue.pop()).toBe(false)
      }),
    )
  })

  test('preserves insertion order for 5,000 events with the same time', () => {
    const queue = new EventQueue()
    for (let i = 0; i < 5000; i++) queue.push(7, 1, i, -1, 0, undefined)
    const nodes = Array.from({ length: 5000 }, () => (queue.pop(), queue.node))
    expect(nodes).toEqual(Array.from({ length: 5000 }, (_, i) => i))
  })

  test("events with a constant delay stay in order when the queue's buffer grows, and are prefetched before they're due", () => {
    const prefetched = new Set<number>()
    let pushed = 0
    let popped = 0
    const queue = new EventQueue((nodes, count) => {
      for (const node of nodes.subarray(0, count)) {
        expect(node >= popped && node < pushed, `node ${node} should be in the queue`).toBe(true)
        prefetched.add(node)
      }
      return 0
    })
    const push = () => queue.push(queue.time + 10, pushed % 7, pushed, pushed + 1, pushed + 2, `subject ${pushed++}`)
    push()
    while (queue.pop()) {
      const { sequence, kind, node, peer, cause, subject } = queue
      const i = popped++
      expect(sequence).toEqual(i + 1)
      expect(kind).toEqual(i % 7)
      expect(node).toEqual(i)
      expect(peer).toEqual(i + 1)
      expect(cause).toEqual(i + 2)
      expect(subject).toBe(`subject ${i}`)
      if (i >= 200 && i < 900) expect(prefetched).toContain(node)
      for (let more = pushed < 1000 ? 2 : 0; more > 0; more--) push()
    }
    expect(popped).toBe(1001)
  })

  test.each([
    ['in order', [5, 5]],
    ['out of order', [9, 5, 5]],
  ])(
    'of two events that are due at the same time, the one that was pushed first is popped first (events added %s)',
    (_, times) => {
      const queue = new EventQueue()
      const older = times.map((time) => queue.push(time, 1, 0, -1, 0, undefined)).at(-1)
      queue.pop()
      const newer = queue.push(5, 1, 0, -1, 0, undefined)
      expect([older, newer].map(() => (queue.pop(), queue.sequence))).toEqual([older, newer])
    },
  )

  test('rejects an event that is earlier than the last popped event', () => {
    const queue = new EventQueue()
    queue.push(5, 1, 0, -1, 0, undefined)
    queue.pop()
    expect(() => queue.push(4, 1, 0, -1, 0, undefined)).toThrow(
      "can't queue an event at 4 µs, because the queue is already at 5 µs",
    )
    expect(queue.size).toBe(0)
  })

  test('takeSequence() draws from the same sequence counter as queued events', () => {
    const queue = new EventQueue()
    const first = queue.push(1, 0, 0, -1, 0, undefined)
    const taken = queue.takeSequence()
    const last = queue.push(1, 0, 0, -1, 0, undefined)
    expect(first < taken && taken < last).toBe(true)
  })
})
