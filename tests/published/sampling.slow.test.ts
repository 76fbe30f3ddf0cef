/**
 * Ethereum's PeerDAS (EIP-7594; consensus-specs, fulu/das-core.md): a block becomes 128 columns, of which any 64 give it back.
 * An author who withholds 65 of them hides all of it from a light client only if each sample is one of the other 63.
 */
import { peerDas } from '@peerlab/engine/protocols'
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectExact, expectProbability, seeds } from './results.ts'

test('a block has the columns of PeerDAS', () => {
  const quantity = 'PeerDAS: columns per block, columns needed to reconstruct it, and samples per node'
  expectExact({ quantity, source: 'EIP-7594' }, peerDas, { columns: 128, needed: 64, samples: 8 })
})

test.each([
  [1, 0.5078],
  [2, 0.7597],
  [4, 0.9442],
])('with %d samples a light client notices a hidden block in a share of %d', (samples, published) => {
  const all = seeds(10, 1)
  const noticed = all.flatMap((seed) => {
    const parameters = { samples, clients: 1000, keepers: 5, duration: 2400 }
    const { blocks } = finished('sampling', seed, parameters).world.history!() as unknown as {
      readonly blocks: readonly { readonly checks: readonly { readonly isAvailable: boolean }[] }[]
    }
    return blocks[0]!.checks.map(({ isAvailable }) => (isAvailable ? 0 : 1))
  })
  const quantity = `light clients that detect a withheld block, samples: ${samples}`
  expectProbability({ quantity, source: '1 − (63 over k) / (128 over k)', published, seeds: all.length }, noticed)
})
