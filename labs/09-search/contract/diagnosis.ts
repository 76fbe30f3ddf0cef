/** Compares a wrong reaction with the run's other ones, to tell apart bugs with the same symptom. */
import { fieldsOf, names, plural, show, type ViolationFacts } from '@peerlab/engine/judging'
import type { Delivery, Options, WalkEvidence } from './evidence.ts'

/** Lists the steps at which walkers did check back. */
export function describeCheckSteps({ deliveries, sentBy }: WalkEvidence): string {
  const checked = deliveries.filter(
    ({ event, message }) =>
      message.type === 'walk' && sentBy(event.number).some((packet) => packet.message.type === 'check'),
  )
  const steps = [...new Set(checked.map(({ message }) => message.steps))].sort((a, b) => a - b)
  if (steps.length === 0) return 'No walker ever checked back.'
  return `Over the whole run, walkers checked back ${steps.length === 1 ? 'only at step' : 'at steps'} ${names(steps, '')}.`
}

/** Gives the input behind a node's decision not to forward a walker. */
export function describeStop(evidence: WalkEvidence, { event, message }: Delivery): string | undefined {
  if (message.type !== 'walk' || evidence.reportedBy(event.number).length > 0) return undefined
  const { steps, checkEvery } = evidence.run.parameters as Options
  const type = evidence.sentBy(event.number)[0]?.message.type
  if (type === 'check') return `options.checkEvery is ${checkEvery}. ${describeCheckSteps(evidence)}`
  if (type === 'hit') return `Node ${event.node} doesn't have ${show(message.item)}.`
  return type === undefined ? `options.ttl is ${steps}.` : undefined
}

/** Tells an inverted condition from a missing one. */
export function describeAnswers({ deliveries, sentBy }: WalkEvidence): string | undefined {
  const active = deliveries.filter(({ message, isOpen }) => message.type === 'check' && isOpen)
  const isInverted = active.length > 0 && active.every(({ event }) => sentBy(event.number).length === 0)
  return isInverted ? 'Elsewhere in this run, checks for active searches got no answer.' : undefined
}

/** Rules out an off-by-one error. A shorter walk proves nothing, because it may have ended for another reason. */
export function describeLongestWalk({ sent }: WalkEvidence, ttl: number): string | undefined {
  const steps = sent.map(({ message }) => fieldsOf(message).steps).filter((each) => typeof each === 'number')
  const longest = steps.reduce((a, b) => Math.max(a, b), 0)
  return longest > ttl + 1 ? `The longest walk took ${longest} steps.` : undefined
}

export function describeBacktracking({ deliveries, sentBy, run }: WalkEvidence): string {
  const hops = deliveries
    .filter(({ event, message }) => message.type === 'walk' && run.session.simulation.topology.degree(event.node) > 1)
    .flatMap(({ event, message: { asker } }) =>
      sentBy(event.number)
        .filter(({ message }) => message.type === 'walk')
        .map(({ to }) => ({ to, asker, previous: event.peer })),
    )
  const back = hops.filter(({ to, previous }) => to === previous).length
  const avoidsAsker = hops.length >= 20 && hops.every(({ to, asker }) => to !== asker)
  return `Over the whole run, walkers went back in ${back} of ${plural(hops.length, 'hop')}${avoidsAsker ? ', and never went to the requester' : ''}.`
}

/** Says what the node that wrongly got a hit has to do with the search. */
export function describeReceiver(
  { deliveries }: WalkEvidence,
  hit: Delivery,
  receiver: number,
): Pick<ViolationFacts, 'note' | 'related'> {
  const latest = deliveries.findLast(
    ({ event, message }) =>
      event.node === hit.event.node &&
      event.number < hit.event.number &&
      message.type === 'walk' &&
      message.id === hit.message.id,
  )
  const roles = [
    receiver === latest?.message.asker && 'is the requester',
    receiver === latest?.event.peer && 'sent it the latest walker',
    receiver === hit.event.peer && 'sent it the hit',
  ].filter(Boolean)
  return {
    note: roles.length === 0 ? undefined : `Node ${receiver} ${roles.join(', and ')}.`,
    related: [hit.firstSeen, receiver === latest?.event.peer ? latest.event.cause : undefined],
  }
}

/** Explains a `found` report in reply to a search command. The scenario sends those only to nodes without the item. */
export function describeLocalFind({ deliveries, run }: WalkEvidence, at: number): Partial<ViolationFacts> {
  const search = deliveries.find(({ event }) => event.number === at && event.kind === 'command')
  if (search === undefined) return {}
  const { event, message, replica } = search
  if (replica !== undefined && (run.parameters as Options).copying === 0) {
    return {
      should: `Node ${event.node} should cache nothing, because options.copying is 0`,
      but: `it cached ${show(replica.item)}`,
      at: replica.event,
      report: 'copied',
      state: [],
    }
  }
  return {
    should: `Node ${event.node} should search for ${show(message.item)}, because it doesn't have that item`,
    but: "it reported 'found' at once",
    note: replica && `Its latest replica is ${show(replica.item)}.`,
    fields: ['item'],
    method: null,
  }
}
