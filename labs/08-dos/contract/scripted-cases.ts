/** Test cases in which we play the server's clients, to reach both sides of each limit. */
import { act, inject, type Draw } from '@peerlab/engine/judging'
import { dropsLateRequests, servesOncePerCompletion, servesTimelyRequests } from './drip-properties.ts'
import { server } from './evidence.ts'
import {
  admitsWithinRateLimit,
  enforcesRateLimit,
  graylistsAtThreshold,
  limitsNewPeers,
  rejectsGraylistedPeers,
  reportsMalformed,
  separatesValidFromMalformed,
  servesReusedNumbers,
} from './properties.ts'
import { multipartRequestsAt, requestPart, requestsAt, scriptedRun } from './runs.ts'

const graylistAt = -5

/** A bucket refills in 10 ms, which is too short for continuous decay to matter. */
const scoring = { burst: 1, allowedPerPeer: 100, graylist: graylistAt, duration: 5000 }

const garbage = [
  ...['hello', 'hello', 'response', 'Request'].map((type) => ({ type, number: 1 })),
  ...[1.5, '1', null, 2 ** 53].map((number) => ({ type: 'request', number })),
  { type: 'part', number: 1, part: 0, of: 2 },
]

const repeat = (count: number, time: number): number[] => Array.from({ length: count }, () => time)
const sendGarbage = (time: number, from: number) => garbage.map((message) => inject(time, from, server, message))

/** The peer spends its only token, loses some points, and then sends a request at each of the later times. */
const overspend = (from: number, points: number, ...later: number[]) =>
  requestsAt([...repeat(1 + points, 1200), ...later], from)

/** A token takes 100 ms. Each peer asks a microsecond before its token is due, and again on time. */
const aroundRefill = [1000, 1000.001, 1000.6, 1023.999].flatMap((start, i) =>
  requestsAt(
    [0, 99.999, 100].map((after) => Number((start + after).toFixed(3))),
    i + 1,
  ),
)

const partsAt = (from: number, number: number, parts: readonly number[], times: readonly number[]) =>
  parts.map((part, i) => requestPart(times[i]!, from, part, 3, number))

/** Each request has three parts, and `pace` is 250 ms. */
const awkwardParts = [
  // An early part is ignored, so it has to come again.
  partsAt(1, 1, [1, 3, 2], [100, 110, 120]),
  partsAt(1, 2, [1, 3, 2, 3], [130, 140, 150, 160]),
  // Duplicates don't postpone the deadline.
  partsAt(2, -1, [1, 2, 2, 2, 2, 3], [100, 200, 400, 590, 780, 970]),
  // The number's second use is just in time, but outlasts the deadlines of the first.
  partsAt(3, 0, [1, 2, 3, 1, 2, 3], [100, 110, 120, 300, 549, 799]),
  // An abandoned request's number is free again.
  partsAt(4, 2 ** 53 - 1, [1, 1, 2, 3], [100, 1500, 1510, 1520]),
].flat()

export function scriptedCases(draw: Draw) {
  const seed = draw.seed('scripted clients')
  const burst = draw.integer('scripted burst', { usual: 6, from: 3, to: 7 })
  // A token takes 500 ms. We drain the bucket at once, just miss the next token, get it, and drain a full bucket again.
  const drain = (from: number, start: number) =>
    requestsAt([...repeat(burst + 1, start), start + 499, start + 501, ...repeat(burst + 1, start + 6000)], from)
  const drains = (...actions: ReturnType<typeof drain>[]) => ({
    spec: scriptedRun(seed, { burst, allowedPerPeer: 2, queue: 40 }, actions.flat()),
    properties: [enforcesRateLimit(0), admitsWithinRateLimit(0)],
  })
  // Without a delay, the server's zero-delay timers would fire between one injected request and the next.
  const sameInstant = repeat(burst + 1, 0).map((time, i) =>
    act(time, 'delay-packet', { from: 1, to: server, type: 'request', nth: i + 1, ms: 2 }),
  )
  const validRequests = [0, 0, -1, 2 ** 53 - 1].flatMap((number, i) =>
    [1, 2].map((from) => inject(700 + 100 * i, from, server, { type: 'request', number })),
  )
  const parts = [requestPart(1000, 3, 1), requestPart(1010, 3, 2), requestPart(1020, 4, 6)]
  const nearThreshold = [
    ...overspend(1, -graylistAt, 1220, 1500),
    ...overspend(2, -graylistAt - 1, 1220, 1220, 1240),
    ...sendGarbage(1220, 3),
    ...overspend(3, -graylistAt - 1, 1220),
    act(1400, 'crash', { node: server }),
    act(1450, 'restart', { node: server }),
  ]
  // After one or three halvings, each score is just below or just above the threshold.
  const decaying = [overspend(1, 11, 2220), overspend(2, 9, 2220), overspend(3, 42, 4220), overspend(4, 38, 4220)]
  // Peers 1 and 2 take both tokens for new peers, and garbage changes nothing. Peer 1 then gets itself graylisted.
  const everyLimit = (send: typeof requestsAt) => ({
    spec: scriptedRun(seed, { burst: 2, newcomers: 1, graylist: -2, decay: 0.9, pace: 250, duration: 3000 }, [
      ...sendGarbage(1, 3),
      ...send([10, 40, 50, 60, 70, 80, 90, 100, 600], 1),
      ...send([20], 2),
      ...send([30, 1100], 3),
    ]),
    properties: [
      limitsNewPeers,
      enforcesRateLimit(),
      admitsWithinRateLimit(),
      rejectsGraylistedPeers,
      servesTimelyRequests,
    ],
  })
  return {
    answer: {
      spec: scriptedRun(seed, { duration: 2000 }, [...sendGarbage(500, 1), ...validRequests, ...parts]),
      properties: [reportsMalformed, separatesValidFromMalformed, servesReusedNumbers, admitsWithinRateLimit()],
    },
    bucket: drains(drain(1, 1)),
    simultaneous: drains(sameInstant, requestsAt(repeat(burst + 1, 1))),
    perPeer: drains(drain(1, 1), drain(2, 1), drain(3, 250), drain(4, 2000)),
    threshold: {
      spec: scriptedRun(seed, { ...scoring, decay: 0.9999 }, nearThreshold),
      properties: [graylistsAtThreshold],
    },
    decay: { spec: scriptedRun(seed, { ...scoring, decay: 0.5 }, decaying.flat()), properties: [graylistsAtThreshold] },
    microseconds: {
      spec: scriptedRun(seed, { burst: 1, allowedPerPeer: 10, duration: 3000 }, aroundRefill),
      isFullSize: true,
      properties: [enforcesRateLimit(0), admitsWithinRateLimit(0)],
    },
    everyLimit: everyLimit(requestsAt),
    everyLimitInParts: everyLimit(multipartRequestsAt),
    awkwardParts: {
      spec: scriptedRun(seed, { pace: 250, duration: 3000 }, awkwardParts),
      properties: [servesOncePerCompletion, servesTimelyRequests, dropsLateRequests],
    },
  }
}
