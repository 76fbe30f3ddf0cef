/** The former names of renamed exports, so that existing imports keep working. */
export {
  /** @deprecated Use `EclipseInspection`. */ type EclipseInspection as EclipseLook,
} from '../scenarios/05-eclipse/eclipse/world.ts'
export {
  /** @deprecated Use `LookupQuery`. */ type LookupQuery as LookupAsk,
} from '../scenarios/06-libp2p/kademlia/lookups.ts'
export {
  /** @deprecated Use `DialerInspection`. */ type DialerInspection as DialerLook,
} from '../scenarios/06-libp2p/multiaddr/world.ts'
export {
  /** @deprecated Use `NatPeerInspection`. */ type NatPeerInspection as NatPeerLook,
} from '../scenarios/07-nat/nat-traversal/world.ts'
export {
  /** @deprecated Use `PunchingOddsInspection`. */ type PunchingOddsInspection as PunchingOddsLook,
} from '../scenarios/07-nat/punching-odds.ts'
export {
  /** @deprecated Use `FloodServerInspection`. */ type FloodServerInspection as FloodServerLook,
} from '../scenarios/08-dos/flood/world.ts'
export {
  /** @deprecated Use `PeerScoringInspection`. */ type PeerScoringInspection as PeerScoringLook,
} from '../scenarios/08-dos/peer-scoring.ts'
export {
  /** @deprecated Use `RedundancyScheme`. */ type RedundancyScheme as StoredWay,
} from '../scenarios/14-storage/coding.ts'
