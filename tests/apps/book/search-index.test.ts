import { expect, test } from 'vitest'
import { readChapter } from '../../../apps/book/build/chapter-files.ts'
import { readContents } from '../../../apps/book/build/contents.ts'
import { searchEntriesOf } from '../../../apps/book/build/explanations.ts'
import { createSearch } from '../../../apps/book/search-index.ts'

const search = createSearch(readContents().flatMap(({ id, title }) => searchEntriesOf(readChapter(id), title)))

test.each([
  ['kademila', '06'],
  ['How does BitTorrent work?', '10'],
  ['eclipse atack', '05'],
  ['hole punch', '07'],
  ['proof of work', '13'],
])('a search for "%s" ranks chapter %s first', (query, number) => {
  expect(search(query)[0].path).toContain(`read/${number}-`)
})

test.each(['', ' ? ', 'qqqqqqq'])('a search for "%s" finds nothing', (query) => {
  expect(search(query)).toEqual([])
})

test("a word that's in the book doesn't also match similar words", () => {
  expect(search('relay').filter(({ isGuess }) => isGuess)).toEqual([])
})
