/** What the pictures of module 14 draw. */
import { expect, test } from 'vitest'
import { regionOf, toPixels, type Plane } from '../../../slides/14-storage/views/regions.ts'

const plane: Plane = { left: 10, top: 20, side: 100, reach: 1, squares: 20 }

/** The area that closed paths of straight lines cover. */
function areaOf(path: string): number {
  return path
    .split('z')
    .filter((each) => each !== '')
    .map((each) => {
      const points = each
        .slice(1)
        .split('L')
        .map((point) => point.split(' ').map(Number) as [number, number])
      const cross = points.map(([x, y], i) => {
        const [nextX, nextY] = points[(i + 1) % points.length]!
        return x * nextY - nextX * y
      })
      return Math.abs(cross.reduce((sum, part) => sum + part, 0)) / 2
    })
    .reduce((sum, area) => sum + area, 0)
}

test('the region of a disc has its area, and the border is as far from the middle as it says', () => {
  const { region, border } = regionOf(plane, (x, y) => 0.5 - Math.hypot(x, y))
  expect(areaOf(region)).toBeCloseTo(Math.PI * 25 ** 2, -2)
  for (const [, x, y] of border.matchAll(/[ML]([\d.]+) ([\d.]+)/g)) {
    expect(Math.hypot(Number(x) - 60, Number(y) - 70)).toBeCloseTo(25, 0)
  }
})

test('y grows upwards, and where nothing is over zero nothing is drawn', () => {
  expect(toPixels(plane, -1, 1)).toEqual([10, 20])
  expect(regionOf(plane, () => -1)).toEqual({ region: '', border: '' })
  expect(areaOf(regionOf(plane, (_x, y) => y).region)).toBeCloseTo(5000, 0)
})
