/** Keeps a plan from quizzing on, answering, or building on the slides that it skips. */
import { findSlide, idList, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { SlideChanges } from '../../../course/decks/workshops.ts'
import { readQuestions, type QuestionSource, type SlideQuestions } from './slide-questions.ts'

/** One appearance of a slide in a plan. */
export interface Showing {
  readonly slide: DeckSlide
  readonly round: number
  /** True if the plan names the slide by id. It then gets a warning instead of being dropped silently. */
  readonly isNamed: boolean
}

export interface TrimmedSlides<Shown> {
  /** The slides to show, and how each one differs from the deck. */
  readonly kept: ReadonlyMap<Shown, SlideChanges>
  readonly warnings: ReadonlyMap<Shown, SlideProblem>
}

export type SlideProblem =
  | { readonly kind: 'untaught-quiz' | 'computed-quiz' }
  | { readonly kind: 'missing' | 'too-early'; readonly needs: readonly DeckSlide[] }

/** @param showings the slides that the plan selects, in order */
export function trimSlides<Shown extends Showing>(
  course: readonly DeckSlide[],
  showings: readonly Shown[],
): TrimmedSlides<Shown> {
  const kept = new Map<Shown, SlideChanges>()
  const warnings = new Map<Shown, SlideProblem>()
  const selected = showings.map(({ slide }) => slide)
  for (const [position, showing] of showings.entries()) {
    const { slide, isNamed } = showing
    const { changes, missing, isEmpty } = adapt(position, showings, course)
    const later = prerequisitesOf(slide, course).find((each) => selected.indexOf(each) > position)
    if (!isEmpty && (missing.length === 0 || isNamed)) kept.set(showing, changes)
    if (isNamed && isEmpty) warnings.set(showing, { kind: 'untaught-quiz' })
    else if (isNamed && missing.length > 0) warnings.set(showing, { kind: 'missing', needs: [...new Set(missing)] })
    else if (later !== undefined) warnings.set(showing, { kind: 'too-early', needs: [later] })
    else if (
      questionsOf(slide).quiz === undefined &&
      prerequisitesOf(slide, course).length === 0 &&
      !isCovered(slide.module, selected, course)
    )
      warnings.set(showing, { kind: 'computed-quiz' })
  }
  if (kept.size === selected.length) return { kept, warnings }
  // Other slides may have needed the ones that we just dropped.
  const rest = trimSlides(course, [...kept.keys()])
  return { kept: rest.kept, warnings: new Map([...warnings, ...rest.warnings]) }
}

/** Returns the slides that have to go along with one that's skipped, directly or through others. */
export function dependentsOf(skipped: Showing, shown: readonly Showing[], course: readonly DeckSlide[]): DeckSlide[] {
  const all = shown.map((each) => ({ ...each, isNamed: each === skipped }))
  const rest = all.filter(({ isNamed }) => !isNamed)
  const before = trimSlides(course, all).kept
  const after = trimSlides(course, rest).kept
  return rest.filter((each) => before.has(each) && !after.has(each)).map(({ slide }) => slide)
}

/** Lists the `needs` of a slide and its quiz that name no slide. */
export function unknownNeeds(slide: DeckSlide, course: readonly DeckSlide[]): readonly string[] {
  const sources: QuestionSource[] = [{ needs: slide.frontmatter['needs'] }, ...(questionsOf(slide).quiz ?? [])]
  return sources.flatMap(({ from, needs }) =>
    idList(needs).filter((id) => neededSlides({ from, needs: id }, slide, course).length === 0),
  )
}

function adapt(
  position: number,
  showings: readonly Showing[],
  course: readonly DeckSlide[],
): { changes: SlideChanges; missing: readonly DeckSlide[]; isEmpty: boolean } {
  const { slide, round } = showings[position]!
  const { quiz = [], asks, answers } = questionsOf(slide)
  const shown = showings.map((each) => each.slide)
  const soFar = shown.slice(0, position + 1)
  const repeat = shown.indexOf(slide, position + 1)
  const untilRepeat = shown.slice(position, repeat === -1 ? undefined : repeat)
  const deck = course.filter(({ module }) => module === slide.module)
  const answering = deck.filter((each) => questionsOf(each).answers.some((id) => asks.includes(id)))
  const isUnanswered = answering.length > 0 && !answering.some((each) => untilRepeat.includes(each))
  const roundOf = (id: string): number | undefined =>
    showings[soFar.findLastIndex((each) => questionsOf(each).asks.includes(id))]?.round
  const unasked = answers.filter((id) => roundOf(id) === undefined)
  const earlierVotes = answers.map((id) => ({ id, round: roundOf(id) ?? round })).filter((vote) => vote.round !== round)
  const omitted = [...quiz.keys()].filter((index) => !isTaught(quiz[index]!, slide, soFar, course))
  const needed = prerequisitesOf(slide, course)
  return {
    changes: {
      ...(omitted.length > 0 && { omittedQuestions: omitted, clicks: 2 * (quiz.length - omitted.length) - 1 }),
      ...(unasked.length > 0 && { omittedPredictions: unasked }),
      ...(earlierVotes.length > 0 && { earlierVotes }),
      ...(isUnanswered && { revealsAnswer: true }),
      ...(slide.frontmatter['layout'] === 'sources' && {
        readingList: [...new Set(deck.flatMap(({ frontmatter }) => idList(frontmatter['sources'])))],
      }),
    },
    missing: [...needed, ...(isUnanswered ? answering : [])].filter((each) => !shown.includes(each)),
    isEmpty: quiz.length > 0 && omitted.length === quiz.length,
  }
}

/** Returns the slides in `needs`, and the one that opened the vote on this slide's quiz. */
function prerequisitesOf(slide: DeckSlide, course: readonly DeckSlide[]): readonly DeckSlide[] {
  const { layout, needs } = slide.frontmatter
  // Like a quiz question, an exercise that doesn't say what it needs could be about anything that precedes it.
  if (layout === 'transfer' && needs === undefined) return teachingSlides(slide.module, course.slice(0, slide.index))
  const { listName } = questionsOf(slide)
  const opensVote = (each: DeckSlide): boolean =>
    each.module === slide.module && questionsOf(each).listName === listName && questionsOf(each).quiz?.length === 0
  const openers = listName === undefined ? [] : course.slice(0, slide.index).filter(opensVote)
  return [...neededSlides({ needs }, slide, course), ...openers]
}

function isTaught(
  question: QuestionSource,
  quiz: DeckSlide,
  shown: readonly DeckSlide[],
  course: readonly DeckSlide[],
): boolean {
  const reviewed = reviewedModule(question, course)
  if (question.from !== undefined && !shown.some(({ module }) => module === reviewed)) return false
  // A question that doesn't say what it needs could be about anything that precedes it.
  if (question.needs === undefined) return isCovered(reviewed ?? quiz.module, shown, course.slice(0, quiz.index))
  return neededSlides(question, quiz, course).every((slide) => shown.includes(slide))
}

function isCovered(module: string, shown: readonly DeckSlide[], course: readonly DeckSlide[]): boolean {
  return teachingSlides(module, course).every((slide) => shown.includes(slide))
}

/** Returns the core slides that teach a module's material. */
function teachingSlides(module: string, course: readonly DeckSlide[]): readonly DeckSlide[] {
  const teaches = ({ part, frontmatter: { tags, lab, layout, needs } }: DeckSlide): boolean =>
    part !== 'Opening' && tags !== 'optional' && !lab && !needs && !framingLayouts.has(layout)
  return course.filter((slide) => slide.module === module && teaches(slide))
}

const framingLayouts = new Set<unknown>(['cover', 'section', 'quiz', 'transfer', 'sources'])

function neededSlides(source: QuestionSource, { module }: DeckSlide, course: readonly DeckSlide[]): DeckSlide[] {
  const reviewed = reviewedModule(source, course) ?? module
  return idList(source.needs).flatMap((id) => findSlide(course, id, reviewed) ?? findSlide(course, id, module) ?? [])
}

function reviewedModule({ from }: QuestionSource, course: readonly DeckSlide[]): string | undefined {
  return from === undefined ? undefined : course.find(({ module }) => Number.parseInt(module, 10) === from)?.module
}

const questionCache = new WeakMap<DeckSlide, SlideQuestions>()

function questionsOf(slide: DeckSlide): SlideQuestions {
  return questionCache.getOrInsertComputed(slide, readQuestions)
}
