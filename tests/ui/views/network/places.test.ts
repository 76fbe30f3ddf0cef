import { complete, deriveStream, grid, randomRegular, ring, star, type Topology } from '@peerlab/engine'
import { expect, onTestFinished, test, vi } from 'vitest'
import { effectScope } from 'vue'
import { int32 } from '../../../../recording/columns.ts'
import { layOut } from '../../../../recording/layout.ts'
import type { RecordingData } from '../../../../recording/recording.ts'
import { cellsFor, footer, margin, nodeAt, placesIn } from '../../../../ui/views/network/places.ts'
import { useLongPress } from '../../../../ui/page/use-long-press.ts'
import { cases, fc } from '../../../support/fast-check.ts'

/** Builds recording data from positions given as fractions of the width and height. */
const at = (positions: Float32Array) => ({ size: positions.length / 2, positions }) as unknown as RecordingData

test('places nodes within the margins and clear of the header and footer, and scales their radius', () => {
  const { x, y } = placesIn(at(Float32Array.of(0, 0, 1, 1, 0.5, 0.5)), 800, 500)
  expect([...x]).toEqual([margin, 800 - margin, 400])
  expect(y[1]).toEqual(500 - margin - footer)
  expect(y[0]!).toBeGreaterThan(margin)
  expect(y[2]).toEqual((y[0]! + y[1]!) / 2)
  const radius = (size: number): number => placesIn(at(new Float32Array(2 * size)), 800, 500).radius
  expect(radius(1)).toBe(11)
  expect(radius(100_000)).toBe(1.2)
  expect(radius(1000)).toBeCloseTo(0.28 * Math.sqrt(400), 5)
})

test('ring and star topologies are detected automatically and laid out on a circle', () => {
  const distancesFromCenter = (topology: Topology): readonly string[] => {
    const places = layOut(topology, undefined)
    const distance = (node: number): number => Math.hypot(places[2 * node]! - 0.5, places[2 * node + 1]! - 0.5)
    return Array.from({ length: topology.size }, (_, node) => distance(node).toFixed(3))
  }
  expect(new Set(distancesFromCenter(ring(9)))).toEqual(new Set(['0.480']))
  expect(new Set(distancesFromCenter(star(9)))).toEqual(new Set(['0.000', '0.480']))
})

test('gives each node a distinct position, and places neighbors closer together in grid and force-directed layouts', () => {
  const random = deriveStream(1, 'layout')
  const networks: readonly (readonly [kind: string, topology: Topology])[] = [
    ['grid', grid(12)],
    ['complete', complete(9)],
    ['random-regular', randomRegular(40, 4, random)],
    ['random-regular', randomRegular(401, 4, random)],
  ]
  for (const [kind, topology] of networks) {
    const places = layOut(topology, kind)
    const points = Array.from(
      { length: topology.size },
      (_, node) => [places[2 * node]!, places[2 * node + 1]!] as const,
    )
    expect(new Set(points.map(String)).size).toBe(topology.size)
    expect(points.flat().every((at) => at > 0 && at < 1)).toBe(true)
    if (kind === 'complete' || topology.size > 400) continue
    const distances = points.flatMap(([x, y], a) =>
      points
        .slice(0, a)
        .map((other, b) => [Math.hypot(x - other[0], y - other[1]), topology.neighbors(a).includes(b)] as const),
    )
    const meanOf = (isLinked: boolean): number => {
      const matching = distances.filter(([, is]) => is === isLinked).map(([distance]) => distance)
      return matching.reduce((sum, distance) => sum + distance, 0) / matching.length
    }
    expect(meanOf(true)).toBeLessThan(0.8 * meanOf(false))
  }
})

test('nodeAt returns the nearest node within touch distance, or undefined if there is none', () => {
  const places = { width: 100, height: 100, x: Float32Array.of(10, 20), y: Float32Array.of(50, 50), radius: 2 }
  expect([14, 16, 29, 30, 1, 0].map((x) => nodeAt(places, x, 50))).toEqual([0, 1, 1, undefined, 0, undefined])
  expect([59, 61].map((y) => nodeAt(places, 10, y))).toEqual([0, undefined])
})

test('the aggregated grid fits all nodes in at most 1,500 squares, with no empty rows', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1e6 }), fc.constantFrom(0.5, 1, 2), (size, ratio) => {
      const { columns, rows, perCell } = cellsFor(size, 400 * ratio, 400)
      const cells = Math.ceil(size / perCell)
      expect(cells).toBeLessThanOrEqual(1500)
      expect(columns * rows).toBeGreaterThanOrEqual(cells)
      expect(columns * (rows - 1)).toBeLessThan(cells)
    }),
    cases(100),
  )
  expect([1500, 1501].map((size) => cellsFor(size, 1, 1).perCell)).toEqual([1, 2])
})

test('a typed array column keeps its values as it grows, and take() returns an independent copy', () => {
  const column = int32()
  for (let i = 0; i < 3000; i++) column.push(i)
  column.set(7, -1)
  const taken = column.take()
  column.set(8, -1)
  expect(column).toHaveLength(3000)
  expect(column.get(7)).toBe(-1)
  expect(column.get(2999)).toBe(2999)
  expect(taken).toHaveLength(3000)
  expect(taken[8]).toBe(8)
})

test('a long press fires one Shift-click instead of a tap, unless the touch moves or ends early', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  vi.stubGlobal('MouseEvent', function (this: object, type: string, how: object) {
    Object.assign(this, { type, ...how })
  })
  onTestFinished(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })
  const scope = effectScope()
  const handlers = scope.run(() => useLongPress())!
  const clicks: object[] = []
  const target = { dispatchEvent: (event: object) => clicks.push(event) }
  const touch = (clientX = 10, pointerType = 'touch') => ({ target, pointerType, clientX, clientY: 5 }) as never
  const isStopped = (handle: (event: never) => void): boolean => {
    const stop = vi.fn<() => void>()
    handle({ stopPropagation: stop, preventDefault: stop } as never)
    return stop.mock.calls.length > 0
  }
  const clicksAfterPress = (after: () => void, pointerType?: string): number => {
    clicks.length = 0
    handlers.onPointerdown(touch(10, pointerType))
    after()
    vi.advanceTimersByTime(1000)
    return clicks.length
  }
  expect(clicksAfterPress(() => handlers.onPointermove(touch(20)))).toBe(1)
  expect(clicks).toMatchObject([{ type: 'click', bubbles: true, shiftKey: true, clientX: 10, clientY: 5 }])
  expect(isStopped(handlers.onClickCapture)).toBe(true)
  expect(isStopped(handlers.onContextmenu)).toBe(true)
  expect(clicksAfterPress(() => handlers.onPointermove(touch(21)))).toBe(0)
  expect(isStopped(handlers.onClickCapture)).toBe(false)
  const tap = (): void => {
    vi.advanceTimersByTime(499)
    handlers.onPointerup()
  }
  expect(clicksAfterPress(tap)).toBe(0)
  // A second touch restarts the timer.
  const second = (): void => {
    vi.advanceTimersByTime(300)
    handlers.onPointerdown(touch())
    tap()
  }
  expect(clicksAfterPress(second)).toBe(0)
  expect(clicksAfterPress(() => handlers.onPointermove(touch(50)), 'mouse')).toBe(0)
  expect(isStopped(handlers.onContextmenu)).toBe(false)
  expect(clicksAfterPress(() => scope.stop())).toBe(0)
})
