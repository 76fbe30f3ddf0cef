import { deriveStream, type Address } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { drawBytes } from '../../../../engine/core/random.ts'
import * as layers from '../../../../engine/protocols/onion/layers.ts'
import { cases, fc } from '../../../support/fast-check.ts'

const { addLayer, cellBytes, layerBytes, nonceOf, peel, publicKeyOf, textOf, wrap } = layers
const random = deriveStream(1, 'onion')
const hops = [1, 2, 2 ** 48 - 1].map((address) => ({
  address: address as Address,
  ...{ publicKey: drawBytes(random, 32), secret: drawBytes(random, 32), nonce: drawBytes(random, 12) },
}))
const site = 77 as Address
/** Pads a peeled cell back to full size, as a relay does. */
const pad = (inside: Uint8Array): Uint8Array => {
  const cell = drawBytes(random, cellBytes)
  cell.set(inside)
  return cell
}

test('each relay can decrypt only its own onion layer, for any request that fits in a cell', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 3 }), fc.nat(cellBytes), (count, length) => {
      const path = hops.slice(0, count)
      const capacity = cellBytes - count * layerBytes
      const text = 'q'.repeat(Math.min(length, capacity))
      let cell = wrap(text, site, path)
      expect(cell.length).toBe(cellBytes)
      for (const [i, hop] of path.entries()) {
        expect(publicKeyOf(cell)).toEqual(hop.publicKey)
        expect(nonceOf(cell)).toEqual(hop.nonce)
        expect(peel(cell, hops[(i + 1) % 3]!.secret)).toBeNull()
        const { command, address, inside } = peel(cell, hop.secret)!
        const next = path[i + 1]
        expect([command, address]).toEqual(next === undefined ? ['ask', site] : ['pass', next.address])
        if (next === undefined) expect(textOf(inside)).toBe(text)
        cell = pad(inside)
      }
    }),
    cases(20),
  )
  expect(() => wrap('q'.repeat(cellBytes - 2 * layerBytes + 1), site, hops.slice(1))).toThrow(
    'the request has 381 characters, but only 380 fit in a cell',
  )
})

test('peel() accepts an empty layer and returns null for a corrupted or truncated one', () => {
  const [hop] = hops as [(typeof hops)[0]]
  const empty = addLayer({ command: 'answer', address: site, inside: new Uint8Array(0) }, hop)
  expect(empty.length).toBe(layerBytes)
  expect(peel(empty, hop.secret)).toEqual({ command: 'answer', address: site, inside: new Uint8Array(0) })
  expect(peel(empty.with(50, empty[50]! ^ 1), hop.secret)).toBeNull()
  expect(peel(empty.subarray(1), hop.secret)).toBeNull()
})
