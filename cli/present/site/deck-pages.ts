import { join } from 'node:path'
import { assembleSlides } from '../../../course/decks/assemble-slides.ts'
import { readCourse } from '../plan/read-course.ts'

export interface DeckPage {
  /** The module's ID, which is also the page's directory name. */
  readonly id: string
  readonly title: string
  readonly description: string
  /** The id of the deck's first slide, such as `03-gossip/cover`. */
  readonly slide: string
}

/**
 * Lists the decks that need a landing page. The whole course is a single-page app, so a deck can only have its own link
 * preview on a separate page that redirects to it.
 */
export function deckPages(slides: string): readonly DeckPage[] {
  const shown = assembleSlides(readCourse(join(slides, 'course.md')), '')
  return shown.flatMap(({ id: slide, title, source: { frontmatter } }) => {
    const { module: id, info: description } = frontmatter as { readonly module?: string; readonly info: string }
    return id === undefined ? [] : { id, title, description, slide }
  })
}
