/** Snapshot runs of every scenario, with user actions and crashes, and their recorded digests. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  Run,
  scenarios,
  type ActionInput,
  type Observer,
  type Recorded,
  type RunSpec,
  type Simulation,
} from '@peerlab/engine'
import { samplesOf, type Sent } from './malformed-messages.ts'
import { variantsOf } from './scenario-variants.ts'

/**
 * Schedules every action of the scenario twice, since many actions are toggles, and spreads them over the run. Also
 * crashes several nodes and restarts all but one of them.
 */
function planFor({ scenario, session }: Run): Recorded<ActionInput>[] {
  const { size, lastEventTime: end } = session.simulation
  const { crash, restart: _restart, ...others } = scenario.actions
  // The full node's attackers take these orders only in the stages that are made for them.
  const stageActions = scenario.id === 'full-node' ? ['forge', 'fork'] : []
  const names = Object.keys(others).filter((action) => !stageActions.includes(action))
  // The rentable hosts have the highest node indices.
  const scenarioActions = names.map((action) => ({
    action,
    with: action === 'rent' ? { node: size - 1 } : {},
  }))
  const nodes = crash === undefined ? [] : [0, 1, Math.floor(size / 2), size - 1]
  const permanentCrash =
    crash === undefined || size < 10 ? [] : [{ action: 'crash', with: { node: Math.floor(size / 3) } }]
  const inputs = [
    ...permanentCrash,
    ...scenarioActions,
    ...nodes.flatMap((node) => [
      { action: 'crash', with: { node } },
      ...(node === 0 ? scenarioActions : []),
      { action: 'restart', with: { node } },
    ]),
  ]
  return inputs.map((input, i) => ({ time: Math.round((end * (i + 1)) / (inputs.length + 1)), input }))
}

/**
 * Injects copies of sampled messages in three ways: from an unrelated node just before the original, as a duplicate
 * just after the original, and much later, when the receiver no longer expects the message.
 */
function unexpectedMessages(sent: readonly Sent[], { size, lastEventTime: end }: Simulation): Recorded<ActionInput>[] {
  return samplesOf(sent, 2).flatMap(({ time, from, to, message }, i) => {
    const other = (to + 1 + (i % Math.max(1, size - 1))) % size
    const copies = [
      [Math.floor(time), other],
      [Math.ceil(time) + 1, from],
      [Math.round((time + end) / 2), from],
    ] as const
    return copies.map(([at, sender]) => {
      const values = { from: sender, to, message } as unknown as ActionInput['with']
      return { time: at, input: { action: 'inject', with: values } }
    })
  })
}

/** Builds a run that uses every action and injects late, duplicate, and misattributed messages. */
export function busySpec(scenario: string, parameters: NonNullable<RunSpec['parameters']>): RunSpec {
  const spec = { scenario, seed: 7, parameters }
  const sent: Sent[] = []
  const onSend: Observer['onSend'] = (time, from, to, message) => void sent.push({ time, from, to, message })
  const baseline = new Run(spec, { observe: () => [{ onSend }] })
  baseline.finish()
  const actions = [...planFor(baseline), ...unexpectedMessages(sent, baseline.session.simulation)]
  // Some scenarios don't support injection, or allow it only from certain nodes.
  const isPossible = ({ input }: Recorded<ActionInput>): boolean => {
    try {
      if (input.action === 'inject') baseline.perform('inject', input.with)
      return true
    } catch {
      return false
    }
  }
  return { ...spec, actions: actions.filter(isPossible).sort((a, b) => a.time - b.time) }
}

/** Collects everything that the player can display about a run. */
function displayedState({ world }: Run) {
  const nodes = Array.from({ length: world.simulation.size }, (_, node) => node)
  return {
    fingerprint: world.simulation.fingerprint,
    measures: world.measures(),
    curves: world.curves(20),
    states: nodes.map((node) => world.state(node)),
    nodes: nodes.map((node) => world.inspect(node)),
    peers: nodes.map((node) => world.peers?.(node)),
    overview: world.overview?.(),
    history: world.history?.(),
  }
}

/**
 * Returns the run's fingerprint and a hash of its displayed state. Labels and prose are excluded so they can be
 * reworded.
 */
export function digestOf(run: Run): string {
  const { fingerprint, ...shown } = displayedState(run)
  const text = JSON.stringify(shown, (name, value: unknown) =>
    name === 'label' || (typeof value === 'string' && value.includes(' ')) ? '' : value,
  )
  return `events ${fingerprint}, shown ${createHash('sha256').update(text).digest('hex').slice(0, 16)}`
}

const file = join(import.meta.dirname, 'known-runs.json')

/** Keyed by scenario ID and 1-based variant number. */
const known = new Map(Object.entries(JSON.parse(readFileSync(file, 'utf8')) as { readonly [name: string]: string }))

/** Returns the recorded digest of a variant, or `undefined` if there isn't one. */
export function knownRun(scenario: string, variant: number): string | undefined {
  return known.get(`${scenario} ${variant + 1}`)
}

/** `node tests/support/known-runs.ts [scenario …]` updates the recorded digests. */
if (import.meta.main) {
  const selected = process.argv.slice(2)
  const all = scenarios.flatMap((scenario) =>
    variantsOf(scenario).map((parameters, i): readonly [name: string, digest: string | undefined] => {
      const { id } = scenario
      if (selected.length > 0 && !selected.includes(id)) return [`${id} ${i + 1}`, knownRun(id, i)]
      const run = new Run(busySpec(id, parameters), { foldPayloads: true })
      run.finish()
      return [`${id} ${i + 1}`, digestOf(run)]
    }),
  )
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`)
}
