/** Checks one reply against the routing table that the node should have. */
import { closestContacts, isId, sameContact, sameId, type Contact, type Id } from '@peerlab/engine/protocols'
import {
  findMismatch,
  ms,
  received,
  show,
  violation,
  who,
  type StateFigure,
  type Violation,
} from '@peerlab/engine/judging'
import { hex, type ReceivedRequest, type KademliaEvidence } from './evidence.ts'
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
  const request = `${target === undefined ? 'ping' : 'find-node'} ${requestId}`
  const wrong = (did: string, comparison?: Violation['comparison']): Violation =>
    violation('kademlia/reply', {
      should: `Node ${node} should answer node ${requester.address}'s ${request} with one '${type}' reply`,
      but: `it ${did}`,
      packet: replies.at(-1) ?? { to: requester.address, message: type },
      comparison,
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
  if (replyTo !== requestId) return wrong(`sent its reply with replyTo ${show(replyTo)}`)
  const self = contacts[node]!.id
  if (!isId(sender, self.length) || !sameId(sender, self))
    return wrong("didn't set sender to its own ID", { name: 'sender', expected: show(self), actual: show(sender) })
  return undefined
}

export function checkContacts(
  { sentBy, k, trace }: KademliaEvidence,
  { event, known, requester }: ReceivedRequest,
  target: Id,
): Violation | undefined {
  const { node, number } = event
  const reply = sentBy(number).find(({ message }) => message.type === 'nodes')!.message
  const mismatch = findMismatch(reply, nodesShape, 'reply')
  if (mismatch !== undefined) {
    return violation('kademlia/reply-shape', {
      should: `In node ${node}'s response, ${mismatch.path} should be ${mismatch.wanted}`,
      but: `it's ${mismatch.actual}`,
    })
  }
  const returned = (reply as Partial<Reply>).contacts as readonly Contact[]
  const right = closestContacts(
    known.filter((contact) => !sameContact(contact, requester)),
    target,
    k,
  )
  const figure = drawContacts(target, right, returned)
  const repeated = returned.find((contact, i) => includes(returned.slice(0, i), contact))
  if (repeated !== undefined) {
    return violation('kademlia/duplicate-contact', {
      should: `Node ${node} should return each contact once`,
      but: `node ${repeated.address} appears more than once`,
      cause:
        "Do you add a contact that's already in its bucket? If you compare IDs with ===, compare their bytes instead.",
      figure,
    })
  }
  if (includes(returned, requester)) {
    return violation('kademlia/exclude-requester', {
      should: `Node ${node} should tell node ${requester.address} only about other contacts`,
      but: 'its response includes the requester itself',
      figure,
    })
  }
  const lastMessage = ({ address }: Contact) =>
    received({ trace }, undefined, { node }).findLast(
      (arrival) => arrival.from === address && arrival.event.number < number,
    )
  const missing = right.find((contact) => !includes(returned, contact))
  const extra = returned.find((contact) => !includes(right, contact))
  if (extra !== undefined && !includes(known, extra)) {
    const real = known.find(({ address }) => address === extra.address)
    if (real !== undefined) {
      return violation('kademlia/contact-id', {
        should: `Node ${node} should return node ${extra.address} with that node's own ID`,
        but: 'it listed another ID',
        comparison: { expected: show(real.id), actual: show(extra.id) },
      })
    }
    return violation('kademlia/extra-contact', {
      should: `Node ${node} should return its ${right.length} closest contacts`,
      but: `node ${extra.address} doesn't belong in the routing table`,
      cause: explainExtraContact(lastMessage(extra)?.message.type),
      about: { node: extra.address },
      figure,
      method: null,
    })
  }
  if (missing === undefined) {
    return (
      extra &&
      violation('kademlia/response-size', {
        should: `Node ${node} should return at most k = ${k} contacts`,
        but: `it returned ${returned.length}`,
        figure,
      })
    )
  }
  const arrival = lastMessage(missing)
  const omission = { should: `Node ${node} should return its ${right.length} closest contacts`, figure }
  const withRequester = closestContacts([...right, requester], target, k)
  if (
    returned.length === k - 1 &&
    includes(withRequester, requester) &&
    returned.every((contact) => includes(withRequester, contact))
  ) {
    return violation('kademlia/response-one-short', {
      ...omission,
      but: `it returned only ${returned.length}`,
      cause: `The requester, node ${requester.address}, is among the ${k} closest. Do you remove it before you take k contacts?`,
    })
  }
  if (arrival === undefined) {
    return violation('kademlia/omits-initial-contact', {
      ...omission,
      but: `it didn't return node ${missing.address}, which is in options.contacts`,
      note: returned.length < right.length ? `It returned only ${returned.length}.` : undefined,
      cause:
        extra &&
        `It returned node ${extra.address}, which is farther. Do you rank all contacts by their distance to the target?`,
      forgot: { node: missing.address },
    })
  }
  return violation('kademlia/omits-sender', {
    ...omission,
    but: `it didn't return node ${missing.address}, which had sent it '${arrival.message.type}' at ${ms(arrival.time)}`,
    cause: 'Do you add the sender of that message to your contacts, and keep it there?',
    related: [arrival.event.number],
    forgot: { node: missing.address },
  })
}

/** @param lastType the type of the last message from the contact */
function explainExtraContact(lastType: string | undefined): string {
  if (lastType === undefined)
    return "It never sent a message. Did you overfill a bucket, add it from another peer's response, or keep it after a timeout?"
  if (lastType === 'ping') return 'Its last message was a ping. Do you add the sender of a ping?'
  return 'Did it overfill its bucket, replace a contact that had responded, or stay after a timeout?'
}

const maxSlots = 8

/** Draws both lists closest first, because a response may be in any order. */
function drawContacts(target: Id, expected: readonly Contact[], returned: readonly Contact[]): StateFigure {
  const toRow = (
    label: string,
    contacts: readonly Contact[],
    others: readonly Contact[],
    emphasis: 'missing' | 'wrong',
  ) => {
    const slots = closestContacts(contacts, target, contacts.length).map((contact, i, sorted) => {
      const isMatched = includes(others, contact) && !includes(sorted.slice(0, i), contact)
      return { label: String(contact.address), ...(!isMatched && { emphasis }) }
    })
    // A long row skips ahead to its first difference.
    const start = Math.max(0, slots.findIndex((slot) => 'emphasis' in slot) + 1 - maxSlots)
    return { label, slots: slots.slice(start, start + maxSlots), omitted: Math.max(0, slots.length - maxSlots) }
  }
  return {
    kind: 'slots',
    name: `Nodes in the response, closest to ${hex(target)} first`,
    rows: [toRow('expected', expected, returned, 'missing'), toRow('yours', returned, expected, 'wrong')],
  }
}

function includes(contacts: readonly Contact[], contact: Contact): boolean {
  return contacts.some((each) => sameContact(each, contact))
}
