/** Explains keep-alives that are too rare or too frequent. */
import type { Millis, TracedReport } from '@peerlab/engine'
import { brokenRule, ms, type SentPacket, type Violation, type RuleFacts } from '@peerlab/engine/judging'
import { locateDelay, locateOverdue } from './diagnosis.ts'
import { nodeLabel, other, peers, type PunchEvidence } from './evidence.ts'

function listKeepAlives({ probes }: PunchEvidence, { node, cause }: TracedReport): SentPacket[] {
  return probes.filter((each) => each.from === node && each.message.type === 'probe' && each.cause > cause)
}

function stateRule({ options }: PunchEvidence, node: number): string {
  return `Once connected, ${nodeLabel(node)} should probe every ${ms(options.keepAlive)} (\`keepAlive\`)`
}

/** @param silentFrom when the peer sent its last direct packet before its mapping expired */
export function describeMissedKeepAlive(evidence: PunchEvidence, direct: TracedReport, silentFrom: Millis): Violation {
  const keepAlives = listKeepAlives(evidence, direct)
  const last = keepAlives.findLast(({ time }) => time <= silentFrom) ?? direct
  const next = keepAlives.find(({ time }) => time > silentFrom)
  return brokenRule('nat/keep-alive', {
    should: stateRule(evidence, direct.node),
    packet: { to: other(direct.node), message: 'probe' },
    ...(next ? locateDelay(evidence, last, next) : locateOverdue(evidence, last, evidence.options.keepAlive)),
    shows: ['line', 'background'],
  })
}

/** Finds the first keep-alive that followed the previous one too closely to be explained by jitter. */
export function findExtraKeepAlive(evidence: PunchEvidence): RuleFacts | undefined {
  for (const direct of peers.flatMap((node) => evidence.reportsOf(node, 'direct'))) {
    const keepAlives = listKeepAlives(evidence, direct)
    for (const [i, probe] of keepAlives.entries()) {
      const previous = keepAlives[i - 1]
      if (previous === undefined || probe.time - previous.time > evidence.options.keepAlive / 2) continue
      const should = stateRule(evidence, direct.node)
      if (probe.cause === previous.cause)
        return {
          should,
          but: 'it sent several at once',
          at: probe.cause,
          packet: probe,
          mark: 'extra probe',
          state: ['timers'],
        }
      return { should, ...locateDelay(evidence, previous, probe), mark: 'too soon' }
    }
  }
  return undefined
}
