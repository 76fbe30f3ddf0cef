/** The sources under a slide, and the lists of them at the end of a deck. */
import { expect, test } from 'vitest'
import { mockModules } from '../support/mock-modules.ts'

const ids = [...'abcdefghijk']
const sources = Object.fromEntries([
  ...ids.map((id) => [id, { name: id.toUpperCase(), group: 'Papers' }]),
  ['law', { name: 'LAW', group: 'Law' }],
])

function open() {
  mockModules({ '/slides/modules.ts': { sources } })
  return import('../../../slides/theme/sources-of.ts')
}

test('a slide names its own run first, then its sources, and refuses a source that does not exist', async () => {
  const { namesOf } = await open()
  expect([{}, { sources: 'a' }, { sources: ['b', 'a'], measured: 'seed 7' }].map(namesOf)).toEqual([
    [],
    ['A'],
    ['seed 7', 'B', 'A'],
  ])
  expect(() => namesOf({ sources: 'toString' })).toThrow('there is no source "toString"')
})

test('a group lists only the sources that slides use, each once, in even lists of at most five lines', async () => {
  const { sourceLists } = await open()
  const listsOf = (used: readonly string[]): string[] => {
    const slides = used.map((id, no) => ({ no, meta: { slide: { frontmatter: { sources: [id, 'law'] } } } }))
    const lists = sourceLists([{ no: 99, meta: {} }, ...slides], ['Papers', 'History'])
    return lists.map(({ title, items }) => `${title} ${items.map(({ name }) => name).join('')}`)
  }
  expect([5, 6, 11].map((count) => listsOf(ids.slice(0, count)))).toEqual(
    [['ABCDE'], ['ABC', 'DEF'], ['ABCD', 'EFGH', 'IJK']].map((lists) => lists.map((list) => `Papers ${list}`)),
  )
  expect(() => listsOf(['none'])).toThrow('there is no source "none"')
})
