import { answersOf, defineIncident, findScenario, Run, telemetryOf } from '@peerlab/engine'
import type { Incident, IncidentDefinition } from '@peerlab/engine'
import type { Telemetry } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { finished } from '../../../support/scenario-runs.ts'

const { incident } = findScenario('late-blocks') as Incident

test.each<[string, Partial<IncidentDefinition>, RegExp]>([
  [
    'an alert on an unknown panel',
    { alert: { ...incident.alert, panel: 'typo' } },
    /panel is "typo"; available: block-delay/,
  ],
  ['a step that does not divide the duration', { stepMs: 7 }, /durationMs \/ stepMs is/],
  ['a question named seed', { questions: { seed: incident.questions['node']! } }, /"seed", which is reserved/],
  ['a missing build function', { build: undefined as never }, /build is missing/],
  [
    'a source that is not an https URL',
    { postmortem: { ...incident.postmortem, sources: [{ title: '', url: 'javascript:0' }] } },
    /must start with https/,
  ],
])('defineIncident rejects %s', (_, change, message) => {
  expect(() => defineIncident({ ...incident, ...change })).toThrow(message)
})

test("telemetryOf rejects a run of a scenario that isn't an incident", () => {
  expect(() => telemetryOf(new Run({ scenario: 'hello', seed: 1 }))).toThrow(/isn't an incident/)
})

function finish(scenario: string, seed: number, conditions = 'incident'): Run {
  return finished(scenario, seed, { conditions })
}

/** Returns the name of the line with the highest total in one node's view of a panel. */
function highest({ panels }: Telemetry, panel: string, node?: string): string {
  const { series, byNode } = panels.find(({ id }) => id === panel)!
  const total = ({ values }: (typeof series)[number]): number =>
    values.reduce<number>((sum, value) => sum + (value ?? 0), 0)
  return (node === undefined ? series : byNode![node]!).toSorted((a, b) => total(b) - total(a))[0]!.name
}

describe.each([
  ['late-blocks', 'block-delay', 'open-requests'],
  ['missed-votes', 'missed-votes', 'target-age'],
  ['node-restarts', 'restarts', 'send-queue'],
])('%s', (scenario, symptom, evidence) => {
  test('the panels lead from the alert to the triggering peer, which varies with the seed', () => {
    const peers = [1001, 1002, 1003, 1004].map((seed) => {
      const run = finish(scenario, seed)
      const telemetry = telemetryOf(run)
      expect(telemetry.alert?.panel).toBe(symptom)
      expect(highest(telemetry, evidence, highest(telemetry, symptom))).toBe(answersOf(run)['peer'])
      return answersOf(run)['peer']
    })
    expect(new Set(peers).size).toBeGreaterThan(1)
  })

  test('the alert stays silent under normal conditions', () => {
    expect(telemetryOf(finish(scenario, 1001, 'normal')).alert).toBeUndefined()
  })
})

test.each([
  ['late-blocks', ['requests']],
  ['missed-votes', ['attestations', 'restarts']],
  ['node-restarts', ['block-delay', 'forwarded']],
  ['slow-confirmations', ['delivered']],
  ['slow-lookups', ['requests']],
])('the %s dashboard has data in the panels %j, whose metrics the lab checks', (scenario, ids) => {
  const { panels } = telemetryOf(finish(scenario, 1001, 'normal'))
  expect(panels.filter(({ series }) => series.length > 0).map(({ id }) => id)).toEqual(expect.arrayContaining(ids))
})

test('the block delay panel of node-restarts peaks at the delay that the lab checks', () => {
  const run = finish('node-restarts', 1001, 'drill-1')
  const { series } = telemetryOf(run).panels.find(({ id }) => id === 'block-delay')!
  expect(Math.max(...series.flatMap(({ values }) => values.map(Number)))).toBe(run.world.measures()['blockDelay'])
})
