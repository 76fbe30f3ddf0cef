import { letters } from './name-keys.ts'
import { unwrapped } from './cells.ts'
import type { TableRow } from './read-table.ts'

/** Longer ones are sentences, in which anything may be. */
const longest = 80

/**
 * What rows say of one student alone, in columns that nobody has explained: a login, a matriculation number, the answer to a
 * question. Dates, points and what several students have say nothing.
 */
export function cluesIn(
  rows: ReadonlyMap<string, TableRow>,
  isOpen: (column: number) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const counts = new Map<string, number>()
  const all = [...rows].map(([id, { cells }]) => {
    const own = cells.flatMap((cell, i) => (isOpen(i) && isTelling(cell) ? [unwrapped(cell)] : []))
    for (const key of new Set(own.map(letters))) counts.set(key, (counts.get(key) ?? 0) + 1)
    return [id, own] as const
  })
  return new Map(all.map(([id, own]) => [id, own.filter((clue) => counts.get(letters(clue)) === 1)]))
}

function isTelling(cell: string): boolean {
  const isDate = /\d{1,4}[-/.]\d{1,2}[-/.]\d/.test(cell) || /\d:\d\d/.test(cell)
  return cell.length <= longest && !isDate && (/\p{L}.*\p{L}/u.test(cell) ? cell.length > 3 : /\d{5}/.test(cell))
}
