/** Tests that, for every scenario and action, a recording at a given time matches a run that's stopped at that time. */
import { Run, scenarios, type ActionInput, type Recorded, type RunSpec, type Scenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { watchedNodes, overviewNode } from '../../recording/inspections.ts'
import { Recorder } from '../../recording/recorder.ts'
import { Recording } from '../../recording/recording.ts'
import { sample } from '../support/sample.ts'
import { isRepresentative } from '../support/scenario-variants.ts'

/** Up to this many steps, the recorder samples every step. */
const maxSteps = 599

/** Small networks with a lot of concurrent activity. */
const parameters: { readonly [scenario: string]: RunSpec['parameters'] } = {
  bootstrap: { size: 16, joining: 5000, liars: 0.2, lie: 'made-up' },
  'file-distribution': { size: 12, pieces: 32 },
  gossip: { size: 12, loss: 0.2, fanout: 2 },
  gossipsub: { size: 20, degree: 8 },
  kademlia: { size: 30 },
  'large-messages': { size: 10 },
  'last-copy': { size: 12 },
  liars: { size: 16, joining: 5000, liars: 0.2, lie: 'made-up' },
  'punching-odds': { pairs: 5, probes: 100 },
  sybil: { size: 30, keys: 10 },
}

/** Overrides for actions whose default node is invalid in these small networks. */
const actionOverrides: { readonly [action: string]: ActionInput['with'] } = { rent: { node: 28 } }

/** These actions are errors in their scenario's default stage. */
const stageActions = ['forge', 'fork']

/** Schedules each action once with its defaults, evenly spaced over the first `end` ms. */
function scheduleActions({ id, actions }: Scenario, end: number): Recorded<ActionInput>[] {
  const names = Object.keys(actions).filter((action) => id !== 'full-node' || !stageActions.includes(action))
  return names.map((action, i) => ({
    time: Math.round((end * (i + 1)) / (names.length + 1)),
    input: { action, with: actionOverrides[action] ?? {} },
  }))
}

function snapshotRun(run: Run, time: number) {
  run.finish({ until: time })
  const { world } = run
  const nodes = Array.from({ length: world.simulation.size }, (_, node) => node)
  return {
    states: nodes.map((node) => world.state(node)),
    measures: world.measures(),
    connected: nodes.map((node) => world.peers?.(node).connected),
    known: nodes.map((node) => world.peers && (world.peers(node).known ?? [])),
    inspections: watchedNodes(run.scenario).map((node) =>
      node === overviewNode ? world.overview!() : world.inspect(node),
    ),
  }
}

function snapshotRecording(recording: Recording, scenario: Scenario, time: number): ReturnType<typeof snapshotRun> {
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

test.each(sample(scenarios, isRepresentative).map((scenario) => [scenario.id, scenario] as const))(
  'the recording of %s matches the live run before and after every action',
  (id, scenario) => {
    const spec: RunSpec = { scenario: id, seed: 1, parameters: parameters[id] ?? {} }
    const first = new Run(spec)
    first.finish({ maxEvents: maxSteps / 3 })
    const actions = scheduleActions(scenario, first.session.simulation.lastEventTime)
    const recorder = new Recorder({ ...spec, actions })
    for (let step = 0; step < maxSteps && recorder.step(); step++);
    const recording = new Recording(recorder.finish())
    const { end, samples } = recording.data
    expect(end).toBeGreaterThanOrEqual(actions.at(-1)!.time)
    // Check just before and at each action, and at the end. We use the last sample's time, because some metrics change
    // with time alone.
    const checkpoints = [...actions.flatMap(({ time }) => [time - 0.001, time]), Infinity]
    // An action must not affect the curve before its timestamp.
    const { headline } = scenario.presentation
    for (const { time } of actions)
      expect(recording.between(headline, time - 0.001)).toBe(recording.measureAt(headline, time - 0.001))
    const run = new Run({ ...spec, actions })
    for (const checkpoint of checkpoints) {
      const time = samples.time.findLast((each) => each <= checkpoint)!
      expect(snapshotRecording(recording, scenario, time), `${time} ms`).toEqual(snapshotRun(run, time))
    }
    expect(recording.data.fingerprint).toBe(run.session.simulation.fingerprint)
  },
)
