import { sameId } from '@peerlab/engine/protocols'
import {
  brokenRule,
  each,
  fieldsOf,
  findMismatch,
  leavesMessagesAlone,
  maxPackets,
  plural,
  received,
  sent,
  show,
  who,
  type Property,
} from '@peerlab/engine/judging'
import { explainLostContact, explainMissingPing, explainWrongPing } from './buckets.ts'
import { nodesIn, type KademliaEvidence } from './evidence.ts'
import { findLastTimeout } from './requests.ts'
import { findNodeShape, nodesShape, pingShape, wellFormedLookups, wellFormedPings } from './shapes.ts'
import { type Reply, checkReply, checkContacts } from './replies.ts'

const rejectMalformedRule = 'kademlia/reject-malformed'

type KademliaProperty = Property<KademliaEvidence>

export const doesNotMutateMessages = leavesMessagesAlone('the handler to copy the message before changing it')

/**
 * A node has no global view, so every address must come from its initial contacts, a message's sender, or a response.
 */
export const sendsOnlyToKnownAddresses: KademliaProperty = {
  title: 'a node sends only to its initial contacts and to addresses learned from messages',
  check(evidence) {
    const { trace, sentBy, isUnderTest, initialContacts, contacts: all } = evidence
    const known = new Map<number, Set<number>>()
    // The trace doesn't record the address of a nonexistent recipient, so allow the packet if the node has received any
    // unassigned address.
    const isKnown = (knownAddresses: ReadonlySet<number>, to: number): boolean =>
      to < 0 ? [...knownAddresses].some((address) => address >= all.length) : knownAddresses.has(to)
    for (const event of trace.events()) {
      const { node, peer, number } = event
      if (node < 0 || !isUnderTest(node)) continue
      const knownAddresses = known.get(node) ?? new Set(initialContacts(node).map(({ address }) => address as number))
      known.set(node, knownAddresses)
      if (event.kind === 'message') {
        knownAddresses.add(peer)
        const { contacts } = fieldsOf(event.subject)
        for (const address of addressesIn(contacts)) knownAddresses.add(address)
      }
      const unexpected = sentBy(number).find(
        ({ from, to }) => from === node && (to === node || !isKnown(knownAddresses, to)),
      )
      if (unexpected === undefined) continue
      if (unexpected.to === node) {
        return brokenRule('kademlia/query-self', {
          should: `Node ${node} should query only other nodes`,
          but: `it sent ${unexpected.message.type} to itself`,
          at: number,
          packet: unexpected,
          mark: 'own address',
          note: addressesIn(fieldsOf(event.subject).contacts).includes(node)
            ? `The response from ${who(peer)} listed node ${node}.`
            : undefined,
        })
      }
      return brokenRule('kademlia/unknown-address', {
        should: `Node ${node} should contact only nodes that it knows`,
        but: `it sent ${unexpected.message.type} to ${who(unexpected.to)}`,
        note: 'That address was neither in options.contacts nor in any message that it had received.',
        mark: 'unknown address',
        at: number,
        packet: unexpected,
        shows: ['background'],
      })
    }
    return undefined
  },
}

/**
 * Checks that each request gets exactly one reply, addressed to the requester and consistent with the routing table.
 */
export const answersRequests: KademliaProperty = {
  title: 'a node responds to ping with pong, and to find-node with its k closest contacts',
  check(evidence) {
    for (const asked of evidence.requestsAt(0)) {
      const wrong = checkReply(evidence, asked) ?? (asked.target && checkContacts(evidence, asked, asked.target))
      if (wrong === undefined) continue
      // Peers ignore a malformed request, and the resulting timeout changes the routing table.
      const malformed = wellFormedPings.check(evidence) ?? wellFormedLookups.check(evidence)
      return malformed ?? { packet: 'nodes', ...wrong, at: asked.event.number }
    }
    return undefined
  },
}

export const pingsTheOldest: KademliaProperty = {
  title: "when a new contact's bucket is full, the node pings that bucket's least recently seen contact",
  check(evidence) {
    const malformed = wellFormedPings.check(evidence)
    if (malformed !== undefined) return malformed
    for (const request of evidence.requestsAt(0)) {
      const { event, evictionCandidate } = request
      if (evictionCandidate === undefined) continue
      const pings = evidence.sentBy(event.number).filter(({ message }) => message.type === 'ping')
      if (pings.length === 1 && pings[0]!.to === evictionCandidate.address) continue
      const { node } = event
      const did = pings.length === 0 ? 'sent no ping' : `pinged ${nodesIn(pings.map(({ to }) => ({ address: to })))}`
      return brokenRule(pings.length === 0 ? 'kademlia/ping-before-evicting' : 'kademlia/ping-oldest', {
        should: `Node ${node} should immediately ping node ${evictionCandidate.address}, the oldest in a full bucket`,
        but: `it ${did}`,
        ...(pings.length === 0 && explainMissingPing(evidence, request)),
        ...(pings.length === 1 && explainWrongPing(evidence, request, pings[0]!.to)),
        nodes: [evictionCandidate.address],
        at: event.number,
        packet: pings.at(-1) ?? { to: evictionCandidate.address, message: 'ping' },
        shows: ['background'],
      })
    }
    return undefined
  },
}

/** Explains a run that fails anyway, because it reached the packet limit. */
export const stopsPinging: KademliaProperty = {
  title: 'a pong ends the attempt to add a newcomer',
  check(evidence) {
    const { sent, sentBy } = evidence
    if (sent.length < maxPackets) return undefined
    const triggers = received(evidence, 'pong', { node: 0 }).filter(({ event }) =>
      sentBy(event.number).some(({ message }) => message.type === 'ping'),
    )
    if (triggers.length < maxPackets / 4) return undefined
    return brokenRule('kademlia/ping-loop', {
      should: 'Node 0 should drop the newcomer when the oldest contact answers',
      but: 'each pong led to another ping',
      at: triggers[0]!.event.number,
      packet: 'ping',
      mark: 'pings again',
    })
  },
}

/** Several newcomers can arrive while one ping is pending, but only the unresponsive contact may be evicted. */
export const keepsLiveContacts = keepsContacts(
  'a contact is evicted from a full bucket only if it fails to respond',
  'Several newcomers arrived while one ping was pending.',
)

export const keepsContactsAfterTimeouts = keepsContacts('a timeout evicts only the contact that failed to respond')

/** Checks that node 0 returns a live initial contact when it's queried for that contact's ID. */
function keepsContacts(title: string, cause?: string): KademliaProperty {
  return each(
    title,
    ({ requestsAt }: KademliaEvidence) => requestsAt(0),
    ({ event, target }, evidence) => {
      const { initialContacts, sentBy, wasUp } = evidence
      const contact = target && initialContacts(0).find(({ id }) => sameId(id, target))
      if (contact === undefined || !wasUp(contact.address, event.number)) return undefined
      const reply = sentBy(event.number).find(({ message }) => message.type === 'nodes')
      const returned = addressesIn(fieldsOf(reply?.message).contacts)
      if (returned.includes(contact.address)) return undefined
      return brokenRule('kademlia/keep-live-contact', {
        ...explainLostContact(evidence, contact.address, event.number, [...returned, event.peer]),
        cause,
        packet: { to: event.peer, message: 'nodes' },
        mark: `omits node ${contact.address}`,
      })
    },
  )
}

export const evictsUnresponsiveContacts: KademliaProperty = {
  title: 'a node stops returning a contact once a request to it has timed out',
  check(evidence) {
    const { requestsAt, lookups, totalTimeoutMs, sent, sentBy } = evidence
    for (const { event, target } of requestsAt(0)) {
      if (target === undefined) continue
      const reply = sentBy(event.number).find(({ message }) => message.type === 'nodes')?.message as Partial<Reply>
      const named = addressesIn(reply?.contacts)
      const asks = lookups.filter(({ node }) => node === event.node).flatMap((lookup) => lookup.asks)
      const timedOut = asks.find(
        ({ to, answer, time }) => answer === 0 && time + totalTimeoutMs < event.time && named.includes(to),
      )
      if (timedOut === undefined) continue
      const lastAttempt = sent.findLast(
        ({ from, to, time }) => from === event.node && to === timedOut.to && time < event.time,
      )!
      const timeout = findLastTimeout(evidence, event.node, fieldsOf(lastAttempt.message).requestId)
      return brokenRule('kademlia/evict-unresponsive', {
        should: `Node ${event.node} should remove node ${timedOut.to} when a ${lastAttempt.message.type} to it times out`,
        but: 'a later response lists it',
        nodes: [timedOut.to],
        related: [timeout?.number, lastAttempt.cause],
        about: { node: timedOut.to },
        at: event.number,
        packet: 'nodes',
        mark: `includes node ${timedOut.to}`,
      })
    }
    return undefined
  },
}

/** A contact learned from another peer is unverified, so it doesn't belong in the routing table. */
export const returnsOnlyVerifiedContacts: KademliaProperty = {
  title: 'a node returns only its initial contacts and nodes that have sent it a message',
  check({ trace, sentBy, isUnderTest, initialContacts }) {
    const met = new Map<number, Set<number>>()
    for (const { kind, node, peer, number } of trace.events()) {
      if (kind !== 'message' || !isUnderTest(node)) continue
      const knownAddresses = met.get(node) ?? new Set(initialContacts(node).map(({ address }) => address as number))
      met.set(node, knownAddresses.add(peer))
      const returned = sentBy(number).flatMap(({ message }) => addressesIn((message as Partial<Reply>).contacts))
      const unexpected = returned.find((address) => !knownAddresses.has(address))
      if (unexpected === undefined) continue
      return brokenRule('kademlia/unverified-contact', {
        should: `Node ${node} should share only verified contacts`,
        but: `it returned node ${unexpected}, which had never sent it a message`,
        about: { node: unexpected },
        at: number,
        packet: 'nodes',
        mark: `includes node ${unexpected}`,
      })
    }
    return undefined
  },
}

export const dropsMalformed: KademliaProperty = {
  title: 'a malformed message is reported and otherwise ignored',
  check({ trace, reportedBy, sentBy, isUnderTest, requestsAt }) {
    const wellFormed = new Set(requestsAt(0).map(({ event }) => event.number))
    for (const { kind, node, number, cause, subject } of trace.events()) {
      if (kind !== 'message' || !isUnderTest(node) || trace.event(cause).subject !== 'inject') continue
      if (wellFormed.has(number)) continue
      const report = reportedBy(number).find(({ event }) => event === 'malformed')
      const sent = sentBy(number).length
      const type = fieldsOf(report?.detail).type
      if (type === (subject as { readonly type: string }).type && sent === 0) continue
      const did = report === undefined ? "didn't report 'malformed'" : `reported it with ${show(report.detail)}`
      const shape = { ping: pingShape, 'find-node': findNodeShape, nodes: nodesShape }[fieldsOf(subject).type as string]
      const mismatch = shape && findMismatch(subject, shape, 'message')
      return brokenRule(rejectMalformedRule, {
        should: `Node ${node} should report this message as 'malformed' and do nothing else`,
        but: `it ${sent > 0 ? `sent ${plural(sent, 'packet')}` : did}`,
        note: mismatch
          ? `\`${mismatch.path}\` is ${mismatch.actual} instead of ${mismatch.wanted}.`
          : `The message was ${show(subject)}.`,
        at: number,
        packet: sentBy(number)[0],
        mark: sent > 0 ? 'not rejected' : undefined,
        report: 'malformed',
        shows: ['fields'],
      })
    }
    return undefined
  },
}

export function addressesIn(contacts: unknown): number[] {
  if (!Array.isArray(contacts)) return []
  return contacts.flatMap((contact) => {
    const { address } = fieldsOf(contact)
    return typeof address === 'number' ? [address] : []
  })
}

export const answersOnlyValidRequests: KademliaProperty = each(
  'a malformed request never gets a reply, whichever handler sends it',
  (evidence) => {
    const valid = new Set<unknown>(evidence.requestsAt(0).map(({ requestId }) => requestId))
    return sent(evidence, undefined, { node: 0 }).filter(
      ({ message }) => 'replyTo' in message && !valid.has(message.replyTo),
    )
  },
  ({ to, message }) => ({
    rule: rejectMalformedRule,
    neverSends: { to, message },
    because: 'it answers no valid request',
  }),
)
