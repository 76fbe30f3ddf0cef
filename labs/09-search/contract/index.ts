import type { Data, RunSpec } from '@peerlab/engine'
import { RandomWalk } from '@peerlab/engine/protocols'
import { act, inject, labContract, leavesMessagesAlone, type Draw } from '@peerlab/engine/judging'
import { goesBack, holdsOneCopy, keepsCopies, keepsSome } from './copies.ts'
import { walkEvidence, type WalkEvidence, type WalkProperty } from './evidence.ts'
import {
  answers,
  asks,
  choosesAtRandom,
  costsAtMost,
  dropsMalformed,
  endsAtTtl,
  findsAll,
  foundHonestly,
  givesUp,
  goesOn,
  letsGoOn,
  reportsOnce,
  setsOut,
  startsApart,
} from './properties.ts'
import { searchQuestions } from './questions.ts'

const always: readonly WalkProperty[] = [
  dropsMalformed,
  foundHonestly,
  leavesMessagesAlone('a new object for the message you pass on: { ...message, steps: message.steps + 1 }'),
]

/** No walker of these runs makes so many steps: it need not ask. */
const far = 1000

/** As the scenario gives it to the class: between two checks a walker may take so long. */
const patient = givesUp(({ steps, checkEvery, latency }) => (Math.min(steps, checkEvery) + 2) * 1.5 * latency + 1)

export const contract = labContract<WalkEvidence>({
  lab: '09-search',
  reference: { RandomWalk },
  interpret: walkEvidence,
  always,
  questions: searchQuestions,
  fuzzer: (seed) => ({
    spec: run(seed, { size: 12, walkers: 2, searches: 2, checkEvery: 3, copying: 1 }),
  }),
  tasks: (draw) => ({
    walk: draw.seeds('walk', 2).map((seed, i) => ({
      spec: run(seed, {
        walkers: draw.integer(`walkers ${i}`, { usual: 3, from: 3, to: 6 }),
        checkEvery: far,
        ...{ searches: 6, interval: 250, duration: 2000 }, // so far no walker stops by itself
      }),
      properties: [setsOut, goesOn, choosesAtRandom, startsApart],
    })),
    hit: draw.seeds('hit', 1).map((seed) => ({
      spec: run(seed, { checkEvery: far, copies: 3 }),
      properties: [setsOut, answers, reportsOnce, findsAll],
    })),
    ttl: [
      ...draw.seeds('ttl', 2).map((seed, i) => {
        const steps = draw.integer(`ttl ${i}`, { usual: 5, from: 3, to: 8 })
        // In the second run the last step is one after which walkers ask.
        return {
          spec: run(seed, { steps, checkEvery: i === 0 ? far : steps }),
          properties: [setsOut, goesOn, endsAtTtl],
        }
      }),
      { spec: lastSteps(draw), properties: [endsAtTtl, answers] },
    ],
    check: draw.seeds('check', 2).map((seed, i) => ({
      spec: run(seed, { checkEvery: draw.integer(`steps ${i}`, { usual: 3 + i, from: 2, to: 5 }), walkers: 6 }),
      properties: [setsOut, asks, letsGoOn, goesOn],
    })),
    'give-up': [
      // In the second run walkers end before any of them has asked.
      ...[7, 2].map((steps) => ({
        spec: run(draw.seed(`give-up after ${steps}`), {
          copies: 2,
          steps,
          checkEvery: 3,
          walkers: 2,
          searches: 6,
        }),
        properties: [setsOut, letsGoOn, patient],
      })),
      { spec: threeAtOnce(draw), properties: [setsOut, patient, letsGoOn, reportsOnce] },
    ],
    'bad-input': [{ spec: noise(draw), properties: [setsOut, goesOn, answers] }],
    'way-back': [
      ...draw.seeds('way-back', 1).map((seed) => ({
        // Hits take the way back, and leave no copies: those are the next task. Many searches go on at a time.
        spec: run(seed, { size: 30, copying: 1e-9, searches: 8, interval: 100 }),
        properties: [setsOut, answers, goesBack, reportsOnce],
      })),
      { spec: twoHits(draw), properties: [setsOut, reportsOnce] },
    ],
    copies: [
      {
        spec: run(draw.seed('copies'), { copying: 1, items: 4, searches: 8 }),
        properties: [setsOut, goesBack, answers, keepsCopies, holdsOneCopy],
        together: true,
      },
      { spec: twoThings(draw), properties: [answers, goesBack, keepsCopies, holdsOneCopy] },
      {
        spec: run(draw.seed('some copies'), { copying: 0.5, searches: 16, size: 30 }),
        properties: [keepsCopies, keepsSome],
      },
    ],
    cost: draw.seeds('cost', 1).map((seed) => ({
      spec: run(seed, { size: 60, items: 20, copies: 2, popularity: 1, walkers: 8, copying: 0.3, searches: 30 }),
      properties: [findsAll, costsAtMost(150)],
    })),
  }),
})

/** Each thing is with one node, and all are wanted alike: walkers have a way to go. */
function run(seed: number, parameters: { readonly [name: string]: unknown }): RunSpec {
  const usual = { size: 16, items: 10, copies: 1, popularity: 0, walkers: 3, searches: 3, interval: 3000 }
  return { scenario: 'search', seed, parameters: { way: 'walkers', ...usual, ...parameters } }
}

/** A walker on its last step comes to each node: one of them has the thing. */
function lastSteps(draw: Draw): RunSpec {
  const [size, steps] = [12, 4]
  const walk = { type: 'walk', item: 'song 1', steps, asker: 0 }
  const actions = Array.from({ length: size - 1 }, (_, i) => inject(1 + i, 0, 1 + i, { ...walk, id: `x${i}` }))
  return { ...run(draw.seed('last steps'), { size, steps, checkEvery: far, searches: 0 }), actions }
}

/**
 * A node begins three searches, the last one for something else, each with one walker that makes one step. For the first somebody asks, the second is found,
 * and of the third nothing is heard. When all have long ended, somebody asks again, and somebody has found the first.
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

/** A walker comes back to the node that searches, and then two hits come. */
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
 * Two searches for one thing come by the same node, and then their hits: at the second one it has a copy already. A copy of
 * something else takes its place, and answers whoever comes.
 */
function twoThings(draw: Draw): RunSpec {
  const things = ['opera', 'opera', 'waltz', 'opera', 'waltz', 'waltz'].map((item, i) => ({ id: `x${i}`, item }))
  const [one, same, other, ...later] = things
  const walk = { type: 'walk', steps: 1, asker: 3 }
  const hit = { type: 'hit', holders: [5] }
  return {
    // The run goes on for the time of its one search.
    ...run(draw.seed('wanted twice'), { size: 8, searches: 1, interval: 600, checkEvery: 1, copying: 1 }),
    actions: [
      inject(1, 1, 2, { ...walk, ...one }),
      inject(2, 4, 2, { ...walk, ...same }),
      inject(80, 5, 2, { ...hit, ...one }),
      inject(160, 5, 2, { ...hit, ...same }),
      inject(161, 1, 2, { ...walk, ...other }),
      inject(240, 5, 2, { ...hit, ...other }),
      ...later.map((thing, i) => inject(320 + 10 * i, 1, 2, { ...walk, ...thing })),
    ],
  }
}

/** Garbage at one node, and then a search that must work as if nothing had been. */
function noise(draw: Draw): RunSpec {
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
    ...run(draw.seed('noise'), { checkEvery: far, searches: 2 }),
    actions: garbage.map((message, i) => inject(10 + 10 * i, 1, 2, message)),
  }
}
