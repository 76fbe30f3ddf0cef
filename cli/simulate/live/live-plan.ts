import {
  findScenario,
  Run,
  uniformLatency,
  type Millis,
  type NetworkOptions,
  type RunOptions,
  type RunSpec,
  type SubstituteProtocol,
} from '@peerlab/engine'
import { Spread } from '@peerlab/engine/measures'
import { actsInRounds, type GossipValues } from '@peerlab/engine/scenarios'
import { WrongUse } from '../../shared/failure.ts'
import { formatMillis } from '../../shared/format.ts'
import type { Latency } from './latency.ts'
import { checkSize } from './limits.ts'

/** Loads a lab's protocol, anew at each call. */
export type LoadSubstitute = () => Promise<SubstituteProtocol>

/** What is to be run on real connections: all that the simulated run tells of it. */
export interface LivePlan {
  readonly spec: RunSpec
  readonly loadSubstitute: LoadSubstitute | undefined
  readonly size: number
  /** Who talks to whom in the simulated run: they are connected before the live one begins. */
  readonly links: readonly (readonly [from: number, to: number])[]
  /** The nodes' clocks run so many times as fast as ours, so that nobody waits for minutes. */
  readonly speed: number
  /** Whether messages are held back as long as the scenario's links take; otherwise they take what loopback takes. */
  readonly isHeld: boolean
}

/** A simulated run with more events than this is too much for the sockets of one process. */
export const maxEvents = 100_000

/** A run that takes longer has faster clocks, in ms. */
const longestRun = 20_000

/** With faster clocks, a message that takes a millisecond would seem slow. */
const maxSpeed = 20

/** Nobody waits longer, in ms. */
const longestWait = 600_000

/** The simulated run is too long to be made on real connections. */
export class TooManyEvents extends Error {
  override readonly name = 'TooManyEvents'
}

/**
 * Makes the run in the simulator, and refuses what cannot be made on real connections before any of them is opened.
 *
 * @param loadSubstitute needed when the spec names a lab
 */
export async function planLive(spec: RunSpec, loadSubstitute?: LoadSubstitute): Promise<LivePlan> {
  const links = new Map<string, readonly [from: number, to: number]>()
  const link = (from: number, to: number): void => {
    const name = from < to ? `${from} ${to}` : `${to} ${from}`
    if (from !== to && to >= 0 && !links.has(name)) links.set(name, [from, to])
  }
  const onSend = (_time: Millis, from: number, to: number): void => link(from, to)
  const run = await simulate(spec, loadSubstitute, {
    observe: () => [{ onSend }],
    adapt: (asked) => {
      checkNetwork(spec.scenario, asked)
      const { topology } = asked
      for (let node = 0; node < topology.size; node++) for (const peer of topology.neighbors(node)) link(node, peer)
      checkSize(topology.size, links.size)
      return asked
    },
  })
  const { parameters, session } = run
  checkSize(session.simulation.size, links.size)
  const end = session.simulation.lastEventTime
  if (end > longestWait * maxSpeed) {
    throw new WrongUse(
      `This run takes ${formatMillis(end)}: too long for real connections.`,
      'duration' in parameters
        ? 'End it sooner: --set duration=60000'
        : `In the simulator: npx peerlab run ${spec.scenario} --seed 7`,
    )
  }
  return {
    spec,
    loadSubstitute,
    size: session.simulation.size,
    links: [...links.values()],
    speed: Math.min(maxSpeed, Math.ceil(end / longestRun) || 1),
    isHeld:
      spec.parameters?.['latency'] !== undefined ||
      (spec.scenario === 'gossip' && actsInRounds(parameters as unknown as GossipValues)),
  }
}

/** What exists only in a simulator would make the live run a simulated one. */
function checkNetwork(scenario: string, { underlay, attackers }: NetworkOptions): void {
  const reasons = [
    ...(underlay === undefined ? [] : ['its addresses and NATs exist only in the simulator']),
    ...((attackers?.size ?? 0) === 0 ? [] : ['its attackers forge senders, but real connections show who sends']),
  ]
  if (reasons.length === 0) return
  throw new WrongUse(
    `${scenario} cannot run on real connections: ${reasons.join(', and ')}.`,
    `In the simulator it can: npx peerlab run ${scenario} --seed 7`,
  )
}

/** Runs a spec in the simulator to its end. */
async function simulate(
  spec: RunSpec,
  loadSubstitute: LoadSubstitute | undefined,
  options: Pick<RunOptions, 'observe' | 'adapt'>,
): Promise<Run> {
  const run = new Run(spec, { ...options, substitute: await loadSubstitute?.() })
  if (run.finish({ maxEvents }) === 'events') {
    throw new TooManyEvents(`the simulated run has more than ${maxEvents} events`)
  }
  return run
}

/** The run in the simulator that a live one is compared with. */
export interface SimulatedRun {
  readonly run: Run
  /** How its rumors spread, if it has any. */
  readonly spread: Spread
  /** Whether a link can replay it: not where the scenario has no parameter for such a latency. */
  readonly hasLink: boolean
}

/** @param latency that was measured; null where no message arrived */
export async function simulateWith(
  latency: Latency | null,
  { spec, loadSubstitute, isHeld, size }: LivePlan,
): Promise<SimulatedRun> {
  const spread = new Spread(size)
  const observe = (): readonly Spread[] => [spread]
  if (isHeld || latency === null)
    return { run: await simulate(spec, loadSubstitute, { observe }), spread, hasLink: true }
  const { mean, jitter } = latency
  const measured = uniformLatency(mean * (1 - jitter), mean * (1 + jitter))
  const { parameters } = findScenario(spec.scenario)
  const hasParameters = 'latency' in parameters && 'jitter' in parameters
  let hasLink = false
  const run = await simulate(
    hasParameters ? { ...spec, parameters: { ...spec.parameters, latency: mean, jitter } } : spec,
    loadSubstitute,
    {
      observe,
      adapt(asked) {
        const middle = (model = asked.latency): number | undefined => model?.micros(0, 1, () => 0.5)
        hasLink = hasParameters && middle() === middle(measured)
        return { ...asked, latency: measured }
      },
    },
  )
  return { run, spread, hasLink }
}
