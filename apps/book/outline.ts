export { essayId } from '../../ui/page/site-menu.ts'

/** The part of a chapter under one `##` heading. The first section is the introduction, under the chapter's title. */
export interface OutlineSection {
  readonly anchor: string
  readonly title: string
  readonly words: number
  /** The numbers by which reading progress 1 may refer to this section. See `numbered-sections.ts`. */
  readonly replaces: readonly number[]
  /** Other addresses of this section, as `chapter#anchor`: its subheadings, and what it was before a rename or move. */
  readonly aliases?: readonly string[]
}

export type Outline = readonly OutlineSection[]

/** A chapter's entry in the table of contents. */
export interface ChapterSummary {
  readonly id: string
  readonly module: string
  /** Such as `6`, or `6b` for a module's second chapter. The essay's is empty. */
  readonly number: string
  readonly title: string
  readonly question: string
  /** The estimated reading time. */
  readonly minutes: number
  readonly outline: Outline
  /** The IDs of the labs that the chapter embeds. */
  readonly labs?: readonly string[]
}

/**
 * Finds where a link to `id#fragment` leads today, which may be another chapter of the same module. The fragment is an
 * anchor, or a section number from stored reading progress.
 */
export function findSection(
  chapters: readonly Pick<ChapterSummary, 'id' | 'module' | 'outline'>[],
  id: string,
  fragment: string,
): { readonly id: string; readonly anchor: string } | undefined {
  for (const chapter of chapters) {
    const section = chapter.outline.find(
      ({ anchor, replaces, aliases }) =>
        (chapter.id === id && anchor === fragment) ||
        (chapter.module === id && replaces.includes(Number(fragment))) ||
        aliases?.includes(`${id}#${fragment}`),
    )
    if (section !== undefined) return { id: chapter.id, anchor: section.anchor }
  }
  return undefined
}

/**
 * Returns the sections that count as read.
 *
 * @param anchors the sections that the progress lists by anchor
 * @param furthestNumber the furthest numbered section that the reader has reached
 */
export function sectionsRead(outline: Outline, anchors: readonly string[] = [], furthestNumber = 0): Outline {
  const lastNumber = Math.max(1, ...outline.flatMap(({ replaces }) => replaces))
  let wasPassed = false
  return outline.filter(({ anchor, replaces }) => {
    // A section that replaces nothing follows the one before it.
    if (replaces.length > 0) wasPassed = replaces[0]! < furthestNumber || furthestNumber >= lastNumber
    return wasPassed || anchors.includes(anchor)
  })
}
