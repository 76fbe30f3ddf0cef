/** Tests the nonce search and block hashing. */
import { hasWork, minedHash, searchNonce } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { fc } from '../../../support/fast-check.ts'

const zeros = 2
const blocks = fc.record({ previous: fc.string(), text: fc.string({ unit: 'grapheme' }), nonce: fc.nat(1000) })

describe('searchNonce()', () => {
  test('finds the first nonce that hasWork() accepts, however the search is split into batches', async () => {
    await fc.assert(
      fc.property(blocks, fc.integer({ min: 1, max: 300 }), (block, attempts) => {
        let { nonce } = block
        let next: number | undefined
        while (next === undefined) {
          next = searchNonce({ ...block, nonce }, zeros, attempts)
          nonce += attempts
        }
        const isValid = (each: number): boolean => hasWork(minedHash({ ...block, nonce: each }), zeros)
        expect(isValid(next)).toBe(true)
        for (let each = block.nonce; each < next; each++) expect(isValid(each)).toBe(false)
      }),
      { numRuns: 20 },
    )
  })

  test('searchNonce() needs about 16 times as many attempts for each additional leading zero in the hex hash', () => {
    const tries = (digits: number): number => {
      let sum = 0
      for (let i = 0; i < 200; i++) sum += searchNonce({ previous: '', text: `block ${i}`, nonce: 0 }, digits, 1e6)! + 1
      return sum / 200
    }
    expect(tries(1) / 16).toBeCloseTo(1, 0)
    expect(tries(2) / 256).toBeCloseTo(1, 0)
  })

  test('throws if the difficulty or the number of attempts is out of range', () => {
    const block = { previous: '', text: '', nonce: 0 }
    expect(() => searchNonce(block, 9, 1)).toThrow('zeros is 9; it must be an integer from 0 to 8')
    expect(() => searchNonce(block, 1, 0)).toThrow('attempts is 0')
  })
})

test('two blocks have the same hash only if all their fields match', async () => {
  await fc.assert(
    fc.property(blocks, blocks, (one, other) => {
      const isSame = JSON.stringify(one) === JSON.stringify(other)
      expect(minedHash(one) === minedHash(other)).toBe(isSame)
    }),
  )
  // Moving characters from one field to the next must change the hash.
  expect(minedHash({ previous: 'a', text: 'b', nonce: 1 })).not.toBe(minedHash({ previous: 'ab', text: '', nonce: 1 }))
})
