import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { click, settle, textsOf } from '../../../ui/support/page.ts'

const sequence = {
  kind: 'sequence',
  nodes: [1, 0].map((node) => ({ node, label: `node ${node}` })),
  events: [1, 0, 1].map((node, i) => ({ node, event: 10 + i, time: 50 * i, kind: 'message', label: '', skipped: 0 })),
  messages: [{ from: 0, to: 1, label: '<i>m0</i>', sentAt: 1, receivedAt: 2, status: 'sent', fault: 'sent back' }],
}
const measurement = { kind: 'measurement', name: 'Packets', value: 6, limit: 5, bound: 'max' }

/** Every event adds its own number to a field. */
class RunClient {
  async debug({ ask, node, index }) {
    const steps = sequence.events.filter((event) => event.node === node)
    if (ask === 'steps') return { steps }
    const fields = [{ label: '#seen', text: String(steps[index].event), change: 'added' }]
    return { detail: { state: { fields, captured: [], variables: [], timers: [], storage: [] } } }
  }

  dispose(): void {}
}

async function show(figure: object, state?: object) {
  mockModules({ '/apps/practice/run-place.ts': { runWith: vi.fn() }, '/ui/player/run-client.ts': { RunClient } })
  const { default: FailurePane } = await import('../../../../apps/practice/failure/FailurePane.vue')
  const diagram = { sentence: { should: '', but: '' }, figure, state }
  const pane = mount(FailurePane, {
    props: { failure: { diagram, link: { spec: { lab: 'alpha' } }, code: {} } },
    global: { stubs: { StepView: true } },
  })
  await settle()
  return pane
}

test.each([
  [[], '11'],
  [['ArrowUp', 'ArrowUp'], '10'],
  [['ArrowDown', 'ArrowDown'], '12'],
])('starting from the faulty send, the keys %j show what event %s changed', async (keys, event) => {
  const pane = await show(sequence)
  for (const key of keys) await pane.get('[role=slider]').trigger('keydown', { key })
  await settle()
  expect(pane.get('.changed-values ins').text()).toBe(event)
})

test('clicking a node opens its events at the selected time', async () => {
  const pane = await show(sequence)
  await click(pane, 'node 1')
  expect(pane.emitted('debug')).toMatchObject([[{ node: 1, playhead: 50 }]])
})

test("shows markup in a student's message as text", async () => {
  expect((await show(sequence)).text()).toContain('<i>m0</i>')
})

test.each([
  [5.001, 5, '5.001'],
  [7.25, 5, '7.25'],
  [20_000.25, 20_000, '20,000.25'],
  [84_232.94, 20_000, '84,233'],
])('shows %d against a limit of %d as %s', async (value, limit, text) => {
  const pane = await show({ ...measurement, value, limit })
  expect(pane.get('.ff-value b').text()).toBe(text)
})

test.each([sequence, measurement])('the state below a $kind leads with changes, and folds the rest', async (figure) => {
  const seen = ['#a', '#b', '#c'].map((name) => ({ name, value: '0' }))
  const pane = await show(figure, { event: 11, title: '', rows: [...seen, { name: '#d', value: '0', change: '1' }] })
  expect(textsOf(pane, '.ff-state dt')).toEqual(['#d', '#a', '#b'])
  await pane.get('[aria-expanded]').trigger('click')
  expect(textsOf(pane, '.ff-state dt')).toEqual(['#d', '#a', '#b', '#c'])
})
