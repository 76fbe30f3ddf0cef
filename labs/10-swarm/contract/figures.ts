/** Draws the candidates for a decision in the order in which a node should prefer them. */
import { who, type RankingFigure, type RankingRow, type Slot, type SlotsFigure } from '@peerlab/engine/judging'
import type { PieceRequest, Round } from './evidence.ts'

const maxRows = 8
const maxRounds = 4

/** Keeps the rows that are marked or chosen, and then the best of the others. */
function selectRows(rows: readonly RankingRow[]): RankingRow[] {
  const priority = ({ fault, choice }: RankingRow): number => (fault ? 0 : choice ? 1 : 2)
  const kept = rows.toSorted((a, b) => priority(a) - priority(b)).slice(0, maxRows)
  return rows.filter((row) => kept.includes(row))
}

export function rarityFigure({ peer, piece: requested, useful }: PieceRequest): RankingFigure {
  const rows = [...useful].map(([piece, value]) => ({
    label: `piece ${piece}`,
    value,
    ...(piece === requested && { fault: 'requested' }),
  }))
  const shown = selectRows(rows.toSorted((a, b) => a.value - b.value))
  return {
    kind: 'ranking',
    name: `Neighbors that have each useful piece of node ${peer}`,
    rows: shown,
    cutoff: { count: shown.filter(({ value }) => value === shown[0]!.value).length, label: 'rarest' },
  }
}

/** Ranks the interested neighbors, and marks one of them. */
export function uploadFigure(
  { event, interested, unchoked }: Round,
  slots: number,
  marked: { readonly peer: number; readonly fault: string },
): RankingFigure {
  const rows = [...interested].map(([peer, value]) => ({
    label: who(peer),
    value,
    ...(unchoked.includes(peer) && { choice: 'unchoked' }),
    ...(peer === marked.peer && { fault: marked.fault }),
  }))
  const ranked = rows.toSorted((a, b) => b.value - a.value || Number(!a.choice) - Number(!b.choice))
  const shown = selectRows(ranked)
  const count = ranked.slice(0, slots - 1).filter((row) => shown.includes(row)).length
  return {
    kind: 'ranking',
    name: `Pieces that node ${event.node} received in the last round`,
    rows: shown,
    cutoff: { count, label: 'earned a slot' },
  }
}

export function slotsFigure({ event, interested, unchoked }: Round, slots: number): SlotsFigure {
  const filled = unchoked.map((peer, i): Slot => {
    if (!interested.has(peer)) return { label: who(peer), detail: 'not interested', emphasis: 'wrong' }
    return i < slots
      ? { label: who(peer), emphasis: 'subject' }
      : { label: who(peer), detail: 'extra', emphasis: 'wrong' }
  })
  const unused = Array.from({ length: Math.min(slots, interested.size) - unchoked.length }, (): Slot => ({
    label: 'a peer',
    emphasis: 'missing',
  }))
  const waiting = [...interested.keys()]
    .filter((peer) => !unchoked.includes(peer))
    .map((peer) => ({ label: who(peer) }))
  const row = (label: string, all: readonly Slot[]) => ({
    label,
    slots: all.slice(0, maxRows),
    omitted: Math.max(0, all.length - maxRows),
  })
  return {
    kind: 'slots',
    name: `The upload slots of node ${event.node}, and the interested neighbors without one`,
    rows: [row('unchoked', [...filled, ...unused]), row('waiting', waiting)],
  }
}

/** Shows one node's slots over several rounds, and marks the neighbors that never leave them. */
export function roundsFigure(rounds: readonly Round[], stuck: readonly number[]): SlotsFigure {
  const rows = rounds.slice(0, maxRounds).map(({ event, unchoked, interested }) => ({
    label: `at ${Math.round(event.time / 1000)} s`,
    slots: unchoked.slice(0, maxRows).map((peer): Slot => ({
      label: who(peer),
      detail: `sent ${interested.get(peer) ?? 0}`,
      ...(stuck.includes(peer) && { emphasis: 'wrong' }),
    })),
  }))
  return { kind: 'slots', name: `Neighbors that node ${rounds[0]!.event.node} unchoked in each round`, rows }
}

/** Counts each interested neighbor's rounds in a slot, and marks one that never had one. */
export function turnsFigure(rounds: readonly Round[], neglected: number): RankingFigure {
  const rows = [...rounds.at(-1)!.interested.keys()].map((peer) => ({
    label: who(peer),
    value: rounds.filter(({ unchoked }) => unchoked.includes(peer)).length,
    ...(peer === neglected && { fault: 'never unchoked' }),
  }))
  return { kind: 'ranking', name: 'Rounds in a slot', rows: selectRows(rows.toSorted((a, b) => b.value - a.value)) }
}
