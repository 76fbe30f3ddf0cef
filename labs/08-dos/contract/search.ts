import type { ActionInput, Random, Recorded } from '@peerlab/engine'
import { captureMessages, inject, type SearchTarget, type SentPacket } from '@peerlab/engine/judging'
import {
  dropsLateRequests,
  keepsQueueAvailable,
  servesOncePerCompletion,
  servesOnlyCompleteRequests,
  servesTimelyRequests,
} from './drip-properties.ts'
import { server, type DosEvidence } from './evidence.ts'
import {
  admitsWithinRateLimit,
  enforcesRateLimit,
  limitsNewPeers,
  rejectsGraylistedPeers,
  reportsMalformed,
  sendsNoRejections,
  servesSequentially,
  type DosProperty,
} from './properties.ts'
import { requestPart, run, scriptedRun } from './runs.ts'

const pace = 250
const queue = 6
const faults = {
  until: 2500,
  delay: 4 * pace,
  drop: true,
  duplicate: true,
  affects: ({ to }: SentPacket) => to === server,
}

export function searchTarget(always: readonly DosProperty[]): SearchTarget<DosEvidence> {
  const rules = [...always, sendsNoRejections, enforcesRateLimit(), admitsWithinRateLimit()]
  const dripRules = [
    ...rules,
    servesOnlyCompleteRequests,
    servesOncePerCompletion,
    servesTimelyRequests,
    dropsLateRequests,
    keepsQueueAvailable,
  ]
  const drip = { pace, queue, capacity: 1000, latency: 10, duration: 8000 }
  return {
    runs: 900,
    optional: ['spoofing', 'drip'],
    cases({ seed, random, passes }) {
      const flood = {
        size: 5,
        flooders: 1,
        start: 300,
        floodRate: 10,
        honestRate: 1,
        burst: 2 + random.integer(3),
        allowedPerPeer: 2,
        graylist: -6,
        decay: 0.6,
        duration: 4000,
      }
      return [
        { spec: run(seed, flood), safety: [...rules, rejectsGraylistedPeers], faults },
        {
          needs: ['spoofing'],
          spec: run(seed, { ...flood, burst: 2, newcomers: 1 }),
          safety: [...rules, limitsNewPeers],
          faults,
        },
        {
          needs: ['drip'],
          spec: scriptedRun(seed, drip, drawParts(random)),
          safety: dripRules,
          faults,
          weight: 3,
        },
        {
          // With so few tokens, charging for a stray part costs the peer its next request.
          needs: ['drip'],
          spec: scriptedRun(seed, { ...drip, burst: 2, allowedPerPeer: 1 }, drawParts(random)),
          safety: dripRules,
          faults,
        },
        {
          spec: run(seed, { size: 5, flooders: 0, honestRate: 1, parts: passes('drip') ? 2 : 1, pace, duration: 3000 }),
          safety: [servesSequentially, reportsMalformed],
          overhear: (evidence) => captureMessages(evidence, [server]),
        },
      ]
    },
  }
}

/** Two peers each use one request number twice. Much later, a third fills the queue, which exposes a leaked slot. */
function drawParts(random: Random): Recorded<ActionInput>[] {
  const of = 3 + random.integer(2)
  const request = (from: number, start: number) => {
    const gap = 20 + random.integer(pace - 50)
    return Array.from({ length: of }, (_, i) => requestPart(start + i * gap, from, i + 1, of))
  }
  const crowd = Array.from({ length: queue }, (_, number) =>
    inject(6000, 3, server, { type: 'part', number, part: 1, of }),
  )
  return [...[1, 2].flatMap((from) => [...request(from, 100), ...request(from, 900)]), ...crowd]
}
