import { expect, test } from 'vitest'
import { dashboardText, type TextOptions } from '../../../../cli/labs/dashboard/dashboard-text.ts'
import { debriefLines } from '../../../../cli/labs/dashboard/debrief-text.ts'
import { describePhases } from '../../../../cli/labs/dashboard/describe-series.ts'
import { sampleTelemetry, stepChange } from '../../../support/telemetry.ts'
import { terminal } from '../../support/terminal.ts'

const textOf = (options: Partial<TextOptions>, changes = {}): string =>
  dashboardText({ ...sampleTelemetry, ...changes }, { plain: false, width: 80, ...options }).join('\n')

test('the dashboard and the debrief show the whole incident', async () => {
  const [latency] = sampleTelemetry.panels
  const short = { panels: [{ ...latency, byNode: { beta: [{ name: 'p99', values: [70, null] }] } }] }
  const logs = [{ time: 0, node: 'beta', level: 'info', message: '\u001b[2Jtwo\nlines' }, ...sampleTelemetry.logs]
  const debrief = {
    answers: ['', 'cache', 'disk'].map((given) => ({
      question: 'Cause?',
      given,
      actual: 'disk',
      isCorrect: given === 'disk',
    })),
    timeline: [true, false].map((isYours, i) => ({ time: 5000 * i, text: 'word '.repeat(1 + 12 * i).trim(), isYours })),
    outcomes: ['Replies took 2.5 s.'],
    postmortem: {
      title: 'An outage',
      paragraphs: ['It broke.'],
      sources: [{ title: 'Patch', url: 'https://a.example' }],
    },
  }
  const sections = [
    textOf({}),
    textOf({ plain: true, node: 'beta' }, { ...short, alert: undefined, annotations: [] }),
    textOf({ node: 'beta', panel: 'latency', logs: '' }, { ...short, logs }),
    textOf({ plain: true, node: 'beta', panel: 'latency' }, short),
    `${debriefLines(debrief, terminal().out).join('\n')}\n`,
  ]
  await expect(sections.join('────\n')).toMatchFileSnapshot('snapshots/incident.txt')
})

test.each([
  ['80 ms from 0 s, 2.5 s from 10 s', stepChange(80, 2500), 'ms'],
  ['5 from 0 s, no data from 10 s', stepChange(5, null), 'count'],
  ['180 MB from 0 s, 200 MB from 10 s', stepChange(180e6, 200e6), 'bytes'],
])('describes a series as "%s"', (text, values, unit) => {
  expect(describePhases(values, 1000, unit)).toBe(text)
})

test('the text dashboard rejects an unknown node and suggests the closest name', () => {
  expect(() => textOf({ node: 'alfa' })).toThrow('Unknown node "alfa". Did you mean "alpha"?')
})
