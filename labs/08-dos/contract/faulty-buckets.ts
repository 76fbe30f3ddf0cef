/** Recognizes a common bug by running a bucket that has it on the same requests, and comparing the decisions. */
import type { Millis } from '@peerlab/engine'
import { numberParameter } from '@peerlab/engine/judging'
import type { DosEvidence, RequestArrival } from './evidence.ts'

interface BucketModel {
  readonly initial: number
  readonly capacity: number
  /** The tokens earned between two requests. */
  readonly refill: (previous: Millis, now: Millis) => number
  readonly admits: (tokens: number) => boolean
  readonly rejectionCost: number
  /** Whether the first refill counts from time 0, rather than from the first request. */
  readonly startsAtZero: boolean
}

const roundingError = 1e-9

function faultyBuckets(burst: number, rate: number): { readonly [fault: string]: Partial<BucketModel> } {
  const second = (time: Millis): number => Math.floor(time / 1000)
  return {
    'keeps filling past `burst` while the peer is idle': { capacity: Infinity },
    'accepts a fraction of a token': { admits: (tokens) => tokens > 0 },
    'starts empty': { initial: 0 },
    'refills far too slowly, or never': { refill: () => 0 },
    'rounds each refill down to whole tokens': {
      refill: (previous, now) => Math.floor((rate * (now - previous)) / 1000),
    },
    'refills only once per second': { refill: (previous, now) => rate * (second(now) - second(previous)) },
    'resets to `burst` every second': { refill: (previous, now) => burst * (second(now) - second(previous)) },
    'takes a token for a rejected request too': { rejectionCost: 1 },
    'holds `rate` tokens instead of `burst`': { initial: rate, capacity: rate },
    'has `burst` and `rate` swapped': {
      initial: rate,
      capacity: rate,
      refill: (previous, now) => (burst * (now - previous)) / 1000,
    },
  }
}

/** Returns the bugs that explain every decision about this peer. Each one completes "a bucket that …". */
export function findBucketFaults(evidence: DosEvidence, peer: number): string[] {
  const requests = evidence.arrivals.filter((each) => each.peer === peer)
  const faults = faultyBuckets(numberParameter(evidence, 'burst'), numberParameter(evidence, 'allowedPerPeer'))
  const correct = correctBucket(evidence)
  return Object.keys(faults).filter((fault) =>
    [true, false].some((startsAtZero) => explains({ ...correct, ...faults[fault], startsAtZero }, requests)),
  )
}

/** Whether one correct bucket for all peers explains every decision. */
export function isBucketShared(evidence: DosEvidence): boolean {
  return explains(correctBucket(evidence), evidence.arrivals)
}

function correctBucket(evidence: DosEvidence): BucketModel {
  const burst = numberParameter(evidence, 'burst')
  const rate = numberParameter(evidence, 'allowedPerPeer')
  return {
    initial: burst,
    capacity: burst,
    refill: (previous, now) => (rate * (now - previous)) / 1000,
    admits: (tokens) => tokens >= 1 - roundingError,
    rejectionCost: 0,
    startsAtZero: true,
  }
}

function explains(model: BucketModel, requests: readonly RequestArrival[]): boolean {
  let tokens = model.initial
  let previous = model.startsAtZero ? 0 : requests[0]!.event.time
  for (const { event, outcome } of requests) {
    tokens = Math.min(model.capacity, tokens + model.refill(previous, event.time))
    previous = event.time
    const isAdmitted = outcome !== 'refused'
    if (model.admits(tokens) !== isAdmitted) return false
    tokens -= isAdmitted ? 1 : model.rejectionCost
  }
  return true
}
