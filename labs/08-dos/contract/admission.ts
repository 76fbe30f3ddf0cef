/** Explains a request that the server admitted or rejected by mistake. */
import {
  fieldsOf,
  numberParameter,
  plural,
  violation,
  type Violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import { peerName, unitsPerToken, type DosEvidence, type RequestArrival } from './evidence.ts'
import { findBucketFaults, isBucketShared } from './faulty-buckets.ts'
import { bucketFigure, formatTokens, newcomersFigure, scoreFigure } from './figures.ts'

type Diagnosis = Pick<ViolationFacts, 'note' | 'cause' | 'method'>

export function wronglyAdmitted(evidence: DosEvidence, arrival: RequestArrival): Violation {
  return violation('dos/rate-limit', {
    should: `The server should reject ${peerName(arrival)} once its tokens run out`,
    but: `it admitted a ${isMultipart(arrival) ? 'multipart ' : ''}request with only ${formatTokens(arrival.tokens)} left`,
    at: arrival.event.number,
    report: 'refused',
    figure: bucketFigure(evidence, arrival),
    ...diagnoseAdmission(evidence, arrival),
  })
}

const isMultipart = ({ event }: RequestArrival): boolean => fieldsOf(event.subject).type === 'part'

function diagnoseAdmission(evidence: DosEvidence, arrival: RequestArrival): Diagnosis {
  const requests = evidence.arrivals.filter(({ peer }) => peer === arrival.peer)
  if (requests.some(isMultipart)) return { cause: 'Does part 1 take a token, like any other request?', method: null }
  const admitted = requests.filter(({ outcome }) => outcome !== 'refused').length
  const note = `It admitted ${admitted} of this peer's ${requests.length} requests.`
  if (admitted === requests.length) {
    const cause =
      'Does every request take a token from a bucket that you keep? Is your refill per second, not per millisecond?'
    return { note, cause, method: null }
  }
  const cause = `Does the bucket gain ${numberParameter(evidence, 'allowedPerPeer')} tokens per second, with each interval counted once?`
  return diagnoseBucket(evidence, arrival) ?? { note, cause, method: null }
}

function diagnoseBucket(evidence: DosEvidence, { peer }: RequestArrival): Diagnosis | undefined {
  const faults = findBucketFaults(evidence, peer)
  if (faults.length === 0 || faults.length > 2) return undefined
  return { note: `Its decisions match a bucket that ${faults.join(', or one that ')}.`, method: 'TokenBucket.take' }
}

export function wronglyRejected(evidence: DosEvidence, arrival: RequestArrival): Violation {
  const { event, tokens, refusals, score, isNew, newcomers } = arrival
  const threshold = numberParameter(evidence, 'graylist')
  const peer = peerName(arrival)
  // The line that reports a rejection only carries out a decision that was made elsewhere.
  const rejection = { but: 'it rejected the request', at: event.number, report: 'refused', method: null }
  if (isNew && newcomers < Infinity) {
    return violation('dos/admit-new-peers', {
      ...rejection,
      should: `The server should admit ${peer}, because new peers have ${formatTokens(newcomers)} left`,
      cause:
        evidence.arrivals.find((each) => each.peer === arrival.peer) === arrival
          ? 'Does the bucket for new peers start with `burst` tokens, and refill at `newcomers` per second?'
          : 'It had rejected this peer before. Do you store state for a new peer that you reject?',
      figure: newcomersFigure(evidence, arrival),
    })
  }
  if (threshold < 0 && refusals > 0 && newcomers === Infinity) {
    return violation('dos/graylist-recovery', {
      ...rejection,
      should: `The server should admit ${peer}, whose score of about ${Math.round(score)} is above ${threshold}`,
      note: `The peer should have ${formatTokens(tokens)}.`,
      cause: diagnoseScore(evidence, arrival),
      about: scoreChange(evidence, arrival),
      figure: scoreFigure(evidence, arrival),
    })
  }
  return violation('dos/admit-with-token', {
    ...rejection,
    should: `The server should admit ${peer}, which has ${formatTokens(tokens)} left`,
    figure: bucketFigure(evidence, arrival),
    ...diagnoseRejection(evidence, arrival),
  })
}

function previousRequest({ arrivals }: DosEvidence, { peer, event }: RequestArrival): RequestArrival | undefined {
  return arrivals.findLast((each) => each.peer === peer && each.event.number < event.number)
}

/** After a rejection, the last change to a peer's state shows the server's own score. Otherwise, it's about the queue. */
function scoreChange(evidence: DosEvidence, arrival: RequestArrival): ViolationFacts['about'] {
  const previous = previousRequest(evidence, arrival)
  if (previous?.outcome !== 'refused') return undefined
  const wasServedSince = evidence.responses.some(
    ({ peer, time }) => peer === arrival.peer && time > previous.event.time && time <= arrival.event.time,
  )
  return wasServedSince ? undefined : { node: arrival.peer }
}

function diagnoseScore(evidence: DosEvidence, arrival: RequestArrival): string {
  const { event, refusals, sentMalformed } = arrival
  if (refusals < -numberParameter(evidence, 'graylist'))
    return `It had only ${plural(refusals, 'rejection')}. Does each cost one point, and do you compare the score with \`graylistAt\`?`
  const previous = previousRequest(evidence, arrival)!
  const idleSeconds = Math.floor((event.time - previous.event.time) / 1000)
  if (idleSeconds > 1)
    return `It was idle for over ${idleSeconds} seconds. Does the score decay for every second that passes?`
  if (sentMalformed) return 'Do graylisted requests and malformed messages leave its tokens alone?'
  return 'Does the score decay every second, and do graylisted requests leave the tokens alone?'
}

function diagnoseRejection(evidence: DosEvidence, arrival: RequestArrival): Diagnosis {
  const { tokens, shared, isNew, newcomers, sentMalformed, isAfterCrash } = arrival
  if (newcomers < Infinity) return { cause: 'Do you treat a peer that you have already admitted as new?' }
  if (isAfterCrash) return { note: 'The server had restarted.', cause: 'Do you keep any state outside the instance?' }
  if (sentMalformed) return { cause: 'Did a malformed message cost the peer a token or a point?' }
  if (isBucketShared(evidence)) return { note: 'Its decisions match a single bucket that all peers share.' }
  if (tokens < unitsPerToken + 10) {
    const cause = 'Is exactly one token enough? Floating-point fractions can add up to slightly less than 1.'
    return { cause, method: 'TokenBucket.take' }
  }
  if (isNew && shared >= unitsPerToken) {
    const hasGraylist = numberParameter(evidence, 'graylist') < 0
    const cause = hasGraylist
      ? 'Does a score of 0 count as above `graylistAt`, which is negative?'
      : 'Does each bucket start full?'
    return { note: "This was the peer's first request.", cause }
  }
  return diagnoseBucket(evidence, arrival) ?? { cause: 'Does the bucket hold too few tokens, or refill too slowly?' }
}
