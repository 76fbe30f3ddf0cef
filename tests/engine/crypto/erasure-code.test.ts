import { ErasureCode } from '@peerlab/engine'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

test('any k of the n encoded pieces are enough to recover the data and rebuild a missing piece', async () => {
  const sizes = fc.integer({ min: 1, max: 40 }).chain((needed) =>
    fc.record({
      needed: fc.constant(needed),
      total: fc.integer({ min: needed, max: 256 }),
      data: fc.uint8Array({ maxLength: 100 }),
      order: fc.iterator(fc.nat(), { minLength: Infinity }),
    }),
  )
  await fc.assert(
    fc.property(sizes, ({ needed, total, data, order }) => {
      const code = new ErasureCode({ needed, total })
      const pieces = code.encode(data)
      const left = [...pieces.entries()]
      const some = Array.from({ length: needed }, () => left.splice(order.next().value! % left.length, 1)[0]!)
      expect(pieces).toHaveLength(total)
      expect(code.decode(some, data.length)).toEqual(data)
      const [lost] = left
      if (lost !== undefined) expect(code.rebuild(lost[0], some)).toEqual(lost[1])
    }),
    { seed: 14, numRuns: 60 },
  )
})

test('encode() matches the "one encode" test vector from klauspost/reedsolomon and JavaReedSolomon', () => {
  const data = Uint8Array.of(0, 1, 4, 5, 2, 3, 6, 7, 8, 9)
  const pieces = new ErasureCode({ needed: 5, total: 10 }).encode(data)
  expect(pieces.slice(0, 5).flatMap((piece) => [...piece])).toEqual([...data])
  expect(pieces.slice(5).flatMap((piece) => [...piece])).toEqual([12, 13, 10, 11, 14, 15, 90, 91, 94, 95])
})

test('every piece is a full copy of the data when only one piece is needed for recovery', () => {
  const data = Uint8Array.of(7, 0, 255)
  expect(new ErasureCode({ needed: 1, total: 3 }).encode(data)).toEqual([data, data, data])
})

test('rejects too few pieces, unequal piece lengths, and out-of-range arguments', () => {
  const code = new ErasureCode({ needed: 2, total: 4 })
  const [first, second] = code.encode(Uint8Array.of(1, 2, 3)) as [Uint8Array, Uint8Array]
  const twice = [
    [0, first],
    [0, first],
  ] as const
  expect(() => code.decode(twice, 3)).toThrow('2 distinct pieces are required, but got 1')
  expect(() => code.decode([first, second].entries(), 5)).toThrow('length is 5; it must be an integer from 0 to 4')
  expect(() => code.rebuild(3, [first, second.subarray(1)].entries())).toThrow(
    'piece 1 has length 1, but piece 0 has length 2',
  )
  expect(() =>
    code.rebuild(
      3,
      new Map([
        [0, first],
        [9, second],
      ]),
    ),
  ).toThrow('piece index is 9')
  expect(() => code.rebuild(4, [first, second].entries())).toThrow(
    'index of the piece to rebuild is 4; it must be an integer from 0 to 3',
  )
  expect(() => new ErasureCode({ needed: 5, total: 4 })).toThrow('needed is 5; it must be an integer from 1 to 4')
})
