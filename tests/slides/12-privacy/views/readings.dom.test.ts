import { expect, test } from 'vitest'
import GuardsView from '../../../../slides/12-privacy/views/GuardsView.vue'
import OnionView from '../../../../slides/12-privacy/views/OnionView.vue'
import ShareTable from '../../../../slides/12-privacy/views/ShareTable.vue'
import SpyTarget from '../../../../slides/12-privacy/views/SpyTarget.vue'
import TimingView from '../../../../slides/12-privacy/views/TimingView.vue'
import { textOf, textsOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

test.each([
  ['all', null, '3 of 4 sums: no total'],
  ['most', 0, '3 sums give the total: 0'],
  ['most', null, 'the total needs 3 sums'],
])('if %s sums are needed and the total is %s, one dead phone means "%s"', async (needed, sum, result) => {
  const shares = [1, 2, 3, 4].map((from) => [1, 2, 3, 4].map((to) => 10 * from + to))
  const { view, label } = await showRun(ShareTable, {
    states: 'up:a down:dead up:a up:a',
    overview: { shares, sums: [0, null, 7, 9], sum },
    parameters: { needed },
  })
  expect(label()).toContain(result)
  expect(textOf(view)).toContain(`11 21 31 41 dead 13 23 33 43 14 24 34 44 0 ${needed === 'all' ? '? ' : ''}7 9`)
})

test('piles the guesses so far by distance, with room for the worst one to come', async () => {
  const cases = [0, 1, 2, 2, null, 4].map((hops) => ({ hops }))
  const { view, numbers } = await showRun(SpyTarget, {
    overview: { cases: cases.slice(0, -1) },
    lastOverview: { cases },
  })
  expect(numbers()).toEqual([1, 3])
  expect(textsOf(view, '.of-good, .of-bad')).toEqual(['1 correct', '1 wrong', '2 wrong', '0 wrong', '0 wrong'])
})

test('joins the ends of each recent request that has a guess, and counts the right guesses', async () => {
  const journeys = [
    [1000, 2000, 0],
    [2000, 5000, 1],
    [3000, 4000],
    [999, 2000, 0],
    [4000, 5001, 0],
  ].map(([arrives, sent, client]) => ({
    client: 0,
    relays: [5],
    legs: [{ arrives }, { sent }],
    guess: client === undefined ? null : { client },
  }))
  const { numbers, chart } = await showRun(TimingView, { time: 5000, history: { journeys } })
  expect(numbers()).toEqual([1, 3])
  expect(chart().series.map(({ tone, points }) => `${tone} ${points.join(' ')}`)).toEqual([
    'bad 1,1 2,0',
    'idle 2,1 5,0',
    'special 1,1 2,1 3,1',
    'second 2,0 5,0 4,0',
  ])
})

test.each([
  [8, /Same/],
  [7, /per guard: 7/],
])('plots both groups up to the playhead, and names a guard that lasts %i of 8 circuits', async (keeps, name) => {
  const samples = { time: [10, 20], values: { paths: [4, 8], changing: [0.5, 0.9], keeping: [0.1, 0.2] } }
  const { numbers, chart } = await showRun(GuardsView, { samples, parameters: { keeps } })
  expect(numbers()).toEqual([50, 10])
  expect(chart().series[1].label).toMatch(name)
})

test('a global observer sees the site only once a request gets through, and a cell loses a layer per hop', async () => {
  const legsAt = (...times: number[]) => times.map((sent) => ({ sent, arrives: sent + 5 }))
  const journeys = [
    { client: 0, asked: 0, relays: [5, 6], legs: legsAt(2, 7, 12) },
    { client: 1, asked: 0, relays: [7, 8], legs: legsAt(8, 13) },
    { client: 2, asked: 11, relays: [7], legs: [] },
  ]
  const { view, label, actions } = await showRun(OnionView, {
    history: { journeys },
    parameters: { hops: 2, clients: 3, listens: true },
  })
  expect(label()).toContain('both ends, the client, neither end')
  expect(view.findAll('.attack-area')).toHaveLength(1)
  expect(view.findAll('circle.axis')).toHaveLength(1 + 2)
  await view.findAll('.relay')[2].trigger('click')
  expect(actions()).toEqual(['own 7'])
})
