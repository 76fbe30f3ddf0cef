/** Traces a stall or a disagreement back to the first thing that a replica got wrong. */
import type { LogEntry, Message, TracedEvent } from '@peerlab/engine'
import {
  fieldsOf,
  ms,
  numberParameter,
  received,
  reported,
  sent,
  show,
  violation,
  type Evidence,
  type Violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'

type Vote = Message & LogEntry

/**
 * Marks a restart, and shows the fields and what was saved. That tells state that wasn't saved from state that wasn't
 * restored, which the replica's messages can't.
 */
export function markRestart(
  restart: TracedEvent,
  lost: 'accepted' | 'prepared' | 'sequence',
  { run }: Evidence,
): Partial<ViolationFacts> {
  // The provided ViewChanges class saves the view.
  const keys = run.session.simulation.nodes
    .storageOf(restart.node)
    .keys()
    .filter((key) => key !== 'view')
  // A key with any other name could hold the lost state.
  const otherFields = ['log', 'accepted', 'prepared'].filter((field) => field !== (lost === 'sequence' ? 'log' : lost))
  const isUnsaved = keys.every((key) => otherFields.includes(key))
  return {
    note:
      keys.length === 0
        ? 'It saved nothing in host.storage.'
        : `It saves ${isUnsaved ? 'only ' : ''}the storage keys ${show(keys)}.`,
    at: restart.number,
    packet: undefined,
    report: undefined,
    mark: lost === 'sequence' ? 'loses its place' : `forgets what it ${lost}`,
    state: lost === 'sequence' ? ['sequence', 'log'] : [lost, 'storage'],
    background: false,
    method: isUnsaved ? '#persist' : null,
  }
}

/** Finds a vote from before a restart that the replica left out of its statement for the next leader. */
export function findForgottenVote(evidence: Evidence): Violation | undefined {
  const restarts = [...evidence.trace.events()].filter(({ kind }) => kind === 'restart')
  const statements = evidence.sent.flatMap(({ from, cause, message }) => {
    // The next leader's own statement only appears in its new-view message.
    const { statement, statements: all } = fieldsOf(message)
    const own: unknown = Array.isArray(all) ? all.find((each) => fieldsOf(each).replica === from) : statement
    return own === undefined ? [] : [{ node: from, cause, lists: fieldsOf(own) }]
  })
  for (const { node, cause, lists } of statements) {
    const restart = restarts.findLast((event) => event.node === node && event.number < cause)
    if (restart === undefined) continue
    for (const { message, event } of sent<Vote>(evidence, undefined, { node })) {
      if (event.number > restart.number || !['pre-prepare', 'prepare', 'commit'].includes(message.type)) continue
      if (message.view >= Number(lists.view)) continue
      const list = message.type === 'commit' ? 'prepared' : 'accepted'
      const entries = lists[list]
      if (Array.isArray(entries) && entries.some((entry) => fieldsOf(entry).sequence === message.sequence)) continue
      return violation('pbft/restore-votes', {
        should: `After restarting, node ${node} should still list sequence ${message.sequence} as ${list}`,
        but: 'its view change left it out',
        ...markRestart(restart, list, evidence),
        related: [event.number],
        fields: ['sequence', list],
      })
    }
  }
  return undefined
}

/** Finds a replica that entered a later view and received its leader's proposal, but never voted after view 0. */
export function findIgnoredLeader(evidence: Evidence): Violation | undefined {
  const prepares = sent<Vote>(evidence, 'prepare').filter(({ message }) => message.view > 0)
  for (const { node, from, message, event } of received<Vote>(evidence, 'pre-prepare')) {
    const { view, sequence } = message
    if (from !== view % numberParameter(evidence, 'replicas') || prepares.some((vote) => vote.node === node)) continue
    const start = reported(evidence, 'new-view', { node }).find(({ detail }) => detail.view === view)
    if (start === undefined || start.event.number > event.number) continue
    return violation('pbft/follow-new-leader', {
      should: `Node ${node} should vote for the proposal of the new leader, node ${from}`,
      but: 'it sent no prepare',
      note: 'It never sent a prepare after view 0.',
      at: event.number,
      packet: { to: from, message: { type: 'prepare', view, sequence } },
      fields: ['view'],
      background: false,
      state: ['votes'],
      method: null,
    })
  }
  return undefined
}

/** Describes a timeout that never came, starting from the event that should have set the timer. */
export function describeLateSuspicion({ node, number, time }: TracedEvent, timeout: number): ViolationFacts {
  return {
    should: `Node ${node} should suspect the leader after waiting ${ms(timeout)} (options.timeout)`,
    but: 'it kept waiting',
    at: number,
    due: time + timeout,
    mark: 'timer should fire',
    timer: true,
    background: false,
    fields: [],
    state: ['timers'],
    method: '#resetTimer',
  }
}
