import { replaceSlideReferences } from '../../../course/decks/slide-references.ts'
import { didYouMean } from '../../shared/suggest.ts'
import type { Excerpt } from './render-markdown.ts'
import { errorAt, quote, type YamlValue } from '../../shared/yaml-file.ts'

/** Speaker notes that are written in a plan or in one of its files. */
export interface PlanNotes extends Excerpt {
  /** The module or file that an id without a slash belongs to. */
  readonly deck: string
  /** For the notes of an included plan: their slide, and the place in the presenter's file that includes it. */
  readonly included?: { readonly slideId: string; readonly at: YamlValue } | undefined
}

/**
 * Throws if the notes refer to a slide that doesn't exist, and returns a warning for each one that's skipped. It takes
 * full ids, such as `03-gossip/fanout`.
 */
export function checkReferences(
  { path, text, line: firstLine, deck, included }: PlanNotes,
  ids: readonly string[],
  skippedIds: readonly string[],
): readonly string[] {
  const warnings: string[] = []
  for (const [index, line] of text.split('\n').entries()) {
    replaceSlideReferences(line, (target) => {
      // "Slide #3" is how many people write a plain number.
      if (!Number.isNaN(Number(target))) return ''
      const fullId = target.includes('/') ? target : `${deck}/${target}`
      if (skippedIds.includes(fullId))
        warnings.push(
          included?.at.warning(
            `The notes of ${included.slideId} refer to ${fullId}, which the plan skips.\nKeep that slide, or write your own notes in "course-slides".`,
          ) ??
            `${path}:${firstLine + index}: These notes refer to ${target}, which the plan skips.\nAdd that slide, or edit the notes.`,
        )
      if (ids.includes(fullId)) return ''
      const known = ids.map((id) => (id.startsWith(`${deck}/`) ? id.slice(deck.length + 1) : id))
      throw errorAt(
        path,
        firstLine + index,
        `Unknown slide id ${quote(target)}.${didYouMean(target, known)}`,
        'Use the id of a slide in the same deck, or add the module, as in "slide #03-gossip/fanout".',
      )
    })
  }
  return warnings
}
