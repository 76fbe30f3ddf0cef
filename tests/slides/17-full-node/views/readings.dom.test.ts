import { expect, test } from 'vitest'
import SyncRanges from '../../../../slides/17-full-node/views/SyncRanges.vue'
import { textOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

test("describes each peer's latest range so far, and lists honest peers first, by speed", async () => {
  const request = (start: number, reply: object, sentAt = 0) => ({
    start,
    count: 10,
    sentAt,
    reply: { time: 10, count: 10, kind: 'best', ...reply },
  })
  const peers = [
    { role: 'forger', blamedAt: 10, requests: [request(1, { kind: 'forged' }), request(51, { kind: 'busy' })] },
    { role: 'honest', rate: 1000, blamedAt: 11, requests: [request(11, { count: 4 })] },
    { role: 'honest', rate: 2000, requests: [request(21, { time: 11 }), request(31, {}, 11)] },
  ]
  const { view, label } = await showRun(SyncRanges, {
    history: {
      peers,
      progress: [
        [0, 2],
        [10, 14],
        [11, 30],
      ],
    },
    parameters: { blocks: 100, window: 200 },
  })
  expect(label()).toMatch(/14 of 100.*blamed.* 1 to 10, forged.* 15 to 20, not served.* 21 to 30, not served/)
  expect(textOf(view)).toContain('2 kB/s 1 kB/s Forges blamed')
  const shareOf = (selector: string): number =>
    view.get(selector).attributes('width') / view.get('.track').attributes('width')
  expect(view.get('rect.fill-bad').attributes('x')).toBe(view.get('.track').attributes('x'))
  expect(shareOf('rect.fill-second'), 'the window').toBeCloseTo(0.86)
})
