import { sameId } from '@peerlab/engine/protocols'
import {
  each,
  fieldsOf,
  leavesMessagesAlone,
  ms,
  plural,
  received,
  show,
  violation,
  who,
  type Property,
} from '@peerlab/engine/judging'
import { nodesIn, type ReceivedRequest, type KademliaEvidence } from './evidence.ts'
import { wellFormedLookups, wellFormedPings } from './shapes.ts'
import { type Reply, checkReply, checkContacts } from './replies.ts'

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
        return violation('kademlia/query-self', {
          should: `Node ${node} should query only other nodes`,
          but: `it sent ${unexpected.message.type} to itself`,
          cause: 'Do you ignore contacts with your own address, even if the ID differs?',
          at: number,
          packet: unexpected,
          mark: 'sent to itself',
        })
      }
      return violation('kademlia/unknown-address', {
        should: `Node ${node} should contact only nodes that it knows`,
        but: `it sent ${unexpected.message.type} to ${who(unexpected.to)}`,
        note: 'That address was neither in options.contacts nor in any message that it had received.',
        mark: 'unknown address',
        at: number,
        packet: unexpected,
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
    for (const { event, evictionCandidate, requester } of evidence.requestsAt(0)) {
      if (evictionCandidate === undefined) continue
      const pings = evidence.sentBy(event.number).filter(({ message }) => message.type === 'ping')
      if (pings.length === 1 && pings[0]!.to === evictionCandidate.address) continue
      const { node } = event
      const did = pings.length === 0 ? 'sent no ping' : `pinged ${nodesIn(pings.map(({ to }) => ({ address: to })))}`
      return violation(pings.length === 0 ? 'kademlia/ping-before-evicting' : 'kademlia/ping-oldest', {
        should: `Node ${node} should ping node ${evictionCandidate.address}, the least recently seen contact in a full bucket`,
        but: `it ${did}`,
        note: `Node ${requester.address} is new to that bucket.`,
        cause:
          pings.length === 0
            ? explainMissingPing(evidence, event)
            : 'Does every find-node or response make its sender the newest contact, and do you ping the oldest?',
        nodes: [evictionCandidate.address],
        at: event.number,
        packet: pings.at(-1) ?? { to: evictionCandidate.address, message: 'ping' },
      })
    }
    return undefined
  },
}

/** If the node has pinged before, it has the code for that, so the earlier ping probably left a wrong state behind. */
function explainMissingPing(
  { sent }: KademliaEvidence,
  { node, number }: ReceivedRequest['event'],
): string | undefined {
  const ping = sent.findLast(({ from, cause, message }) => from === node && cause < number && message.type === 'ping')
  if (ping === undefined) return undefined
  return `It last pinged ${who(ping.to)} at ${ms(ping.time)}. Does that ping block this one, or has the bucket shrunk?`
}

/** Several newcomers can arrive while one ping is pending, but only the unresponsive contact may be evicted. */
export const keepsLiveContacts = keepsContacts(
  'a contact is evicted from a full bucket only if it fails to respond',
  'only contacts that fail a ping may be evicted',
  'Can a new contact that arrives while a ping is pending evict a second contact?',
)

export const keepsContactsAfterTimeouts = keepsContacts(
  'a timeout evicts only the contact that failed to respond',
  'no request to it has failed',
  "Can a timeout remove a different contact? The node that timed out isn't always in your routing table.",
)

/** Checks that node 0 returns a live initial contact when it's queried for that contact's ID. */
function keepsContacts(title: string, reason: string, cause: string): KademliaProperty {
  return each(
    title,
    ({ requestsAt }: KademliaEvidence) => requestsAt(0),
    ({ event, target }, { initialContacts, sentBy, sent, wasUp }) => {
      const contact = target && initialContacts(0).find(({ id }) => sameId(id, target))
      if (contact === undefined || !wasUp(contact.address, event.number)) return undefined
      const reply = sentBy(event.number).find(({ message }) => message.type === 'nodes')
      if (addressesIn(fieldsOf(reply?.message).contacts).includes(contact.address)) return undefined
      const unanswered = sent.findLast(
        ({ from, to, time }) => from === 0 && time < event.time && !wasUp(to, event.number),
      )
      return violation('kademlia/keep-live-contact', {
        should: `Node 0 should keep node ${contact.address}, because ${reason}`,
        but: 'its response omits that node',
        note: unanswered && `It had sent a request to node ${unanswered.to}, which was down.`,
        forgot: { node: contact.address },
        cause,
        packet: { to: event.peer, message: 'nodes' },
        mark: `omits node ${contact.address}`,
      })
    },
  )
}

export const evictsUnresponsiveContacts: KademliaProperty = {
  title: 'a node stops returning a contact once a request to it has timed out',
  check({ requestsAt, lookups, totalTimeoutMs, sentBy, trace }) {
    for (const { event, target } of requestsAt(0)) {
      if (target === undefined) continue
      const reply = sentBy(event.number).find(({ message }) => message.type === 'nodes')?.message as Partial<Reply>
      const named = addressesIn(reply?.contacts)
      const asks = lookups.filter(({ node }) => node === event.node).flatMap((lookup) => lookup.asks)
      const timedOut = asks.find(
        ({ to, answer, time }) => answer === 0 && time + totalTimeoutMs < event.time && named.includes(to),
      )
      if (timedOut === undefined) continue
      const indirectMention = received({ trace }, undefined, event).find(
        ({ time, message }) =>
          time > timedOut.time && time < event.time && addressesIn(message.contacts).includes(timedOut.to),
      )

      return violation('kademlia/evict-unresponsive', {
        should: `Node ${event.node} should remove node ${timedOut.to} after a request to it times out`,
        but: 'it still returned that contact',
        note: `It queried node ${timedOut.to} at ${ms(timedOut.time)}, and got no response.`,
        nodes: [timedOut.to],
        related: [indirectMention?.event.number],
        method: null,
        cause:
          indirectMention &&
          `Did you keep the contact, or add it back when node ${indirectMention.from} returned it? Only a direct message proves that a node is alive.`,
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
      return violation('kademlia/unverified-contact', {
        should: `Node ${node} should share only verified contacts`,
        but: `it returned node ${unexpected}, which had never sent it a message`,
        about: { node: unexpected },
        cause: 'Do you add the contacts in a response to your routing table before they have responded?',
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
      return violation('kademlia/reject-malformed', {
        should: `Node ${node} should report this message as 'malformed' and do nothing else`,
        but: `it ${sent > 0 ? `sent ${plural(sent, 'packet')}` : did}`,
        note: `The message was ${show(subject)}.`,
        at: number,
        packet: sentBy(number)[0],
        report: 'malformed',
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
