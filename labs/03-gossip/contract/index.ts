import type { Data, RunSpec } from '@peerlab/engine'
import { Gossip } from '@peerlab/engine/protocols'
import { act, inject, labContract, leavesMessagesAlone, sendsToKnown, type Draw } from '@peerlab/engine/judging'
import { rumorEvidence, type RumorEvidence, type RumorProperty } from './evidence.ts'
import { dropsMalformed, takesTheUnusual } from './input-properties.ts'
import {
  choosesAnew,
  countsHops,
  deliversFirstCopies,
  deliversOnce,
  duplicatesEnd,
  keepsStateApart,
  neverBack,
  reaches,
  reachesWithinTtl,
  reportsOnlyWhatCame,
  tellsFanout,
  tellsRandomOnes,
} from './properties.ts'
import { gossipQuestions } from './questions.ts'
import {
  answers,
  asks,
  costsAtMost,
  fallsSilent,
  keepsThePace,
  staysOff,
  tellsDifferentOnes,
  tellsNames,
  tellsOnBeats,
  tellsOnTheNextBeat,
} from './repair-properties.ts'

export { game } from './game.ts'

/** In every run of every task: nothing out of garbage, honest reports, clean hands, and no address out of thin air. */
const always: readonly RumorProperty[] = [
  dropsMalformed,
  reportsOnlyWhatCame,
  leavesMessagesAlone('a new object for the message you pass on: { ...message, ttl: message.ttl - 1 }'),
  sendsToKnown,
]

const everybody = 64 // a fanout that no node here has as many neighbors for

/** How long packets may go on when nobody hears anything new: a node's beats, and a last question and answer. */
const grace = fallsSilent(
  ({ run }) => 1000 + (run.parameters['period'] as number) * ((run.parameters['repairRounds'] as number) + 3),
)

export const contract = labContract<RumorEvidence>({
  lab: '03-gossip',
  reference: { Gossip },
  interpret: rumorEvidence,
  always,
  questions: gossipQuestions,
  fuzzer: (seed) => ({
    spec: run(seed, { size: 5, topology: 'complete', fanout: 2, repairRounds: 4, rumors: 2 }),
  }),
  tasks: (draw) => ({
    deliver: [{ spec: twoStrangers(draw), properties: [keepsStateApart, deliversFirstCopies], together: true }],
    spread: ['ring', 'star', 'grid', 'complete', 'random-regular'].map((topology) => ({
      spec: published(run(draw.seed(topology), { size: 9, topology, fanout: everybody, degree: 4 }), [5, 5], 200),
      properties: [deliversFirstCopies, reaches(1)],
    })),
    once: [
      ...['complete', 'grid', 'random-regular'].map((topology) => ({
        spec: run(draw.seed(topology), { size: 10, topology, fanout: everybody, degree: 4, rumors: 2, interval: 30 }),
        properties: [deliversOnce, duplicatesEnd, neverBack, reaches(1)],
      })),
      { spec: lateCopies(draw), properties: [deliversOnce, duplicatesEnd] },
    ],
    ttl: [
      {
        spec: published(
          run(draw.seed('ring'), {
            size: 20,
            topology: 'ring',
            fanout: everybody,
            jitter: 0, // with links of one speed the first copy has come the shortest way
            ttl: draw.integer('ttl on the ring', { usual: 4, from: 3, to: 8 }),
          }),
          [9, 9, 11],
        ),
        properties: [staysOff, countsHops, reachesWithinTtl],
      },
      {
        spec: published(
          run(draw.seed('grid'), {
            size: 36,
            topology: 'grid',
            fanout: everybody,
            jitter: 0,
            ttl: draw.integer('ttl on the grid', { usual: 3, from: 2, to: 5 }),
          }),
          [14, 15],
        ),
        properties: [staysOff, countsHops, reachesWithinTtl],
      },
    ],
    fanout: draw.seeds('fanout', 2).map((seed, i) => ({
      spec: run(seed, {
        size: 24,
        degree: 12,
        fanout: draw.integer(`fanout ${i}`, { usual: 3 + i, from: 3, to: 6 }),
        rumors: 3,
      }),
      properties: [tellsFanout, tellsRandomOnes, choosesAnew, reaches(0.7)],
    })),
    'bad-input': [{ spec: noise(draw), properties: [takesTheUnusual, reaches(1), countsHops] }],
    repair: [
      {
        spec: oneIsAsked(draw),
        properties: [deliversFirstCopies, tellsNames, asks, answers, tellsOnBeats, tellsOnTheNextBeat],
      },
      ...draw.seeds('repair', 2).map((seed) => ({
        spec: run(seed, { size: 40, degree: 8, fanout: 2, loss: 0.1, repairRounds: 12, rumors: 3 }),
        properties: [deliversFirstCopies, tellsNames, asks, answers, tellsDifferentOnes, reaches(0.97)],
      })),
    ],
    restart: draw.seeds('restart', 2).map((seed) => ({ spec: twoAreDown(seed), properties: [reaches(1)] })),
    silence: draw.seeds('silence', 1).map((seed) => ({
      spec: inThreeWaves(seed, draw.integer('time between beats', { usual: 800, from: 500, to: 1500 })),
      properties: [tellsNames, grace, tellsOnBeats, tellsOnTheNextBeat, keepsThePace, reaches(0.9)],
    })),
    cost: draw.seeds('cost', 1).map((seed) => ({
      spec: run(seed, { size: 40, degree: 8, fanout: 3, repairRounds: 6, rumors: 5 }),
      properties: [tellsNames, reaches(0.97), costsAtMost(5), keepsThePace],
    })),
  }),
})

function run(seed: number, parameters: { readonly [name: string]: unknown }): RunSpec {
  return { scenario: 'gossip', seed, parameters: { repairRounds: 0, ...parameters } }
}

/** Rumors that begin at these nodes, one after the other. The second time a node must do as it did the first time. */
function published(spec: RunSpec, nodes: readonly number[], interval = 1000): RunSpec {
  const { parameters } = spec
  return {
    ...spec,
    parameters: { ...parameters, rumors: 0 },
    actions: nodes.map((node, i) => act(interval * i, 'publish', { node })),
  }
}

/** Two nodes are told the same rumors by packets that no node sent: each of them hears them for the first time. */
function twoStrangers(draw: Draw): RunSpec {
  const message = { type: 'rumor', id: 'x1', payload: { nonce: 'a stranger said so' }, ttl: 1 }
  const next = { ...message, id: 'x2' }
  return {
    ...run(draw.seed('two strangers'), { size: 2, topology: 'complete', fanout: everybody, rumors: 0 }),
    actions: [inject(10, 1, 0, message), inject(20, 1, 0, next), inject(500, 0, 1, message), inject(510, 0, 1, next)],
  }
}

/** Copies of old rumors, after many others and a long time. */
function lateCopies(draw: Draw): RunSpec {
  const copy = (id: string): Data => ({ type: 'rumor', id, payload: { nonce: 'a late copy' }, ttl: 9 })
  return {
    ...run(draw.seed('late copies'), { size: 3, topology: 'complete', fanout: everybody, rumors: 50, interval: 10 }),
    actions: [inject(30_000, 1, 0, copy('m0')), inject(30_100, 1, 0, copy('m30'))],
  }
}

/** The second rumor comes while the first is told, the third when all was quiet. */
function inThreeWaves(seed: number, period: number): RunSpec {
  const parameters = { size: 24, degree: 6, fanout: 2, repairRounds: 6, loss: 0.05, period }
  return {
    ...run(seed, { ...parameters, rumors: 0 }),
    actions: [0, 3 * period, 20 * period].map((time, i) => act(time, 'publish', { node: 5 + i })),
  }
}

/** Garbage at one node, then rumors that only look like garbage, and at last one that must still spread. */
function noise(draw: Draw): RunSpec {
  const payload = { nonce: 'noise' }
  const garbage = [
    { type: 'hello' },
    { type: 'rumor' },
    { type: 'rumor', id: 7, payload, ttl: 3 },
    { type: 'rumor', id: 'n1', ttl: 3 },
    { type: 'rumor', id: 'n2', payload, ttl: 0 },
    { type: 'rumor', id: 'n3', payload, ttl: 2.5 },
    { type: 'rumor', id: 'n4', payload, ttl: 'many' },
    { type: 'rumor', id: 'n5', payload, ttl: 256 },
    { type: 'rumor', id: 'n7', payload, ttl: -1 },
    { type: 'rumor', id: null, payload, ttl: 3 },
    { type: 'have' },
    { type: 'want', ids: 7 },
    { type: 'want', ids: [7] },
    { type: 'have', ids: ['n8', 7] },
  ]
  const unusual = [
    { type: 'rumor', id: 'n5', payload, ttl: 255 },
    { type: 'rumor', id: 'n6', payload: 0, ttl: 1 },
    { type: 'rumor', id: 'n9', payload: null, ttl: 1 },
    { type: 'rumor', id: 'n10', payload: '', ttl: 1 },
    { type: 'rumor', id: 'constructor', payload, ttl: 1 },
  ]
  return {
    ...run(draw.seed('noise'), { size: 8, topology: 'complete', fanout: everybody, rumors: 0 }),
    actions: [
      ...[...garbage, ...unusual].map((message, i) => inject(10 + 10 * i, 1, 2, message)),
      act(500, 'publish', { node: 2 }),
    ],
  }
}

/** One node is up, and gets in the names of two others what brings it to tell, to ask and to answer. */
function oneIsAsked(draw: Draw): RunSpec {
  const [id, other] = ['m5', 'm6']
  const [missing, lacking] = ['m7', 'm8']
  const rumor = { type: 'rumor', id, payload: { nonce: 'the first copy' }, ttl: 3 }
  return {
    ...run(draw.seed('one is asked'), { size: 3, topology: 'complete', fanout: 1, rumors: 0, repairRounds: 4 }),
    actions: [
      act(1, 'crash', { node: 1 }),
      act(1, 'crash', { node: 2 }),
      inject(10, 1, 0, rumor),
      inject(20, 1, 0, { ...rumor, id: other }),
      inject(3500, 2, 0, { ...rumor, payload: { nonce: 'a further copy' } }),
      inject(9000, 2, 0, { type: 'have', ids: [id, other] }),
      inject(9100, 2, 0, { type: 'have', ids: [id, missing, lacking] }),
      inject(9200, 2, 0, { type: 'want', ids: [missing, id, other] }),
    ],
  }
}

/** A rumor spreads while two nodes are down, which come back when most have stopped telling of it. */
function twoAreDown(seed: number): RunSpec {
  return {
    ...run(seed, { size: 20, degree: 6, fanout: 3, repairRounds: 12, rumors: 0 }),
    actions: [
      act(10, 'crash', { node: 7 }),
      act(20, 'crash', { node: 8 }),
      act(100, 'publish', { node: 3 }),
      act(2500, 'restart', { node: 7 }),
      act(3500, 'restart', { node: 8 }),
    ],
  }
}
