/** Tells apart bugs with the same symptom. The probes make further calls, so they run only after a check has failed. */
import type { Address } from '@peerlab/engine'
import { show } from '@peerlab/engine/judging'
import {
  addressInGroup,
  randomAddresses,
  source,
  TableError,
  type MapName,
  type TableHarness,
} from './table-harness.ts'
import { changedSlots } from './violations.ts'

/** An exception in a probe must not replace the failure that it was meant to explain. */
export function tryProbe<T>(probe: () => T): T | undefined {
  try {
    return probe()
  } catch (error) {
    if (error instanceof TableError) return undefined
    throw error
  }
}

export function describeMisstored(table: TableHarness, name: MapName, address: Address): string | undefined {
  const other = name === 'tried' ? 'heard' : 'tried'
  if (table[name].has(address)) return "The address is the entry's key, not its value."
  if ([...table[other].values()].includes(address)) return `The address is in \`${other}\` instead.`
  return [...table[name].values()].includes(source) ? "That's the source, which advertised the address." : undefined
}

/** Checks whether filling `tried` is what protects the slots of `heard`. */
export function probeOccupancyCheck(table: TableHarness, seed: number): string | undefined {
  table.answered(...randomAddresses(seed, 'probe peers', 200))
  const { tried, heard } = table
  table.hear(randomAddresses(seed, 'probe news', 200), source)
  const evicted = changedSlots(heard, table.heard)
  const shared = [...heard.keys()].filter((slot) => tried.has(slot))
  if (shared.length < 2 || evicted.length === 0 || shared.some((slot) => evicted.includes(slot))) return undefined
  return 'In a separate test, it kept an occupant whenever the slot with the same number was taken in `tried`.'
}

/** Compares an exceeded limit in `tried` with the limit in `heard`. */
export function probeTriedLimit(table: TableHarness, seed: number): string | undefined {
  const { tried, options } = table
  if (tried.size <= options.heardPerGroup / 2) return undefined
  if (tried.size <= options.heardPerGroup)
    return `They do stay within \`heardPerGroup\`, which is ${options.heardPerGroup}.`
  table.hear(randomAddresses(seed, 'probe news', 100), source)
  return table.heard.size > options.heardPerGroup
    ? 'In a separate test, the limit per netgroup had no effect in `heard` either.'
    : 'In a separate test, the limit in `heard` worked, so compare how the two maps choose a slot.'
}

/** Checks, in an empty table, whether the limit follows the advertised addresses instead of their source. */
export function probeHeardLimit(table: TableHarness): string {
  table.hear(
    Array.from({ length: 200 }, (_, host) => addressInGroup(40_000, host)),
    source,
  )
  const { size } = table.heard
  if (size > table.options.heardPerGroup) return 'In a separate test, even a single source exceeded the limit.'
  if (size === 1)
    return 'In a separate test, addresses from one netgroup got one slot, as if address and source were swapped.'
  return "The limit applies to the advertised address's netgroup instead of the source's."
}

export function describeUsedSlots({ tried, options }: TableHarness): string | undefined {
  const used = [...tried.keys()]
  if (used.length === 0) return undefined
  const match = (['triedPerGroup', 'heardPerGroup'] as const).find((name) => options[name] === used.length)
  if (used.every((slot) => slot < used.length)) {
    return `Every slot number is below ${used.length}${match ? `, which is \`options.${match}\`` : ''}.`
  }
  if (used.length > options.triedPerGroup) return undefined
  return `All netgroups share the same slots (${used.map((slot) => show(slot)).join(', ')}), as if they were one netgroup.`
}
