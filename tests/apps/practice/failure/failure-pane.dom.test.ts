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

async function show(figure: object, state?: object, code?: object) {
  mockModules({ '/apps/practice/run-place.ts': { runWith: vi.fn() }, '/ui/player/run-client.ts': { RunClient } })
  const { default: FailurePane } = await import('../../../../apps/practice/failure/FailurePane.vue')
  const diagram = { sentence: { should: '', but: '' }, figure, state, code }
  const pane = mount(FailurePane, {
    props: { failure: { diagram, link: { spec: { lab: 'alpha' } }, code: { name: 'a.ts' } } },
    global: { stubs: { StepView: true } },
  })
  await settle()
  return pane
}

test.each([
  [['ArrowUp', 'ArrowDown'], '11'],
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

test.each([sequence, measurement])(
  'the state below a $kind shows each field with its value or change',
  async (figure) => {
    const rows = [
      { name: '#a', value: '7' },
      { name: '#b', value: '0', change: '1' },
    ]
    const pane = await show(figure, { event: 11, title: '', rows })
    expect(textsOf(pane, '.ff-state > *')).toEqual(['#a', '7', '#b', '0 → 1'])
  },
)

test('changes that are unrelated to the fault appear only once the student steps', async () => {
  const pane = await show(sequence)
  expect(pane.find('.changed-values').exists()).toBe(false)
  await pane.get('[role=slider]').trigger('keydown', { key: 'ArrowUp' })
  await settle()
  expect(pane.find('.changed-values').exists()).toBe(true)
})

test('an exception names its file, and the call that led to it', async () => {
  const callers = [{ method: '#sendBack', line: 193 }]
  const pane = await show(measurement, undefined, {
    kind: 'exception',
    file: 'a.ts',
    method: '#send',
    line: 182,
    callers,
  })
  expect(pane.get('.marked').text()).toBe('a.ts, line 182, in #send, called by #sendBack (line 193)')
})

test("a mark in a helper is spelled out, because the editor can't show it", async () => {
  const pane = await show(measurement, undefined, { file: 'lib/a.ts', line: 3, note: 'Sent here' })
  expect(pane.get('.marked').text()).toBe('lib/a.ts, line 3: Sent here')
})
