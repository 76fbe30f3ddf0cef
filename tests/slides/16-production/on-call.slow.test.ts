import { readFileSync } from 'node:fs'
import { answersOf, isIncident, scenarios, telemetryOf } from '@peerlab/engine'
import { parse } from '@slidev/parser'
import { expect, test } from 'vitest'
import { alertRows, damageOf, stepPaths, summarize } from '../../../slides/16-production/components/incident-graph.ts'
import { telemetryFor } from '../../../slides/16-production/components/incident-telemetry.ts'
import { seed, stories } from '../../../slides/16-production/on-call-beats.ts'
import { finished } from '../../support/scenario-runs.ts'
import * as votes from '../../../slides/16-production/on-call-votes.ts'

const path = new URL('../../../slides/16-production/on-call.md', import.meta.url)
const { slides } = await parse(readFileSync(path, 'utf8'), 'on-call.md')

test.each(scenarios.filter(isIncident).filter(({ id }) => id !== 'on-call'))(
  'the on-call slides for $id show an alert, have a click for each beat, and mark the true cause as correct',
  ({ id, incident }) => {
    const { content, frontmatter } = slides.find((slide) => slide.frontmatter['id'] === id)!
    const run = finished(id, seed)
    const { alert } = telemetryOf(run)
    expect(alert).toBeDefined()
    expect(frontmatter['clicks']).toBe(stories[id]!.evidence.length - 1)

    const [vote] = new Map(Object.entries(votes)).get(/:questions="(\w+)"/.exec(content)![1]!)!
    const question = incident.questions['cause']!
    const cause = question.kind === 'choice' ? question.options[answersOf(run)['cause']!] : undefined
    expect(vote!.options).toHaveLength(4)
    expect(vote!.options.filter(({ right }) => right)).toEqual([{ text: cause!.label, right: true }])
  },
)

test.each(Object.entries(stories))(
  'the graphs of %s single out the culprit only after the vote',
  (scenario, { evidence, cause }) => {
    const run = finished(scenario, seed)
    const telemetry = telemetryOf(run)
    const namesIn = ({ graphs }: typeof cause): string[] =>
      graphs.flatMap((graph) => summarize(telemetry, graph, Infinity).colored.members)
    const { peer, group, work } = answersOf(run)
    const culprit = String(peer ?? group ?? work)
    expect(evidence.flatMap(namesIn).join()).not.toContain(culprit)
    expect(cause.graphs.map((graph) => summarize(telemetry, graph, Infinity).colored.name)).toContain(culprit)
  },
)

test.each(Object.keys(stories))('the titles of %s state the damage in the run', (scenario) => {
  const damage = damageOf(scenario, telemetryFor({ scenario, seed }))
  for (const id of [scenario, `${scenario}-why`])
    expect(`${slides.find(({ frontmatter }) => frontmatter['id'] === id)!.title} `).toContain(` ${damage} `)
})

test.each(Object.entries(stories))('%s marks a jump in the cause that precedes the symptom', (scenario, story) => {
  const telemetry = telemetryFor({ scenario, seed })
  const { values } = summarize(telemetry, story.cause.graphs.at(-1)!, Infinity).colored
  const step = story.onset.time / telemetry.stepMs
  expect(values[step]).toBeGreaterThan(2 * values[step - 1]!)
  expect(alertRows(scenario, telemetry, story.onset.time).flatMap(({ steps }) => steps)).not.toContain(true)
})

test('a line has a gap where a step has no data', () => {
  expect(stepPaths([5, 0, null, 7], Number, Number, 0).line).toBe('M0 5H1L1 0H2M3 7H4')
})
