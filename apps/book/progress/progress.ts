import { shallowReactive } from 'vue'
import { mergeCounts } from '../../../ui/labs/code/work.ts'
import { findSection, sectionsRead, type ChapterSummary, type OutlineSection } from '../outline.ts'

/** A reader's progress through the book. Every field is part of the stored format. */
export interface Progress {
  /** The section that Continue offers. Reading progress 1 may identify it by `number` alone. */
  readonly at?: { readonly module: string; readonly number: number; readonly title: string; readonly anchor?: string }
  /** When the reader last visited a section, in milliseconds since the epoch. Optional in reading progress 1. */
  readonly visitedAt?: number
  /** Where the reader stopped in each chapter, as a link's fragment. Optional in reading progress 1. */
  readonly places?: { readonly [chapter: string]: string }
  /** The furthest numbered section that the reader reached in each module. See `sectionsRead` in outline.ts. */
  readonly read: { readonly [module: string]: number }
  /** The sections that the reader has read, as `chapter#anchor`. */
  readonly sections?: readonly string[]
  /** The IDs of the predictions whose results the reader has seen. */
  readonly revealed?: readonly string[]
  /** The chosen option, by question. */
  readonly answers: { readonly [question: string]: number }
}

const storageKey = 'peerlab.read'

export const progress = shallowReactive<{ now: Progress }>({ now: readProgress(readStored()) })

globalThis.window?.addEventListener('storage', ({ key }) => {
  if (key === storageKey) progress.now = merge(progress.now, readProgress(readStored()))
})

/**
 * Merges a change into the progress, along with whatever other tabs have stored in the meantime. Returns false if the
 * storage is full or blocked, in which case the progress lasts only until the page closes.
 */
export function saveProgress(change: Partial<Progress>): boolean {
  const stored = readStored()
  const dated = { ...(change.at && { visitedAt: Date.now() }), ...change }
  progress.now = merge(merge(progress.now, readProgress(stored)), dated)
  try {
    // Spreading `stored` preserves unknown fields, which a newer release may need.
    localStorage.setItem(storageKey, JSON.stringify({ ...stored, ...progress.now }))
    return true
  } catch {
    return false
  }
}

/** Hides the progress during `hydrate`, because the first render has to match the page that every reader gets. */
export function withoutProgress(hydrate: () => void): void {
  const stored = progress.now
  progress.now = readProgress({})
  hydrate()
  progress.now = merge(stored, progress.now)
}

export function answer(question: string, option: number): void {
  saveProgress({ answers: { [question]: option } })
}

export const isRevealed = (prediction: string): boolean => progress.now.revealed?.includes(prediction) ?? false

export function reveal(prediction: string): void {
  if (!isRevealed(prediction)) saveProgress({ revealed: [prediction] })
}

/** Counts the sections of a chapter that the reader has read, whether they're stored by anchor or by number. */
export function countRead({ id, module, outline }: ChapterSummary): number {
  const { read, sections = [] } = progress.now
  const anchors = outline
    .filter(({ anchor, aliases = [] }) => [`${id}#${anchor}`, ...aliases].some((key) => sections.includes(key)))
    .map(({ anchor }) => anchor)
  return sectionsRead(outline, anchors, read[module]).length
}

/** Returns the section at which the reader stopped in a chapter, if the chapter still has it. */
export function placeIn({ id, outline }: Pick<ChapterSummary, 'id' | 'outline'>): OutlineSection | undefined {
  const fragment = placesOf(progress.now)[id]
  const found = fragment === undefined ? undefined : findSection([{ id, module: id, outline }], id, fragment)
  return outline.find(({ anchor }) => anchor === found?.anchor)
}

/** Includes `at`, because progress without `places` has its only place there. */
export function placesOf({ at, places }: Progress): NonNullable<Progress['places']> {
  return { ...places, ...(at && { [at.module]: at.anchor ?? String(at.number) }) }
}

/** Extracts the valid parts of a value that came from storage or from a file. */
export function readProgress(value: unknown): Progress {
  const { at, visitedAt, places, read, answers, sections, revealed } = (value ?? {}) as Partial<Progress>
  return {
    ...(typeof at?.module === 'string' && Number.isInteger(at.number) && typeof at.title === 'string' ? { at } : {}),
    ...(typeof visitedAt === 'number' && { visitedAt }),
    ...(places && { places: Object.fromEntries(Object.entries(places).filter((entry) => isString(entry[1]))) }),
    ...(Array.isArray(sections) && { sections: sections.filter(isString) }),
    ...(Array.isArray(revealed) && { revealed: revealed.filter(isString) }),
    read: numbersIn(read),
    answers: numbersIn(answers),
  }
}

function isString(value: unknown): value is string {
  return typeof value === 'string'
}

function union(older: readonly string[] = [], newer: readonly string[] = []): string[] {
  return [...new Set([...older, ...newer])]
}

function merge(older: Progress, newer: Partial<Progress>): Progress {
  return {
    ...older,
    ...newer,
    read: mergeCounts(older.read, newer.read ?? {}),
    ...(newer.places && { places: { ...placesOf(older), ...newer.places } }),
    ...(newer.sections && { sections: union(older.sections, newer.sections) }),
    ...(newer.revealed && { revealed: union(older.revealed, newer.revealed) }),
    answers: { ...older.answers, ...newer.answers },
  }
}

/**
 * If the stored text isn't a JSON object, we return the raw text in a field so that the next write doesn't discard it.
 */
function readStored(): object {
  let text: string | null = null
  try {
    text = window.localStorage.getItem(storageKey)
    const value: unknown = JSON.parse(text ?? '{}')
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value
  } catch {
    // The storage is blocked, the text isn't JSON, or the page is being prerendered.
  }
  return text ? { unreadable: text } : {}
}

function numbersIn(value: unknown): { readonly [name: string]: number } {
  const entries = Object.entries(value ?? {}).filter((entry): entry is [string, number] => Number.isInteger(entry[1]))
  return Object.fromEntries(entries)
}
