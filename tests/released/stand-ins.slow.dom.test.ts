import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import BreakEven from '../../slides/theme/compat/14-storage/figures/BreakEven.vue'
import LogPanel from '../../ui/compat/dashboard/LogPanel.vue'
import TelemetryBoard from '../../ui/compat/dashboard/TelemetryBoard.vue'
import TimePanel from '../../ui/compat/dashboard/TimePanel.vue'
import { sampleTelemetry as telemetry } from '../support/telemetry.ts'

test('BreakEven needs no props, and has its slider', () => {
  expect(mount(BreakEven).get('input').element.value).toBe('20')
})

test('LogPanel shows the lines in a range', () => {
  const logs = [1, 2, 3, 4].map((time) => ({ time, node: 'edge', level: 'info', message: `line ${time}` }))
  const panel = mount(LogPanel, { props: { logs, view: { logQuery: 'line' }, range: [2, 3] } })
  expect(panel.findAll('.log-message').map((line) => line.text())).toEqual(['line 2', 'line 3'])
})

test('TimePanel labels its lines without a board', () => {
  const panel = telemetry.panels.find(({ title }) => title === 'Latency')
  const props = { telemetry, panel, baseline: undefined, view: {}, range: [0, telemetry.durationMs], maxLegend: 8 }
  expect(mount(TimePanel, { props }).get('.line-labels').text()).toMatch(/p50.*p99/s)
})

test('TelemetryBoard offers to debug the selected node at the pinned time', async () => {
  const node = telemetry.nodes.at(-1)!
  const board = mount(TelemetryBoard, {
    props: { telemetry, canDebug: true, view: { node: node.name, pinnedTime: 5000 } },
  })
  const button = board.findAll('button').find((each) => each.text().startsWith('Debug at'))!
  await button.trigger('click')
  expect(board.emitted('debug')).toEqual([[node, 5000]])
})
