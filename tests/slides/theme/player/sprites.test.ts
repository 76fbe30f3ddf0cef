/** The pictures of nodes and packets: drawn once on a sheet, and copied from there. */
import type { Tone } from '@peerlab/engine'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Sprites, type PacketShape } from '../../../../slides/theme/player/sprites.ts'
import { mark } from '../../../../slides/theme/views/marks.ts'
import { Canvas, paintedOn, palette, type Call, type Painted } from '../../support/canvas.ts'

beforeEach(() => void vi.stubGlobal('OffscreenCanvas', Canvas))
afterEach(() => void vi.unstubAllGlobals())

const tones: readonly Tone[] = ['idle', 'dead', 'a', 'b', 'c', 'd']
const shapes: readonly PacketShape[] = ['plain', 'marked', 'lost']

/** What a page gets when it copies each picture to (300, 200). */
function picturesOf(radius: number, scale: number) {
  const sprites = new Sprites(radius, scale, palette)
  const pictureOf = (tone: Tone, copy: (context: never) => void) => {
    const target = new Canvas()
    copy(target.getContext() as never)
    const [sheet, x, y, edge, , toX, toY] = target.take('drawImage')[0] as unknown as [
      Canvas,
      ...[number, number, number, number, number, number],
    ]
    expect(toX + edge / 2).toBe(300)
    expect(toY + edge / 2).toBe(200)
    expect(Math.min(x, y, sheet.width - x - edge, sheet.height - y - edge)).toBeGreaterThanOrEqual(0)
    const middle = String([scale, 0, 0, scale, x + edge / 2, y + edge / 2])
    return { tone, x, y, edge, parts: paintedOn(sheet).filter(({ set }) => String(set['setTransform']) === middle) }
  }
  return {
    nodes: tones.map((tone) => pictureOf(tone, (context) => sprites.node(context, tone, 300, 200))),
    packets: shapes.map((shape) =>
      tones.map((tone) => pictureOf(tone, (context) => sprites.packet(context, tone, shape, 300, 200))),
    ),
  }
}

/** The corners of a piece of a path; of a whole circle, those of its box. */
function cornersOf([name, ...values]: Call): number[][] {
  const [x, y, a, b, end] = values as [number, number, number, number, number]
  if (name === 'arc') expect(end - b).toBe(2 * Math.PI)
  if (name === 'arc')
    return [
      [x - a, y - a],
      [x + a, y + a],
    ]
  return name === 'rect'
    ? [
        [x, y],
        [x + a, y + b],
      ]
    : [[x, y]]
}

/** How far a part reaches from the middle, with the width of its line. */
const reachOf = ({ how, path, set }: Painted): number =>
  Math.max(...path.flatMap(cornersOf).flat()) + (how === 'stroke' ? Number(set['lineWidth']) / 2 : 0)

test('each tone and each kind of packet has a shape of its own, in the color of its tone', () => {
  const { nodes, packets } = picturesOf(9, 2)
  for (const { tone, parts } of [...nodes, ...packets.flat()])
    expect(parts.map(({ how, set }) => set[`${how}Style`])).toContain(`tone ${tone}`)
  const distinctShapes = (pictures: typeof nodes): Set<string> =>
    new Set(pictures.map(({ parts }) => JSON.stringify(parts.map(({ how, path }) => ({ how, path })))))
  expect(distinctShapes(nodes), 'node shapes').toHaveLength(tones.length)
  expect(distinctShapes(packets.flat()), 'packet shapes').toHaveLength(shapes.length)
})

test.each([
  [2, 1],
  [11, 2],
])(
  'with a radius of %d and a scale of %d, each shape is centered and fills most of a square of its own',
  (radius, scale) => {
    const { nodes, packets } = picturesOf(radius, scale)
    const all = [...nodes, ...packets.flat()]
    for (const { x, y, edge, parts } of all) {
      for (const { path, set, how } of parts) {
        const corners = path.flatMap(cornersOf)
        // A shape looks the same when it is turned upside down.
        const spelled = (sign: number) =>
          new Set(corners.map((corner) => corner.map((at) => (sign * at + 0).toFixed(3)).join()))
        expect(spelled(-1), 'corners after a half turn').toEqual(spelled(1))
        expect(spelled(1), 'distinct corners').toHaveLength(corners.length)
        if (how === 'stroke') expect(set['lineWidth']).toBeGreaterThanOrEqual(1)
      }
      const filled = (Math.max(...parts.map(reachOf)) * scale) / (edge / 2)
      expect(filled, 'share of its square that the shape fills').toBeGreaterThan(0.3)
      expect(filled, 'share of its square that the shape fills').toBeLessThan(1)
      expect(edge % 2, `the edge of ${edge} px must be even to center the shape`).toBe(0)
      const overlaps = all.filter(
        (other) => other.x < x + edge && x < other.x + other.edge && other.y < y + edge && y < other.y + other.edge,
      )
      expect(overlaps).toHaveLength(1)
    }
  },
)

test('a node is about as large as its radius, and a packet about half of that, but never too small to see', () => {
  const sizesOf = (pictures: readonly { parts: Painted[] }[]) =>
    pictures.map(({ parts }) => Math.max(...parts.map(reachOf)))
  const { nodes, packets } = picturesOf(10, 1)
  expect(sizesOf(nodes).filter((size) => size < 8.5 || size > 14)).toEqual([])
  expect(sizesOf(packets.flat()).filter((size) => size < 4 || size > 6)).toEqual([])
  expect(Math.min(...sizesOf(picturesOf(1.2, 1).packets.flat()))).toBe(2)
  // The ring of a special node does not touch its disc.
  expect(nodes.at(-1)!.parts.map(reachOf)[0]).toBeLessThan(8)
})

test('marks in an SVG are the same diamond, cross and disc, around their point', () => {
  expect((['b', 'dead', 'a'] as const).map((tone) => mark(tone, 20, 50, 4))).toEqual([
    'M20 46l4 4l-4 4l-4 -4z',
    'M18 48l4 4m0 -4l-4 4',
    'M16 50a4 4 0 1 0 8 0a4 4 0 1 0 -8 0z',
  ])
})
