/** Tests the book's glossary links and the network on its home page. */
import { expect, test } from 'vitest'
import { chapterTemplate } from '../../../apps/book/build/chapter-template.ts'
import { parseChapter } from '../../../apps/book/build/parse-chapter.ts'
import { HomeSimulation } from '../../../ui/figures/live/home-simulation.ts'

const compile = (text: string, module = '03-gossip') => chapterTemplate(parseChapter(module, `# Title\n\n${text}`))
const linkedTerms = (html: string) => Array.from(html.matchAll(/data-term="([^"]+)"/g), ([, term]) => term)

test('a glossary term is linked only at its first occurrence, and never in a heading', async () => {
  const html = await compile('## Fanout\n\nA fanout of `fanout` 3, and Fanout 4')
  expect(linkedTerms(html)).toEqual(['fanout'])
  expect(html).toContain('<h2>Fanout</h2>')
})

test("a glossary term isn't linked when it is part of a filename or a command", async () => {
  expect(linkedTerms(await compile('protocols/fanout.ts, fanout-free\n\nnpx peerlab run fanout'))).toEqual([])
})

test.each([
  ['links a plural at the start of a sentence', 'Eclipse attacks are cheap.', '13-chains', ['eclipse attack']],
  ['links an acronym', 'Relay it through TURN.', '07-nat', ['TURN']],
  ["doesn't mistake a capitalized word for an acronym", 'Turn on 7. Ice melts.', '07-nat', []],
  ["doesn't mistake an everyday word for a proper name", 'Ignore the noise.', '06-libp2p', []],
  ['links a one-word term in the module that defines it', 'Raise the fanout.', '03-gossip', ['fanout']],
  ["doesn't link a one-word term in other modules", 'Raise the fanout.', '13-chains', []],
])('glossary linking %s', async (_, text, module, expected) => {
  expect(linkedTerms(await compile(text, module))).toEqual(expected)
})

test("numbers don't wrap away from their units", async () => {
  expect(await compile('It takes 97 ms.')).toContain('97\u00A0ms')
})

test('on the home page, clicking a live peer sends a message to all peers, and clicking a crashed peer restarts it', () => {
  const network = new HomeSimulation(1000, 400)
  network.touch(5)
  network.advance(2000)
  expect(network.informed.size).toBe(network.peers.length)
  network.crashEvery(4)
  const living = network.livePeerCount
  expect(living).toBeLessThan(network.peers.length)
  network.touch(8)
  expect(network.isUp(8)).toBe(true)
  expect(network.livePeerCount).toEqual(living + 1)
  expect(network.publisher).toBe(5)
})

test.each([0, 38, 49])('the home page lays out its network on a canvas that is %i px wide', (width) => {
  expect(new HomeSimulation(width, 300).peers).toHaveLength(44)
})
