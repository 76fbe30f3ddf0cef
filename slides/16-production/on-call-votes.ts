/** The audience's votes on the cause of each incident. The options are those of the labs' own diagnosis. */
import { findScenario, type Incident } from '@peerlab/engine'
import type { QuizQuestion } from '@peerlab/ui/components'

/** A slide has room for four options, so we keep the cause and the three most tempting alternatives. */
function voteOn(id: string, cause: string, alternatives: readonly string[], because: string): readonly QuizQuestion[] {
  const question = (findScenario(id) as Incident).incident.questions['cause']
  if (question?.kind !== 'choice') throw new RangeError(`${id} has no multiple-choice question about its cause`)
  const options = Object.entries(question.options)
    .filter(([option]) => option === cause || alternatives.includes(option))
    .map(([option, { label }]) => ({ text: label, right: option === cause }))
  return [{ question: question.text, options, because }]
}

export const lateBlocks = voteOn(
  'late-blocks',
  'unanswered-requests',
  ['cpu-overload', 'invalid-blocks', 'slow-download'],
  'One peer announces blocks first, and its open requests pile up.',
)

export const missedVotes = voteOn(
  'missed-votes',
  'expensive-messages',
  ['invalid-messages', 'late-blocks', 'message-flood'],
  'Few messages arrive, but each old attestation forces a costly state replay.',
)

export const nodeRestarts = voteOn(
  'node-restarts',
  'outbound-backlog',
  ['burst-backlog', 'inbound-backlog', 'subscription-flood'],
  'Memory grows with one peer’s send queue, and the inbox stays empty.',
)

export const slowConfirmations = voteOn(
  'slow-confirmations',
  'recirculation',
  ['leader-flood', 'repair-storm', 'slow-reader'],
  'One huge block overflowed the duplicate filter, so shreds now circle through a service.',
)

export const finalityLag = voteOn(
  'finality-lag',
  'resend-storm',
  ['heavy-blocks', 'lost-votes', 'refetch-storm'],
  'The heavy blocks ended after 10 s. Resent votes have kept every CPU full since.',
)

export const slowLookups = voteOn(
  'slow-lookups',
  'half-alive',
  ['empty-replicas', 'stale-entries', 'stragglers'],
  'Every ping is answered, so the servers that ignore queries never leave the routing table.',
)
