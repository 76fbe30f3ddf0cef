/** The data types that built-in scenarios expose to views, and the scenario helpers that other packages reuse. */
export { drawArrivals, drawRoles, type Role, type RoleValues } from './shared/bootstrap-roles.ts'
export { drawLiars } from './01-centralized-vs-decentralized/file-distribution/roles.ts'
export * from './03-gossip/gossip/protocol.ts'
export type { ArchitecturesOverview } from './01-centralized-vs-decentralized/architectures/world.ts'
export { Lookups, type Lookup, type LookupQuery, type LookupsOptions } from './06-libp2p/kademlia/lookups.ts'
export { fullTable, kademliaContacts, keyOf, type Lie } from './shared/kademlia-network.ts'
export type * from './shown.ts'
export { keptFile } from './14-storage/repair/world.ts'
export { divergedStores } from './04-partitions/reconciliation/stores.ts'
export {
  parameters as botnetParameters,
  planBotnet,
  type BotnetValues,
  type PlannedNode,
  type PlannedRequest,
} from './08-dos/botnet/plan.ts'
export { opNodeSetup, setupOf as resolveScoreSetup, type ScoreSetup } from './08-dos/gossipsub-score/setup.ts'
export { parameters as scoreParameters } from './08-dos/gossipsub-score/parameters.ts'
export { scoreWorld } from './08-dos/gossipsub-score/world.ts'
export { castOf as chainSyncCast } from './17-full-node/chain-sync/peers.ts'
export type { Forgery as FullNodeForgery } from './17-full-node/full-node/audits/forgery.ts'
export type { Fork as FullNodeFork } from './17-full-node/full-node/audits/fork.ts'
export { crowdAddresses as fullNodeCrowd } from './17-full-node/full-node/crowd.ts'
export {
  castOf as fullNodeCast,
  fullNodeStages,
  type FullNodeCast,
  type FullNodeRole,
  type FullNodeScript,
  type FullNodeStage,
} from './17-full-node/full-node/stages.ts'
