import { text, type Data, type RunSpec } from '@peerlab/engine'
import {
  act,
  inject,
  labContract,
  leavesMessagesAlone,
  wellFormed,
  zeroAddressSeed,
  type Draw,
} from '@peerlab/engine/judging'
import { RandomWalk } from '@peerlab/engine/protocols'
import { walkEvidence, type WalkEvidence, type WalkProperty } from './evidence.ts'
import {
  answersChecks,
  checksBack,
  choosesAtRandom,
  costsAtMost,
  dropsMalformed,
  endsAtTtl,
  findsAll,
  forwardsWalker,
  reportsOnce,
  reportsOnlyAfterHit,
  sendsHit,
  startsApart,
  startsWalkers,
} from './properties.ts'
import { searchQuestions } from './questions.ts'
import { cachesAtConfiguredRate, cachesReplicas, evictsOldReplica, routesHitBack } from './replication.ts'
import { run } from './runs.ts'
import { searchTarget } from './search.ts'
import { soak } from './soak.ts'
import { timesOutOnSchedule } from './timeout.ts'

const always: readonly WalkProperty[] = [
  dropsMalformed,
  reportsOnlyAfterHit,
  leavesMessagesAlone('a new object for the message that you forward: { ...message, steps: message.steps + 1 }'),
]

// The model of a node relies on these reports. Messages need no shapes, because the rules compare every field.
const timeoutShape = wellFormed({ reports: { 'not-found': { id: text(Infinity) } } })
const replicaShape = wellFormed({ reports: { copied: { item: text(Infinity) } } })

/** A check interval so long that no walker in these runs ever checks back with the requester. */
const neverCheck = 1000

export const contract = labContract<WalkEvidence>({
  lab: '09-search',
  reference: { RandomWalk },
  interpret: walkEvidence,
  always,
  questions: searchQuestions,
  soak,
  fuzzer: searchTarget(always),
  tasks: (draw) => ({
    walk: draw.seeds('walk', 2).map((seed, i) => ({
      spec: run(seed, {
        walkers: draw.integer(`walkers ${i}`, { usual: 3, from: 3, to: 6 }),
        checkEvery: neverCheck,
        ...{ searches: 6, interval: 250, duration: 2000 }, // This task doesn't require walkers to stop early yet.
      }),
      properties: [startsWalkers, forwardsWalker, choosesAtRandom, startsApart],
    })),
    hit: draw.seeds('hit', 1).map((seed) => ({
      spec: run(seed, { checkEvery: neverCheck, copies: 3 }),
      properties: [startsWalkers, sendsHit, reportsOnce, findsAll],
    })),
    ttl: [
      ...draw.seeds('ttl', 2).map((seed, i) => {
        const steps = draw.integer(`ttl ${i}`, { usual: 5, from: 3, to: 8 })
        // In the second run, the walker's last step coincides with a scheduled check with the requester.
        return {
          spec: run(seed, { steps, checkEvery: i === 0 ? neverCheck : steps }),
          properties: [startsWalkers, forwardsWalker, endsAtTtl],
        }
      }),
      { spec: lastSteps(draw), properties: [endsAtTtl, sendsHit] },
    ],
    check: draw.seeds('check', 2).map((seed, i) => ({
      spec: run(seed, { checkEvery: draw.integer(`steps ${i}`, { usual: 3 + i, from: 2, to: 5 }), walkers: 6 }),
      properties: [startsWalkers, checksBack, answersChecks, forwardsWalker],
    })),
    'give-up': [
      // In the second run, walkers reach their TTL before their first check.
      ...[7, 2].map((steps) => ({
        spec: run(draw.seed(`give-up after ${steps}`), {
          copies: 2,
          steps,
          checkEvery: 3,
          walkers: 2,
          searches: 6,
        }),
        properties: [timeoutShape, startsWalkers, answersChecks, timesOutOnSchedule],
      })),
      {
        spec: threeAtOnce(draw),
        properties: [timeoutShape, startsWalkers, timesOutOnSchedule, answersChecks, reportsOnce],
      },
    ],
    'bad-input': [
      { spec: malformedInput(draw), properties: [startsWalkers, forwardsWalker, sendsHit] },
      { spec: emptyStrings(draw), properties: [forwardsWalker] },
      { spec: addressZero(0), properties: [startsWalkers, forwardsWalker, choosesAtRandom, sendsHit, reportsOnce] },
    ],
    'way-back': [
      ...draw.seeds('way-back', 1).map((seed) => ({
        // A tiny replication probability enables reverse-path routing without creating replicas, which the next task
        // covers. The short interval makes searches overlap.
        spec: run(seed, { size: 30, copying: 1e-9, searches: 8, interval: 100 }),
        properties: [startsWalkers, sendsHit, routesHitBack, reportsOnce],
      })),
      { spec: twoHits(draw), properties: [startsWalkers, reportsOnce] },
      { spec: addressZero(1e-9), properties: [routesHitBack] },
    ],
    copies: [
      {
        spec: run(draw.seed('copies'), { copying: 1, items: 4, searches: 8 }),
        properties: [replicaShape, startsWalkers, routesHitBack, sendsHit, cachesReplicas, evictsOldReplica],
        together: true,
      },
      { spec: replicaEviction(draw), properties: [sendsHit, routesHitBack, cachesReplicas, evictsOldReplica] },
      {
        spec: run(draw.seed('some copies'), { copying: 0.5, searches: 16, size: 30 }),
        properties: [cachesReplicas, cachesAtConfiguredRate],
      },
    ],
    cost: draw.seeds('cost', 1).map((seed) => ({
      spec: run(seed, { size: 60, items: 20, copies: 2, popularity: 1, walkers: 8, copying: 0.3, searches: 30 }),
      properties: [findsAll, costsAtMost(150)],
    })),
  }),
})

/** Delivers a walker on its last step to every node except the requester. One of those nodes has the item. */
function lastSteps(draw: Draw): RunSpec {
  const size = 12
  const steps = 4
  const walk = { type: 'walk', item: 'song 1', steps, asker: 0 }
  const actions = Array.from({ length: size - 1 }, (_, i) => inject(1 + i, 0, 1 + i, { ...walk, id: `x${i}` }))
  return { ...run(draw.seed('last steps'), { size, steps, checkEvery: neverCheck, searches: 0 }), actions }
}

/**
 * Starts three concurrent searches on one node, each with a single one-step walker. The first search receives a check,
 * the second receives a hit, and the third, which is for a different item, gets no response. Long after all three have
 * ended, a late check and a late hit arrive for the first search.
 */
function threeAtOnce(draw: Draw): RunSpec {
  const [first, second] = ['s0', 's1'].map((id) => ({ id, item: 'song 10' }))
  return {
    ...run(draw.seed('too late'), { searches: 0, walkers: 1, steps: 1 }),
    actions: [
      ...['search-rare', 'search-rare', 'search'].map((action, i) => act(1 + 20 * i, action, { node: 0 })),
      inject(60, 5, 0, { type: 'hit', ...second, holders: [5] }),
      inject(70, 5, 0, { type: 'check', ...first, steps: 4 }),
      inject(1000, 5, 0, { type: 'check', ...first, steps: 4 }),
      inject(1100, 5, 0, { type: 'hit', ...first, holders: [5] }),
    ],
  }
}

/** A walker returns to the requester, and then two hits arrive. */
function twoHits(draw: Draw): RunSpec {
  const about = { id: 's0', item: 'song 10' }
  return {
    ...run(draw.seed('two hits'), { searches: 0, walkers: 1, steps: 1, copying: 1e-9 }),
    actions: [
      act(1, 'search-rare', { node: 0 }),
      inject(10, 5, 0, { type: 'walk', ...about, steps: 1, asker: 0 }),
      inject(100, 5, 0, { type: 'hit', ...about, holders: [5] }),
      inject(200, 6, 0, { type: 'hit', ...about, holders: [6] }),
    ],
  }
}

/**
 * Routes two searches for the same item through one node, which already has a replica when the second hit arrives. A
 * different item then evicts that replica, and later walkers query both items.
 */
function replicaEviction(draw: Draw): RunSpec {
  const queries = ['opera', 'opera', 'waltz', 'opera', 'waltz', 'waltz'].map((item, i) => ({ id: `x${i}`, item }))
  const [one, same, other, ...later] = queries
  const walk = { type: 'walk', steps: 1, asker: 3 }
  const hit = { type: 'hit', holders: [5] }
  return {
    // The single scheduled search keeps the run alive long enough for the injected messages.
    ...run(draw.seed('wanted twice'), { size: 8, searches: 1, interval: 600, checkEvery: 1, copying: 1 }),
    actions: [
      inject(1, 1, 2, { ...walk, ...one }),
      inject(2, 4, 2, { ...walk, ...same }),
      inject(80, 5, 2, { ...hit, ...one }),
      inject(160, 5, 2, { ...hit, ...same }),
      inject(161, 1, 2, { ...walk, ...other }),
      inject(240, 5, 2, { ...hit, ...other }),
      ...later.map((query, i) => inject(320 + 10 * i, 1, 2, { ...walk, ...query })),
    ],
  }
}

/** Node 0 has the address 0, and appears as a requester, a previous hop, and a holder. */
function addressZero(copying: number): RunSpec {
  const about = { id: 'x0', item: 'opera' }
  const hitOnPath = copying > 0 ? [inject(200, 5, 2, { type: 'hit', ...about, holders: [5] })] : []
  return {
    ...run(zeroAddressSeed, { size: 8, searches: 0, walkers: 6, steps: 3, checkEvery: neverCheck, copying }),
    actions: [
      act(1, 'search-rare', { node: 1 }),
      inject(2, 0, 1, { type: 'hit', id: 's0', item: 'song 10', holders: [0] }),
      inject(3, 0, 2, { type: 'walk', ...about, steps: 1, asker: 0 }),
      act(4, 'search-rare', { node: 0 }),
      ...hitOnPath,
    ],
  }
}

/** An ID or an item name can be the empty string, which is falsy. */
function emptyStrings(draw: Draw): RunSpec {
  return {
    ...run(draw.seed('empty strings'), { size: 8, searches: 1, interval: 600, steps: 2 }),
    actions: [inject(1, 0, 2, { type: 'walk', id: '', item: '', steps: 1, asker: 0 })],
  }
}

/** Sends malformed messages to one node, and then runs searches that must still work. */
function malformedInput(draw: Draw): RunSpec {
  const walker = { id: 'n', item: 'song 1', steps: 2 }
  const garbage: readonly Data[] = [
    { type: 'hello' },
    { type: 'hello', ...walker, asker: 1, holders: [1] },
    { type: 'walk', ...walker },
    { type: 'walk', ...walker, asker: 'node 1' },
    { type: 'walk', ...walker, asker: -1 },
    { type: 'walk', ...walker, asker: 0.5 },
    { type: 'walk', ...walker, asker: 2 ** 48 },
    { type: 'walk', ...walker, asker: 1, steps: 0 },
    { type: 'walk', ...walker, asker: 1, item: 7 },
    { type: 'check', ...walker, steps: 1.5 },
    { type: 'check', item: 'song 1', steps: 1 },
    { type: 'go-on', ...walker, steps: '2' },
    { type: 'hit', id: 'n', item: 'song 1' },
    { type: 'hit', id: 'n', item: 'song 1', holders: 3 },
    { type: 'hit', id: 'n', item: 'song 1', holders: [] },
    { type: 'hit', id: 'n', item: 'song 1', holders: [1, 2] },
    { type: 'hit', id: 'n', item: 'song 1', holders: ['node 1'] },
    { type: 'hit', item: 'song 1', holders: [1] },
  ]
  return {
    ...run(draw.seed('noise'), { checkEvery: neverCheck, searches: 2 }),
    actions: garbage.map((message, i) => inject(10 + 10 * i, 1, 2, message)),
  }
}
