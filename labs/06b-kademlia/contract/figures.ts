/** Draws the nodes that the code returned below those that it should have. */
import type { Emphasis, Slot, SlotRow, SlotsFigure } from '@peerlab/engine/judging'

const maxSlots = 8

/** A long row skips ahead to its first emphasized slot. */
export function toRow(label: string, slots: readonly Slot[]): SlotRow {
  const start = Math.max(0, slots.findIndex(({ emphasis }) => emphasis !== undefined) + 1 - maxSlots)
  return { label, slots: slots.slice(start, start + maxSlots), omitted: Math.max(0, slots.length - maxSlots) }
}

/** Only the nodes that the headline is about, and not those that they displaced. */
export interface NodeFaults {
  readonly missing?: readonly number[]
  readonly wrong?: readonly number[]
}

export function drawNodes(
  expected: readonly number[],
  actual: readonly number[],
  { missing = [], wrong = [] }: NodeFaults,
): SlotsFigure {
  const toSlots = (nodes: readonly number[], faulty: readonly number[], emphasis: Emphasis): Slot[] =>
    nodes.map((node, i) => ({
      label: String(node),
      ...(faulty.includes(node) && nodes.lastIndexOf(node) === i && { emphasis }),
    }))
  return {
    kind: 'slots',
    name: 'Nodes, closest to the target first',
    rows: [toRow('expected', toSlots(expected, missing, 'missing')), toRow('yours', toSlots(actual, wrong, 'wrong'))],
  }
}
