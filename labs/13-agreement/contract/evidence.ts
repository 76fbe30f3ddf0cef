import { addNote, type Evidence } from '@peerlab/engine/judging'
import { quorumOf } from '@peerlab/engine/protocols'
import { ReplicaMonitor, type Rule, type RuleViolation } from './replica-monitor.ts'
import { explainFewestVotes, type FewestVotes } from './tally.ts'

export type { Rule }

/** Each core task also checks the rules of the tasks before it. */
export const voting: readonly Rule[] = ['vote', 'no-vote']
export const committing: readonly Rule[] = [...voting, 'commit', 'no-commit']
export const executing: readonly Rule[] = [...committing, 'execute', 'no-execute']

export interface PbftEvidence extends Evidence {
  /** Rule violations, in chronological order. */
  readonly violations: readonly RuleViolation[]
  /** Each honest replica's log, built from its `executed` reports. */
  readonly logs: ReadonlyMap<number, readonly string[]>
}

/**
 * Replays the trace, tracks the votes that each honest replica received, and checks the replica's actions against those
 * votes.
 */
export function pbftEvidence(evidence: Evidence): PbftEvidence {
  const { run, trace } = evidence
  const { replicas, liars, timeout, duration } = run.parameters as { readonly [name: string]: number }
  const honest = Array.from({ length: replicas! - Math.min(liars!, replicas!) }, (_, i) => i + liars!)
  // If no timeout can fire, the whole run stays in the first view, so we know exactly what each replica must do next.
  const isFirstView = timeout! >= duration!
  const monitors = new Map(
    honest.map((node) => [node, new ReplicaMonitor(evidence, node, replicas!, timeout!, isFirstView)]),
  )
  const violations: RuleViolation[] = []
  for (const event of trace.events()) {
    const monitor = monitors.get(event.node)
    if (monitor !== undefined) violations.push(...monitor.watch(event))
  }
  const followers = [...monitors].filter(([node]) => node !== 0)
  const fewest = (phase: keyof FewestVotes): number =>
    Math.min(...followers.map(([, { fewestVotes }]) => fewestVotes[phase]))
  const { note, method = null } = explainFewestVotes(
    { prepare: fewest('prepare'), commit: fewest('commit') },
    quorumOf(replicas!).quorum,
  )
  const explained = violations.map(({ rule, violation }) => ({
    rule,
    violation:
      rule === 'no-commit' && violation.figure && !violation.note ? addNote({ ...violation, method }, note) : violation,
  }))
  return { ...evidence, violations: explained, logs: new Map(honest.map((node) => [node, monitors.get(node)!.log])) }
}
