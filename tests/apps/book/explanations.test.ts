import { describe, expect, test } from 'vitest'
import { chapterFiles, readChapter } from '../../../apps/book/build/chapter-files.ts'
import { findDefinition, findExplanations, searchEntriesOf } from '../../../apps/book/build/explanations.ts'
import { parseChapter } from '../../../apps/book/build/parse-chapter.ts'
import { courseModules } from '../../../slides/modules.ts'

const markdown = [
  '# Elections',
  'Each **vote** has a signature, and a quorum decides.',
  '## Counting',
  'A majority makes one of the **Quorums**. Then a ballot is cast.',
  '### Ties',
  'A [**run-off**](https://example.org) isn’t free, and neither is a **ballot**.',
].join('\n\n')
const sections = searchEntriesOf(parseChapter('18-election', markdown), 'Elections')

test.each([
  ['where it is bold, not where it is first mentioned', { term: 'quorum' }, 'counting:quorum'],
  ['a subheading', { term: 'runoff' }, 'ties:runoff'],
  ['where it is bold, even if a synonym is bold earlier', { term: 'ballot', also: ['vote'] }, 'ties:ballot'],
  ['where a synonym is bold', { term: 'poll', also: ['vote'] }, 'elections:vote'],
  ['the section of its first mention if it is never bold', { term: 'majority' }, 'counting'],
  ['nothing if it is only part of a word', { term: 'NAT' }, undefined],
])('a term links to %s', (_, entry, anchor) => {
  const found = findExplanations({ glossary: [{ ...entry, meaning: '' }], claims: [] }, sections)
  expect(found.get(entry.term)?.path).toBe(anchor && `read/18-election/#${anchor}`)
})

test('a claim links to the section that has its passage, and without a passage, to nothing', () => {
  const claims = [{ claim: 'Ties are free.', passage: "isn't free" }, { claim: 'Votes are secret.' }]
  const found = findExplanations({ glossary: [], claims }, sections)
  expect(Array.from(found, ([claim, { name }]) => [claim, name])).toEqual([['Ties are free.', 'Ties']])
})

test('a claim whose passage is in no section is an error', () => {
  const claims = [{ claim: 'Ties are free.', passage: 'costs a round' }]
  expect(() => findExplanations({ glossary: [], claims }, sections)).toThrow(
    'No section says "costs a round". Restore it, or update the passage of this claim: Ties are free.',
  )
})

describe.each(courseModules)('$id', (module) => {
  const files = chapterFiles().filter((file) => file.module === module.id)
  const own = files.flatMap(({ id }) => searchEntriesOf(readChapter(id), module.title))

  test('defines each term of its glossary in a chapter', () => {
    const missing = module.glossary.filter((entry) => findDefinition(entry, own) === undefined).map(({ term }) => term)
    expect(missing, 'Explain the term in the chapter, and put it in bold there').toEqual([])
  })

  test('corrects each of its misconceptions in a chapter', () => {
    const found = findExplanations(module, own)
    const missing = module.claims.map(({ claim }) => claim).filter((claim) => !found.has(claim))
    expect(missing, 'Give the claim a passage').toEqual([])
  })
})
