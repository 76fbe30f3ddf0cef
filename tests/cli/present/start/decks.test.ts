import fs, { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { findDeck, readDecks, resolveDeck, type Deck } from '../../../../cli/present/start/decks.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { findContents } from '../../../../course/modules/find-modules.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { replace } from '../../support/fakes.ts'

const ids = ['01-download', '03-gossip', '06a-libp2p', '10-gossip-attacks']
const titles = ['Servers and peers', 'Gossip', 'Transports, and more', 'Spam and peers']

let folder: string
let decks: readonly Deck[]

beforeAll(() => {
  folder = createTempDir()
  for (const name of [...ids, '11-empty', 'theme']) mkdirSync(join(folder, 'slides', name), { recursive: true })
  for (const [i, name] of ids.entries())
    writeFileSync(join(folder, 'slides', name, 'slides.md'), `---\ntitle: ${titles[i]}\n---\n`)
  decks = readDecks(findContents([folder]).modules)
})

describe('deck lookup', () => {
  it('lists the directories that contain slides, in course order', () => {
    expect(decks.map(({ id }) => id)).toEqual(ids)
    expect(readDecks(findContents([join(folder, 'nowhere')]).modules)).toEqual([])
  })

  it('finds a deck by a case-insensitive substring of its name, and rejects an ambiguous substring', async () => {
    const part = fc
      .record({ id: fc.constantFrom(...ids), from: fc.nat(20), length: fc.integer({ min: 1, max: 20 }) })
      .map(({ id, from, length }) => id.slice(from % id.length, (from % id.length) + length))
      .filter((text) => !/^(?:\d+|-)$/.test(text))
    await fc.assert(
      fc.property(part, fc.boolean(), (text, isUpper) => {
        const matches = ids.filter((id) => id.includes(text))
        fc.pre(!/^-?gossip-?$/.test(text)) // That's a title.
        const expected = ids.includes(text) ? text : matches.length === 1 ? matches[0] : undefined
        const find = () => findDeck(isUpper ? text.toUpperCase() : text, decks).id
        if (expected === undefined) expect(find).toThrow('more than one deck')
        else expect(find()).toBe(expected)
      }),
      cases(300),
    )
  })

  it('finds a deck by its number, even if other names contain that digit', () => {
    expect(['1', '01', '10'].map((text) => findDeck(text, decks).id)).toEqual([ids[0], ids[0], ids[3]])
  })

  it.each([
    ['Servers and peers', '01-download'],
    ['TRANSPORTS-AND-MORE', '06a-libp2p'],
    ['spam', '10-gossip-attacks'],
    ['Gossip', '03-gossip'],
  ])('finds the title "%s" in %s', (text, id) => {
    expect(findDeck(text, decks).id).toBe(id)
  })

  it('rejects a word that two titles share', () => {
    expect(() => findDeck('peers', decks)).toThrow('more than one deck: 01-download, 10-gossip-attacks.')
  })

  it.each([
    ['Architectures', '01-centralized-vs-decentralized'],
    ['Multiaddrs', '06-libp2p'],
    ['Kademlia', '06-libp2p'],
    ['BitTorrent', '10-swarms'],
    ['Consensus', '13-chains'],
    ['6c', '06-libp2p'],
    ['slides/08-dos/slides.md', '08-dos'],
    ['13-agreement', '13-chains'],
    ['Censorship resistance', '15-futures'],
    ['Production outages', '16-production'],
  ])('finds the former name or lab "%s" in %s', (text, id) => {
    expect(findDeck(text, readDecks()).id).toBe(id)
  })

  it.each([
    ['Servers and pears', 'Servers and peers'],
    ['', undefined],
    ['gosip-attacks', '10-gossip-attacks'],
    ['dowload', '01-download'],
    ['kademlia', undefined],
  ])('rejects the unknown name %s and suggests %s', (text, suggestion) => {
    const guess = suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`
    expect(() => findDeck(text, decks)).toThrow(`Unknown deck "${text}".${guess}`)
  })

  it('reports that there are no decks if the list is empty', () => {
    expect(() => findDeck('gossip', [])).toThrow(
      expect.objectContaining({ fix: expect.stringContaining('There are no decks yet') }),
    )
  })
})

it.each(['slides/course.md', 'slides'])('suggests checking out only %s if that is missing', (missing) => {
  const { existsSync } = fs
  replace(fs, { existsSync: (path: string) => !path.startsWith(join(projectRoot, missing)) && existsSync(path) })
  expect(() => resolveDeck(undefined)).toThrow(
    expect.objectContaining({ fix: `To restore them, run: git checkout ${missing}` }),
  )
})
