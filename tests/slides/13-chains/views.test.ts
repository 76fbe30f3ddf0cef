/** Tests the data behind the chain race and the editable ledger. */
import type { RaceHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { blocksOf, firstLines, withLine } from '../../../slides/13-chains/components/ledger.ts'
import { paymentAt, raceAt } from '../../../slides/13-chains/views/chain-race.ts'

/** After a shared first block, there are two public blocks and a private branch of three, published at time 60. */
const history: RaceHistory = {
  attacker: 1,
  blocks: [
    { parent: -1, height: 1, node: 2, found: 10, published: 10 },
    { parent: 0, height: 2, node: 1, found: 20, published: 60 },
    { parent: 0, height: 2, node: 3, found: 30, published: 30 },
    { parent: 2, height: 3, node: 2, found: 40, published: 40 },
    { parent: 1, height: 3, node: 1, found: 45, published: 60 },
    { parent: 4, height: 4, node: 1, found: 60, published: 60 },
  ],
  purchases: [{ ordered: 20, delivered: 40, ended: 60, isStolen: true }],
}
const fates = (time: number): string[] => raceAt(history, time).blocks.map(({ fate }) => fate)

test("a private branch becomes the main chain when it's published, and the replaced blocks go stale", () => {
  expect(fates(50)).toEqual(['held', 'secret', 'held', 'held', 'secret'])
  expect(fates(60)).toEqual(['held', 'held', 'lost', 'lost', 'held', 'held'])
  expect(raceAt(history, 42).lead).toBe(-1)
  expect(raceAt(history, 50).lead).toBe(0)
  expect(raceAt(history, 60).lead).toBeUndefined()
})

test('a payment gains a confirmation with each block, and loses them all in a reorg', () => {
  expect(paymentAt(history, 25)).toBeUndefined()
  expect(paymentAt(history, 35)).toEqual({ included: 2, delivered: undefined, confirmations: 1 })
  expect(paymentAt(history, 50)).toEqual({ included: 2, delivered: 3, confirmations: 2 })
  expect(paymentAt(history, 70)).toEqual({ included: 2, delivered: 3, confirmations: 0 })
})

test('the ledger starts with four valid blocks, and editing a block invalidates that block and all later blocks', () => {
  const validCount = (lines: typeof firstLines): number => blocksOf(lines).filter(({ isValid }) => isValid).length
  expect(validCount(firstLines)).toBe(4)
  for (const changed of [0, 1, 2, 3]) {
    const blocks = blocksOf(withLine(firstLines, changed, { text: 'Ann pays nobody' }))
    expect(blocks.map(({ isValid }) => isValid)).toEqual(firstLines.map((_, i) => i < changed))
  }
})
