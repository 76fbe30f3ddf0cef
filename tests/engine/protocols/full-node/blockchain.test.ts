import { expect, test } from 'vitest'
import { Blockchain, ChainRules, wireSize, type Block, type Post } from '@peerlab/engine/protocols'

const rules = new ChainRules({ now: 0 }, { genesis: { name: 'test', validators: [], accounts: [] }, clockOffset: 0 })
const signature = '0'.repeat(128)
const post = (text: string): Post => ({ account: 0, slot: 1, text, signature })

function extend(base: readonly Block[], count: number, posts: Post[] = []): Block[] {
  const blocks = [...base]
  for (let height = base.length + 1; height <= base.length + count; height++) {
    const parent = height === 1 ? rules.genesisId : rules.idOf(blocks.at(-1)!)
    blocks.push({ parent, height, slot: height, posts, signature })
  }
  return blocks
}

function chainOf(...branches: Block[][]): Blockchain {
  const chain = new Blockchain(rules)
  for (const block of branches.flat()) chain.add(block)
  return chain
}

const trunk = extend([], 3)
const left = extend(trunk, 2, [post('left')])

test('keeps the first of two equally long branches', () => {
  expect(chainOf(left, extend(trunk, 2)).best).toEqual(left)
})

test('a longer branch replaces the best chain and its confirmed posts', () => {
  const right = extend(trunk, 3, [post('right')])
  const chain = chainOf(left, right)
  expect(chain.best).toEqual(right)
  expect(chain.confirmedPosts(9).map(({ text, height }) => `${text} ${height}`)).toEqual(['right 4', 'right 5'])
  expect(chain.missingFrom(rules.idOf(left.at(-1)!))).toBe(3)
})

test.each([
  ['known', trunk[0]],
  ['orphan', left[4]],
  ['invalid', { ...left[3], height: 9 }],
  ['invalid', { ...left[3], slot: 3 }],
])('a block that is %s leaves the chain unchanged', (result, block) => {
  const chain = chainOf(trunk)
  expect(chain.add(block)).toBe(result)
  expect(chain.best).toEqual(trunk)
})

test('a download that resumes after each reply crosses a fork that is many replies deep', () => {
  const shared = extend([], 100)
  const ours = chainOf(extend(shared, 70))
  const theirs = chainOf(extend(shared, 71, [post('x')]))
  let cursor: string | undefined
  for (let replies = 0; replies < 9; replies++) {
    for (const block of theirs.blocksAfter(ours.locator(cursor))) {
      ours.add(block)
      cursor = rules.idOf(block)
    }
  }
  expect(ours.head).toBe(theirs.head)
})

test('a reply holds two of the largest blocks', () => {
  const posts = Array.from({ length: 16 }, () => post('"'.repeat(140)))
  const blocks = chainOf(extend([], 5, posts)).blocksAfter([])
  expect(blocks).toHaveLength(2)
  expect(wireSize({ type: 'sync/blocks', blocks })).toBeLessThan(16_100)
})
