import { slides } from '#slidev/slides'
import { shallowReactive } from 'vue'
import type { Router } from 'vue-router'
import {
  assembleSlides,
  inSameRound,
  shownFrontmatter,
  type ShownSlide,
} from '../../../course/decks/assemble-slides.ts'
import { identifySlides, type SourceSlide } from '../../../course/decks/slide-ids.ts'
import { replaceSlideReferences } from '../../../course/decks/slide-references.ts'
import { hasModule } from '../../../course/decks/workshops.ts'
import { isolatedModule } from '../../../ui/room/linked-module.ts'
import { fitNotes, omitQuestionNotes } from './fit-notes.ts'
import { keepTitle } from './keep-title.ts'
import { outlineOf } from './outline.ts'
import type { CourseSlide } from './plan.ts'
import { followLinks, routeBySlideId, slideAddress } from './slide-addresses.ts'
import { presentationId } from '../../../ui/room/served.ts'
import { workshop } from '../../../ui/room/workshop.ts'

interface SlideInfo extends SourceSlide {
  noteHTML?: string
  /** Adapts the notes as written to this presentation. load-notes.ts calls it when the notes arrive. */
  readonly fitNotes: (html: string) => string
}

/** Empty in Slidev's dev server, which shows the deck as written. */
export let shownSlides: readonly ShownSlide[] = []

/** The build contains every slide, so we pick slides at runtime and renumber them from 1, as Slidev expects. */
export function selectSlides(router: Router): void {
  const routes = slides.value
  const course = identifySlides(routes.map(({ meta }) => meta.slide as SlideInfo))
  const linked = course.find(({ module }) => module === isolatedModule)?.module
  shownSlides = assembleSlides(course, workshop ?? linked ?? presentationId)
  slides.value = shownSlides.map((shown, index) => {
    const route = routes[shown.source.index]!
    const no = index + 1
    const frontmatter = {
      ...shownFrontmatter(shown, shownSlides),
      routeAlias: slideAddress(router, shown, shownSlides),
    }
    const hasOutline = 'module' in frontmatter && shown.notesHtml === undefined
    const fit = (html: string): string =>
      notesOf(shown, html) + (hasOutline ? outlineOf(no, slides.value as readonly CourseSlide[]) : '')
    const info = { ...(route.meta.slide as SlideInfo), title: shown.title, no, frontmatter, fitNotes: fit }
    const meta = {
      ...route.meta,
      ...(shown.changes?.clicks !== undefined && { clicks: shown.changes.clicks }),
      slide: shallowReactive(info), // The notes can arrive after the slide has rendered.
    }
    return { ...route, no, meta: shallowReactive(meta) as typeof route.meta }
  })
  for (const { meta } of slides.value) {
    const info = meta.slide as SlideInfo
    info.noteHTML = info.fitNotes(info.noteHTML ?? '')
  }
  routeBySlideId(router, shownSlides, course)
  followLinks(router, shownSlides)
  if (workshop !== undefined) keepTitle(router, workshop.title)
}

function notesOf(shown: ShownSlide, html: string): string {
  const { id, own, changes, notesHtml } = shown
  const numberOf = (target: string): number | undefined => {
    const fullId = target.includes('/') ? target : `${id.split('/')[0]}/${target}`
    const found = shownSlides.find((each) => [each.id, ...each.aliases].includes(fullId))
    return found && shownSlides.indexOf(inSameRound(found, shown, shownSlides)) + 1
  }
  if (notesHtml !== undefined) {
    // In a plan's notes, a number already counts the slides on screen.
    const shownNumber = (target: string): number | undefined => Number(target) || numberOf(target)
    return fitNotes(notesHtml, shownNumber, () => true)
  }
  if (own === undefined)
    return fitNotes(omitQuestionNotes(html, changes?.omittedQuestions), numberOf, (number) =>
      hasModule(number, workshop),
    )
  // The presenter wrote these notes for this plan, so we change nothing but the ids.
  return replaceSlideReferences(own.notesHtml, (target) =>
    String(Number.isNaN(Number(target)) ? (numberOf(target) ?? `“${target}” (skipped)`) : target),
  )
}
