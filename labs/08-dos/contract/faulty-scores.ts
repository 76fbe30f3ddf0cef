/** Recognizes a common bug by keeping a score that has it for the same requests, and comparing the decisions. */
import { numberParameter } from '@peerlab/engine/judging'
import { unitsPerToken, type DosEvidence, type RequestArrival } from './evidence.ts'

interface ScoreModel {
  /** What the score is multiplied by when a request arrives, given the whole seconds since the previous one. */
  readonly factor: (seconds: number) => number
  /** The most seconds that one request accounts for. The rest carry over. */
  readonly maxSeconds?: number
  /** The points that each kind of request costs. */
  readonly admitted: number
  readonly rejected: number
  readonly graylisted: number
}

function faultyScores(decay: number): { readonly [fault: string]: Partial<ScoreModel> } {
  return {
    'decays too slowly or not at all': { factor: () => 1 },
    'decays only once after a long pause': { factor: (seconds) => decay ** Math.min(1, seconds) },
    'catches up on only one second of decay per request': { maxSeconds: 1 },
    'decays on every request': { factor: () => decay },
    'keeps only 1 - `decay` of its value each second': { factor: (seconds) => (1 - decay) ** seconds },
    'resets every second': { factor: (seconds) => Number(seconds === 0) },
    'stops dropping while the peer is graylisted': { graylisted: 0 },
    'drops for admitted requests too': { admitted: 1 },
  }
}

/** Names the bug that explains every decision about this peer, unless more than two do. */
export function describeScoreFault(evidence: DosEvidence, peer: number): string | undefined {
  const requests = evidence.arrivals.filter((each) => each.peer === peer)
  const decay = numberParameter(evidence, 'decay')
  const threshold = numberParameter(evidence, 'graylist')
  const correct: ScoreModel = { factor: (seconds) => decay ** seconds, admitted: 0, rejected: 1, graylisted: 1 }
  // Then the decisions say nothing about the score.
  if (explains(correct, requests, -Infinity)) return 'It never graylisted this peer.'
  const faults = Object.entries(faultyScores(decay))
    .filter(([, fault]) => explains({ ...correct, ...fault }, requests, threshold))
    .map(([name]) => name)
  if (faults.length === 0 || faults.length > 2) return undefined
  return `It acts like a score that ${faults.join(', or one that ')}.`
}

function explains(model: ScoreModel, requests: readonly RequestArrival[], threshold: number): boolean {
  let score = 0
  let previousSecond = Math.floor(requests[0]!.event.time / 1000)
  for (const { event, outcome, tokens } of requests) {
    const second = Math.min(Math.floor(event.time / 1000), previousSecond + (model.maxSeconds ?? Infinity))
    score *= model.factor(second - previousSecond)
    previousSecond = second
    const isGraylisted = score <= threshold
    const isAdmitted = outcome !== 'refused'
    if (isAdmitted !== (!isGraylisted && tokens >= unitsPerToken)) return false
    if (isAdmitted) score -= model.admitted
    else score -= isGraylisted ? model.graylisted : model.rejected
  }
  return true
}
