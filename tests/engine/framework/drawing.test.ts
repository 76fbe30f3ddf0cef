import { expect, test } from 'vitest'
import { fromLink, Run, toLink } from '../../../engine/index.ts'

const linkTo = (drawing: string, rest = ''): string => `peerlab:gossip?seed=1;${rest}drawing=${drawing}`
const pair = 'a:-5:0,é2:100:20,a-é2'
const nodes = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i}:${i}:0`)

test("a run's link keeps the drawing's names, positions, and links", () => {
  const { spec } = new Run(fromLink(linkTo(pair)))
  expect(fromLink(toLink(spec)).drawing).toEqual({
    nodes: [
      { name: 'a', x: -5, y: 0 },
      { name: 'é2', x: 100, y: 20 },
    ],
    links: [['a', 'é2']],
  })
})

test("a run's spec leaves out the parameters that the drawing determines", () => {
  expect(new Run(fromLink(linkTo(pair, 'fanout=2;'))).spec.parameters).toEqual({ fanout: 2 })
})

test('a drawing can have up to 100 nodes and 500 links', () => {
  const links = Array.from({ length: 501 }, (_, i) => `n${i % 50}-n${50 + Math.floor(i / 50)}`)
  const read = (...items) => fromLink(linkTo(items.join()))
  expect(read(nodes(100), links.slice(1)).drawing.links).toHaveLength(500)
  expect(() => read(nodes(101))).toThrow("the drawing's node count is 101; it must be from 2 to 100")
  expect(() => read(nodes(100), links)).toThrow('the drawing has 501 links; it can have at most 500')
})
