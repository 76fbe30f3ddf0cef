/** Draws a roll call for a failure. */
import { groupBy } from '@peerlab/engine'
import type { StateFigure } from '@peerlab/engine/judging'
import type { Fetched, RollCallRound } from './evidence.ts'

const maxSites = 6
const maxSlots = 8

/** Counts each site's pieces after the round's uploads. `faults` has a few words for each site that must be shown. */
export function siteBars({ disks, stored }: RollCallRound, faults: ReadonlyMap<number, string>): StateFigure {
  const sites = groupBy([...disks.values()], ({ site }) => site)
  const shown = [...new Set([...faults.keys(), ...sites.keys()])].slice(0, maxSites)
  const rows = shown.map((site) => {
    const existing = sites.get(site)!.flatMap(({ pieces }) => pieces).length
    const added = stored.filter(({ disk }) => disks.get(disk)?.site === site).length
    const fault = faults.get(site)
    return {
      label: `site ${site}`,
      value: existing + added,
      ...(added > 0 && { choice: `${added} new` }),
      ...(fault !== undefined && { fault }),
    }
  })
  const name =
    shown.length < sites.size ? `Pieces at ${shown.length} of the ${sites.size} sites` : 'Pieces at each site'
  return { kind: 'ranking', name, rows: rows.toSorted((a, b) => b.value - a.value) }
}

export function pieceSlots({ left, stored }: RollCallRound, total: number, skipped: readonly number[]): StateFigure {
  const row = (label: string, pieces: readonly number[], style: { readonly emphasis?: 'missing' } = {}) => ({
    label,
    slots: pieces
      .toSorted((a, b) => a - b)
      .slice(0, maxSlots)
      .map((piece) => ({ label: String(piece), ...style })),
    omitted: Math.max(0, pieces.length - maxSlots),
  })
  const rebuilt = stored.map(({ piece }) => piece)
  const rows = [
    row('on disks', [...left]),
    row('rebuilt', rebuilt),
    { ...row('missing', skipped, { emphasis: 'missing' }), fault: 'not rebuilt' },
  ]
  return { kind: 'slots', name: `The file's ${total} pieces`, rows: rows.filter(({ slots }) => slots.length > 0) }
}

export function downloadSlots(fetched: readonly Fetched[], bad: Fetched, fault: string): StateFigure {
  const shown = [bad, ...fetched.filter((download) => download !== bad)].slice(0, maxSlots)
  const slots = shown.map((download) => ({
    label: `piece ${download.piece}`,
    detail: `node ${download.disk}`,
    ...(download === bad && { emphasis: 'wrong' as const }),
  }))
  return {
    kind: 'slots',
    name: 'Pieces for this repair',
    rows: [{ label: 'downloaded', slots, omitted: fetched.length - shown.length, fault }],
  }
}
