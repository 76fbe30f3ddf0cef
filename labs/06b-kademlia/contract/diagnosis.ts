/** Explains why a lookup stalled or returned the wrong nodes. */
import { compareDistance, sameId } from '@peerlab/engine/protocols'
import type { Lookup } from '@peerlab/engine/scenarios'
import { fieldsOf, findMismatch, ms, plural, received, who, type ViolationFacts } from '@peerlab/engine/judging'
import { type KademliaEvidence } from './evidence.ts'
import { addressesIn } from './properties.ts'
import { nodesShape } from './shapes.ts'

type Problem = Omit<ViolationFacts, 'should'>

export function explainStall({ contacts, lookups, k }: KademliaEvidence, lookup: Lookup): string | undefined {
  const { node, target, asks, began } = lookup
  if (asks.length === 0)
    return sameId(target, contacts[node]!.id)
      ? "The target is the node's own ID. Do you look that up too?"
      : 'Does the lookup start by querying the closest contacts that the node has?'
  const silent = asks.findLast(({ answer }) => answer === 0)
  if (silent !== undefined)
    return `No response came from ${who(silent.to)}. Does the lookup drop that contact and continue after a timeout?`
  const lastResponse = Math.max(...asks.map(({ answered }) => answered))
  if (
    lookups.some(
      (other) => other !== lookup && other.node === node && other.began >= began && other.began <= lastResponse,
    )
  )
    return 'Another lookup started on this node in the meantime. Does each lookup have its own state?'
  return asks.length < k
    ? `Does each response continue the lookup, and can it finish with fewer than k = ${k} contacts?`
    : 'Do you check whether the lookup is finished after each response?'
}

export function checkResponder(evidence: KademliaEvidence, lookup: Lookup, address: number): Problem | undefined {
  const { found, report } = lookup
  const asks = lookup.asks.filter(({ to }) => to === address)
  const answered = asks.find(({ answer }) => answer > 0 && answer <= report)
  const included = `its result included node ${address}`
  if (address >= evidence.contacts.length) return { but: `${included}, which doesn't exist` }
  if (asks.length === 0) return { but: `${included}, which it never queried in this lookup` }
  if (answered === undefined)
    return {
      but: `${included}, which hadn't responded`,
      note: `That node was queried ${ms(lookup.ended - asks[0]!.time)} before the report.`,
    }
  const mismatch = findMismatch(acceptedResponse(evidence, answered.answer), nodesShape, 'message')
  if (mismatch !== undefined) {
    return {
      but: `${included}, whose response was malformed`,
      note: `In that response, ${mismatch.path} is ${mismatch.actual}.`,
      cause: `Does your reply guard require ${mismatch.wanted}?`,
      related: [answered.answer],
    }
  }
  if (found.filter((each) => each === address).length === 1) return undefined
  return { but: `${included} more than once`, cause: explainForgedId(evidence, lookup, address) }
}

/** A rejected response leads to a retransmission, so this skips ahead to the first one that the node didn't reject. */
function acceptedResponse(evidence: KademliaEvidence, firstResponse: number): unknown {
  const { node, subject } = evidence.trace.event(firstResponse)
  if (!wasRejected(evidence, firstResponse)) return subject
  const accepted = received(evidence, undefined, { node }).find(
    ({ event, message }) => message.replyTo === fieldsOf(subject).replyTo && !wasRejected(evidence, event.number),
  )
  return accepted?.message ?? subject
}

function wasRejected({ reportedBy }: Pick<KademliaEvidence, 'reportedBy'>, event: number): boolean {
  return reportedBy(event).some((report) => report.event === 'malformed')
}

export function describeOrder(evidence: KademliaEvidence, lookup: Lookup, early: number, late: number): Problem {
  const { contacts } = evidence
  const isUnsorted = early in contacts && compareDistance(lookup.target, contacts[early]!.id, contacts[late]!.id) > 0
  const cause = isUnsorted ? (explainForgedId(evidence, lookup, early) ?? explainOrder(evidence, lookup)) : undefined
  return {
    but: `node ${early} is in the place of node ${late}${isUnsorted ? ', which is closer' : ''}`,
    ...(cause !== undefined && { cause, method: null }),
  }
}

function explainOrder({ contacts }: KademliaEvidence, { node, found }: Lookup): string {
  const ids = found.flatMap((address) => (address in contacts ? [contacts[address]!.id] : []))
  const isSortedByOwnId = ids.slice(1).every((id, i) => compareDistance(contacts[node]!.id, ids[i]!, id) <= 0)
  const question = 'Do you sort by distance to the target after each response?'
  return isSortedByOwnId ? `Your order matches the distance to node ${node}'s own ID. ${question}` : question
}

export function describeMissing(evidence: KademliaEvidence, lookup: Lookup, missing: number): Problem {
  const { trace, reportedBy, initialContacts } = evidence
  const { node, asks, report } = lookup
  const addressesAt = (answer: number): number[] => addressesIn(fieldsOf(trace.event(answer).subject).contacts)
  const ask = asks.find(({ to }) => to === missing)
  if (ask === undefined) {
    const referrer = asks.find(({ answer }) => answer > 0 && answer <= report && addressesAt(answer).includes(missing))
    const unqueried = {
      but: 'the lookup never queried it',
      neglected: { node: missing, mark: 'never queried' },
      method: null,
    }
    if (referrer !== undefined)
      return {
        ...unqueried,
        note: `Node ${referrer.to} had returned its address. The lookup sent ${plural(asks.length, 'request')}.`,
        related: [referrer.answer],
        method: 'onCommand',
      }
    if (initialContacts(node).some(({ address }) => address === missing))
      return { ...unqueried, note: `Node ${missing} is in options.contacts.` }
    return { ...unqueried, cause: 'Do you keep querying the closest known nodes until the k closest have responded?' }
  }
  if (ask.answer === 0 || ask.answer > report)
    return { but: 'the lookup finished without a response from that node', nodes: [missing] }
  const response = { nodes: [missing], related: [ask.answer], method: null }
  if (!wasRejected({ reportedBy }, ask.answer))
    return {
      ...response,
      but: 'the result omits that node, although it responded',
      cause: explainMixedUpContact(evidence, lookup, missing),
      method: 'onCommand',
    }
  return {
    ...response,
    but: `that node's response, with ${plural(addressesAt(ask.answer).length, 'contact')}, was reported as malformed`,
    cause: 'Is your reply guard too strict? A response may have 0 to 100 contacts, and 0 is a valid address.',
  }
}

function explainForgedId(evidence: KademliaEvidence, lookup: Lookup, address: number): string | undefined {
  const forger = findForger(evidence, lookup, address)
  if (forger === undefined) return undefined
  return `Node ${forger} returned the address of node ${address} with a forged ID. Do you accept a response only if its sender matches the ID that you queried?`
}

function explainMixedUpContact(evidence: KademliaEvidence, lookup: Lookup, address: number): string | undefined {
  const forger = findForger(evidence, lookup, address)
  if (forger === undefined) return undefined
  return `Node ${forger} returned its address with a forged ID. Do you tell contacts apart by both ID and address?`
}

/** Returns the first node whose response paired this address with the wrong ID. */
function findForger({ trace, contacts }: KademliaEvidence, { asks }: Lookup, address: number): number | undefined {
  const isForged = (contact: unknown): boolean => {
    const fields = fieldsOf(contact)
    return fields.address === address && fields.id instanceof Uint8Array && !sameId(fields.id, contacts[address]!.id)
  }
  return asks.find(({ answer }) => {
    const returned = answer > 0 && fieldsOf(trace.event(answer).subject).contacts
    return Array.isArray(returned) && returned.some(isForged)
  })?.to
}
