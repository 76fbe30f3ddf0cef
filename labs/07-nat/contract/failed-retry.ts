/** Explains a punch-connect that the listener didn't repeat on schedule. */
import { brokenRule, ms, show, type Violation, type RuleFacts } from '@peerlab/engine/judging'
import { describeClose, findClose, locateDelay, locateOverdue } from './diagnosis.ts'
import { nodeLabel, relay, type PunchEvidence, type SentCircuitMessage } from './evidence.ts'

export function listConnects({ circuitSent }: PunchEvidence, node: number): SentCircuitMessage[] {
  return circuitSent.filter(({ from, message }) => from === node && message.type === 'punch-connect')
}

export function describeWrongAttempts(evidence: PunchEvidence, listener: number): Violation {
  return (
    findLateAttempt(evidence) ??
    brokenRule('nat/retry-attempts', { fields: ['attempt'], ...diagnoseAttempts(evidence, listener), shows: ['line'] })
  )
}

function diagnoseAttempts(evidence: PunchEvidence, listener: number): RuleFacts {
  const { attempts, attemptDuration } = evidence.options
  const connects = listConnects(evidence, listener)
  const starts = connects.filter(({ message }, i) => i === 0 || message.attempt !== connects[i - 1]!.message.attempt)
  const wrong = starts.find(({ message }, i) => message.attempt !== i + 1 || i >= attempts)
  const last = starts.at(-1)
  if (wrong !== undefined || last === undefined) {
    const numbers = starts.slice(0, attempts + 1).map(({ message }) => show(message.attempt))
    return {
      should: `${nodeLabel(listener)} should make attempts 1 to ${attempts}`,
      but: wrong
        ? `it made ${numbers.join(', ')}${starts.length > numbers.length ? ', and more' : ''}`
        : 'it never sent punch-connect',
      at: wrong?.cause,
      packet: wrong,
      mark: wrong === starts[attempts] ? 'extra attempt' : 'wrong attempt',
      method: null,
    }
  }
  const attempt = starts.length + 1
  const should = `${nodeLabel(listener)} should start attempt ${attempt} of ${attempts} after ${ms(attemptDuration)}`
  const overdue = locateOverdue(evidence, last, attemptDuration)
  const repeat = connects.find((each) => each !== last && each.cause === overdue.at)
  if (repeat !== undefined)
    return {
      should,
      but: `it sent attempt ${attempt - 1} again`,
      at: repeat.cause,
      packet: repeat,
      mark: 'same attempt',
      method: null,
    }
  // The relay client drops a message for a closed circuit, so the timer's handler may be right.
  const close = findClose(evidence, listener, overdue.at! + 1)
  const closed = close && { but: describeClose(close), related: [close.cause], method: null }
  return { should, ...overdue, ...closed, packet: { to: relay, message: { type: 'punch-connect', attempt } } }
}

/** Attempts that start late run past a fallback timer that's correct, so look for one before blaming that timer. */
export function findLateAttempt(evidence: PunchEvidence): Violation | undefined {
  const { attempts, attemptDuration } = evidence.options
  const starts = Array.from({ length: attempts }, (_, i) =>
    evidence.circuitSent.find(({ message }) => message.attempt === i + 1),
  )
  for (const [i, start] of starts.entries()) {
    const previous = starts[i - 1]
    if (start === undefined || previous === undefined || start.time - previous.time <= attemptDuration + 1) continue
    return brokenRule('nat/attempt-duration', {
      should: `${nodeLabel(start.from)} should start attempts ${ms(attemptDuration)} apart (\`attemptDuration\`)`,
      fields: ['attempt'],
      ...locateDelay(evidence, previous, start),
    })
  }
  return undefined
}

export function describeMissedRetransmission(evidence: PunchEvidence, connect: SentCircuitMessage): Violation {
  const { connectTimeout } = evidence.options
  const connects = listConnects(evidence, connect.from)
  const index = connects.indexOf(connect)
  const next = connects[index + 1]
  const isLate = next !== undefined && next.message.attempt === connect.message.attempt
  return brokenRule('nat/retransmit', {
    should: `${nodeLabel(connect.from)} should repeat an unanswered punch-connect ${index > 0 ? 'again ' : ''}after ${ms(connectTimeout)} (\`connectTimeout\`)`,
    packet: { to: relay, message: 'punch-connect' },
    ...(isLate ? locateDelay(evidence, connect, next) : locateOverdue(evidence, connect, connectTimeout)),
    shows: ['line'],
  })
}

/** If the listener fell silent after the relay dropped a message, returns the retry that it missed. */
export function findMissedRetry(evidence: PunchEvidence, listener: number): Violation | undefined {
  const { trace, circuitSent, options, run } = evidence
  const drop = trace.drops.find(({ reason }) => reason === 'the relay')
  const last = listConnects(evidence, listener).at(-1)
  if (drop === undefined || last === undefined || last.time > drop.time) return undefined
  const waited = run.session.simulation.now - last.time
  if (circuitSent.some(({ message }) => message.type === 'punch-sync'))
    return waited > options.attemptDuration ? describeWrongAttempts(evidence, listener) : undefined
  return waited > options.connectTimeout ? describeMissedRetransmission(evidence, last) : undefined
}
