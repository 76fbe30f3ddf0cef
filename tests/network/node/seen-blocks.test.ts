import { Blockchain, ChainRules, genesisOf, packRange } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { SeenBlocks } from '../../../network/node/seen-blocks.ts'

const key = '01'.repeat(32)
const rules = new ChainRules({ now: 10_000 }, { genesis: genesisOf('test', [key], []), clockOffset: 0 })
const child = (parent: string, height: number) => rules.signBlock({ parent, height, slot: height, posts: [] }, key)
const first = child(rules.genesisId, 1)
const second = child(rules.idOf(first), 2)
const third = child(rules.idOf(second), 3)

test.each([
  ['joins stored, synced, and gossiped blocks', [7, first], third, third, 3],
  ['stops at the announced head', [[first]], third, second, 2],
  ['adds nothing across a gap', [], third, third, 0],
  ['adds nothing under a forged head', [first], { ...third, signature: first.signature }, third, 0],
])('%s', (_title, storage, payload, head, height) => {
  const seen = new SeenBlocks(rules, storage)
  const chain = new Blockchain(rules)
  seen.observe({ type: 'sync/blocks', blocks: [second, 'junk'] })
  seen.observe({ type: 'gossip/rumor', payload })
  seen.extend(chain, rules.idOf(head))
  expect(chain.height).toBe(height)
})

test('recognizes the packed blocks of a range', () => {
  const seen = new SeenBlocks(rules, [first])
  const chain = new Blockchain(rules)
  seen.observe(packRange(2, [second, third]))
  seen.extend(chain, rules.idOf(third))
  expect(chain.height).toBe(3)
})

test('keeps the last 4,096 received blocks, and every stored one', () => {
  const seen = new SeenBlocks(rules, [first])
  const receive = (...blocks: object[]) => seen.observe({ type: 'sync/blocks', blocks })
  const reachedHeight = (): number => {
    const chain = new Blockchain(rules)
    seen.extend(chain, rules.idOf(second))
    return chain.height
  }
  receive(second, ...Array.from({ length: 4095 }, (_, i) => ({ ...third, slot: 10 + i })))
  expect(reachedHeight()).toBe(2)
  receive(third)
  expect(reachedHeight()).toBe(0)
  receive(second)
  expect(reachedHeight()).toBe(2)
})

test("continues from a block that's only in the chain", () => {
  const seen = new SeenBlocks(rules, [second])
  const chain = new Blockchain(rules)
  chain.add(first)
  seen.extend(chain, rules.idOf(second))
  expect(chain.height).toBe(2)
})
