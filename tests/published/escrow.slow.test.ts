/**
 * Sales in which the seller cheats with probability d and the third party is corrupt with a, independently. Each of the four
 * cases is run once, and counts as often as it happens: with 2 of 3 keys d · a of the sales are lost, with a custodian a.
 */
import { test } from 'vitest'
import { finished, measured } from '../support/scenario-runs.ts'
import { expectPublished } from './results.ts'

const [d, a] = [0.1, 0.05]

test.each([
  { way: 'escrow', published: 0.005, source: 'd · a' },
  { way: 'custodian', published: 0.05, source: 'a' },
])('$way: $published of the sales are lost', ({ way, published, source }) => {
  let lost = 0
  for (const dishonest of [0, 1]) {
    for (const corrupt of [0, 1]) {
      const run = finished('escrow', 1, { size: 4, way, dishonest, corrupt })
      lost += (dishonest ? d : 1 - d) * (corrupt ? a : 1 - a) * measured(run, 'robbed')
    }
  }
  const quantity = `lost sales, ${way}: 10 % of the sellers cheat, 5 % of the third parties are corrupt`
  expectPublished({ quantity, source, published, tolerance: 0.001 }, [lost])
})
