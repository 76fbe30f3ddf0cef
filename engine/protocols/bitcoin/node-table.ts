import type { Data } from '../../core/data.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { AddressTable } from '../address-table/address-table.ts'
import type { Ipv4Endpoint } from '../address-table/endpoint.ts'
import { restoreTable, saveTable } from '../address-table/saved-table.ts'
import type { TableParameters } from '../address-table/table-parameters.ts'

/** The interface that a node requires of its address table. {@link AddressTable} documents each method. */
export interface NodeTable {
  readonly size: number
  find(endpoint: Ipv4Endpoint): { readonly lastTry: Millis | undefined } | undefined
  add(endpoint: Ipv4Endpoint, source: Ipv4Endpoint, seen: Millis): boolean
  good(endpoint: Ipv4Endpoint): void
  attempt(endpoint: Ipv4Endpoint): void
  /** Records a failed dial. Tables that count every attempt as a failure until it succeeds can omit this. */
  failed?(endpoint: Ipv4Endpoint): void
  connected(endpoint: Ipv4Endpoint): void
  select(options?: { readonly outgoing?: number; readonly newOnly?: boolean }): Ipv4Endpoint | undefined
  sample(): readonly { readonly endpoint: Ipv4Endpoint; readonly time: Millis }[]
  /** Tables without test-before-evict can omit this. */
  selectTriedCollision?(): Ipv4Endpoint | undefined
  closest(endpoint: Ipv4Endpoint, peers: readonly Ipv4Endpoint[], count: number): Ipv4Endpoint[]
}

/** Loads and saves a node's address table. */
export interface TablePersistence<T extends NodeTable> {
  /** @param saved the stored table, or undefined on the node's first start */
  open(host: Host, saved: Data | undefined): T
  save(table: T): Data
}

export function bitcoinTable(parameters: TableParameters): TablePersistence<AddressTable> {
  return {
    open(host, saved) {
      const options = { random: host.random, now: () => host.now, parameters }
      return saved === undefined ? new AddressTable(options) : restoreTable(saved, options)
    },
    save: saveTable,
  }
}
