/** Test cases for the rules that an ordinary network rarely exercises. */
import type { Data, RunSpec } from '@peerlab/engine'
import { act, inject, offline, repeat, type Draw } from '@peerlab/engine/judging'
import type { RumorProperty } from './evidence.ts'
import { acceptsValidMessages, forwardsPayloads } from './input-properties.ts'
import {
  choosesEvenly,
  countsHops,
  deliversFirstCopies,
  deliversOnce,
  dropsDuplicates,
  neverEchoes,
  respectsFanout,
} from './properties.ts'
import { publishes } from './publisher.ts'
import { reaches, reachesWithinTtl } from './reach-properties.ts'
import { announcesForRepairRounds, repairDisabledAtZero } from './repair-properties.ts'
import { requestsMissingRumors, servesRequestedRumors } from './request-properties.ts'
import { run, withPublishers } from './runs.ts'

const rumor = (id: string, ttl: Data = 2) => ({ type: 'rumor', id, payload: 'the same payload', ttl })

/** The TTL of a forwarded rumor is left to a later task. */
export const publishesWithTtl: RumorProperty = {
  title: "a new rumor's TTL is options.ttl",
  check: (evidence) =>
    countsHops.check({ ...evidence, receipts: evidence.receipts.filter((receipt) => receipt.rumor === undefined) }),
}

const invalidIdLists = ['known', null, ['known', null], ['known', [''], 'known']]
const invalid = [
  { ...rumor('new'), type: 'toString', ids: [] },
  { type: 'rumor', id: 'new', payload: 0 },
  rumor('new', '2'),
  rumor('known', 0),
  ...['have', 'want'].flatMap((type) => [{ type }, ...invalidIdLists.map((ids) => ({ type, ids }))]),
]
const valid = [
  ...['known', ''].map((id) => rumor(id)),
  { ...rumor('new'), payload: false },
  ...['have', 'want'].flatMap((type) => [[], ['known', '']].map((ids) => ({ type, ids }))),
]

/** Each of these is a different rumor. */
const lookalikes = ['a', 'A', '1', '01', 'constructor', '__proto__'].map((id) => rumor(id, 255))

const falsyPayloads = [0, '', false, null]

/** Each rumor is unusual in only one way, so that a failure points at one cause. */
const unusualRumors = [
  ...falsyPayloads.map((payload, i) => ({ ...rumor(`falsy${i}`), payload })),
  ...['', ...lookalikes.map(({ id }) => id)].map((id) => rumor(id)),
  ...[1, 255].map((ttl) => rumor(`ttl${ttl}`, ttl)),
]

export function edgeCases(draw: Draw) {
  const seed = draw.seed('edge cases')
  /** Node 0 is the hub, so each of the others has only one neighbor. */
  const star = (parameters: object): RunSpec =>
    withPublishers(run(seed, { size: 6, topology: 'star', fanout: 5, ...parameters }), [0, 1])
  /** Only node 0 is online. */
  const alone = (parameters: object, actions: NonNullable<RunSpec['actions']>): RunSpec => ({
    ...run(seed, { size: 8, topology: 'complete', rumors: 0, ...parameters }),
    actions: [offline(1, 7), ...actions],
  })
  const receiveMany = (time: number, from: number, times: number, ttl: number) =>
    repeat(time, { times, every: 10, steps: [['inject', { from, to: 0, message: rumor('r$n', ttl) }]] })
  const publishMany = repeat(10, { times: 500, every: 10, steps: [['publish', { node: 0 }]] })
  const lookalikeCopies = [
    ...lookalikes.map((message, i) => inject(10, 1, 0, { ...message, payload: falsyPayloads[i % 4]! })),
    ...lookalikes.map((message) => inject(500, 2, 0, message)),
  ]
  const copies = (rumors: number, lastAt: number) => [
    receiveMany(10, 1, rumors, 2),
    repeat(20_000, { times: 20, every: 10, steps: [['inject', { from: 2, to: 0, message: rumor('r0', 3) }]] }),
    receiveMany(lastAt, 1, 2, 2),
  ]
  const ownCopy = [act(10, 'publish', { node: 0 }), inject(500, 1, 0, rumor('m0', 255))]
  const mixedInput = [rumor('known'), ...invalid, ...valid].map((message, i) => inject(100 * (i + 1), 1, 0, message))
  const simultaneous = [inject(10, 1, 0, rumor('a')), inject(10, 2, 0, rumor('a')), inject(10, 3, 0, rumor('b'))]
  const race = (...more: typeof ownCopy) => ({
    spec: alone({ fanout: 7, jitter: 0 }, [...simultaneous, ...more]),
    properties: [],
  })
  const receiveUnusual = (time: number, from: number) =>
    unusualRumors.map((message, i) => inject(time + 100 * i, from, 0, message))
  const listUnusual = (time: number, from: number, type: string) =>
    inject(time, from, 0, { type, ids: ['m0', ...unusualRumors.map(({ id }) => id)] })
  const unusualCopies = [...receiveUnusual(10, 1), ...receiveUnusual(2000, 2)]
  const pushUnusual = (...properties: RumorProperty[]) => [{ spec: alone({}, unusualCopies), properties }]
  const withRepair = { repairRounds: 4, duration: 20_000 }
  return {
    /** The same unusual rumors, for every task that handles a rumor. */
    unusual: {
      deliver: pushUnusual(deliversFirstCopies),
      spread: [
        { spec: alone({}, receiveUnusual(10, 1)), properties: [forwardsPayloads] },
        publishes(falsyPayloads, star({})),
      ],
      once: pushUnusual(dropsDuplicates),
      ttl: pushUnusual(countsHops),
      fanout: pushUnusual(respectsFanout),
      repair: [
        alone(withRepair, [...ownCopy, ...unusualCopies, listUnusual(8000, 3, 'want'), listUnusual(9000, 4, 'have')]),
        alone(withRepair, [listUnusual(10, 1, 'have'), listUnusual(9000, 2, 'want')]),
        // A leaf has nobody to push to, but still has to announce.
        star(withRepair),
      ].map((spec) => ({ spec, properties: [servesRequestedRumors, requestsMissingRumors, announcesForRepairRounds] })),
    },
    /** Inputs that arrive at the same instant, for the tasks' invariants. */
    races: {
      deliver: [race()],
      spread: [{ spec: withPublishers(star({ jitter: 0 }), [1, 1, 2], 0), properties: [] }],
      once: [race(...ownCopy)],
    },
    deliver: [copies(1100, 500_000), lookalikeCopies].map((actions) => ({
      spec: alone({ fanout: 1 }, actions),
      properties: [deliversFirstCopies, deliversOnce],
    })),
    spread: [{ spec: star({ ttl: 7 }), properties: [publishesWithTtl, reaches(1)] }],
    once: [
      { spec: star({}), properties: [neverEchoes, reaches(1)] },
      { spec: alone({}, [...ownCopy, ...copies(120, 50_000)]), properties: [deliversOnce, dropsDuplicates] },
    ],
    ttl: [1, 2, 255].map((ttl) => ({ spec: star({ ttl }), properties: [countsHops, reachesWithinTtl] })),
    fanout: [
      ...[1, 4, 5, 6].map((fanout) => ({ spec: star({ fanout }), properties: [respectsFanout, neverEchoes] })),
      {
        spec: alone({ fanout: 2 }, [publishMany, receiveMany(15, 3, 500, 2)]),
        properties: [respectsFanout, neverEchoes, choosesEvenly],
        isFullSize: true,
      },
    ],
    repairOff: { spec: star({ ...withRepair, repairs: false }), properties: [repairDisabledAtZero] },
    badInput: [{ spec: alone({}, mixedInput), properties: [acceptsValidMessages, deliversFirstCopies, deliversOnce] }],
  }
}
