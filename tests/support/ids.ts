import { idToHex, type Id } from '@peerlab/engine/protocols'
import { cases, fc } from './fast-check.ts'

/** Generates IDs of equal length. One-byte IDs make duplicates and adjacent IDs likely. */
export const ids = (count: number): fc.Arbitrary<Id[]> =>
  fc
    .constantFrom(1, 2, 20, 32)
    .chain((bytes) =>
      fc.array(fc.uint8Array({ minLength: bytes, maxLength: bytes }), { minLength: count, maxLength: count }),
    )

/** Converts an ID to a BigInt, for reference results. */
export const asNumber = (id: Id): bigint => BigInt(`0x${idToHex(id)}`)

export async function forAllIds(count: number, property: (...sampled: Id[]) => void): Promise<void> {
  await fc.assert(
    fc.property(ids(count), (sampled) => void property(...sampled)),
    cases(1000),
  )
}
