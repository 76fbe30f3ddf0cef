/** Network metrics, and the formulas from the literature that predict them. */
export { mean, median, percentile, sum } from '../core/statistics.ts'
export { cliqueTrust, type CliqueModel } from './clique-trust.ts'
export { clustering, type Clustering } from './clustering.ts'
export { bucketsReached, captureOdds, predictedEclipse, type EclipseModel } from './eclipse-odds.ts'
export { expectedForkDepth } from './fork-depth.ts'
export * from './formulas.ts'
export {
  componentSizes,
  degreeDistribution,
  degrees,
  diameterAtLeast,
  distancesFrom,
  inDegrees,
  pathLength,
  type DegreeDistribution,
  type PathLength,
  type PathLengthOptions,
} from './graph.ts'
export { epochsToFinality, leakedStake, votingShare } from './inactivity-leak.ts'
export { doubleSpendOdds, selfishRevenue, whitePaperOdds, type DoubleSpendModel } from './mining-odds.ts'
export { isPunchable, type NatPair } from './nat-pairs.ts'
export * from './quorum-odds.ts'
export * from './record-odds.ts'
export { roundTripsBeforeData, type UpgradeSteps } from './round-trips.ts'
export { bothEndsOdds, compromiseProbability, type RelayShare } from './path-odds.ts'
export { PeerLinks, type PeerLink } from './peer-links.ts'
export { objectSurvival, type RepairModel } from './repair-odds.ts'
export { slowStartRoundTrips, type SlowStart } from './slow-start.ts'
export { Spread, type RumorSpread } from './spread.ts'
export { expectedStreamLoss } from './stream-loss.ts'
export * from './score-forecast.ts'
export * from './copy-placement.ts'
export * from './domain-list.ts'
export * from './percolation.ts'
export * from './radio.ts'
export * from './snowball.ts'
export * from './zipf.ts'
export * from './kleinberg-grid.ts'
export { RandomRoutes } from './random-routes.ts'
export { sybilGuardAccepts } from './sybil-guard.ts'
export { SybilLimit, type SybilLimitOptions, type Tail, type TailVerifier } from './sybil-limit.ts'
export * from './first-spy.ts'
export {
  explainPacket,
  explainRumor,
  inWords,
  labelNode,
  stepsAround,
  stepsTo,
  unwrap,
  type Explanation,
  type SentPacket,
  type Step,
} from './why.ts'
export * from './coded-storage.ts'
export type * from './telemetry.ts'
