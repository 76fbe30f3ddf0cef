/** Rules that only the search checks. They hold in any view, and after a crash. */
import type { Address, LogEntry, Message } from '@peerlab/engine'
import { brokenRule, fieldsOf, numberParameter, received, reported, sent, show } from '@peerlab/engine/judging'
import { Ballots, quorumOf } from '@peerlab/engine/protocols'
import { eachReplica, logsAreConsistent, type PbftProperty } from './properties.ts'

type Entry = Message & LogEntry

const voteTypes = ['pre-prepare', 'prepare', 'commit']

/** This goes by packets, because a crash can come between storing a decision and reporting it. */
export const repliesAreConsistent: PbftProperty = {
  title: logsAreConsistent.title,
  check(evidence) {
    const replies = sent<Entry>(evidence, 'executed').filter(({ node }) => evidence.logs.has(node))
    for (const { node, to, message, event } of replies) {
      const first = replies.find((each) => each.message.sequence === message.sequence)
      if (first === undefined || first.message.request === message.request) continue
      return brokenRule('pbft/consistent-replies', {
        should: `Node ${node} should have ${show(first.message.request)} at sequence ${message.sequence}, as node ${first.node} did`,
        but: `it replied with ${show(message.request)}`,
        at: event.number,
        packet: { to, message },
        related: [first.event.number],
      })
    }
    return undefined
  },
}

export const executesOnce = eachReplica('a replica never executes twice for one sequence number', (evidence, node) => {
  const executions = reported(evidence, 'executed', { node })
  for (const [i, { detail, event }] of executions.entries()) {
    const earlier = executions.slice(0, i).find((each) => each.detail['sequence'] === detail['sequence'])
    if (earlier === undefined) continue
    return brokenRule('pbft/execute-once', {
      should: `Node ${node} should execute sequence ${show(detail['sequence'])} only once`,
      but: 'it did so again',
      at: event.number,
      report: 'executed',
      related: [earlier.event.number],
    })
  }
  return undefined
})

/** Needs a run that stays in the first view, and ends with a fetch that reveals the replica's whole log. */
export const resumesAfterLog = eachReplica(
  'a restarted replica keeps its log and continues right after it',
  (evidence, node) => {
    const probe = received(evidence, 'fetch', { node }).at(-1)?.event.number
    const restart = [...evidence.trace.events()].findLast((event) => event.kind === 'restart' && event.node === node)
    if (probe === undefined || restart === undefined || restart.number > probe) return undefined
    const log = evidence
      .sentBy(probe)
      .filter(({ message }) => message.type === 'executed')
      .map(({ message }) => (message as Entry).request)
    const next = log.length + 1
    const blame = { related: [restart.number], state: ['sequence', 'log', 'storage'] }
    const own = sent<Entry>(evidence, undefined, { node }).filter(({ event }) => event.number < probe)
    const ahead = own.find(({ message }) => message.sequence > (message.type === 'executed' ? log.length : next))
    if (ahead !== undefined) {
      return brokenRule('pbft/keep-log', {
        should: `Node ${node}'s log should account for its ${ahead.message.type} message for sequence ${ahead.message.sequence}`,
        but: `it later answered a fetch with a log of length ${log.length}`,
        ...blame,
        at: probe,
        related: [restart.number, ahead.event.number],
      })
    }
    const inputs = received<Entry>(evidence, undefined, { node }).filter(
      ({ event }) => restart.number < event.number && event.number < probe,
    )
    const proposal = inputs.find(({ message }) => message.type === 'pre-prepare' && message.sequence === next)
    if (proposal === undefined || log.includes(proposal.message.request)) return undefined
    const request = inputs.find(
      ({ message }) => message.type === 'request' && message.request === proposal.message.request,
    )
    if (request === undefined || own.some(({ message }) => message.sequence === next)) return undefined
    return brokenRule('pbft/prepare', {
      should: `Node ${node} should send a prepare for sequence ${next}, which follows its log`,
      but: 'it sent none',
      ...blame,
      at: Math.max(proposal.event.number, request.event.number),
      packet: 'prepare',
    })
  },
)

/** A replica that has suspected a leader may have left the view, so it's exempt until the next one. */
export const actsOnQuorums = eachReplica(
  'a replica commits and executes without waiting for replicas that may stay silent',
  (evidence, node) => {
    const replicas = numberParameter(evidence, 'replicas')
    const honest = replicas - quorumOf(replicas).faults
    let ballots = new Ballots()
    let latest: Entry | undefined
    let firstOpenView = 0
    let executed = 0
    for (const event of evidence.trace.events()) {
      if (event.node !== node) continue
      if (event.kind === 'crash') {
        ballots = new Ballots()
        latest = undefined
      }
      if (event.kind === 'message') addVote(ballots, event.peer, event.subject as Entry)
      for (const { message } of evidence.sentBy(event.number)) {
        addVote(ballots, node, message as Entry)
        if (voteTypes.includes(message.type)) latest = message as Entry
      }
      for (const { event: name, detail } of evidence.reportedBy(event.number)) {
        const { view, sequence } = fieldsOf(detail)
        if (name === 'executed') executed = Number(sequence)
        if (name === 'suspect') firstOpenView = Math.max(firstOpenView, Number(view) + 1)
        if (name === 'new-view') firstOpenView = Math.max(firstOpenView, Number(view))
      }
      if (latest === undefined || latest.view < firstOpenView || latest.sequence <= executed) continue
      const { view, sequence, request } = latest
      const type = latest.type === 'commit' ? 'commit' : 'prepare'
      if (ballots.winner({ type, view, sequence }, honest) !== request) continue
      const step = type === 'commit' ? 'execute' : 'send a commit for'
      return brokenRule(type === 'commit' ? 'pbft/execute' : 'pbft/commit', {
        should: `Node ${node} should ${step} ${show(request)} once it has ${honest} ${type} votes in view ${view}`,
        but: "it didn't",
        note: 'Votes count in whatever order they arrive, even before their view starts.',
        at: event.number,
      })
    }
    return undefined
  },
)

function addVote(ballots: Ballots, voter: number, { type, view, sequence, request }: Entry): void {
  if (!voteTypes.includes(type)) return
  ballots.add({ type: type === 'commit' ? 'commit' : 'prepare', view, sequence }, voter as Address, request)
}
