/**
 * Keeps a saved session attached to the right slides. The session's header lists the slide ids, and a slide number in
 * any row is an index into that list. When the presentation changes, we translate every number through its id.
 */
import { invitedEntry, slidePositionEntry } from '../protocol/messages.ts'

export interface NamedSlide {
  readonly id: string
  readonly title: string
  /** The ids of former slides that this one replaces. */
  readonly aliases?: readonly string[]
}

export type Row = readonly [table: string, key: string, value: unknown]

/** The entries that belong to one slide have its number after their prefix, as in `demo 12` or `stroke 12 0`. */
const numberedEntry = /^((?:demo|agenda|stroke) )(\d+)/

/**
 * Returns the rows with their new slide numbers, and the new list of ids. A slide that's no longer shown moves to the
 * end of the list, so its votes stay in the report and its drawings return if the slide does. If the
 * presenter was on a slide that another has replaced, the session resumes there.
 */
export function renumberSlides(
  rows: readonly Row[],
  savedIds: readonly string[],
  slides: readonly NamedSlide[],
): { readonly rows: readonly Row[]; readonly ids: readonly string[] } {
  const shownIds = slides.map(({ id }) => id)
  const ids = [...shownIds]
  const renumber = (number: number): number => {
    if (number === 0) return 0
    const id = savedIds[number - 1] ?? `unknown/${number}`
    return ids.indexOf(id) + 1 || ids.push(id)
  }
  const renumbered = rows.map(([table, key, value]): Row => {
    const number = slideOf(value)
    if (table === 'entries' && key === slidePositionEntry && !shownIds.includes(savedIds[number! - 1]!)) {
      const next = savedIds
        .slice(number! - 1)
        .map((saved) => slides.findIndex(({ id, aliases }) => id === saved || aliases?.includes(saved)) + 1)
        .find((slide) => slide > 0)
      return [table, key, { slide: next ?? slides.length, clicks: 0 }]
    }
    if (table === 'entries' && key === invitedEntry) return [table, key, renumber(value as number)]
    const newValue = number === undefined ? value : { ...(value as object), slide: renumber(number) }
    if (table === 'slides' && number !== undefined) return [table, String(renumber(number)), newValue]
    if (table !== 'entries') return [table, key, newValue]
    return [
      table,
      key.replace(numberedEntry, (_, prefix: string, old: string) => prefix + renumber(Number(old))),
      newValue,
    ]
  })
  return { rows: renumbered, ids }
}

/**
 * Works out the slide ids for a session of format 1, which saved only numbers and titles. We match the titles first.
 * Any other slide keeps its distance from the closest match before it.
 */
export function inferSlideIds(rows: readonly Row[], slides: readonly NamedSlide[]): readonly string[] {
  const titles = new Map<number, unknown>()
  for (const [, , value] of rows) {
    const number = slideOf(value)
    const { title } = (value ?? {}) as { readonly title?: unknown }
    if (number !== undefined && typeof title === 'string' && title !== '') titles.set(number, title)
  }
  const length = Math.min(Math.max(slides.length, ...titles.keys()), maxSlides)
  const unused = new Set(slides.keys())
  let shift = 0
  const matches = Array.from({ length }, (_, old) => {
    // Titles such as "Break" repeat, so prefer the one that's closest to where we expect it.
    const [match] = [...unused]
      .filter((index) => slides[index]!.title === titles.get(old + 1))
      .sort((a, b) => Math.abs(a - old - shift) - Math.abs(b - old - shift))
    if (match === undefined) return { expected: old + shift }
    unused.delete(match)
    shift = match - old
    return { match }
  })
  return matches.map(({ match, expected }, old) =>
    match !== undefined || unused.delete(expected) ? slides[match ?? expected]!.id : `unknown/${old + 1}`,
  )
}

/** Bounds the work for a file in which a slide number is corrupt. */
const maxSlides = 5000

function slideOf(value: unknown): number | undefined {
  const { slide } = (value ?? {}) as { readonly slide?: unknown }
  return typeof slide === 'number' ? slide : undefined
}
