import { bitcoinRegions2019 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import type { RecordingData } from '../../../recording/recording.ts'
import { isOnMap, regionLabels, landOutline, placeOnMap } from '../../../ui/views/world.ts'

const { names } = bitcoinRegions2019
const recording = (regions: readonly string[] | undefined): RecordingData =>
  ({ size: regions?.length ?? 1, regions }) as RecordingData

test("isOnMap accepts all of the engine's regions, and rejects unknown or missing ones", () => {
  expect(isOnMap(recording(names))).toBe(true)
  expect(isOnMap(recording([...names, 'Atlantis']))).toBe(false)
  expect(isOnMap(recording(undefined))).toBe(false)
})

test.each([
  [806, 476, 60],
  [570, 310, 60],
  [806, 476, 600],
])('on a %i × %i px map, %i nodes fit within the bounds without overlapping', (width, height, size) => {
  const regions = Array.from({ length: size }, (_, node) => names[node % names.length]!)
  const { x, y, radius } = placeOnMap(recording(regions), width, height)
  let nearest = Infinity
  for (let a = 0; a < size; a++) {
    expect(x[a]! > radius && x[a]! < width - radius && y[a]! > radius && y[a]! < height - radius).toBe(true)
    for (let b = 0; b < a; b++) nearest = Math.min(nearest, Math.hypot(x[a]! - x[b]!, y[a]! - y[b]!))
  }
  expect(nearest).toBeGreaterThan(2 * radius)
})

test('draws the land outline, and keeps the region labels inside the view', () => {
  expect(landOutline(806, 476)).toMatch(/^M[\d.]+,/)
  for (const { x, y } of regionLabels(recording(names), 806, 476))
    expect(x > 60 && x < 746 && y > 18 && y < 454).toBe(true)
})

test.each([6, 600])("with %i nodes, each region's label is just above or below its nodes", (size) => {
  const data = recording(Array.from({ length: size }, (_, node) => names[node % names.length]!))
  const { x, y } = placeOnMap(data, 806, 476)
  for (const label of regionLabels(data, 806, 476)) {
    const regionNodes = [...x.keys()].filter((node) => data.regions![node] === label.name)
    const xs = regionNodes.map((node) => x[node]!)
    const ys = regionNodes.map((node) => y[node]!)
    const gap = ['North America', 'Europe'].includes(label.name) ? Math.min(...ys) - label.y : label.y - Math.max(...ys)
    expect(gap, `gap at ${label.name}`).toBeGreaterThan(14)
    expect(gap, `gap at ${label.name}`).toBeLessThan(50)
    expect(Math.max(...xs.map((each) => Math.abs(each - label.x)))).toBeLessThan(0.056 * 806)
  }
})

test('lays out a crowded region as a disc, and scales the node radius to the available space', () => {
  const { x, y, radius } = placeOnMap(recording(Array(100).fill('Europe')), 1000, 600)
  for (const [name, all] of Object.entries({ width: x, height: y })) {
    const span = Math.max(...all) - Math.min(...all)
    expect(span, name).toBeGreaterThan(100)
    expect(span, name).toBeLessThan(112)
  }
  expect(radius).toBeCloseTo(3.36)
  expect([1, 10_000].map((size) => placeOnMap(recording(Array(size).fill('Japan')), 1000, 600).radius)).toEqual([
    ...[expect.closeTo(11.4), 1.2],
  ])
})

test.each([
  [806, 476],
  [1600, 400],
])('on a %i × %i px map, the land is centered above the status line and omits Antarctica', (width, height) => {
  const points = Array.from(landOutline(width, height).matchAll(/(-?[\d.]+),(-?[\d.]+)/g), ([, x, y]) => [
    Number(x),
    Number(y),
  ])
  const [left, right, top, bottom] = [0, 1].flatMap((axis) => {
    const all = points.map((point) => point[axis]!)
    return [Math.min(...all), Math.max(...all)]
  }) as [number, number, number, number]
  expect(left).toBeGreaterThanOrEqual(0)
  expect(right).toBeLessThanOrEqual(width)
  expect(top).toBeGreaterThanOrEqual(0)
  expect(bottom).toBeLessThan(height - 12)
  expect(Math.max((right - left) / width, (bottom - top) / height)).toBeGreaterThan(0.85)
  expect(Math.abs(left + right - width)).toBeLessThan(0.1 * width)
})
