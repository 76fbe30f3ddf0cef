import type { Tone } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { drawLinks } from '../../../../ui/views/network/draw-links.ts'
import { Canvas, paintedOn, palette } from '../../support/canvas.ts'

type Lists = readonly (readonly number[])[]

/** Places node n at (n, 0), with a pixel ratio of 2. An undefined tone represents an unknown state. */
function linesOf(tones: readonly (Tone | undefined)[], connected: Lists, selected?: number, known?: Lists) {
  const listsOf = (all: Lists) => ({ at: (node: number) => all[node] ?? [] })
  const canvas = new Canvas()
  const recording = { data: { size: tones.length }, statesAt: () => [...tones.keys()] }
  drawLinks(
    canvas.getContext() as never,
    {
      recording: { ...recording, connected: listsOf(connected), known: known && listsOf(known) },
      scenario: { states: tones.map((tone) => tone && { tone }) },
      ...{ places: { x: [...tones.keys()], y: tones.map(() => 0) }, scale: 2, palette, selected },
    } as never,
  )
  // The context state must be reset, because packets are drawn next on the same canvas.
  expect(canvas.getContext()['globalAlpha'], 'opacity afterward').toBe(1)
  const lines = paintedOn(canvas).map(({ path, set }) => ({
    ends: path.map(([, x]) => Number(x) / 2),
    look: { color: set['strokeStyle'], opacity: set['globalAlpha'], width: set['lineWidth'], dash: set['setLineDash'] },
  }))
  expect(canvas.take('setLineDash').at(-1), 'dash pattern afterward').toEqual([[]])
  return lines.sort((a, b) => a.ends[0]! - b.ends[0]! || a.ends[1]! - b.ends[1]!)
}

test('a link is drawn even if only one of its two nodes has recorded it, and empty peer slots are skipped', () => {
  expect(linesOf(['good', 'good', 'good'], [[1, -1], [0], [0]]).map(({ ends }) => ends)).toEqual([
    [0, 1],
    [2, 0],
  ])
})

test.each<[Tone | undefined, Tone, object]>([
  [undefined, 'idle', { color: 'tone good', opacity: 0.5, width: 3.2, dash: [] }],
  ['second', 'special', { color: 'tone special', opacity: 0.3, width: 3.2, dash: [] }],
  ['special', 'bad', { color: 'tone bad', opacity: 0.5, width: 3.2, dash: [] }],
  ['bad', 'dead', { color: 'tone dead', opacity: 0.5, width: 3.2, dash: [12, 12] }],
])('a link between nodes with the colors %s and %s is drawn in the higher-priority color', (one, other, style) => {
  for (const tones of [
    [one, other],
    [other, one],
  ])
    expect(linesOf(tones, [[1]])).toEqual([{ ends: [0, 1], look: style }])
})

test("highlights the selected node's links, and draws dotted lines to known but unconnected peers", () => {
  const tones = Array<Tone>(5).fill('good')
  const connected = [[], [2, 3], [3]]
  const dotted = { color: 'ink', opacity: undefined, width: 3.2, dash: [4, 14] }
  const strong = { color: 'ink', opacity: 1, width: 6, dash: [] }
  const plain = { color: 'tone good', opacity: 0.5, width: 3.2, dash: [] }
  const known = [[4], [], [-1, 0, 3]]
  expect(linesOf(tones, connected, 2, known)).toEqual([
    { ends: [1, 2], look: strong },
    { ends: [1, 3], look: plain },
    { ends: [2, 0], look: dotted },
    { ends: [2, 3], look: strong },
  ])
  expect(linesOf(tones, connected, 2)).toHaveLength(3)
  expect(linesOf(tones, connected, undefined, known)).toHaveLength(3)
})
