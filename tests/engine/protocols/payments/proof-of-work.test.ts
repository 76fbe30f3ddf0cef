/** Proof of work: hard to find, easy to check, and lost with the smallest change. */
import { hasWork, minedHash, searchNonce, type HashedBlock } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { fc } from '../../../support/fast-check.ts'

const zeros = 2
const blocks = fc.record({ previous: fc.string(), text: fc.string({ unit: 'grapheme' }), nonce: fc.nat(1000) })
const found = (block: HashedBlock): number => searchNonce(block, zeros, 100_000)!

describe('the search for a number', () => {
  test('ends at the first one that gives a hash with enough zeros, however it is divided', () => {
    fc.assert(
      fc.property(blocks, fc.integer({ min: 1, max: 300 }), (block, attempts) => {
        let { nonce } = block
        let next: number | undefined
        while (next === undefined) {
          next = searchNonce({ ...block, nonce }, zeros, attempts)
          nonce += attempts
        }
        expect(next).toBe(found(block))
      }),
      { numRuns: 20 },
    )
  })

  test('agrees with who checks the hash: no number before it fits', () => {
    fc.assert(
      fc.property(blocks, (block) => {
        const nonce = found(block)
        const fits = (each: number): boolean => hasWork(minedHash({ ...block, nonce: each }), zeros)
        expect(fits(nonce)).toBe(true)
        for (let each = block.nonce; each < nonce; each++) expect(fits(each)).toBe(false)
      }),
      { numRuns: 10 },
    )
  })

  test('takes 16 times as long for each zero', () => {
    const tries = (digits: number): number => {
      let sum = 0
      for (let i = 0; i < 200; i++) sum += searchNonce({ previous: '', text: `block ${i}`, nonce: 0 }, digits, 1e6)! + 1
      return sum / 200
    }
    expect(tries(1) / 16).toBeCloseTo(1, 0)
    expect(tries(2) / 256).toBeCloseTo(1, 0)
  })

  test('refuses what makes no sense', () => {
    const block = { previous: '', text: '', nonce: 0 }
    expect(() => searchNonce(block, 9, 1)).toThrow('zeros is 9; it must be a whole number from 0 to 8')
    expect(() => searchNonce(block, 1, 0)).toThrow('attempts is 0')
  })
})

test('no part of a block can change without its hash', () => {
  fc.assert(
    fc.property(blocks, blocks, (one, other) => {
      const isSame = JSON.stringify(one) === JSON.stringify(other)
      expect(minedHash(one) === minedHash(other)).toBe(isSame)
    }),
  )
  // Text that runs from one part into the next is a different block.
  expect(minedHash({ previous: 'a', text: 'b', nonce: 1 })).not.toBe(minedHash({ previous: 'ab', text: '', nonce: 1 }))
})
