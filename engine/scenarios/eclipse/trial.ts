import { groupBy } from '../../core/group-by.ts'
import { deriveStream } from '../../core/random.ts'
import { AddressTable } from '../../protocols/address-table/address-table.ts'
import { groupOf, type Ipv4Endpoint } from '../../protocols/address-table/endpoint.ts'
import type { TableEntry } from '../../protocols/address-table/table-entry.ts'
import type { NodeTable } from '../../protocols/bitcoin/node-table.ts'
import { LabTable } from './lab-table.ts'

/** What a table is like for who would own it. */
export interface TableShares {
  /** Of the tried addresses, the attacker's: 0 to 1; null where there are none. */
  readonly tried: number | null
  /** Of the new addresses, those where nobody is. */
  readonly trash: number | null
  readonly triedCount: number
  readonly newCount: number
}

/** Counts a table's entries; looks at all of them. */
export function sharesOf(
  table: AddressTable | LabTable,
  isAttacker: (endpoint: Ipv4Endpoint) => boolean,
  isNobody: (endpoint: Ipv4Endpoint) => boolean,
): TableShares {
  const counts = { tried: 0, new: 0, attackers: 0, trash: 0 }
  for (const { endpoint, inTried } of entriesOf(table)) {
    counts[inTried ? 'tried' : 'new']++
    if (inTried && isAttacker(endpoint)) counts.attackers++
    if (!inTried && isNobody(endpoint)) counts.trash++
  }
  return {
    tried: counts.tried === 0 ? null : counts.attackers / counts.tried,
    trash: counts.new === 0 ? null : counts.trash / counts.new,
    triedCount: counts.tried,
    newCount: counts.new,
  }
}

export interface TrialOptions {
  readonly seed: number
  /** Tells the draws of this trial from others. */
  readonly label: string
  readonly now: number
  /** How many connections the node makes, no two into one group. */
  readonly connections: number
  readonly tries: number
  readonly answers: (endpoint: Ipv4Endpoint) => boolean
  readonly isAttacker: (endpoint: Ipv4Endpoint) => boolean
}

/** Who is in which bucket. A lab's table has places; as many of them are a bucket as Bitcoin would put into one. */
export function bucketsOf(
  table: AddressTable | LabTable,
  bucketSize: number,
): {
  readonly tried: readonly (readonly [bucket: number, endpoint: Ipv4Endpoint])[]
  readonly newIn: (bucket: number) => readonly Pick<TableEntry, 'endpoint'>[]
  readonly newCount: number
} {
  if (table instanceof AddressTable) {
    const { store, newCount } = table
    const tried = [...store.entries].filter(({ inTried }) => inTried)
    return {
      tried: tried.map(({ endpoint }) => [store.placement.triedBucket(endpoint), endpoint]),
      newIn: (bucket) => store.new.entries(bucket),
      newCount,
    }
  }
  const { tried, heard } = table.contents
  const heardIn = groupBy(heard, ([place]) => Math.floor(place / bucketSize))
  return {
    tried: tried.map(([place, endpoint]) => [Math.floor(place / bucketSize), endpoint]),
    newIn: (bucket) => (heardIn.get(bucket) ?? []).map(([, endpoint]) => ({ endpoint })),
    newCount: heard.length,
  }
}

/** Whom a table knows, and whether a connection with each succeeded. */
export function entriesOf(table: AddressTable | LabTable): Iterable<Pick<TableEntry, 'endpoint' | 'inTried'>> {
  if (table instanceof AddressTable) return table.store.entries
  const { tried, heard } = table.contents
  return [
    ...tried.map(([, endpoint]) => ({ endpoint, inTried: true })),
    ...heard.map(([, endpoint]) => ({ endpoint, inTried: false })),
  ]
}

/** One address of its table is drawn so many times before the node is taken to have found nobody. */
const maxDraws = 2000

/** More than any node of the scenario has. */
const trialNode = 1000

/**
 * How often the node would go to the attacker with all of its connections, if it restarted now: tries on a copy of its
 * table, with the table's own selection. Where nobody answers, it draws again.
 */
export function trialRestarts(table: AddressTable | LabTable, options: TrialOptions): number {
  const { seed, label, now, tries } = options
  const random = deriveStream(seed, 'trial', label)
  let captured = 0
  if (table instanceof LabTable) {
    for (const each of table.restarted(trialNode, tries, random)) if (isCaptured(each, options)) captured++
    return captured / tries
  }
  const copy = new AddressTable({ random, now: () => now, parameters: table.parameters, key: table.key })
  for (const entry of table.store.entries) {
    // As after a restart: tries are forgotten.
    const fresh: TableEntry = { ...entry, lastTry: undefined, newBuckets: [] }
    if (entry.inTried) copy.store.putInTried(fresh, copy.store.placement.triedBucket(entry.endpoint))
    for (const bucket of entry.newBuckets) copy.store.putInNew(fresh, bucket, now)
  }
  for (let i = 0; i < tries; i++) if (isCaptured(copy, options)) captured++
  return captured / tries
}

function isCaptured(table: NodeTable, { connections, answers, isAttacker }: TrialOptions): boolean {
  const groups = new Set<number>()
  for (let draws = 0; groups.size < connections && draws < maxDraws; draws++) {
    const peer = table.select({ outgoing: groups.size })
    if (peer === undefined) return false
    if (groups.has(groupOf(peer)) || !answers(peer)) continue
    if (!isAttacker(peer)) return false
    groups.add(groupOf(peer))
  }
  return groups.size > 0
}
