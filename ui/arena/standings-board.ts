import type { ArenaResult, ArenaRow, ArenaTable } from '@peerlab/engine/judging'
import { element } from './element.ts'
import { formatRank, formatScore, scoreHeading } from './format.ts'

// The limits on how much of a leaderboard fits on one slide in a font that's legible from the back of a room.
const rowsPerColumn = 10
const maxColumns = 4

const podiumSize = 3

export interface BoardPage {
  readonly label: string
  readonly table: ArenaTable
  readonly rows: readonly ArenaRow[]
}

/** Splits the leaderboards into pages that each fit on a slide. */
export function boardPages({ tables }: ArenaResult): readonly BoardPage[] {
  const size = rowsPerColumn * maxColumns
  return tables.flatMap((table) =>
    Array.from({ length: Math.ceil(table.rows.length / size) }, (_, page) => {
      const rows = table.rows.slice(page * size, (page + 1) * size)
      const title = tables.length > 1 ? table.title : 'Standings'
      const range = table.rows.length > size ? ` ${page * size + 1}–${page * size + rows.length}` : ''
      return { label: title + range, table, rows }
    }),
  )
}

/**
 * Lays out a page's names and scores in columns across the full width. Dozens of overlapping rank ranges are unreadable,
 * so the rows are numbered by score instead, and the caption says how certain the lead is.
 */
export function buildBoard({ table, rows }: BoardPage, buildName: (row: ArenaRow) => HTMLElement): HTMLElement {
  const columns = Math.ceil(rows.length / rowsPerColumn)
  const entries = rows.map((row) => {
    const position = 1 + table.rows.findIndex(({ score }) => score === row.score)
    return element(
      'li',
      position <= podiumSize && row.score !== null ? { class: 'arena-leader' } : {},
      element('span', { title: `Rank ${formatRank(row)}` }, String(position)),
      buildName(row),
      element('span', {}, formatScore(table, row)),
    )
  })
  const style = `--rows: ${Math.ceil(rows.length / columns)}; --columns: ${Math.max(2, columns)}`
  return element(
    'section',
    { class: 'arena-board' },
    element('ol', { style }, ...entries),
    element('p', { class: 'arena-certainty' }, `Sorted by ${scoreHeading(table)}. ${table.certainty}`),
  )
}
