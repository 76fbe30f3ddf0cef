import { expect, test } from 'vitest'
import NameCheck from '../../../../slides/11-trust/views/NameCheck.vue'
import { showRun } from '../../../ui/support/scripted-view.ts'

const ben = '12D3KooWxxBBBBB'
const router = '12D3KooWxxRRRRR'

test.each([
  ['peer-id', { state: 'refused', peerId: null }, /BBBBB.*≠.*RRRRR.*hangs up/],
  ['peer-id', { state: 'encrypted', peerId: ben }, /BBBBB.*=.*BBBBB.*keeps talking/],
  ['nothing', { state: 'encrypted', peerId: router }, /BBBBB.*never compared.*RRRRR.*keeps talking/],
])('with the check "%s" and the outcome %j, shows both names and what Ann does', async (check, outcome, expected) => {
  const ends = [
    { node: 2, since: 1, state: 'encrypted', peerId: router },
    { node: 1, since: 2, ...outcome },
  ]
  const { view } = await showRun(NameCheck, { history: { names: [null, { calls: ben }], ends }, parameters: { check } })
  expect(view.text()).toMatch(expected)
})
