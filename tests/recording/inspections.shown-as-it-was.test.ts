/** What a player shows at a moment is what the run says that is stopped there: in every scenario, whatever is done to it. */
import { Run, scenarios, type ActionInput, type Recorded, type RunSpec, type Scenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { watchedNodes, whole } from '../../recording/inspections.ts'
import { Recorder } from '../../recording/recorder.ts'
import { Recording } from '../../recording/recording.ts'

/** Each of so many moments is a sample of its own. */
const most = 599

/** Small networks, in which much happens at once. */
const parameters: { readonly [scenario: string]: RunSpec['parameters'] } = {
  bootstrap: { size: 16, joining: 5000, liars: 0.2, lie: 'made-up' },
  'file-distribution': { size: 12, pieces: 32 },
  gossip: { size: 12, loss: 0.2, fanout: 2 },
  gossipsub: { size: 20, degree: 8 },
  kademlia: { size: 30 },
  'last-copy': { size: 12 },
  liars: { size: 16, joining: 5000, liars: 0.2, lie: 'made-up' },
  'punching-odds': { pairs: 5, probes: 100 },
  sybil: { size: 30, keys: 10 },
}

/** Actions that refuse the node which they offer. */
const values: { readonly [action: string]: ActionInput['with'] } = { rent: { node: 28 } }

/** Every action once, as it is offered, one after the other within the first `end` ms. */
function planOf({ actions }: Scenario, end: number): Recorded<ActionInput>[] {
  const names = Object.keys(actions)
  return names.map((action, i) => ({
    time: Math.round((end * (i + 1)) / (names.length + 1)),
    input: { action, with: values[action] ?? {} },
  }))
}

function look(run: Run, time: number) {
  run.finish({ until: time })
  const { world } = run
  const nodes = Array.from({ length: world.simulation.size }, (_, node) => node)
  return {
    states: nodes.map((node) => world.state(node)),
    measures: world.measures(),
    connected: nodes.map((node) => world.peers?.(node).connected),
    known: nodes.map((node) => world.peers && (world.peers(node).known ?? [])),
    inspections: watchedNodes(run.scenario).map((node) => (node === whole ? world.overview!() : world.inspect(node))),
  }
}

function shown(recording: Recording, scenario: Scenario, time: number): ReturnType<typeof look> {
  const { states, measures } = scenario
  const nodes = Array.from({ length: recording.data.size }, (_, node) => node)
  return {
    states: Array.from(recording.statesAt(time), (state) => states[state]!.id),
    measures: Object.fromEntries(measures.map(({ name }) => [name, recording.measureAt(name, time)])),
    connected: nodes.map((node) => recording.connected && [...recording.connected.at(node, time)]),
    known: nodes.map((node) => recording.known && [...recording.known.at(node, time)]),
    inspections: watchedNodes(scenario).map((node) => recording.inspectionAt(node, time)!),
  }
}

test.each(scenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (id, scenario) => {
  const spec: RunSpec = { scenario: id, seed: 1, parameters: parameters[id] ?? {} }
  const first = new Run(spec)
  first.finish({ maxEvents: most / 3 })
  const actions = planOf(scenario, first.session.simulation.lastEventTime)
  const recorder = new Recorder({ ...spec, actions })
  for (let moment = 0; moment < most && recorder.step(); moment++);
  const recording = new Recording(recorder.finish())
  const { end, samples } = recording.data
  expect(end).toBeGreaterThanOrEqual(actions.at(-1)!.time)
  // Right before and at each action and at the end: as of the last event until then, since some measures change with time alone.
  const moments = [...actions.flatMap(({ time }) => [time - 0.001, time]), Infinity]
  // What is done changes no curve before it.
  const { headline } = scenario.presentation
  for (const { time } of actions)
    expect(recording.between(headline, time - 0.001)).toBe(recording.measureAt(headline, time - 0.001))
  const run = new Run({ ...spec, actions })
  for (const moment of moments) {
    const time = samples.time.findLast((each) => each <= moment)!
    expect(shown(recording, scenario, time), `${time} ms`).toEqual(look(run, time))
  }
  expect(recording.data.fingerprint).toBe(run.session.simulation.fingerprint)
})
