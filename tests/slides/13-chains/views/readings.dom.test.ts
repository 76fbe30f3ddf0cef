import { expect, test } from 'vitest'
import TwoQuorums from '../../../../slides/13-chains/lab/TwoQuorums.vue'
import ChainRace from '../../../../slides/13-chains/views/ChainRace.vue'
import ChannelsView from '../../../../slides/13-chains/views/ChannelsView.vue'
import ForksView from '../../../../slides/13-chains/views/ForksView.vue'
import MeltingStake from '../../../../slides/13-chains/views/MeltingStake.vue'
import { attributesOf, textsOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

const dayMs = 86_400_000

test('a route fails at its first short channel, but only once the attempt has ended', async () => {
  const attempts = [
    [2, 10, 0],
    [1, 5, null],
    [3, 11, 1],
    [10, null, null],
    [11, 12, null],
  ].map(([time, end, stoppedAt]) => ({ time, end, stoppedAt, route: [0, 1, 2], balances: [0, 1] }))
  const { view, numbers } = await showRun(ChannelsView, { history: { amount: 0.5, payments: [{ attempts }] } })
  expect(numbers()).toEqual([4, 1])
  expect(textsOf(view, '.result')).toEqual(['paid', 'failed', '…', '…'])
  expect(attributesOf(view, '.blocked .balance', 'width')).toEqual(['0'])
})

test.each([
  [5, 4, ['payment', 'goods sent', 'secret', 'secret', 'secret']],
  [6, 4, ['payment erased', 'goods sent']],
  [5, 2, ['goods sent', 'secret', 'secret']],
])('at %i ms, with room for %i heights, labels the blocks %j', async (time, heights, labels) => {
  const blocks = [
    [1, -1],
    [2, 0],
    [1, -1],
    [2, 2],
    [3, 3],
  ].map(([height, parent], i) => ({ height, parent, found: i + 1, node: i < 2 ? 1 : 0, published: i < 2 ? i + 1 : 6 }))
  const { view } = await showRun(ChainRace, {
    time,
    history: { attacker: 0, blocks, purchases: [{ ordered: 0, delivered: 2, ended: 6 }] },
    props: { heights },
  })
  expect(textsOf(view, '.block text')).toEqual(labels)
  expect(view.findAll('.block path')).toHaveLength(time === 6 ? 2 : 0)
})

/** The share of the stake that votes on each side, day by day. */
const history = [[1], [0.6, 0.4], [0.62, 0.45], [2 / 3, 0.5], [0.7, 0.6], [0.8, 0.7]].map((shares, day) => ({
  time: day * dayMs,
  sides: shares.map((voting) => ({ voting, isLeaking: voting < 2 / 3 })),
}))

test.each([
  [2, []],
  [4, [3]],
])('on day %i, plots the leak so far and marks the return of finality on days %j', async (day, marked) => {
  const { chart } = await showRun(MeltingStake, { time: day * dayMs, history })
  expect(chart().series[0].points).toHaveLength(day)
  expect(chart().marks.flatMap(({ x }) => x ?? [])).toEqual(marked)
})

test('each side of a partition goes without finality for its own number of days', async () => {
  const { chart } = await showRun(ForksView, { time: 4 * dayMs, history })
  expect(
    chart()
      .series.map(({ label }) => label)
      .filter(Boolean),
  ).toEqual(['no finality for 2 days', 'finalizes chain A', 'no finality for 3 days'])
  expect((await showRun(ForksView, { time: 5 * dayMs, history })).numbers()).toEqual([2])
})

test.each([
  [5, 1],
  [4.2, 1],
  [3, 0],
  [99, 5],
])('quorums of %d among seven replicas with two faults share %i honest ones', async (quorum, shared) => {
  const run = { scene: { calls: [['quorumOf', 7]] }, replies: [{ ok: true, value: { quorum, faults: 2 } }] }
  const { numbers, nodes } = await showRun(TwoQuorums, { props: { run, index: 0 } })
  expect(numbers()).toEqual([shared])
  expect(nodes().map((node) => node.props('tone'))).toEqual(['good', 'good', 'bad', 'bad', 'good', 'good', 'good'])
})
