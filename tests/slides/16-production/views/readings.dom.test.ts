import { expect, test } from 'vitest'
import FirstCopies from '../../../../slides/16-production/views/FirstCopies.vue'
import IncomingCopies from '../../../../slides/16-production/views/IncomingCopies.vue'
import ReadyCurves from '../../../../slides/16-production/views/ReadyCurves.vue'
import SlotSignals from '../../../../slides/16-production/views/SlotSignals.vue'
import SlotTimeline from '../../../../slides/16-production/views/SlotTimeline.vue'
import { textOf, textsOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

const validators = [2500, 3000, 4000, 4500, 6000].map((ready, node) => ({
  block: ready,
  isHome: node > 0,
  vote: ready <= 4000 ? 'block' : 'parent',
}))
const parameters = { publishAt: 2000, blockSize: 500, execution: 0 }

test('counts the homes whose first copy came from a fast node, and the late ones so far', async () => {
  const copies = [
    [0, 1, 5],
    [0, 2, 9],
    [1, 2, 8],
    [0, 3, 10],
    [0, 4, null],
  ].map(([from, to, arrived]) => ({ from, to, arrived }))
  const { view } = await showRun(FirstCopies, { history: { validators, copies } })
  expect(textOf(view)).toMatch(/2 of 4 homes .* 1 too late/)
  expect(['path.fill-second', 'path.fill-good', 'path.late'].map((kind) => view.findAll(kind).length)).toEqual([
    1, 2, 1,
  ])
})

test('a duplicate counts once its download has begun', async () => {
  const copies = [2000, 2500, 3000].map((sent) => ({ to: 1, sent, arrived: sent + 900 }))
  expect((await showRun(IncomingCopies, { time: 3000, history: { validators, copies } })).numbers()).toEqual([1])
})

test.each([
  [3999, []],
  [4000, ['40%']],
  [5000, ['40%']],
])('at %i ms, each view reports %j for the deadline', async (time, shares) => {
  const telemetry = { stepMs: 2000, panels: [{ id: 'block', series: [{ values: [null, 0.4, 1] }] }] }
  for (const [component, selector] of [
    [SlotTimeline, '.huge-text'],
    [ReadyCurves, '.missed'],
    [SlotSignals, '.fill-second'],
  ]) {
    const { view } = await showRun(component, {
      time,
      history: { validators, telemetry },
      parameters,
      props: { graphCount: 1 },
    })
    expect(
      textsOf(view, selector).map((text) => text.split(' ')[0]),
      selector,
    ).toEqual(shares)
  }
})
