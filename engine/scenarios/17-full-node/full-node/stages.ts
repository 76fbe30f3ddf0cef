import { deriveStream } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { chainAttacks, type ChainAttack } from '../../../protocols/full-node/attackers.ts'
import { createChain, type ChainKeys } from '../../../protocols/full-node/genesis.ts'
import type { Audit } from './audits/audit.ts'
import { churnAudit } from './audits/churn.ts'
import { floodAudit } from './audits/flood.ts'
import { forgeryAudit } from './audits/forgery.ts'
import { forkAudit } from './audits/fork.ts'
import { joinAudit } from './audits/join.ts'
import { auditClockOffset } from './audits/ledger.ts'
import { relayAudit } from './audits/relay.ts'
import { soakAudit } from './audits/soak.ts'
import { healAudit, syncAudit } from './audits/sync.ts'
import type { Values } from './parameters.ts'

/** `open` has no script, so that a presenter can cause the faults. The others are the runs of lab 17-full-node. */
export type FullNodeStage = Values['stage']

/** The `subject` is node 0, which runs the lab's code. */
export type FullNodeRole =
  | 'subject'
  | 'bootnode'
  | 'probe'
  | 'validator'
  | 'relay'
  | 'crowd'
  | 'botnet'
  | 'turncoat'
  | ChainAttack

/** What happens to node 0 in one stage. */
export interface FullNodeScript {
  readonly joinsAt: Millis
  readonly endsAt: Millis
  readonly attackers: readonly ChainAttack[]
  /** If set, nodes 3 and up are this audit's scripted peers. */
  readonly audit?: Audit
  /** The chain's age at the start of the run. Default: 0. */
  readonly clockOffset?: Millis
  /** Default: not until the `release` action. */
  readonly attackAt?: Millis
  /** Hundreds of new addresses each send node 0 one handshake. */
  readonly crowdAt?: Millis
  /** The same, but from as many netgroups. */
  readonly botnetAt?: Millis
  /** The chain starts with this period, in which Sybils deliver node 0's blocks. Later, they only replay the last one. */
  readonly sybilsRelay?: readonly [from: Millis, to: Millis]
  readonly bootnodeDiesAt?: Millis
  /** Node 0 and the first relay each post at these times. */
  readonly postsAt?: readonly Millis[]
  readonly downtime?: readonly [from: Millis, to: Millis]
  /** Splits off node 0, one validator, and one relay. */
  readonly partition?: readonly [from: Millis, to: Millis]
  /** From this time on, only node 0's dials get through, so that no other node reconnects it by luck. */
  readonly othersStopDialingAt?: Millis
  /** From this time on, honest nodes accept no discovery connections, so that a lucky dial can't rescue node 0. */
  readonly discoveryClosesAt?: Millis
  /** Node 0 can reach only attackers. */
  readonly jam?: readonly [from: Millis, to: Millis]
  /** The relays take turns being down for half of this interval. */
  readonly churnInterval?: Millis
  readonly loss?: number
}

const copies = <T>(count: number, item: T): T[] => Array.from({ length: count }, () => item)

function scriptOf(audit: Audit): FullNodeScript {
  return { ...audit, audit, joinsAt: 0, attackers: [], clockOffset: auditClockOffset(audit) }
}

export const fullNodeStages: { readonly [stage in FullNodeStage]: FullNodeScript } = {
  open: { joinsAt: 0, endsAt: Infinity, attackers: chainAttacks },
  join: { joinsAt: 4000, endsAt: 30_000, attackers: copies(2, 'foreigner'), attackAt: 4000 },
  relay: {
    joinsAt: 2000,
    endsAt: 36_000,
    attackers: ['forger', 'post-forger', 'impostor', 'foreigner'],
    attackAt: 12_000,
    postsAt: [24_500],
  },
  sync: {
    joinsAt: 44_000,
    endsAt: 90_000,
    attackers: ['boaster', 'sync-forger'],
    attackAt: 42_000,
    downtime: [64_000, 70_000],
  },
  heal: {
    joinsAt: 2000,
    endsAt: 106_000,
    attackers: [],
    bootnodeDiesAt: 16_000,
    partition: [16_000, 76_000],
    othersStopDialingAt: 76_000,
  },
  eclipse: {
    joinsAt: 2000,
    endsAt: 112_000,
    attackers: copies(14, 'sybil'),
    attackAt: 12_000,
    sybilsRelay: [14_000, 24_000],
    bootnodeDiesAt: 16_000,
    downtime: [32_000, 34_000],
    botnetAt: 35_000,
    jam: [32_000, 54_000],
    discoveryClosesAt: 54_000,
  },
  flood: {
    joinsAt: 2000,
    endsAt: 40_000,
    attackers: ['spammer', 'leech', 'sync-leech'],
    attackAt: 12_000,
    postsAt: [24_500, 28_500],
  },
  mainnet: {
    joinsAt: 8000,
    endsAt: 110_000,
    attackers: [...chainAttacks, ...copies<ChainAttack>(3, 'sybil')],
    attackAt: 44_000,
    bootnodeDiesAt: 24_000,
    partition: [24_000, 54_000],
    downtime: [50_000, 54_000],
    crowdAt: 66_000,
    // The jam outlasts gossip's repair rounds, but no connection times out.
    jam: [84_000, 88_000],
    postsAt: [84_100],
    churnInterval: 16_000,
    loss: 0.02,
  },
  'join-audit': scriptOf(joinAudit),
  'relay-audit': scriptOf(relayAudit),
  'sync-audit': scriptOf(syncAudit),
  'heal-audit': scriptOf(healAudit),
  'flood-audit': scriptOf(floodAudit),
  'churn-audit': scriptOf(churnAudit),
  'forgery-audit': scriptOf(forgeryAudit),
  'fork-audit': scriptOf(forkAudit),
  soak: scriptOf(soakAudit),
  // The eclipse in revision 1 of the lab, which has no botnet, and whose Sybils never deliver a block.
  'eclipse-basic': {
    joinsAt: 2000,
    endsAt: 106_000,
    attackers: copies(14, 'sybil'),
    attackAt: 16_000,
    bootnodeDiesAt: 16_000,
    downtime: [24_000, 26_000],
    jam: [24_000, 46_000],
    discoveryClosesAt: 46_000,
  },
}

/** A run's chain, and each node's role. Node `n` owns account `n`. */
export interface FullNodeCast extends ChainKeys {
  readonly roles: readonly FullNodeRole[]
}

const validators = 3

export function rolesOf(stage: FullNodeStage, relays: number): FullNodeRole[] {
  const { audit, attackers, crowdAt, botnetAt } = fullNodeStages[stage]
  const roles: FullNodeRole[] = ['subject', 'bootnode', 'probe']
  if (audit !== undefined) return [...roles, ...audit.peers.map(({ role }) => role)]
  roles.push(...copies(validators, 'validator' as const), ...copies(relays, 'relay' as const), ...attackers)
  if (crowdAt !== undefined) roles.push('crowd')
  if (botnetAt !== undefined) roles.push('botnet')
  return roles
}

export function castOf(seed: number, stage: FullNodeStage, relays: number): FullNodeCast {
  const roles = rolesOf(stage, relays)
  return { roles, ...createChain(deriveStream(seed, 'keys'), { name: 'peerlab', validators, accounts: roles.length }) }
}
