import { plural, received, reported, show, violation, type Property } from '@peerlab/engine/judging'
import type { PbftEvidence, Rule } from './evidence.ts'
import { blameRestart } from './replica-monitor.ts'

export type PbftProperty = Property<PbftEvidence>

/** Checks that no replica violates any of the given rules. */
export function followsRules(rules: readonly Rule[]): PbftProperty {
  return {
    title: 'a replica votes, executes, and suspects the leader exactly when the rules call for it',
    check: ({ violations }) => violations.find(({ rule }) => rules.includes(rule))?.violation,
  }
}

/** Safety: for any two logs, one is a prefix of the other. */
export const logsAreConsistent: PbftProperty = {
  title: 'honest replicas never execute different payments at the same sequence number',
  check({ logs, trace }) {
    const [[longestLogNode, first]] = [...logs].toSorted(([, a], [, b]) => b.length - a.length) as [
      [number, readonly string[]],
    ]
    for (const [node, log] of logs) {
      const position = log.findIndex((request, i) => request !== first[i])
      if (position < 0) continue
      const restart = [...trace.events()].find(({ kind }) => kind === 'restart')
      return violation('pbft/consistent-logs', {
        should: `Node ${node} should execute "${first[position]}" at sequence ${position + 1}, as node ${longestLogNode} did`,
        but: `it executed "${log[position]}"`,
        nodes: [longestLogNode],
        method: null,
        ...(restart && blameRestart(restart, 'every request that it accepted or prepared')),
        at: trace.reports.filter((report) => report.event === 'executed' && report.node === node)[position]!.cause,
        report: 'executed',
      })
    }
    return undefined
  },
}

/** An upper bound on the time to start a new view and finish voting after all replicas have left the old view. */
const viewChangeBudgetMs = 600

/** A request that any replica has executed is final, so the next view must preserve it. */
export const survivesViewChange: PbftProperty = {
  title: 'the next leader learns of every request that replicas have accepted or prepared',
  check({ logs, trace, run }) {
    const end = run.session.simulation.now - viewChangeBudgetMs
    const suspicions = trace.reports.filter(({ event, time }) => event === 'suspect' && time < end)
    const [[longestLogNode, longest]] = [...logs].toSorted(([, a], [, b]) => b.length - a.length) as [
      [number, readonly string[]],
    ]
    const behind = [...logs].find(([, log]) => log.length < longest.length)
    // The `leader` task covers replicas that never time out.
    if (behind === undefined || new Set(suspicions.map(({ node }) => node)).size < logs.size) return undefined
    const [node, log] = behind
    const restart = [...trace.events()].findLast(({ kind }) => kind === 'restart')
    return violation('pbft/survive-view-change', {
      should: `Node ${node} should execute "${longest[log.length]}" at sequence ${log.length + 1} in the next view`,
      but: 'it never did',
      note: `Node ${longestLogNode} had already executed it.`,
      method: null,
      ...(restart && blameRestart(restart, 'every request that it accepted or prepared')),
      at: suspicions.at(-1)!.cause,
      mark: 'view change starts',
    })
  },
}

/** Liveness: every request is eventually executed, even if the leader has to be replaced. */
export const allAgree: PbftProperty = {
  title: 'all honest replicas end up with the same log, and it contains every payment that the client submitted',
  check({ logs, trace, run }) {
    const submitted = new Set<string>()
    for (const { kind, subject } of trace.events()) {
      if (kind === 'command') submitted.add((subject as { readonly request: string }).request)
    }
    const [first] = logs.values()
    for (const [node, log] of logs) {
      if (log.length === submitted.size && log.join() === first!.join()) continue
      const isLeaderUnsuspected =
        run.parameters['liars'] !== 0 && !trace.reports.some((each) => each.event === 'suspect')
      const suspicions = reported({ trace }, 'suspect', { node })
      const lastRequest = received({ trace }, 'request', { node }).at(-1)?.event.number ?? trace.length
      if (isLeaderUnsuspected) {
        return violation('pbft/replace-leader', {
          should: 'The replicas should suspect the faulty leader, node 0',
          but: `none did, and node ${node} executed ${log.length} of ${submitted.size} payments`,
          cause: 'Does a timer run, and get to expire, while a request is pending?',
          at: lastRequest,
          mark: 'no suspicion follows',
          timer: true,
          method: '#resetTimer',
        })
      }
      const isComplete = log.length === submitted.size
      return violation('pbft/execute-all', {
        should: `Node ${node} should execute all ${submitted.size} payments, in the same order as the others`,
        but: isComplete ? 'its log differs' : `it executed ${log.length}`,
        ...(isComplete
          ? { comparison: { name: 'Log', expected: show(first), actual: show(log) } }
          : {
              note: `It suspected a leader ${plural(suspicions.length, 'time')}.`,
              cause:
                suspicions.length > 0
                  ? 'The next leader can be faulty too. Does the timer start again in each view?'
                  : undefined,
              timer: true,
            }),
        at: lastRequest,
        related: [suspicions.at(-1)?.event.number],
        method: null,
      })
    }
    return undefined
  },
}
