import type { RunSpec } from '@peerlab/engine'
import {
  act,
  inject,
  judgeCases,
  labContract,
  sinceRevision,
  type Draw,
  type Outcome,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { GuardedServer } from '@peerlab/engine/protocols'
import {
  dropsLateRequests,
  reservesQueueSlots,
  servesOnlyCompleteRequests,
  servesTimelyRequests,
} from './drip-properties.ts'
import { dosEvidence, server, type DosEvidence } from './evidence.ts'
import {
  admitsOrRejects,
  admitsWithinRateLimit,
  enforcesRateLimit,
  limitsNewPeers,
  rejectsGraylistedPeers,
  reportsMalformed,
  reportsRejectedPeer,
  sendsNoRejections,
  sendsOnlyResponses,
  servesHonestRequests,
  servesSequentially,
  servesWithinRateLimit,
  servesWithoutFlood,
  type DosProperty,
} from './properties.ts'
import { requestPart, requestsAt, run, scriptedRun, type Parameters } from './runs.ts'
import { scriptedCases } from './scripted-cases.ts'
import { searchTarget } from './search.ts'
import { soak } from './soak.ts'
import { syllabus } from './syllabus.ts'

/** Checked in every run of every task. */
const always: readonly DosProperty[] = [servesSequentially, admitsOrRejects, reportsRejectedPeer]

export const contract = labContract<DosEvidence>({
  lab: '08-dos',
  reference: { GuardedServer },
  interpret: dosEvidence,
  always,
  syllabus,
  soak,
  invariants: (draw) => ({
    answer: sinceRevision(3, draw, [sendsOnlyResponses]),
    bucket: sinceRevision(3, draw, [sendsOnlyResponses]),
    'per-peer': sinceRevision(3, draw, [servesWithinRateLimit]),
    graylist: sinceRevision(4, draw, [sendsOnlyResponses]),
    spoofing: sinceRevision(4, draw, [sendsOnlyResponses]),
  }),
  fuzzer: searchTarget(always),
  tasks: (draw) => ({
    answer: [
      {
        spec: mixedTraffic(draw),
        properties: [reportsMalformed, servesWithoutFlood, ...sinceRevision(2, draw, [admitsWithinRateLimit()])],
      },
      ...scripted(draw, 'answer'),
    ],
    bucket: [
      ...draw.seeds('bucket', 2).map((seed, i) => ({
        spec: singleFlooder(seed, {
          burst: draw.integer(`burst ${i}`, { usual: 8 - 3 * i, from: 3, to: 12 }),
          allowedPerPeer: draw.integer(`rate ${i}`, { usual: 4 + i, from: 2, to: 8 }),
        }),
        properties: [sendsNoRejections, enforcesRateLimit(), admitsWithinRateLimit()],
        isFullSize: true,
      })),
      ...scripted(draw, 'bucket'),
    ],
    'per-peer': [
      ...draw.seeds('per-peer', 2).map((seed) => ({
        spec: run(seed, { size: 12, flooders: 2 }),
        properties: [enforcesRateLimit(), admitsWithinRateLimit()],
      })),
      ...scripted(draw, 'perPeer'),
      ...sinceRevision(3, draw, scripted(draw, 'simultaneous')),
    ],
    graylist: [
      ...draw.seeds('graylist', 2).map((seed, i) => ({
        spec: run(seed, {
          size: 6,
          flooders: 1,
          graylist: -draw.integer(`graylist ${i}`, { usual: 40, from: 30, to: 60 }),
        }),
        properties: [rejectsGraylistedPeers, enforcesRateLimit(), admitsWithinRateLimit()],
      })),
      {
        spec: graylistRecovery(draw),
        properties: [rejectsGraylistedPeers, enforcesRateLimit(), admitsWithinRateLimit()],
        together: true,
      },
      ...scripted(draw, 'decay'),
      ...sinceRevision(2, draw, [checkThreshold(draw)]),
    ],
    forgive: [
      { spec: bursts(draw), properties: [admitsWithinRateLimit(), enforcesRateLimit()], isFullSize: true },
      ...scripted(draw, 'decay'),
    ],
    flood: [
      ...draw.seeds('flood', 2).map((seed) => ({
        spec: run(seed, { size: 20, flooders: 10, capacity: 40, floodRate: 60, graylist: -30 }),
        properties: [enforcesRateLimit(), rejectsGraylistedPeers, servesHonestRequests(0.95, 'flood')],
      })),
      ...scripted(draw, 'perPeer', 'decay'),
      ...sinceRevision(2, draw, [checkThreshold(draw)]),
    ],
    exact: [
      { spec: fractionalRefills(draw), properties: [admitsWithinRateLimit(0), enforcesRateLimit(0)] },
      ...sinceRevision(4, draw, scripted(draw, 'microseconds')),
    ],
    spoofing: [
      { spec: rejectedNewcomer(draw), properties: [limitsNewPeers, admitsWithinRateLimit()] },
      ...draw.seeds('spoofing', 2).map((seed) => ({
        spec: run(seed, {
          size: 24,
          flooders: 3,
          floodRate: 60,
          source: 'made-up',
          newcomers: draw.integer('newcomers', { usual: 10, from: 8, to: 14 }),
          graylist: -40,
        }),
        properties: [limitsNewPeers, admitsWithinRateLimit(), servesHonestRequests(0.9, 'spoofing')],
      })),
      ...sinceRevision(4, draw, scripted(draw, 'everyLimit')),
    ],
    drip: [
      {
        spec: stalledRequests(draw),
        properties: [servesOnlyCompleteRequests, servesTimelyRequests, dropsLateRequests],
      },
      { spec: skippedParts(draw), properties: [servesOnlyCompleteRequests] },
      {
        spec: duplicateParts(draw),
        properties: [servesOnlyCompleteRequests, servesTimelyRequests, enforcesRateLimit(), admitsWithinRateLimit()],
      },
      { spec: stalledRequests(draw, { pace: 0 }), properties: [servesTimelyRequests] },
      { spec: queueOverflow(draw), properties: [reservesQueueSlots, servesOnlyCompleteRequests] },
      ...draw.seeds('drip', 2).map((seed) => ({
        spec: run(seed, { ...drip, pace: 250 }),
        properties: [servesOnlyCompleteRequests, servesTimelyRequests, servesHonestRequests(0.9, 'drip')],
      })),
      ...sinceRevision(4, draw, scripted(draw, 'awkwardParts', 'everyLimitInParts')),
    ],
  }),
})

function scripted(draw: Draw, ...names: (keyof ReturnType<typeof scriptedCases>)[]) {
  const cases = scriptedCases(draw)
  const selected = names.map((name) => cases[name])
  return sinceRevision(2, draw, selected)
}

/**
 * A score that decays continuously stays at the threshold only if the decay rounds to 1, but the starter promises less
 * than 1. Code passes if it's right with any of these decays.
 */
function checkThreshold(draw: Draw): (subject: SubjectFactory) => Promise<Outcome> {
  const { spec, properties } = scriptedCases(draw).threshold
  const withDecay = (decay: number) => [
    { spec: { ...spec, labOptions: { decay } }, properties: [...always, ...properties], isFullSize: decay < 1 },
  ]
  return async (subject) => {
    const harness = { subject, reference: contract.reference!, class: 'GuardedServer', interpret: dosEvidence }
    for (const decay of [0.9999, 1 - Number.EPSILON / 2]) {
      const outcome = await judgeCases(withDecay(decay), harness)
      if (outcome.finding === undefined) return outcome
    }
    return judgeCases(withDecay(1), harness)
  }
}

const drip = { size: 24, attack: 'drip', floodRate: 2, honestRate: 0.5, parts: 4, patience: 2000, duration: 14_000 }

/** A single peer sends one request immediately, which catches buckets that start empty, and then floods from 4 s. */
function singleFlooder(seed: number, parameters: Parameters): RunSpec {
  const others = [1, 2, 3].map((node) => act(0, 'crash', { node }))
  const first = inject(10, 4, server, { type: 'request', number: 1_000_000 })
  return run(seed, { size: 5, flooders: 1, ...parameters }, [...others, first])
}

/** Honest requests mixed with a few malformed messages. */
function mixedTraffic(draw: Draw): RunSpec {
  const garbage = [
    { type: 'hello' },
    { type: 'request' },
    { type: 'request', number: 'first' },
    { type: 'part', number: 1000 },
    { type: 'part', number: 1000, part: 3, of: 2 },
  ]
  const sent = garbage.map((message, i) => inject(500 + 100 * i, 1, server, message))
  // This burst covers every request, even while the peers share one bucket.
  const allowance = draw.revision === 1 ? {} : { burst: 100 }
  return run(draw.seed('visitors'), { size: 6, flooders: 0, duration: 3000, ...allowance }, sent)
}

/** An honest peer sends a burst of requests every few seconds. */
function bursts(draw: Draw): RunSpec {
  const size = draw.integer('requests of a burst', { usual: 20, from: 18, to: 22 })
  const toggles = [0, 1, 2, 3, 4].flatMap((i) => [
    act(3000 + 4000 * i, 'flood', { node: 1 }),
    act(3100 + 4000 * i, 'flood', { node: 1 }),
  ])
  const parameters = { size: 5, flooders: 0, floodRate: 10 * size, graylist: -35, decay: 0.8, duration: 22_000 }
  return run(draw.seed('bursts'), parameters, toggles)
}

/**
 * Two peers get graylisted. One keeps sending at the refill rate, and the other stops sending. When the peers leave the
 * graylist, their buckets must be full, because neither graylisted requests nor malformed messages consume tokens. The
 * server then crashes and must lose all of its state.
 */
function graylistRecovery(draw: Draw): RunSpec {
  const size = draw.integer('requests of an outburst', { usual: 24, from: 22, to: 26 })
  const flood = Array.from({ length: size }, (_, i) => 1000 + i)
  const sustained = Array.from({ length: 12 }, (_, i) => 1500 + 500 * i)
  const afterRecovery = [7030, 7031, 7032, 7033]
  const afterRestart = [7300, 7301, 7302, 7303]
  const garbage = Array.from({ length: 14 }, (_, i) => inject(7010 + i, 1, server, { type: 'hello' }))
  const parameters = { burst: 4, allowedPerPeer: 2, graylist: -12, decay: 0.6, duration: 9000 }
  return scriptedRun(draw.seed('comeback'), parameters, [
    ...requestsAt([...flood, ...sustained, ...afterRecovery, ...afterRestart]),
    ...requestsAt([...flood, ...afterRecovery], 2),
    ...garbage,
    act(7200, 'crash', { node: server }),
    act(7250, 'restart', { node: server }),
  ])
}

/**
 * Two peers drain the bucket for new peers. A third peer that's rejected many times must still be treated as new once
 * the bucket refills.
 */
function rejectedNewcomer(draw: Draw): RunSpec {
  const size = draw.integer('requests of a latecomer', { usual: 16, from: 14, to: 20 })
  const times = [...Array.from({ length: size }, (_, i) => 1010 + i), 1500, 2050]
  const requests = [...requestsAt([1000], 2), ...requestsAt([1000], 3), ...requestsAt(times)]
  return scriptedRun(draw.seed('latecomer'), { burst: 2, newcomers: 1, graylist: -6, duration: 4000 }, requests)
}

/**
 * The bucket gains a tenth of a token between requests, so the tenth request after an admitted request finds exactly
 * one token.
 */
function fractionalRefills(draw: Draw): RunSpec {
  const rate = [5, 10, 20][draw.integer('rate of the tenths', { usual: 1, from: 0, to: 2 })]!
  const start = draw.integer('start of the tenths', { usual: 1000, from: 500, to: 2000 })
  const times = Array.from({ length: 11 }, (_, i) => start + (i * 100) / rate)
  return scriptedRun(draw.seed('tenths'), { burst: 1, allowedPerPeer: rate, duration: 5000 }, requestsAt(times))
}

/**
 * Two multipart requests stall. The first pauses for less time than it saved by sending its earlier parts ahead of
 * their deadlines, and the second pauses for longer.
 */
function stalledRequests(draw: Draw, parameters: Parameters = {}): RunSpec {
  const pace = draw.integer('pace', { usual: 320, from: 300, to: 400 })
  const parts = [0, 20, 40, 60, 3.6 * pace, 3.6 * pace + 20].map((after, i) => requestPart(1000 + after, 1, i + 1))
  const late = [0, 20, 3.4 * pace, 3.5 * pace, 3.6 * pace, 3.7 * pace].map((after, i) =>
    requestPart(1010 + after, 2, i + 1),
  )
  const actions = [...parts, ...late]
  return run(draw.seed('pause'), { size: 5, flooders: 0, latency: 0, pace, duration: 4000, ...parameters }, actions)
}

/** Starts more multipart requests than the queue can hold, and then completes them all. */
function queueOverflow(draw: Draw): RunSpec {
  const queue = draw.integer('places for a crowd', { usual: 2, from: 1, to: 3 })
  const parts = [1, 2].flatMap((part) =>
    [1, 2, 3, 4].map((from) => requestPart(1000 + 20 * part + from, from, part, 2)),
  )
  return scriptedRun(draw.seed('crowd'), { queue, pace: 250, duration: 3000 }, parts)
}

/** A multipart request skips from its first part to its last, which must not count as complete. */
function skippedParts(draw: Draw): RunSpec {
  const of = draw.integer('parts of a leap', { usual: 6, from: 4, to: 9 })
  const parts = [1, of].map((part, i) => requestPart(1000 + 20 * i, 1, part, of))
  return run(draw.seed('leap'), { size: 5, flooders: 0, latency: 0, pace: 250, duration: 4000 }, parts)
}

/**
 * Sends duplicate and stale parts, which the server must ignore without consuming tokens, and then starts twelve more
 * requests. Later, the peer reuses the first request number and sends a request that has only one part.
 */
function duplicateParts(draw: Draw): RunSpec {
  const first = draw.integer('number of a stammered request', { usual: 2000, from: 2000, to: 9000 })
  const parts = [1, 1, 1, 2, 3, 2, 1, 4].map((part) => ({ type: 'part', number: first, part, of: 4 }))
  const begun = Array.from({ length: 12 }, (_, i) => ({ type: 'part', number: first + 1 + i, part: 1, of: 4 }))
  const again = [1, 2, 3, 4].map((part) => ({ type: 'part', number: first, part, of: 4 }))
  const single = { type: 'part', number: first + 100, part: 1, of: 1 }
  const actions = [
    ...[...parts, ...begun].map((message, i) => inject(1000 + 5 * i, 1, server, message)),
    ...[...again, single].map((message, i) => inject(2500 + 20 * i, 1, server, message)),
  ]
  return scriptedRun(draw.seed('stammer'), { pace: 250, duration: 4000 }, actions)
}
