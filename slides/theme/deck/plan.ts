/**
 * Computes a deck's schedule from front matter: `module` on the deck's first slide, `minutes` and `tags` (core or
 * optional) on every slide, and `part` at the start of each section. An assembled slide also names its `deck`.
 * These are pure functions, so they behave the same in the dev server, the built site, and tests.
 */

/** The subset of Slidev's slide route that we use. */
export interface CourseSlide {
  /** The one-based slide number within the whole presentation. */
  readonly no: number
  readonly meta: {
    readonly slide?: { readonly title?: string; readonly frontmatter?: { readonly [name: string]: unknown } }
  }
}

/** A slide's start and end, along with the deck's total duration, in minutes. */
export interface Span {
  readonly from: number
  readonly to: number
  readonly of: number
}

export interface SlidePlan {
  readonly minutes: number
  readonly isOptional: boolean
  /** The timing if every slide is presented. */
  readonly all: Span
  /** The timing if optional slides are skipped. Undefined for an optional slide. */
  readonly core: Span | undefined
  /** The section that contains the slide, and its duration in minutes with and without optional slides. */
  readonly part: { readonly name: string; readonly all: number; readonly core: number } | undefined
}

/** Returns the number of a module's first slide, or undefined if the module isn't being presented. */
export function firstSlideOf(module: string, slides: readonly CourseSlide[]): number | undefined {
  return slides.find((slide) => frontmatterOf(slide)['module'] === module)?.no
}

/** Returns all slides in the same deck as slide `no`, in order. */
export function deckOf(no: number, slides: readonly CourseSlide[]): readonly CourseSlide[] {
  const entries = readEntries(slides)
  const module = entries.find((entry) => entry.no === no)?.module
  return slides.filter((_, index) => entries[index]!.module === module)
}

/** Returns a slide's timing within its deck, or undefined if the slide doesn't exist. */
export function planAt(no: number, slides: readonly CourseSlide[]): SlidePlan | undefined {
  const entries = readEntries(slides)
  const current = entries.find((entry) => entry.no === no)
  if (current === undefined) return undefined
  const deck = entries.filter(({ module }) => module === current.module)
  const core = deck.filter(({ isOptional }) => !isOptional)
  const part = deck.filter((entry) => entry.part === current.part)
  return {
    minutes: current.minutes,
    isOptional: current.isOptional,
    all: spanOf(current, deck),
    core: current.isOptional ? undefined : spanOf(current, core),
    part:
      current.part === ''
        ? undefined
        : { name: current.part, all: sum(part), core: sum(part.filter(({ isOptional }) => !isOptional)) },
  }
}

interface Entry {
  readonly no: number
  readonly module: string
  readonly part: string
  readonly minutes: number
  readonly isOptional: boolean
}

function readEntries(slides: readonly CourseSlide[]): Entry[] {
  let module = ''
  let part = ''
  return slides.map((slide) => {
    const { module: opened, deck: newModule = opened, part: newPart, minutes, tags } = frontmatterOf(slide)
    if (typeof newModule === 'string') {
      module = newModule
      part = ''
    }
    if (typeof newPart === 'string') part = newPart
    return {
      no: slide.no,
      module,
      part,
      minutes: Number(minutes ?? 0),
      isOptional: tags === 'optional',
    }
  })
}

function spanOf(current: Entry, shown: readonly Entry[]): Span {
  const from = sum(shown.filter(({ no }) => no < current.no))
  return { from, to: from + current.minutes, of: sum(shown) }
}

function sum(entries: readonly Entry[]): number {
  return entries.reduce((total, { minutes }) => total + minutes, 0)
}

function frontmatterOf({ meta }: CourseSlide): { readonly [name: string]: unknown } {
  return meta.slide?.frontmatter ?? {}
}
