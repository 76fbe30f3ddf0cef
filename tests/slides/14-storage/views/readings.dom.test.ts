import { expect, test } from 'vitest'
import CodingView from '../../../../slides/14-storage/views/CodingView.vue'
import RepairView from '../../../../slides/14-storage/views/RepairView.vue'
import { attributesOf, textOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

test('a file is unreadable only with fewer pieces than it needs', async () => {
  const overview = {
    copies: { total: 3, needed: 1, latest: [0, 1, 3] },
    pieces: { total: 6, needed: 4, latest: [3, 4, 2] },
  }
  const { view, numbers } = await showRun(CodingView, { overview })
  expect(numbers()).toEqual([3, 1, 4, 6, 2])
  expect(view.findAll('.unreadable')).toHaveLength(3)
  expect(attributesOf(view, '.fill-bad', 'd').map((path) => path.split('M').length - 1)).toEqual([0, 3, 2])
})

test('plots the pieces from the end of the upload to the playhead, and adds up the repairs so far', async () => {
  const history = {
    left: [3, 8, 1, 7, 6].map((count, month) => [10_000 * month, count]),
    repairs: [25_000, 30_000, 40_000].map((time) => ({ time, fetched: 4, made: 3 })),
  }
  const { view, numbers, chart } = await showRun(RepairView, {
    time: 35_000,
    history,
    parameters: { needed: 4, total: 8 },
  })
  expect(numbers()).toEqual([7, 2])
  expect(chart().series[0].points.join(' ')).toBe('1,8 2,3 3,7 3.5,7')
  expect(textOf(view)).toContain('8 fetched 6 rebuilt')
})
