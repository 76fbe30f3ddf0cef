import type { Tone } from '@peerlab/engine'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Sprites, type PacketShape } from '../../../../ui/views/network/sprites.ts'
import { mark } from '../../../../ui/views/marks.ts'
import { Canvas, paintedOn, palette, type Call, type Painted } from '../../support/canvas.ts'

beforeEach(() => void vi.stubGlobal('OffscreenCanvas', Canvas))
afterEach(() => void vi.unstubAllGlobals())

const tones: readonly Tone[] = ['idle', 'dead', 'good', 'bad', 'second', 'special']
const shapes: readonly PacketShape[] = ['plain', 'marked', 'lost']

/** Draws each sprite at (300, 200), and returns its location and contents on the sprite sheet. */
function renderSprites(radius: number, scale: number) {
  const sprites = new Sprites(radius, scale, palette)
  const renderSprite = (tone: Tone, copy: (context: never) => void) => {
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
    nodes: tones.map((tone) => renderSprite(tone, (context) => sprites.node(context, tone, 300, 200))),
    packets: shapes.map((shape) =>
      tones.map((tone) => renderSprite(tone, (context) => sprites.packet(context, tone, shape, 300, 200))),
    ),
  }
}

/** Returns the corner points of a path segment, using the bounding box for a circle. */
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

/** Returns how far a shape extends from its center, including its stroke width. */
const extentOf = ({ how, path, set }: Painted): number =>
  Math.max(...path.flatMap(cornersOf).flat()) + (how === 'stroke' ? Number(set['lineWidth']) / 2 : 0)

test('each node style and packet kind is drawn with a distinct shape in its assigned color', () => {
  const { nodes, packets } = renderSprites(9, 2)
  for (const { tone, parts } of [...nodes, ...packets.flat()])
    expect(parts.map(({ how, set }) => set[`${how}Style`])).toContain(`tone ${tone}`)
  const distinctShapes = (rendered: typeof nodes): Set<string> =>
    new Set(rendered.map(({ parts }) => JSON.stringify(parts.map(({ how, path }) => ({ how, path })))))
  expect(distinctShapes(nodes), 'node shapes').toHaveLength(tones.length)
  expect(distinctShapes(packets.flat()), 'packet shapes').toHaveLength(shapes.length)
})

test.each([
  [2, 1],
  [11, 2],
])('at radius %d and scale %d, each shape is centered in its own cell and fits inside it', (radius, scale) => {
  const { nodes, packets } = renderSprites(radius, scale)
  const all = [...nodes, ...packets.flat()]
  for (const { x, y, edge, parts } of all) {
    for (const { path, set, how } of parts) {
      const corners = path.flatMap(cornersOf)
      // Every shape is symmetric under a 180° rotation.
      const cornerSet = (sign: number) =>
        new Set(corners.map((corner) => corner.map((at) => (sign * at + 0).toFixed(3)).join()))
      expect(cornerSet(-1), 'corners after a half turn').toEqual(cornerSet(1))
      expect(cornerSet(1), 'distinct corners').toHaveLength(corners.length)
      if (how === 'stroke') expect(set['lineWidth']).toBeGreaterThanOrEqual(1)
    }
    const filled = (Math.max(...parts.map(extentOf)) * scale) / (edge / 2)
    expect(filled, 'fraction of the cell that the shape spans').toBeGreaterThan(0.3)
    expect(filled, 'fraction of the cell that the shape spans').toBeLessThan(1)
    expect(edge % 2, `the cell size (${edge} px) must be even to center the shape`).toBe(0)
    const overlaps = all.filter(
      (other) => other.x < x + edge && x < other.x + other.edge && other.y < y + edge && y < other.y + other.edge,
    )
    expect(overlaps).toHaveLength(1)
  }
})

test('node sprites are about as large as the configured node radius, and packet sprites are about half as large but at least 2 px', () => {
  const sizesOf = (rendered: readonly { parts: Painted[] }[]) =>
    rendered.map(({ parts }) => Math.max(...parts.map(extentOf)))
  const { nodes, packets } = renderSprites(10, 1)
  expect(sizesOf(nodes).filter((size) => size < 8.5 || size > 14)).toEqual([])
  expect(sizesOf(packets.flat()).filter((size) => size < 4 || size > 6)).toEqual([])
  expect(Math.min(...sizesOf(renderSprites(1.2, 1).packets.flat()))).toBe(2)
  // A special node's inner disc must not touch its ring.
  expect(nodes.at(-1)!.parts.map(extentOf)[0]).toBeLessThan(8)
})

test('mark() returns SVG paths for a diamond, a cross, and a disc centered on the point', () => {
  expect((['bad', 'dead', 'good'] as const).map((tone) => mark(tone, 20, 50, 4))).toEqual([
    'M20 46l4 4l-4 4l-4 -4z',
    'M18 48l4 4m0 -4l-4 4',
    'M16 50a4 4 0 1 0 8 0a4 4 0 1 0 -8 0z',
  ])
})
