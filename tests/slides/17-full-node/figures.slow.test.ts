import { deriveStream } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { fittingFont, sizeOf, spread, type PlacedNode } from '../../../slides/17-full-node/components/chain-map.ts'
import { TwoTowns } from '../../../slides/17-full-node/figures/two-towns.ts'

test.each([
  ['a short cut heals without the bootnode', { cutMs: 6000, hasBootnode: false, hasFeelers: false }, true],
  ['a long cut heals through the bootnode', { cutMs: 60_000, hasBootnode: true, hasFeelers: false }, true],
  ['a long cut without the bootnode leaves a fork', { cutMs: 60_000, hasBootnode: false, hasFeelers: false }, false],
  ['feelers heal a long cut without the bootnode', { cutMs: 90_000, hasBootnode: false, hasFeelers: true }, true],
])('%s', (_, { cutMs, hasBootnode, hasFeelers }, hasRecovered) => {
  const towns = new TwoTowns(hasFeelers)
  if (!hasBootnode) towns.toggleBootnode()
  towns.toggleCable()
  towns.advance(cutMs)
  towns.toggleCable()
  towns.advance(30_000)
  expect(towns.hasRecovered).toBe(hasRecovered)
})

test.each([7, 27, 66])('the projector keeps the names of %i nodes apart', (length) => {
  const random = deriveStream(1, 'places')
  const box = { width: 880, height: 490 }
  const nodes = Array.from({ length }, (_, id): PlacedNode => ({
    id,
    name: 'Student',
    state: 'synced',
    height: 100,
    x: random.next(),
    y: random.next(),
  }))
  const fontPx = fittingFont(nodes, box, 24)
  const { width, height } = sizeOf(nodes[0]!, fontPx)
  const placed = spread(nodes, box, fontPx)
  const overlaps = (a: PlacedNode) =>
    placed.some((b) => a !== b && Math.abs(a.x - b.x) < width && Math.abs(a.y - b.y) < height)
  expect(placed.filter(overlaps)).toEqual([])
})
