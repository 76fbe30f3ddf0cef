import { expect, test } from 'vitest'
import IdBits from '../../../../slides/06-libp2p/lab/IdBits.vue'
import DialRoutes from '../../../../slides/06-libp2p/views/DialRoutes.vue'
import DialTable from '../../../../slides/06-libp2p/views/DialTable.vue'
import OneDial from '../../../../slides/06-libp2p/views/OneDial.vue'
import WireTap from '../../../../slides/06-libp2p/views/WireTap.vue'
import { attributesOf, textOf, textsOf } from '../../../ui/support/page.ts'
import { showRun } from '../../../ui/support/scripted-view.ts'

const dialing = (...dials: object[]) => ({
  inspections: [
    {
      node: 0,
      time: [0],
      data: [{ name: 'Alice', dials: dials.map((dial, address) => ({ address, ended: 0, ...dial })) }],
    },
  ],
  parameters: { impostor: true },
})

test('the table and the wires tell apart each result of a dial', async () => {
  const run = dialing(
    { connected: true, verified: true },
    { connected: true },
    { expected: true },
    {},
    { expected: true, ended: null },
  )
  expect(textsOf((await showRun(DialTable, run)).view, '.dial').slice(0, 5)).toEqual([
    'connected',
    'unverified',
    'missed',
    'no route',
    'waiting',
  ])
  expect(attributesOf((await showRun(DialRoutes, run)).view, '.wire', 'data-result').join()).toBe(
    'connects,connects,fails,is dialing',
  )
})

test.each([
  [{ connected: true, verified: true }, /IDs match.*Connected to Eve/],
  [{ connected: true }, /nothing to compare.*Connected to Eve/],
  [{ layer: 'peer' }, /IDs differ.*hang up/],
])('a dial that ends in %j says %s', async (dial, text) => {
  expect(textOf((await showRun(OneDial, dialing(dial))).view)).toMatch(text)
})

test("the router logs each side's latest message that has passed it, and can't read a sealed one", async () => {
  const flight = (from, passed, text, isSealed = false) => ({
    from,
    passed,
    arrived: null,
    says: [
      { layer: 'application', text, isSealed },
      { layer: 'tcp', text: 'ack' },
    ],
  })
  const flights = [
    flight(1, 1, 'old'),
    flight(1, 10, 'pin'),
    flight(2, 5, 'ok', true),
    flight(2, 11, 'later'),
    { ...flight(2, null, 'on its way'), sent: 9, arrived: 13 },
  ]
  const { view } = await showRun(WireTap, { history: { flights } })
  expect(textsOf(view, '.mono-text, .huge-text')).toEqual(['pin', '##', 'Eve reads 1 of 2'])
  expect(attributesOf(view, 'svg > circle', 'cx')).toEqual([`${124 + 0.75 * 920}`])
})

test.each([
  ['xorDistance', Uint8Array.of(0, 0b111), ['1']],
  ['commonPrefixLength', 13, []],
  ['commonPrefixLength', 14, ['you returned 14']],
])('when %s returns %s, the picture marks %j as wrong', async (name, value, wrong) => {
  const run = {
    scene: { calls: [[name, Uint8Array.of(9, 0b101), Uint8Array.of(9, 0b011)]] },
    replies: [{ ok: true, value }],
  }
  expect(textsOf((await showRun(IdBits, { props: { run, index: 0 } })).view, '.of-bad')).toEqual(wrong)
})
