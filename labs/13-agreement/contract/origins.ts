/** Traces a stall or a disagreement back to the first thing that a replica got wrong. */
import type { LogEntry, Message, TracedEvent } from '@peerlab/engine'
import {
  brokenRule,
  fieldsOf,
  ms,
  names,
  numberParameter,
  received,
  reported,
  sent,
  show,
  type Evidence,
  type Violation,
  type RuleFacts,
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
): Partial<RuleFacts> {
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
      return brokenRule('pbft/restore-votes', {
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
    if (start === undefined) continue
    const isEarly = event.number < start.event.number
    return brokenRule('pbft/follow-new-leader', {
      should: `Node ${node} should vote for the proposal of the new leader, node ${from}`,
      but: 'it sent no prepare',
      note: isEarly ? `The proposal arrived before node ${node} had entered view ${view}.` : undefined,
      at: Math.max(event.number, start.event.number),
      related: [event.number],
      packet: { to: from, message: { type: 'prepare', view, sequence } },
      fields: ['view'],
      state: ['votes'],
    })
  }
  return undefined
}

/** Finds two honest replicas that voted to commit different requests, which keeps the next view from starting. */
export function findConflictingCommits(evidence: Evidence): Violation | undefined {
  const commits = sent<Vote>(evidence, 'commit').filter(({ node }) => node >= numberParameter(evidence, 'liars'))
  for (const { node, to, message, event } of commits) {
    const first = commits.find(
      (each) => each.message.view === message.view && each.message.sequence === message.sequence,
    )!
    if (first.message.request === message.request) continue
    return brokenRule('pbft/conflicting-commits', {
      should: 'The next leader should be able to tell which payment to keep',
      but: `nodes ${first.node} and ${node} voted commit for different ones`,
      note: `Both claim sequence ${message.sequence}. Either might have been executed, so the next view never starts.`,
      at: event.number,
      packet: { to, message },
      related: [first.event.number],
      fields: ['request'],
    })
  }
  return undefined
}

/** Explains why the next leader didn't keep a request that a replica had executed, if there was a next leader. */
export function describeLostDecision(evidence: Evidence, node: number, at: number, request: string): string {
  const newView = sent<Message & { statements: readonly { replica: number }[] }>(evidence, 'new-view')[0]
  if (newView === undefined) return ''
  const isKnown = ({ message, event }: { message: Vote; event: { number: number } }): boolean =>
    message.request === request && event.number <= at
  const own = sent<Vote>(evidence, 'commit', { node }).some(isKnown) ? [node] : []
  const others = received<Vote>(evidence, 'commit', { node }).filter(isKnown)
  const voters = [...new Set([...own, ...others.map(({ from }) => from)])]
  const asked = newView.message.statements.map(({ replica }) => replica).toSorted((a, b) => a - b)
  const liars = voters.filter((voter) => asked.includes(voter))
  const known = voters.length === 0 ? 'no commit vote' : `commit votes only from ${names(voters)}`
  const denial = liars.length === 0 ? '' : `, because ${names(liars)} lied`
  return ` Node ${node} knew of ${known}. The next leader asked ${names(asked)} and found no such vote${denial}.`
}

/** Describes a timeout that never came, starting from the event that should have set the timer. */
export function describeLateSuspicion({ node, number, time }: TracedEvent, timeout: number): RuleFacts {
  return {
    should: `Node ${node} should suspect the leader after waiting ${ms(timeout)} (options.timeout)`,
    but: 'it kept waiting',
    note: 'The timer may be up to 20% late.',
    at: number,
    due: time + timeout,
    mark: 'timer should fire',
    timer: true,
    state: ['timers'],
    method: '#resetTimer',
  }
}
