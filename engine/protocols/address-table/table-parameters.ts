import { checkInteger, checkNumber } from '../../core/validation.ts'
import { maxMillis, type Millis } from '../../core/time.ts'

const minute: Millis = 60_000
const hour = 60 * minute
const day = 24 * hour

/** The configuration of an address table. See {@link bitcoind093Table} and {@link bitcoinCoreTable} for presets. */
export interface TableParameters {
  /** The number of buckets in the tried table. This and the next four counts range from 1 to 65,536. */
  readonly triedBuckets: number
  /** The number of buckets in the new table, which holds unverified addresses. */
  readonly newBuckets: number
  /** The number of addresses per bucket. */
  readonly bucketSize: number
  /** The maximum number of tried buckets that one netgroup can reach. */
  readonly triedBucketsPerGroup: number
  /** The maximum number of new buckets that gossip from one netgroup can reach. */
  readonly newBucketsPerSourceGroup: number
  /** The maximum number of new-table buckets per address, 1 to 16. The chance halves with each extra bucket. */
  readonly maxNewPositions: number
  /**
   * The eviction policy.
   * - `oldest-of-four` samples four entries from a full bucket and evicts the one with the oldest timestamp.
   * - `fixed-position` hashes each address to one slot in its bucket, where it competes with the current occupant.
   */
  readonly eviction: 'oldest-of-four' | 'fixed-position'
  /** Whether selection favors recently seen addresses or treats all addresses equally. */
  readonly selection: 'fresh' | 'uniform'
  /** How to choose between the two tables: weighted by their sizes and the open connections, or by a coin flip. */
  readonly tableChoice: 'by-size' | 'even'
  /** Whether to dial a tried address before evicting it, and keep it if it responds. */
  readonly testBeforeEvict: boolean
  /** Each failure multiplies an address's selection probability by this factor, from 0 to 1. */
  readonly failureFactor: number
  /** The maximum number of failures that `failureFactor` applies to, from 0 to 1000. */
  readonly failuresCounted: number
  /**
   * Whether to count at most one failure per address until some other connection succeeds. This avoids penalizing
   * addresses while the node itself is offline.
   */
  readonly blamesOncePerSuccess: boolean
  /** Whether different ports on the same host count as different addresses. */
  readonly distinguishesPorts: boolean
  /** Whether connecting refreshes the timestamp. Bitcoin Core stopped doing this because it revealed a node's peers. */
  readonly freshOnSuccess: boolean
  /** Addresses that haven't been seen for this long are considered terrible and are evicted first. */
  readonly horizon: Millis
  /** The maximum fraction of the table to include in a getaddr response. */
  readonly answerShare: number
  /** The maximum number of addresses in a getaddr response. */
  readonly answerMax: number
}

/**
 * The parameters of bitcoind 0.9.3, from Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network", USENIX
 * Security 2015, sections 2.2 and 2.3. Values that the paper omits come from that version's addrman.h.
 */
export const bitcoind093Table: TableParameters = {
  triedBuckets: 64,
  newBuckets: 256,
  bucketSize: 64,
  triedBucketsPerGroup: 4,
  newBucketsPerSourceGroup: 32,
  maxNewPositions: 4,
  eviction: 'oldest-of-four',
  selection: 'fresh',
  tableChoice: 'by-size',
  testBeforeEvict: false,
  failureFactor: 1 / 1.5,
  failuresCounted: 1000,
  blamesOncePerSuccess: false,
  distinguishesPorts: false,
  freshOnSuccess: true,
  horizon: 30 * day,
  answerShare: 0.23,
  answerMax: 2500,
}

/** The parameters of current Bitcoin Core, from src/addrman.cpp and addrman_impl.h. */
export const bitcoinCoreTable: TableParameters = {
  triedBuckets: 256,
  newBuckets: 1024,
  bucketSize: 64,
  triedBucketsPerGroup: 8,
  newBucketsPerSourceGroup: 64,
  maxNewPositions: 8,
  eviction: 'fixed-position',
  selection: 'uniform',
  tableChoice: 'even',
  testBeforeEvict: true,
  failureFactor: 0.66,
  failuresCounted: 8,
  blamesOncePerSuccess: true,
  distinguishesPorts: true,
  freshOnSuccess: false,
  horizon: 30 * day,
  answerShare: 0.23,
  answerMax: 1000,
}

/** Time limits and failure thresholds that all versions of addrman share. */
export const addressAges = {
  /** An address is considered terrible (`isTerrible`) if its timestamp is further in the future than this. */
  future: 10 * minute,
  /** The unit of age for the freshness bias. An address this old is half as likely to be accepted as a fresh one. */
  step: 10 * minute,
  /** An address that was dialed within this period is very unlikely to be selected. */
  recentTry: 10 * minute,
  /** `isTerrible` exempts an address for this long after a dial, because the connection may still be in progress. */
  underWay: minute,
  /** An address that we've never connected to is considered terrible (`isTerrible`) after this many failed dials. */
  retries: 3,
  /** A previously reachable address counts as terrible after this many consecutive failures (see `minFailing`). */
  maxFailures: 10,
  /** `maxFailures` applies only if the last successful connection is older than this. */
  minFailing: 7 * day,
  /** The amount by which we backdate a timestamp that a third party reported. */
  timePenalty: 2 * hour,
  /** The minimum interval between timestamp updates for a connected peer. */
  refresh: 20 * minute,
  /** The minimum timestamp increase that an addr message can cause, for an address seen within `online`. */
  updateOnline: hour,
  online: day,
  /** The minimum timestamp increase that an addr message can cause, for all other addresses. */
  updateOffline: day,
} as const

/** Returns the parameters unchanged, or throws if one is out of range. */
export function checkTableParameters(parameters: TableParameters): TableParameters {
  const counts = [
    'triedBuckets',
    'newBuckets',
    'bucketSize',
    'triedBucketsPerGroup',
    'newBucketsPerSourceGroup',
  ] as const
  for (const name of counts) checkInteger(name, parameters[name], { min: 1, max: 65_536 })
  checkInteger('maxNewPositions', parameters.maxNewPositions, { min: 1, max: 16 })
  checkNumber('failureFactor', parameters.failureFactor, { min: 0, max: 1 })
  checkInteger('failuresCounted', parameters.failuresCounted, { min: 0, max: 1000 })
  checkNumber('horizon', parameters.horizon, { min: 0, max: maxMillis })
  checkNumber('answerShare', parameters.answerShare, { min: 0, max: 1 })
  checkInteger('answerMax', parameters.answerMax, { min: 0, max: 100_000 })
  return parameters
}
