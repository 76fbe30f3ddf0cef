import { groupBy, type Message } from '@peerlab/engine'
import {
  describeMalformed,
  each,
  fieldsOf,
  plural,
  received,
  reported,
  show,
  violation,
  who,
  type Expectation,
  type SentPacket,
} from '@peerlab/engine/judging'
import {
  describeAnswers,
  describeBacktracking,
  describeCheckSteps,
  describeLocalFind,
  describeLongestWalk,
  describeStop,
} from './diagnosis.ts'
import {
  isInjection,
  isWellFormed,
  schema,
  type MessageFields,
  type Delivery,
  type Options,
  type WalkEvidence,
  type WalkProperty,
} from './evidence.ts'
import { findEarlyTimeout } from './timeout.ts'

/** States the reaction that each message and command calls for. */
export function rule(
  title: string,
  expect: (delivery: Delivery, options: Options, evidence: WalkEvidence) => Expectation,
): WalkProperty {
  return each(
    title,
    ({ deliveries }) => deliveries,
    (delivery, evidence) => expect(delivery, evidence.run.parameters as Options, evidence),
  )
}

export const startsWalkers = rule(
  'a search starts options.walkers walkers',
  ({ event, message }, { walkers }, { sentBy }) => {
    if (message.type !== 'search') return undefined
    const first = { type: 'walk', id: message.id, item: message.item, asker: event.node, steps: 1 }
    return {
      sends: { message: first },
      packets: walkers,
      rule: 'search/start-walkers',
      state: [],
      should: `send the search's first walk message ${plural(walkers, 'time')} (options.walkers)`,
      note: sentBy(event.number).length === 0 ? `Each walker starts as ${show(first)}.` : undefined,
    }
  },
)

export const forwardsWalker = rule(
  'a node that doesn’t have the item forwards the walker',
  (delivery, options, evidence) => {
    const { event, message } = delivery
    const isAllowed = message.type === 'go-on' && message.steps < options.steps
    if (!isAllowed && (message.type !== 'walk' || expectedAction(delivery, options) !== 'walks')) return undefined
    const { id, item, steps } = message
    const next = { type: 'walk', id, item, asker: isAllowed ? event.peer : message.asker, steps: steps + 1 }
    const [packet] = evidence.sentBy(event.number)
    const { asker } = fieldsOf(packet?.message)
    const role =
      asker === event.node ? 'its own address' : asker === event.peer ? "the previous hop's address" : undefined
    return {
      rule: 'search/forward-walker',
      sends: { message: next },
      packets: 1,
      should: `forward the walker once${isAllowed ? ' after its go-on' : ''}, with steps: ${next.steps}`,
      note: role && asker !== next.asker ? `That's ${role}.` : describeStop(evidence, delivery),
      background: false,
      state: [],
    }
  },
)

/** Applies to both the first hop and later hops. */
export const choosesAtRandom: WalkProperty = {
  title: 'a walker moves to a random neighbor and avoids the previous hop when possible',
  check(evidence) {
    const { run, sent, trace } = evidence
    const { topology } = run.session.simulation
    const walks = sent.filter(({ message }) => message.type === 'walk')
    for (const { from, to, cause } of walks) {
      const { kind, peer, subject } = trace.event(cause)
      const isNotNeighbor = !topology.neighbors(from).includes(to)
      const isBack =
        kind === 'message' && (subject as Message).type === 'walk' && to === peer && topology.degree(from) > 1
      if (!isNotNeighbor && !isBack) continue
      return violation(isBack ? 'search/no-backtracking' : 'search/neighbors-only', {
        should: `Node ${from} should send the walker to ${isBack ? 'one of its other neighbors' : 'one of host.neighbors'}`,
        but: `it chose ${who(to)}, ${isBack ? 'which had just sent it' : "which isn't a neighbor"}`,
        note: isBack ? describeBacktracking(evidence) : undefined,
        at: cause,
        packet: { to, message: 'walk' },
        mark: isBack ? 'sent back' : 'not a neighbor',
        fields: [],
        state: [],
        background: false,
      })
    }
    // It's very unlikely that three nodes would each send eight walkers to the same neighbor by chance.
    const busySenders = [...groupBy(walks, ({ from }) => from).values()].filter(
      (own) => own.length >= 8 && topology.degree(own[0]!.from) > 2,
    )
    const stuck = busySenders.filter((own) => own.every(({ to }) => to === own[0]!.to))
    if (stuck.length < 3) return undefined
    const last = stuck[0]!.at(-1)!
    return violation('search/random-hop', {
      should: `Node ${last.from} should pick a random neighbor for each walker`,
      but: `it sent all ${stuck[0]!.length} of its walkers to node ${last.to}`,
      fields: [],
      state: [],
      at: last.cause,
      related: stuck[0]!.slice(-2, -1).map(({ cause }) => cause),
      neglected: { node: topology.neighbors(last.from).find((node) => node !== last.to)!, mark: 'never chosen' },
      packet: 'walk',
      mark: 'same neighbor',
    })
  },
}

export const startsApart: WalkProperty = {
  title: 'a search’s walkers don’t all take the same first hop',
  check({ sent }) {
    // With four neighbors, the chance that twelve walkers all go to the same neighbor as their search's first walker is
    // 1 in 16 million.
    const walks = sent.filter(({ message }) => message.type === 'walk')
    const starts = [...groupBy(walks.filter(isFirstStep), ({ cause }) => cause).values()]
    const followers = starts.flatMap(([first, ...others]) => others.map(({ to }) => to === first!.to))
    if (followers.length < 12 || followers.includes(false)) return undefined
    return violation('search/random-first-hop', {
      should: 'Each walker should take its own random first hop',
      but: `in each of ${starts.length} searches, all walkers went to the same neighbor`,
      at: starts[0]![0]!.cause,
      packet: 'walk',
      mark: 'same neighbor',
    })
  },
}

export const sendsHit = rule(
  'a node that has the item sends a hit and stops the walker',
  ({ event, message: { type, id, item, asker, steps }, hasItem, replica }, { copying, steps: ttl }, { sentBy }) => {
    if (type !== 'walk' || !hasItem) return undefined
    const message = { type: 'hit', id, item, holders: [event.node] }
    const to = copying > 0 ? event.peer : asker
    const where = copying > 0 ? `node ${to}, the walker's previous hop` : `the requester, node ${to}`
    const hit = sentBy(event.number).find((packet) => packet.message.type === 'hit')
    const isCached = replica?.item === item
    const source = isCached ? `reported caching ${show(item)}` : `has ${show(item)} in options.items`
    const reaction = {
      rule: 'search/send-hit',
      sends: { to, message },
      packets: 1,
      should: `send one hit to ${where}`,
      background: false,
    }
    if (hit === undefined) {
      const isLastStep = steps >= ttl && sentBy(event.number).length === 0
      return {
        ...reaction,
        note: `Node ${event.node} ${source}${isLastStep ? ", which counts even on a walker's last step" : ''}.`,
        fields: ['item'],
        ...(isCached && {
          should: `answer a walk for ${show(item)} with a hit from its replica`,
          fields: [],
          related: [replica.event],
          forgot: { item },
          state: ['replica', 'cache', 'copy'],
          method: null,
        }),
      }
    }
    if (hit.to === to) return { ...reaction, should: 'send one hit and stop the walker', state: [] }
    return { ...reaction, note: `options.copying is ${copying > 0 ? 'above 0' : 0}.`, fields: ['asker'], state: [] }
  },
)

export const reportsOnce = rule(
  'the first hit ends the search, and later hits are ignored',
  (delivery, _options, { sentBy }) => {
    const { event, message, isOpen, previous, isOnPath, firstSeen, ending } = delivery
    if (message.type !== 'hit') return undefined
    if (isOpen) {
      return {
        rule: 'search/report-found',
        reports: { name: 'found', exactly: { id: message.id, holders: message.holders } },
        packets: 0,
        should: `report its search ${show(message.id)} as 'found'${sentBy(event.number).length > 0 ? ' and send nothing' : ''}`,
        fields: ['holders'],
        related: [firstSeen],
        forgot: { search: message.id },
      }
    }
    const isForwardedOffPath = !isOnPath && sentBy(event.number).length > 0
    return {
      neverReports: 'found',
      ...(previous === undefined && { packets: 0 }),
      rule: 'search/first-hit-only',
      should: previous === undefined ? 'ignore the hit' : 'only forward the hit',
      because:
        describeEnding(delivery) ??
        (previous === undefined ? 'it has no such search or return path' : 'it never started this search'),
      note: isForwardedOffPath
        ? 'A node keeps no return path for a walker that names it as the asker, or that it answers.'
        : undefined,
      ...(isOnPath ? { forgot: { search: message.id } } : { about: { search: message.id } }),
      mark: ending ? 'search is over' : 'not ignored',
      fields: isForwardedOffPath ? ['asker'] : [],
      related: [ending?.event ?? firstSeen],
      ...(isForwardedOffPath && { method: null }),
    }
  },
)

export const reportsOnlyAfterHit: WalkProperty = {
  title: 'a node reports found only after receiving a hit',
  check(evidence) {
    const { trace } = evidence
    const unsupported = trace.reports.find(({ event, cause, detail }) => {
      if (event !== 'found') return false
      const { kind, subject } = trace.event(cause)
      const { type, id } = fieldsOf(subject)
      return kind !== 'message' || type !== 'hit' || id !== fieldsOf(detail).id
    })
    if (unsupported === undefined) return undefined
    const { kind, subject } = trace.event(unsupported.cause)
    const { type, id } = fieldsOf(subject)
    return violation('search/found-without-hit', {
      should: `Node ${unsupported.node} should report 'found' only when that search's hit arrives`,
      but: `it did so while handling ${kind === 'timer' ? 'a timer' : `a ${typeof type === 'string' ? `${type} ${kind}` : kind}`}`,
      ...(type === 'hit' && {
        should: `Node ${unsupported.node} should report 'found' with the hit's id, ${show(id)}`,
        but: `it reported the id ${show(fieldsOf(unsupported.detail).id)}`,
      }),
      background: false,
      at: unsupported.cause,
      report: 'found',
      ...describeLocalFind(evidence, unsupported.cause),
    })
  },
}

export const endsAtTtl = rule('a walker takes at most options.ttl steps', (delivery, options, evidence) => {
  const { type, steps } = delivery.message
  const isOver =
    type === 'walk' ? expectedAction(delivery, options) === 'ends' : type === 'go-on' && steps >= options.steps
  // Checking with the requester on the last step is useless, but we allow that check because it doesn't count as a
  // step.
  const mayCheck = type === 'walk' && steps % options.checkEvery === 0
  if (!isOver || evidence.sentBy(delivery.event.number).every(({ message }) => mayCheck && message.type === 'check'))
    return undefined
  return {
    rule: 'search/ttl',
    packets: 0,
    because: `the walker has reached options.ttl (${options.steps} steps)`,
    note: describeLongestWalk(evidence, options.steps),
    mark: 'past the limit',
    fields: ['steps'],
    state: [],
    background: false,
  }
})

export const checksBack = rule(
  'a walker checks back with the requester every options.checkEvery steps',
  (delivery, options, evidence) => {
    const { type, id, item, steps, asker } = delivery.message
    if (type !== 'walk' || expectedAction(delivery, options) !== 'asks') return undefined
    const message = { type: 'check', id, item, steps }
    const sent = evidence.sentBy(delivery.event.number)
    const hasChecked = sent.some((packet) => packet.message.type === 'check')
    return {
      sends: { to: asker, message },
      packets: 1,
      rule: 'search/check-back',
      should:
        hasChecked && sent.length > 1
          ? 'send only the check, and wait for a go-on'
          : `check back with the requester, node ${asker}, at step ${steps}`,
      note: hasChecked ? undefined : `options.checkEvery is ${options.checkEvery}. ${describeCheckSteps(evidence)}`,
      state: [],
      background: false,
    }
  },
)

export const answersChecks = rule(
  'the requester answers checks only while the search is active',
  (delivery, _options, evidence) => {
    const { event, message, isOpen, firstSeen, ending } = delivery
    if (message.type !== 'check') return undefined
    if (isOpen) {
      return {
        rule: 'search/answer-check',
        sends: { to: event.peer, message: { ...message, type: 'go-on' } },
        packets: 1,
        should: `send go-on to node ${event.peer}`,
        because: `search ${message.id} is still active`,
        related: [firstSeen],
        forgot: { search: message.id },
      }
    }
    return {
      rule: 'search/stop-walkers',
      packets: 0,
      should: 'ignore the check',
      because: describeEnding(delivery) ?? `search ${message.id} isn't active`,
      note: evidence.sentBy(event.number).length > 0 ? describeAnswers(evidence) : undefined,
      about: { search: message.id },
      isStale: true,
      mark: 'search is over',
      fields: [],
      // Either this handler ignored the search's state, or an earlier one left it active.
      method: null,
      related: [ending?.event],
    }
  },
)

export const findsAll: WalkProperty = {
  title: 'every search finds a node that has the item',
  check(evidence) {
    const { trace, deliveries } = evidence
    const found = new Set(reported({ trace }, 'found').map(({ detail }) => detail.id))
    const lost = deliveries.find(({ message }) => message.type === 'search' && !found.has(message.id))
    if (lost === undefined) return undefined
    const earlyTimeout = findEarlyTimeout(evidence, lost)
    if (earlyTimeout !== undefined) return earlyTimeout
    const { node, number } = lost.event
    return violation('search/finds-item', {
      should: `Node ${node} should find ${show(lost.message.item)} in search ${lost.message.id}`,
      but: "the run ended without a 'found' report",
      related: [number],
      method: null,
      at: reported({ trace }, 'not-found').find(({ detail }) => detail.id === lost.message.id)?.event.number ?? number,
    })
  },
}

/** @param limit The maximum mean number of messages per search, counting all message types. */
export function costsAtMost(limit: number): WalkProperty {
  const cost = ({ sent, deliveries }: WalkEvidence): number =>
    sent.length / Math.max(1, deliveries.filter(({ message }) => message.type === 'search').length)
  return {
    title: `a search costs at most ${limit} messages`,
    check(evidence) {
      if (cost(evidence) <= limit) return undefined
      const types = groupBy(evidence.sent, ({ message }) => message.type)
      const parts = [...types].map(([type, { length }]) => `${length} ${type}`).join(', ')
      return violation('search/cost', {
        should: `Nodes should send at most ${limit} messages per search`,
        but: `the mean was ${cost(evidence).toFixed(1)}`,
        note: `The totals were ${parts}.`,
      })
    },
    measure: (evidence) => ({ name: 'Messages per search', value: cost(evidence), limit: limit }),
  }
}

export const dropsMalformed: WalkProperty = each(
  'a node reports a malformed message and otherwise ignores it',
  (evidence) => received(evidence),
  ({ event, message }, { trace }) =>
    isInjection(trace, event.cause) &&
    !isWellFormed(message) && { rejects: true, note: describeMalformed(message, schema.kinds) },
)

/** Returns the action that a node should take when a walker arrives. */
function expectedAction(
  { hasItem, message }: Delivery,
  { steps, checkEvery }: Options,
): 'found' | 'ends' | 'asks' | 'walks' {
  if (hasItem) return 'found'
  if (message.steps >= steps) return 'ends'
  return message.steps % checkEvery === 0 ? 'asks' : 'walks'
}

function isFirstStep({ message }: SentPacket): boolean {
  return (message as MessageFields).steps === 1
}

/** Says how the search ended for this node, if it has. */
export function describeEnding({ message: { id }, ending }: Delivery): string | undefined {
  return ending && `search ${id} already ${ending.isFound ? 'had a hit' : 'timed out'}`
}
