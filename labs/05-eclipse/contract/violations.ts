/** The violations that both the short tests and the soak tests can find. */
import type { Address } from '@peerlab/engine'
import {
  failedCall,
  findGrowingField,
  plural,
  show,
  toFinding,
  violation,
  type Finding,
  type SlotsFigure,
  type StateSize,
  type SubjectFailure,
  type Violation,
} from '@peerlab/engine/judging'
import { changeFigure, drawSlot, mapFigure, type SlotChange } from './figures.ts'
import { showAddress, type MapName, type Slots, type TableHarness } from './table-harness.ts'

type Explanation = Pick<Violation, 'note' | 'method'>

/** The method that adds addresses to each map. */
export const addingMethod = { tried: 'answered', heard: 'hear' } as const

/** Words in the names of the fields that record which addresses are waiting for a slot. */
export const contestState = ['wait', 'contest', 'pending', 'collision']

/** Returns the slots of `before` that no longer hold the same address. */
export function changedSlots(before: Slots, after: Slots): number[] {
  return [...before.keys()].filter((slot) => after.get(slot) !== before.get(slot))
}

export function slotOutOfRange(name: MapName, size: number, address: Address, slot: number): Violation {
  return violation('eclipse/slot-range', {
    should: `The slots of \`${name}\` should be numbered 0 to ${size - 1}`,
    but: `${addingMethod[name]}() used slot ${show(slot)}`,
    method: addingMethod[name],
    figure: mapFigure(name, [
      { label: 'valid', slots: ['slot 0', 'slot 1', '…', `slot ${size - 1}`].map((label) => ({ label })) },
      { label: 'yours', slots: [drawSlot(slot, address, 'wrong')], fault: 'out of range' },
    ]),
  })
}

/** Finds an entry that lost its slot when other addresses were added. */
export function findEviction(name: MapName, before: Slots, after: Slots): Violation | undefined {
  const [slot] = changedSlots(before, after)
  if (slot === undefined) return undefined
  const method = addingMethod[name]
  const facts = {
    should: `An address in \`${name}\` should keep its slot until a dial to it fails`,
    but: after.has(slot) ? `${method}() replaced it with a newer one` : `${method}() removed it`,
    method,
    figure: changeFigure({ name, before, after, slot, step: `${method}()` }, 'occupant lost'),
  }
  return name === 'heard'
    ? violation('eclipse/keep-first-advertised', facts)
    : violation('eclipse/test-before-evict', facts)
}

export function evictedDespiteResponse(change: Pick<SlotChange, 'before' | 'after' | 'slot'>): Violation {
  return violation('eclipse/keep-live-occupant', {
    should: '`tried` should stay the same when an occupant responds to its test',
    but: `answered() evicted the address in slot ${change.slot}`,
    method: 'answered',
    figure: changeFigure({ ...change, name: 'tried', step: 'answered()' }, 'occupant lost'),
  })
}

export function notReplaced(change: Pick<SlotChange, 'before' | 'after' | 'slot'>): Violation {
  const { before, after, slot } = change
  const outcome = after.has(slot) ? 'another address got it' : 'the slot is now empty'
  return violation('eclipse/replace-dead-occupant', {
    should: `The waiting address should get slot ${slot} when its occupant fails the test`,
    but: after.get(slot) === before.get(slot) ? 'the dead address kept its slot' : outcome,
    // If the slot is occupied, answered() may have recorded the wrong address as waiting.
    method: after.has(slot) ? null : 'failed',
    figure: changeFigure({ ...change, name: 'tried', step: 'failed()' }, 'not the waiting address'),
    state: contestState,
  })
}

export function invalidTestTarget(table: TableHarness, target: Address | null): Violation {
  return violation('eclipse/test-the-occupant', {
    should: 'test() should return the occupant of a contested slot',
    but: target === null ? 'it returned no address' : `it returned ${showAddress(target)}, which isn't in \`tried\``,
    note: describeTarget(table, target),
    // Without a result, answered() may have failed to record the contest.
    method: target === null ? null : 'test',
    figure: drawTarget(table, target),
    state: contestState,
  })
}

function drawTarget({ tried }: TableHarness, target: Address | null): SlotsFigure {
  const occupant = target === null ? undefined : tried.get(target)
  const expected = occupant === undefined ? 'an address in tried' : showAddress(occupant)
  return {
    kind: 'slots',
    name: 'The result of test()',
    rows: [
      { label: 'expected', slots: [{ label: expected, emphasis: 'subject' }] },
      { label: 'yours', slots: [{ label: showAddress(target), emphasis: 'wrong' }] },
    ],
  }
}

function describeTarget(table: TableHarness, target: Address | null): string | undefined {
  if (target === null) return 'Earlier, answered() had received addresses whose slots were taken.'
  if (table.tried.has(target)) return 'That is the number of a slot in `tried`.'
  const method = table.lastPassedTo(target)
  if (method === 'answered') return "That's a newcomer, which is waiting for a slot."
  return method && `That address was last passed to ${method}().`
}

export function overNetgroupLimit(name: MapName, used: number, limit: number): Violation {
  const facts = {
    but: `they got ${used}`,
    method: addingMethod[name],
    measured: { name: `Slots used in ${name}`, value: used, limit },
    state: [],
  }
  if (name === 'tried') {
    return violation('eclipse/netgroup-limit', {
      should: `Addresses in one netgroup should get at most ${limit} slots of \`tried\` (triedPerGroup)`,
      ...facts,
    })
  }
  return violation('eclipse/source-limit', {
    should: `Sources in one netgroup should share at most ${limit} slots of \`heard\` (heardPerGroup)`,
    ...facts,
  })
}

/** @param restart counts from 1 */
export function findLostInRestart(
  { name, before, after }: Pick<SlotChange, 'name' | 'before' | 'after'>,
  restart: number,
): Violation | undefined {
  const lost = changedSlots(before, after)
  if (lost.length === 0) return undefined
  const kept = new Set(after.values())
  const fate = lost.some((slot) => kept.has(before.get(slot)!)) ? 'lost or moved' : 'lost'
  return violation('eclipse/persist-table', {
    should: `\`${name}\` should be the same after save() and onStart()`,
    but: `restart ${restart} ${fate} ${lost.length === before.size ? 'all' : lost.length} of its ${before.size} addresses`,
    state: ['storage'],
    method: null,
    figure: changeFigure({ name, before, after, slot: lost[0]!, step: 'restart' }, 'not restored'),
  })
}

/** Explains a loss by entries that were loaded into the wrong map. */
export function findMixedUpMaps(
  table: TableHarness,
  name: MapName,
  before: Record<MapName, Slots>,
): Violation | undefined {
  const other = name === 'tried' ? 'heard' : 'tried'
  const after = table[name]
  const foreign = [...after].filter(
    ([slot, address]) => before[other].get(slot) === address && before[name].get(slot) !== address,
  )
  if (foreign.length === 0) return undefined
  const [slot] = foreign.find(([each]) => before[name].has(each)) ?? foreign[0]!
  return violation('eclipse/restore-each-map', {
    should: `\`${name}\` should be the same after save() and onStart()`,
    but: `it now has ${plural(foreign.length, 'entry', 'entries')} from \`${other}\``,
    method: null,
    ...explainSaved(table, name, before),
    figure: changeFigure({ name, before: before[name], after, slot, step: 'restart' }, `came from ${other}`),
  })
}

/** Says nothing if the table saves addresses in a format that we can't read. */
function explainSaved(table: TableHarness, name: MapName, before: Record<MapName, Slots>): Explanation {
  const isSaved = (slots: Slots): boolean => [...slots.values()].every((address) => table.appearsInStorage(address))
  if (isSaved(before[name])) return { note: `Every address from \`${name}\` did reach \`host.storage\`.` }
  return Object.values(before).some(isSaved)
    ? { note: `save() left out addresses from \`${name}\`.`, method: 'save' }
    : {}
}

/** Tells apart entries that weren't saved and entries that weren't loaded. */
export function explainRestart(table: TableHarness, name: MapName, before: Record<MapName, Slots>): Explanation {
  const after = table[name]
  const lost = changedSlots(before[name], after).map((slot) => before[name].get(slot)!)
  if (lost.every((address) => after.has(address)))
    return { note: 'Those addresses are now keys of the map, not values.' }
  const hasMoved = [...after].some(([slot, address]) => lost.includes(address) && before[name].get(slot) !== address)
  if (hasMoved) return { note: 'Addresses came back in other slots.' }
  const isSaved = (address: Address): boolean => table.appearsInStorage(address)
  if (lost.every(isSaved)) {
    // If nothing was loaded, either method may have the wrong storage key.
    if (table.tried.size + table.heard.size === 0)
      return { note: 'save() stored them, but onStart() loaded nothing into either map.' }
    return { note: "save() stored them, but onStart() didn't put them back.", method: 'onStart' }
  }
  const isReadable = [...before.tried.values(), ...before.heard.values()].some(isSaved)
  if (!isReadable || lost.some(isSaved)) return {}
  return { note: "Those addresses aren't in `host.storage`, although others are.", method: 'save' }
}

export function stillInHeard(address: Address, before: Slots, after: Slots): Violation {
  const holding = (slots: Slots): number[] => [...slots.keys()].filter((slot) => slots.get(slot) === address)
  const held = [...new Set([...holding(before), ...holding(after)])]
  const left = holding(after)
  const shown = [...new Set([held[0]!, ...left])].slice(0, 2)
  return violation('eclipse/drop-dead-address', {
    should: 'failed() should remove an address from every slot of `heard`',
    but:
      held.length === 1
        ? `the address is still in slot ${show(left[0])}`
        : `the address is still in ${left.length === held.length ? 'all' : left.length} of its ${held.length} slots`,
    method: 'failed',
    figure: mapFigure('heard', [
      { label: 'before', slots: shown.map((slot) => drawSlot(slot, before.get(slot), 'subject')) },
      {
        label: 'after failed()',
        slots: shown.map((slot) => drawSlot(slot, after.get(slot), left.includes(slot) ? 'wrong' : undefined)),
        fault: 'still there',
      },
    ]),
  })
}

export function droppedFromTried(before: Slots, after: Slots, failures: string): Violation {
  const [slot] = changedSlots(before, after)
  return violation('eclipse/keep-tried-address', {
    should: 'An address in `tried` should stay there when a dial fails',
    but: `it was gone after ${failures}`,
    note: 'No other address wanted its slot.',
    method: slot === undefined ? 'answered' : 'failed',
    figure:
      slot === undefined
        ? undefined
        : changeFigure({ name: 'tried', before, after, slot, step: 'failed()' }, 'removed'),
  })
}

/** @param samples the table's size at the end of each interval */
export function keepsGrowing(samples: readonly StateSize[], unit: 'entries' | 'bytes', intervalMs: number): Violation {
  const field = findGrowingField(
    samples.map(({ parts = [] }) => ({ parts })),
    unit,
  )
  const name = field === undefined ? 'its state' : `\`${field.name}\``
  const sizes = field?.sizes ?? samples.map((sample) => sample[unit])
  const points = sizes.map((value, i) => ({ time: (i + 1) * intervalMs, value }))
  return violation('eclipse/bounded-state', {
    should: 'A table with a fixed number of slots should stop growing',
    but: `${name} grew from ${sizes[0]} to ${sizes.at(-1)} ${unit}`,
    method: null,
    figure: {
      kind: 'level',
      name: `The size of ${name}, in ${unit}`,
      points,
      fault: { ...points.at(-1)!, label: 'still growing' },
    },
  })
}

export function unusableTable(reason: string): Violation {
  return violation('eclipse/usable-table', {
    should: 'The node should be able to use your table',
    but: reason,
    method: null,
  })
}

/** Describes an exception or a missing export. */
export function tableFailure(error: SubjectFailure, property: string): Omit<Finding, 'spec'> {
  if (error.name === 'MissingExport') return failedCall('PeerTable', error, { property })
  const thrown = violation('eclipse/table-throws', {
    should: 'Your table should handle every call',
    but: `it threw ${error.name}: ${error.message}`,
    mark: `throws ${error.name}`,
  })
  return toFinding(thrown, { kind: 'crashed' as const, property })
}
