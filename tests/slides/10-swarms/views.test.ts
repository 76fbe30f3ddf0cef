/** Tests the layout helpers behind the live stream view. */
import { expect, test } from 'vitest'
import { missingTilesPath, wallOf } from '../../../slides/10-swarms/views/screens.ts'
import { shelfOf } from '../../../ui/views/shelf.ts'

test.each([1, 2, 60, 97, 240])('a grid of %d tiles fits its container and fills at least 30% of it', (count) => {
  const width = 800
  const height = 500
  const wall = wallOf(count, width, height)
  const shelf = shelfOf(count, width, height)
  for (const each of [wall, { columns: shelf.columns, width: shelf.cell, height: shelf.cell }]) {
    expect(each.columns * each.width).toBeLessThan(width + 1e-6)
    expect(Math.ceil(count / each.columns) * each.height).toBeLessThan(height + 1e-6)
    expect(each.width * each.height * count).toBeGreaterThan(0.3 * width * height)
  }
})

test('missingTilesPath() draws each missing chunk as a tile in a four-column grid', () => {
  expect(missingTilesPath([])).toBe('')
  expect(missingTilesPath([0, 6])).toBe('M0 0h1v0.75h-1zM2 0.75h1v0.75h-1z')
})
