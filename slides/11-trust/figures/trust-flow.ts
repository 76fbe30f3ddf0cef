import { complete, constantLatency, Simulation, type Address } from '@peerlab/engine'
import { EigenTrust } from '@peerlab/engine/protocols'

export type Rating = readonly [from: number, to: number, goodDeals: number]

export const names = ['buyer', 'Ann', 'Ben', 'Cem', 'seller', 'Sybil 1', 'Sybil 2']
export const seller = 4
const buyer = 0
const ann = 1
const ben = 2
const cem = 3
const sybil1 = 5
const sybil2 = 6

export const fixedRatings: readonly Rating[] = [
  [buyer, ann, 4],
  [ann, ben, 4],
  [ben, cem, 4],
  [ben, buyer, 4],
  [cem, buyer, 4],
  [seller, sybil1, 4],
  [sybil1, seller, 4],
  [sybil1, sybil2, 4],
  [sybil2, seller, 4],
]
export const optionalRatings: readonly Rating[] = [
  [ann, seller, 1],
  [ben, seller, 1],
  [seller, cem, 4],
]

export interface TrustRules {
  readonly ratings: readonly Rating[]
  readonly preTrusted?: number | undefined
  /** Applies only if a peer is pre-trusted. */
  readonly restart: number
}

const rounds = 120
const period = 10

/** Runs EigenTrust from the given scores, and returns everyone's score after each round. */
export function flowOfTrust(
  { ratings, preTrusted, restart }: TrustRules,
  start = names.map(() => 1 / names.length),
): number[][] {
  const peers: EigenTrust[] = []
  const simulation = new Simulation({
    seed: 1,
    topology: complete(names.length),
    latency: constantLatency(1),
    protocol: (host, node) =>
      (peers[node] = new EigenTrust(host, {
        ratings: [...fixedRatings, ...ratings]
          .filter(([from]) => from === node)
          .map(([, to, deals]) => [to as Address, deals] as const),
        initial: start[node]!,
        preTrusted: preTrusted === undefined ? [] : [preTrusted as Address],
        restart: preTrusted === undefined ? 0 : restart,
        period,
      })),
  })
  return Array.from({ length: rounds + 1 }, (_, round) => {
    simulation.runUntil((round + 0.5) * period)
    return peers.map(({ trust }) => trust)
  })
}

export const cliqueShare = (scores: readonly number[]): number =>
  scores.slice(seller).reduce((sum, score) => sum + score)
