import type { Host, Protocol } from '../../core/host.ts'
import type { AskedTable, TableOptions } from '../../layers/address-manager-api.ts'
import { Discovery } from '../discovery/discovery.ts'
import { Gossip, type GossipOptions } from '../gossip.ts'
import { PeerTable } from '../peer-table.ts'
import type { Publish } from '../rumor.ts'
import type { FullNodeOptions, partOptions } from './options.ts'

/** What the full node needs from a gossip protocol. */
export interface GossipPart extends Protocol {
  onCommand(command: Publish): void
}

/** What the full node needs from an address table. */
export interface AddressTablePart extends AskedTable {
  onStart?(): void
}

/** The classes of labs 02, 03, and 05, with only the members that every solution has. */
export interface Parts {
  readonly Discovery: new (host: Host, options: Record<keyof typeof partOptions.discovery, number>) => Protocol
  readonly Gossip: new (host: Host, options: GossipOptions) => GossipPart
  readonly PeerTable: new (host: Host, options: TableOptions) => AddressTablePart
}

const builtInParts: Parts = { Discovery, Gossip, PeerTable }

/** Lets a check repeat a failed run with the built-in parts, to narrow down which file has the bug. */
export function plugIn(parts: Parts): {
  /** Returns the classes that a node should mount. */
  readonly partsFor: (options: FullNodeOptions) => Parts
  /** Names the classes that aren't built in. */
  readonly ownParts: () => string[]
} {
  const names = Object.keys(builtInParts) as (keyof Parts)[]
  return {
    partsFor: (options) => (options.builtInParts === true ? builtInParts : parts),
    ownParts: () => names.filter((name) => parts[name] !== builtInParts[name]),
  }
}
