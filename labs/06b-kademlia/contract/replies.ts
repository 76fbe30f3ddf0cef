/** Checks one reply against the routing table that the node should have. */
import { closestContacts, isId, sameContact, sameId, type Contact, type Id } from '@peerlab/engine/protocols'
import {
  brokenRule,
  findMismatch,
  received,
  show,
  who,
  type StateFigure,
  type Violation,
  type RuleFacts,
} from '@peerlab/engine/judging'
import { explainMissedAdmission, explainWrongAdmission } from './buckets.ts'
import type { ReceivedRequest, KademliaEvidence } from './evidence.ts'
import { drawNodes, type NodeFaults } from './figures.ts'
import { hasTimedOut } from './requests.ts'
import { nodesShape } from './shapes.ts'

export interface Reply {
  readonly replyTo: unknown
  readonly sender: unknown
  readonly contacts: unknown
}

export function checkReply(
  { sentBy, contacts }: KademliaEvidence,
  { event, requestId, target, requester }: ReceivedRequest,
) {
  const { node, number } = event
  const type = target === undefined ? 'pong' : 'nodes'
  const replies = sentBy(number).filter(({ message }) => (message as Partial<Reply>).replyTo !== undefined)
  const [reply] = replies
  const request = target === undefined ? 'ping' : 'find-node'
  const wrong = (did: string, facts?: Partial<RuleFacts>): Violation =>
    brokenRule('kademlia/reply', {
      should: `Node ${node} should immediately answer node ${requester.address}'s ${request} with one '${type}' reply`,
      but: `it ${did}`,
      packet: replies.at(-1) ?? { to: requester.address, message: type },
      ...facts,
      shows: ['line'],
    })
  if (reply === undefined) {
    const [other] = sentBy(number)
    return wrong(other === undefined ? 'sent nothing' : `sent ${other.message.type}, which has no replyTo`)
  }
  if (replies.length > 1) return wrong(`sent ${replies.length} replies`)
  const { message, to } = reply
  const { replyTo, sender } = message as Partial<Reply>
  if (to !== requester.address) return wrong(`sent its reply to ${who(to)}`)
  if (message.type !== type) return wrong(`sent a reply of type ${JSON.stringify(message.type)}`)
  if (replyTo !== requestId)
    return wrong(`sent its reply with replyTo ${show(replyTo)}`, { fields: ['requestId', 'replyTo'] })
  const self = contacts[node]!.id
  if (!isId(sender, self.length) || !sameId(sender, self))
    return wrong(
      `sent ${isId(sender, self.length) && sameId(sender, requester.id) ? "the requester's ID" : show(sender)}`,
      {
        should: `Node ${node} should send its own ID as the reply's sender`,
        mark: 'wrong sender',
        fields: ['sender'],
      },
    )
  return undefined
}

export function checkContacts(evidence: KademliaEvidence, request: ReceivedRequest, target: Id): Violation | undefined {
  const { sentBy, k, trace, contacts } = evidence
  const { event, known, requester } = request
  const { node, number } = event
  const reply = sentBy(number).find(({ message }) => message.type === 'nodes')!.message
  const mismatch = findMismatch(reply, nodesShape, 'reply')
  if (mismatch !== undefined) {
    return brokenRule('kademlia/reply-shape', {
      should: `In node ${node}'s response, ${mismatch.path} should be ${mismatch.wanted}`,
      but: `it's ${mismatch.actual}`,
    })
  }
  const returned = (reply as Partial<Reply>).contacts as readonly Contact[]
  const candidates = known.filter((contact) => !sameContact(contact, requester))
  const right = closestContacts(candidates, target, k)
  // A response may be in any order.
  const rank = (list: readonly Contact[]): number[] =>
    closestContacts(list, target, list.length).map(({ address }) => address)
  const draw = (faults: NodeFaults): StateFigure => drawNodes(rank(right), rank(returned), faults)
  const lastMessage = ({ address }: Contact) =>
    received({ trace }, undefined, { node }).findLast(
      (arrival) => arrival.from === address && arrival.event.number < number,
    )
  const repeated = returned.find((contact, i) => includes(returned.slice(0, i), contact))
  if (repeated !== undefined) {
    const last = lastMessage(repeated)
    return brokenRule('kademlia/duplicate-contact', {
      should: `Node ${node} should return each contact once`,
      but: `node ${repeated.address} appears again${last ? ` after its ${last.message.type} message` : ''}`,
      about: { node: repeated.address },
      figure: draw({ wrong: [repeated.address] }),
    })
  }
  if (includes(returned, requester)) {
    return brokenRule('kademlia/exclude-requester', {
      should: `Node ${node} should leave the requester out of its response`,
      but: `it returned node ${requester.address} to itself`,
      mark: `includes node ${requester.address}`,
      shows: ['line'],
    })
  }
  const missing = right.find((contact) => !includes(returned, contact))
  const extra = returned.find((contact) => !includes(right, contact))
  if (extra !== undefined && !includes(known, extra)) {
    const real = known.find(({ address }) => address === extra.address)
    if (real !== undefined) {
      return brokenRule('kademlia/contact-id', {
        should: `Node ${node} should return node ${extra.address} with that node's own ID`,
        but: 'it listed another ID',
        comparison: { expected: show(real.id), actual: show(extra.id) },
      })
    }
    return brokenRule('kademlia/extra-contact', {
      mark: `includes node ${extra.address}`,
      ...(explainUnansweredPing(evidence, request, extra.address) ??
        explainWrongAdmission(evidence, request, extra.address) ??
        explainExtraContact(evidence, request, extra.address)),
    })
  }
  if (missing === undefined) {
    return (
      extra &&
      brokenRule('kademlia/response-size', {
        should: `Node ${node} should return at most k = ${k} contacts`,
        but: `it returned ${returned.length}`,
        figure: draw({ wrong: rank(returned).slice(k) }),
        shows: ['line'],
      })
    )
  }
  const arrival = lastMessage(missing)
  const omitted = rank(right.filter((contact) => !includes(returned, contact)))
  const omission = {
    should: `Node ${node} should return its ${right.length} closest contacts`,
    figure: draw({ missing: omitted }),
  }
  const withRequester = closestContacts([...right, requester], target, k)
  if (
    returned.length === k - 1 &&
    includes(withRequester, requester) &&
    returned.every((contact) => includes(withRequester, contact))
  ) {
    return brokenRule('kademlia/response-one-short', {
      ...omission,
      but: `it returned only ${returned.length}`,
      cause: `That's what remains of the closest ${k} after removing the requester.`,
    })
  }
  const selections = Object.entries({
    "closest to the sender's ID": closestContacts(candidates, requester.id, k),
    'closest to its own ID': closestContacts(candidates, contacts[node]!.id, k),
    'farthest from the target': closestContacts(candidates, target, candidates.length).slice(-k),
  }).filter(([, selected]) => returned.length === k && selected.every((contact) => includes(returned, contact)))
  // One missing contact may never have been stored, and then the rest can match by chance.
  if (selections.length > 0 && omitted.length > 1) {
    return brokenRule('kademlia/response-order', {
      should: `Node ${node} should return the ${k} contacts closest to the target`,
      but: `it returned those ${selections.map(([name]) => name).join(', which are also those ')}`,
      figure: draw({ wrong: rank(returned.filter((contact) => !includes(right, contact))) }),
    })
  }
  if (arrival === undefined) {
    return brokenRule('kademlia/omits-initial-contact', {
      ...omission,
      should: `Node ${node} should return the closest of its initial contacts`,
      but:
        returned.length === 0
          ? 'its response is empty'
          : `it left out ${omitted.length > 1 ? `${omitted.length} of them` : who(missing.address)}`,
      state: ['bucket', 'table'],
    })
  }
  const action = includes(evidence.initialContacts(node), missing) ? 'have' : 'store'
  return brokenRule('kademlia/omits-sender', {
    should: `Node ${node} should ${action} node ${missing.address} after its ${arrival.message.type} message`,
    but: 'a later response omits it',
    mark: `omits node ${missing.address}`,
    nodes: [missing.address],
    related: [arrival.event.number],
    ...(arrival.message.type === 'find-node' && explainMissedAdmission(evidence, request, missing.address)),
    ...(hasTimedOut(evidence, node, missing.address, arrival.event.number) && {
      note: `Node ${missing.address} had timed out earlier, and then came back.`,
    }),
    shows: ['background'],
  })
}

function explainUnansweredPing(
  evidence: KademliaEvidence,
  { event }: ReceivedRequest,
  address: number,
): RuleFacts | undefined {
  const { node, number } = event
  const ping = evidence.sent.findLast(
    ({ from, to, cause, message }) => from === node && to === address && cause < number && message.type === 'ping',
  )
  if (ping === undefined) return undefined
  const hasResponded = received(evidence, undefined, { node }).some(
    (arrival) => arrival.from === address && arrival.event.number > ping.cause && arrival.event.number < number,
  )
  if (hasResponded) return undefined
  return {
    should: `Node ${node} should remove node ${address} when a ping to it times out`,
    but: 'a later response lists it',
    nodes: [address],
    related: [ping.cause],
    about: { node: address },
  }
}

function explainExtraContact(evidence: KademliaEvidence, { event }: ReceivedRequest, address: number): RuleFacts {
  const { node, number } = event
  const last = received(evidence, undefined, { node }).findLast(
    (arrival) => arrival.from === address && arrival.event.number < number,
  )
  if (last === undefined)
    return {
      should: `Node ${node} should add only nodes that it has heard from directly`,
      but: `it added node ${address}`,
      about: { node: address },
    }
  return {
    should: `Node ${node} should not add node ${address} ${last.message.type === 'ping' ? 'for a mere ping' : 'to its table'}`,
    but: 'a later response lists it',
    nodes: [address],
    related: [last.event.number],
  }
}

function includes(contacts: readonly Contact[], contact: Contact): boolean {
  return contacts.some((each) => sameContact(each, contact))
}
