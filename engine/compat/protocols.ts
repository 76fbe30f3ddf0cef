/** The former names of renamed exports, so that existing imports keep working. */
export { /** @deprecated Use `getChance`. */ getChance as chanceOf } from '../protocols/address-table/table-entry.ts'
export {
  /** @deprecated Use `MaliciousAddrPeer`. */ MaliciousAddrPeer as AddressLiar,
  /** @deprecated Use `MaliciousAddrPeerOptions`. */ type MaliciousAddrPeerOptions as AddressLiarOptions,
} from '../protocols/attackers/malicious-addr-peer.ts'
export {
  /** @deprecated Use `MaliciousDiscoveryPeer`. */ MaliciousDiscoveryPeer as PeerLiar,
  /** @deprecated Use `MaliciousDiscoveryPeerOptions`. */ type MaliciousDiscoveryPeerOptions as PeerLiarOptions,
} from '../protocols/attackers/malicious-discovery-peer.ts'
export {
  /** @deprecated Use `anomalyThresholds`. */ anomalyThresholds as anomalySigns,
} from '../protocols/bitcoin/anomaly-detector.ts'
export {
  /** @deprecated Use `TablePersistence`. */ type TablePersistence as TableKeeper,
} from '../protocols/bitcoin/node-table.ts'
export {
  /** @deprecated Use `InventoryRequest`. */ type InventoryRequest as RollCall,
} from '../protocols/coded-storage/messages.ts'
export {
  /** @deprecated Use `BlockProposer`. */ BlockProposer as BlockAuthor,
} from '../protocols/data-sampling/block-proposer.ts'
export {
  /** @deprecated Use `CustodyNode`. */ CustodyNode as ColumnKeeper,
} from '../protocols/data-sampling/custody-node.ts'
export {
  /** @deprecated Use `DialerCapabilities`. */ type DialerCapabilities as DialerSkills,
} from '../protocols/multiaddr/dial-plan.ts'
export {
  /** @deprecated Use `NatDiscoveryResult`. */ type NatDiscoveryResult as NatFindings,
} from '../protocols/nat-traversal/nat-discovery.ts'
export {
  /** @deprecated Use `SiteRequest`. */ type SiteRequest as SiteQuestion,
  /** @deprecated Use `SiteResponse`. */ type SiteResponse as SiteAnswer,
} from '../protocols/onion/messages.ts'
export {
  /** @deprecated Use `ByzantineReplica`. */ ByzantineReplica as LyingReplica,
} from '../protocols/pbft/byzantine-replica.ts'
export {
  /** @deprecated Use `InitialPieces`. */ type InitialPieces as GivenPieces,
} from '../protocols/piece-exchange/piece-store.ts'
export {
  /** @deprecated Use `MaliciousRecordNode`. */ MaliciousRecordNode as RecordLiar,
  /** @deprecated Use `RecordAttack`. */ type RecordAttack as RecordLie,
} from '../protocols/records/malicious-record-node.ts'
export { /** @deprecated Use `verifyRecord`. */ verifyRecord as isGenuine } from '../protocols/records/signed-record.ts'
export {
  /** @deprecated Use `ScoringNode`. */ ScoringNode as ShareJudge,
  /** @deprecated Use `ScoredPeer`. */ ScoredPeer as ShareGiver,
} from '../protocols/scored-exchange.ts'
export {
  /** @deprecated Use `PieceListMessage`. */ type PieceListMessage as AboutPieces,
} from '../protocols/swarm/messages.ts'
export {
  /** @deprecated Use `SybilRegion`. */ SybilRegion as SybilCrowd,
  /** @deprecated Use `SybilRegionOptions`. */ type SybilRegionOptions as SybilCrowdOptions,
} from '../protocols/sybil-limit/sybil-attacker.ts'
export {
  /** @deprecated Use `ChokeMessage`. */ type ChokeMessage as ChangeOfPlace,
  /** @deprecated Use `PieceTransfer`. */ type PieceTransfer as OnePiece,
} from '../protocols/tit-for-tat.ts'
export {
  /** @deprecated Use `WorkRequest`. */ type WorkRequest as AskForWork,
} from '../protocols/volunteers/messages.ts'
