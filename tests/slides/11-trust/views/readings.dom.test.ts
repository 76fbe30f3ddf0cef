import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import FriendsAndSybils from '../../../../slides/11-trust/views/FriendsAndSybils.vue'
import ImpostorView from '../../../../slides/11-trust/views/ImpostorView.vue'
import MarkGroups from '../../../../slides/11-trust/views/MarkGroups.vue'
import RecordsView from '../../../../slides/11-trust/views/RecordsView.vue'
import TrustPools from '../../../../slides/11-trust/views/TrustPools.vue'
import { attributesOf, textOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

const markCounts = (view, selector: string) =>
  attributesOf(view, selector, 'd').map((path) => path.split('M').length - 1)

test("draws each Sybil once, and moves the attacker's friend to the side that faces them", async () => {
  const { view, numbers, nodes } = await showRun(FriendsAndSybils, {
    states: 'verifier:c accepted:a accepted:a rejected:idle attacker:b',
    overview: { accepted: [0, 1, 2], friends: [1] },
    parameters: { sybils: 7 },
  })
  const xs = nodes().map((node) => node.props('x'))
  expect(numbers()).toEqual([2, 3, 7, 1])
  expect(markCounts(view, '.identities')).toEqual([4, 3])
  expect(new Set(xs).size).toBe(4)
  expect(xs[1]).toBe(Math.max(...xs))
})

test.each([
  [{ router: 'listens' }, 'key 1', ['compare 1']],
  [{ router: 'swaps' }, 'key 2', ['compare 1', 'alter 1']],
  [{ router: 'swaps', check: 'code' }, '1234', ['compare 1', 'alter 1']],
])(
  'with %j, shows what the router saw of the first pair, and labels the tunnel "%s"',
  async (parameters, key, performed) => {
    const sentences = [{}, { read: 'hi' }, { node: 2, read: 'hi', heard: 'bye' }, { node: 3 }, { time: 11 }].map(
      (each) => ({ node: 1, time: 10, text: 'hi', sent: 'f00d', read: null, heard: null, ...each }),
    )
    const ends = [
      [1, 0, 'encrypted'],
      [1, 10, 'refused'],
      [2, 0, 'encrypted', '1234'],
      [2, 11, 'closed'],
    ].map(([node, since, state, code = null]) => ({ node, since, state, code }))
    const { view, numbers, actions } = await showRun(ImpostorView, { history: { sentences, ends }, parameters })
    expect(numbers()).toEqual([2, 3])
    expect(textOf(view)).toContain(`f00d… hi changed: bye Ann aborted ${key} Ben encrypted`)
    for (const action of view.findAll('button')) await action.trigger('click')
    expect(actions()).toEqual(performed)
  },
)

test('judges each read against the newest version at its start, and attacks from the first reader', async () => {
  const reads = [2, 3, 1, 9, null, 2].map((found, i) => ({
    time: 6 + i,
    found,
    newest: 2,
    answers: [{ says: found === 9 ? 'forged' : (found ?? 'nothing') }],
  }))
  const history = {
    reads,
    versions: [1, 2, 3].map((sequence) => ({ sequence })),
    stores: [1, 2],
    refusals: [{ time: 10 }, { time: 11 }],
  }
  const { view, numbers, nodes, actions } = await showRun(RecordsView, { history })
  expect(numbers()).toEqual([2, 5])
  expect(textOf(view)).toMatch(/2 latest 3 latest 1 stale \? forged – none .* 1 time$/)
  expect(nodes().map((node) => node.props('tone'))).toEqual(['good', 'good', 'bad', 'bad', 'bad'])
  for (const action of view.findAll('button')) await action.trigger('click')
  expect(actions()).toEqual(['forge 3', 'replay 3'])
})

test.each([
  [[], 0.1, 'nothing 10% per round', 'second'],
  [[1], 0, '30% per round nothing', 'good'],
])('with the deceived peers %j and a restart of %d, trust flows as "%s"', async (deceived, restart, flows, tone) => {
  const { view, nodes, actions } = await showRun(TrustPools, {
    states: 'trusted:c honest:a clique:b',
    overview: { trust: [2, 1, 1], deceived },
    parameters: { clique: 1, misplaced: 0.3, restart },
  })
  expect(textOf(view)).toBe(`75% 2 honest peers 25% clique of 1 ${flows}`)
  expect(nodes()[0].props('tone')).toBe(tone)
  for (const node of nodes()) await node.trigger('click')
  expect(actions()).toEqual(['deceive 0', 'deceive 1'])
})

test.each([
  [1500, [4, 1]],
  [1501, [2, 1]],
])('of %i items, groups of four and one get %j marks', (total, counts) => {
  const groups = [4, 1].map((count) => ({ count, text: `${count}`, tone: 'good' }))
  expect(markCounts(mount(MarkGroups, { props: { groups, total, width: 400, height: 400 } }), 'path')).toEqual(counts)
})
