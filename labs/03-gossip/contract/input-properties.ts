import type { Message, TracedEvent } from '@peerlab/engine'
import { isRumor, type Rumor } from '@peerlab/engine/protocols'
import { each, fieldsOf, received, show, violation } from '@peerlab/engine/judging'
import { idsOf, isInjection, type RumorEvidence, type RumorProperty } from './evidence.ts'
import { deliveredIn } from './properties.ts'

export const dropsMalformed: RumorProperty = each(
  'a node reports a malformed message and otherwise ignores it',
  (evidence) => received(evidence),
  ({ event, message }, { trace }) => isInjection(trace, event.cause) && !isWellFormed(message) && { rejects: true },
)

/** Catches validation that's too strict, and malformed messages that leave state behind. */
export const acceptsUnusualRumors: RumorProperty = {
  title: 'a node delivers a valid rumor even if its fields are unusual',
  check(evidence) {
    for (const receipt of evidence.receipts) {
      const { event, rumor, isFirst } = receipt
      if (rumor === undefined || !isFirst || deliveredIn(evidence, receipt)) continue
      return violation('gossip/accept-valid', {
        should: `Node ${event.node} should deliver rumor ${show(rumor.id)}, which is valid and new`,
        but: "it didn't",
        note: `The message was ${show(rumor)}.`,
        cause: guessCause(rumor, event, evidence),
        at: event.number,
        report: 'delivered',
        about: { rumor: rumor.id },
      })
    }
    return undefined
  },
}

function guessCause({ id, payload, ttl }: Rumor, { number }: TracedEvent, evidence: RumorEvidence): string | undefined {
  const idSeenBefore = injected(evidence).some(
    (event) => event.number < number && (event.subject as Partial<Rumor>).id === id,
  )
  const isRejected = evidence.reportedBy(number).some(({ event }) => event === 'malformed')
  if (idSeenBefore && !isRejected) return `An earlier message with ID ${id} was malformed. Did you count it as seen?`
  if (id in {}) return `Do you store IDs in a plain object? Every plain object inherits a property named ${id}.`
  if (!isRejected) return undefined
  const ttlGuess = `Does your validation accept a TTL of ${ttl}`
  return payload ? `${ttlGuess}?` : `${ttlGuess} and a payload of ${show(payload)}? Only undefined counts as missing.`
}

/** Returns the delivery events for injected messages. */
function injected({ trace }: RumorEvidence): TracedEvent[] {
  return [...trace.events()].filter(({ kind, cause }) => kind === 'message' && isInjection(trace, cause))
}

function isWellFormed(message: Message): boolean {
  if (message.type === 'rumor') return isRumor(message)
  const { ids } = fieldsOf(message)
  return (
    (message.type === 'have' || message.type === 'want') && Array.isArray(ids) && idsOf(message).length === ids.length
  )
}
