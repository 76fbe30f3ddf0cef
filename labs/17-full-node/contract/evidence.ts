import type { Millis, RunSpec } from '@peerlab/engine'
import { gather, numberParameter, received, reported, sent, who } from '@peerlab/engine/judging'
import type {
  Evidence,
  NodeState,
  Property,
  Received,
  RunLimits,
  Sent,
  StateSize,
  Subject,
} from '@peerlab/engine/judging'
import { labelNode } from '@peerlab/engine/measures'
import { Blockchain, ChainRules, slotMs, type Block } from '@peerlab/engine/protocols'
import { fullNodeCast, fullNodeStages } from '@peerlab/engine/scenarios'
import type { FullNodeRole, FullNodeScript, FullNodeStage } from '@peerlab/engine/scenarios'
import type { Attack } from './attacks.ts'

/** A run as the other nodes saw it. Node 0 runs the student's code, and we ignore its reports. */
export interface NodeEvidence extends Evidence {
  readonly script: FullNodeScript
  readonly roles: readonly FullNodeRole[]
  readonly rules: ChainRules
  readonly inbound: readonly Received[]
  readonly outbound: readonly Sent[]
  /** Returns a label such as `node 7 (relay)`. */
  name(node: number): string
  isHonest(node: number): boolean
  /** Whether node 0 and the simulation kept running for `duration` after `time`. */
  hadTime(time: Millis, duration: Millis): boolean
  /** Returns the blocks that the validators had signed by then. */
  chainAt(time: Millis): Blockchain
  /** Returns node 0's fields and storage at the end of the run. */
  inspect(): NodeState | undefined
  slotAt(time: Millis): number
  /** In the soak test, the size of node 0's state after each of the two rounds. */
  readonly sizes?: readonly (StateSize | undefined)[]
}

export type Properties = readonly Property<NodeEvidence>[]
export type Case = readonly [spec: RunSpec, properties: Properties, attacks?: readonly Attack[]]

/** The other nodes' traffic counts too, so these are higher than the default limits. */
export const limits: RunLimits = { packets: 25_000, events: 50_000 }

export function stageRun(stage: FullNodeStage, seed: number, duration = fullNodeStages[stage].endsAt): RunSpec {
  // Lab 03 lets gossip remember every rumor, so the soak test leaves the student's parts out.
  return {
    scenario: 'full-node',
    seed,
    parameters: { stage, duration, ...(stage === 'soak' && { builtInParts: true }) },
  }
}

export function observe(spec: RunSpec, subject: Subject): NodeEvidence {
  if (spec.parameters?.['stage'] !== 'soak') return nodeEvidence(gather(spec, subject, 'FullNode', limits), subject)
  let halfway: StateSize | undefined
  const endsEarly: RunLimits['endsEarly'] = ({ now }) => {
    if (now <= fullNodeStages.soak.endsAt / 2) halfway = subject.measure?.(0)
    return false
  }
  const evidence = nodeEvidence(gather(spec, subject, 'FullNode', { ...limits, endsEarly }), subject)
  return { ...evidence, sizes: [halfway, subject.measure?.(0)] }
}

export function nodeEvidence(evidence: Evidence, subject?: Subject): NodeEvidence {
  const { simulation } = evidence.run.session
  const stage = evidence.run.parameters['stage'] as FullNodeStage
  const script = fullNodeStages[stage]
  const { roles, genesis } = fullNodeCast(evidence.spec.seed, stage, numberParameter(evidence, 'relays'))
  const { clockOffset = 0 } = script
  const rules = new ChainRules(simulation, { genesis, clockOffset })
  const proposals = reported(evidence, 'proposed').filter(({ node }) => roles[node] === 'validator')
  const [crashAt = Infinity] = script.downtime ?? []
  return {
    ...evidence,
    nodeRoles: ['your code', ...roles.slice(1)],
    script,
    roles,
    rules,
    inbound: received(evidence, undefined, { node: 0 }),
    outbound: sent(evidence, undefined, { node: 0 }),
    name: (node) => (node < 0 ? who(node) : labelNode(node, roles)),
    isHonest: (node) => roles[node] === 'validator' || roles[node] === 'relay',
    hadTime: (time, duration) => time + duration < Math.min(simulation.now, time <= crashAt ? crashAt : Infinity),
    inspect: () => subject?.inspect?.(0),
    slotAt: (time) => Math.floor((time + clockOffset) / slotMs),
    chainAt(time) {
      const chain = new Blockchain(rules)
      for (const proposal of proposals) if (proposal.time <= time) chain.add(proposal.detail as Block)
      return chain
    },
  }
}

export function ofType<P extends Sent | Received>(packets: readonly P[], ...types: readonly string[]): P[] {
  return packets.filter(({ message }) => types.includes(message.type))
}

export function seconds(time: Millis): string {
  return `${Number((time / 1000).toFixed(1))} s`
}

/** Finds the 10-second window with the greatest total weight, and returns that total and the window's last packet. */
export function busiestWindow(
  packets: readonly Sent[],
  weigh: (packet: Sent) => number,
): { readonly total: number; readonly last?: Sent } {
  const weights = packets.map(weigh)
  let busiest: ReturnType<typeof busiestWindow> = { total: 0 }
  let total = 0
  let first = 0
  for (const [i, last] of packets.entries()) {
    total += weights[i]!
    while (last.time - packets[first]!.time >= 10_000) total -= weights[first++]!
    if (total > busiest.total) busiest = { total, last }
  }
  return busiest
}
