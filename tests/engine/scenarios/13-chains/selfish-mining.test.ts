import type { RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import type { RaceHistory } from '../../../../engine/scenarios/shared/mined-blocks.ts'
import { finished } from '../../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('selfish-mining', 2, { size: 5, ...parameters }, actions)

/** A selfish-mining run with about 500 blocks. */
const long = runWith({ duration: 5_000_000 })

type Block = RaceHistory['blocks'][number]

test('a selfish pool can lose a single block in a tie, but never a two-block branch', () => {
  const { blocks } = long.world.history!() as RaceHistory
  const shown = blocks.filter(({ published }) => published !== null)
  const chain = new Set<Block>()
  const end = shown.reduce((best, block) => (block.height > best.height ? block : best))
  for (let block: Block | undefined = end; block !== undefined; block = blocks[block.parent]) chain.add(block)
  const lost = shown.filter((block) => block.node === 0 && !chain.has(block))
  expect(lost.length).toBeGreaterThan(10)
  for (const block of lost) expect(shown.some(({ node, parent }) => node === 0 && blocks[parent] === block)).toBe(false)
})
