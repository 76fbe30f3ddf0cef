import { deriveStream, type ActionInput, type Recorded, type RunSpec } from '@peerlab/engine'
import { TitForTat } from '@peerlab/engine/protocols'
import { act, inject, labContract, overhearAll, type Case, type Draw } from '@peerlab/engine/judging'
import { run, seed, swarmEvidence, type SwarmEvidence } from './evidence.ts'
import * as properties from './properties.ts'
import { swarmQuestions } from './questions.ts'

export { game } from './game.ts'

const { asksForRarest, asksForUseful, drawsGuests, fillsPlaces, hasGuests, neverIdles, servesPartners, usesPlaces } =
  properties

const servesGuests = [usesPlaces, servesPartners, hasGuests, drawsGuests]

/** A file of half the usual length, where each decision is checked and the outcome is not. */
const short = { pieces: 12 }

export const contract = labContract<SwarmEvidence>({
  lab: '10-swarm',
  reference: { TitForTat },
  interpret: swarmEvidence,
  questions: swarmQuestions,
  fuzzer: (number) => ({ spec: run(number), properties: [], overhear: (evidence) => overhearAll(evidence, [2, 3]) }),
  tasks: (draw) => ({
    ask: [
      { spec: asked(draw, 'ask'), properties: [neverIdles, asksForUseful] },
      { spec: run(draw.seed('ask all'), short), properties: [neverIdles, asksForUseful], together: true },
    ],
    rarest: [{ spec: asked(draw, 'rarest'), properties: [neverIdles, asksForUseful, asksForRarest] }],
    places: [
      { spec: run(draw.seed('places'), short), properties: [fillsPlaces] },
      { spec: equals(draw, draw.integer('places', { usual: 4, from: 2, to: 5 })), properties: [fillsPlaces] },
      // Here all neighbors fall silent, and are forgotten.
      { spec: asked(draw, 'silent neighbors'), properties: [fillsPlaces] },
    ],
    partners: [
      { spec: givenTo(draw, 'partners', { slots: 4, change: 6 }), properties: [usesPlaces, servesPartners] },
      ...runs(draw, 'partners', [usesPlaces, neverIdles, servesPartners]),
    ],
    guest: [{ spec: givenTo(draw, 'guest'), properties: servesGuests }],
    chance: [
      { spec: equals(draw), properties: [usesPlaces, properties.seedTakesTurns] },
      // All newcomers ask the seed at once.
      {
        spec: run(draw.seed('first pieces'), { ...short, slots: 8 }),
        properties: [neverIdles, properties.beginsDifferently],
      },
    ],
    'early-seed': [
      ...draw.seeds('early seed', 2).map((number) => ({
        spec: run(number, { freeRiders: 0.25, seedLeaves: true }),
        properties: [properties.allFinish],
      })),
      // Such a swarm is over before one can tell a bad choker from bad luck. Here four neighbors give nothing for 11 rounds.
      { spec: givenTo(draw, 'free riders'), properties: servesGuests },
    ],
  }),
})

function runs(draw: Draw, label: string, held: Case<SwarmEvidence>['properties']): Case<SwarmEvidence>[] {
  return draw.seeds(label, 1).map((number) => ({ spec: run(number), properties: held }))
}

/**
 * One peer alone: in the names of its neighbors it is told what they have, and that they answer. Then they have other
 * pieces, and it is told of a few more.
 */
function asked(draw: Draw, label: string): RunSpec {
  const number = draw.seed(label)
  const random = deriveStream(number, 'offers')
  const [peer, pieces] = [2, 12]
  const neighbors = [seed, 3, 4, 5, 6]
  const all = Array.from({ length: pieces }, (_, piece) => piece)
  const offers = (time: number, share: (piece: number) => number): readonly Recorded<ActionInput>[] =>
    neighbors.map((node, i) => {
      const offered = all.filter((piece) => random.chance(share(piece) / (pieces + 2)))
      return inject(time + i, node, peer, { type: 'have', pieces: offered })
    })
  return {
    ...run(number, { size: 7, pieces, duration: 12_000 }),
    actions: [
      ...neighbors.map((node) => act(1, 'crash', { node })),
      // The first pieces are rare, the last ones common.
      ...offers(100, (piece) => piece + 2),
      inject(150, 3, peer, { type: 'piece', piece: pieces - 1 }),
      ...neighbors.map((node, i) => inject(200 + 10 * i, node, peer, { type: 'unchoke' })),
      // And the other way round.
      ...offers(300, (piece) => pieces - piece + 1),
      ...neighbors.map((node, i) => inject(400 + 10 * i, node, peer, { type: 'piece', piece: pieces - 1 })),
    ],
  }
}

/** A seed alone with seven neighbors that lack everything, for 25 rounds. */
function equals(draw: Draw, slots = 3): RunSpec {
  const neighbors = [2, 3, 4, 5, 6, 7, 8]
  return {
    ...run(draw.seed('equals'), { size: 9, slots, duration: 126_000 }),
    actions: [
      ...neighbors.map((node) => act(1, 'crash', { node })),
      ...neighbors.map((node, i) => inject(100 + i, node, seed, { type: 'have', pieces: [] })),
    ],
  }
}

/**
 * One peer alone: in the names of three neighbors it gets pieces, in each round 3, 2 and 1, and four others give nothing.
 *
 * @param change from this round on, three others give
 */
function givenTo(draw: Draw, label: string, { slots = 3, change = Infinity } = {}): RunSpec {
  const number = draw.seed(label)
  const [peer, rounds] = [2, 11]
  const neighbors = deriveStream(number, 'givers').shuffle([seed, 3, 4, 5, 6, 7, 8])
  const order = [0, 1, 0, 2, 1, 0]
  return {
    ...run(number, { size: 9, pieces: order.length * rounds + 1, duration: 5000 * rounds + 1000, slots }),
    actions: [
      ...neighbors.map((node) => act(1, 'crash', { node })),
      ...neighbors.map((node, i) => inject(100 + i, node, peer, { type: 'have', pieces: [] })),
      ...Array.from({ length: rounds }, (_, round) =>
        order.map((place, i) => {
          const giver = neighbors[round < change ? place : place + 3]!
          const piece = round * order.length + i
          return inject(1100 + 5000 * round + 10 * i, giver, peer, { type: 'piece', piece })
        }),
      ).flat(),
    ],
  }
}
