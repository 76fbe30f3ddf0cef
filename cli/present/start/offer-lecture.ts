import { lecturePlan } from '../../../course/decks/deck-link.ts'
import type { Presented } from '../../../stage/stage-options.ts'
import { resolvePresentation, type Presentation } from '../plan/presentation.ts'

/**
 * Returns the `offeredPlans` of a server that shows the whole course. The lecture is read only when it's opened.
 *
 * @param present can add a store, without which the lecture's session isn't saved
 */
export function offerLecture(
  present: (lecture: Presentation) => Presented = (lecture) => lecture,
): ReadonlyMap<string, () => Presented> {
  return new Map([[lecturePlan, () => present(resolvePresentation(undefined, lecturePlan))]])
}
