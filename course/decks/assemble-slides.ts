/**
 * Decides which slides are presented, and in what order. The browser uses this to pick slides from the prebuilt course,
 * and the CLI uses it to compute timetables and to resume sessions.
 */
import { fullAliases, fullId, idList, uniqueIds, type DeckSlide, type Frontmatter } from './slide-ids.ts'
import {
  idInRound,
  labLabel,
  type OwnSlide,
  type SlideChanges,
  type SlideOverrides,
  type Step,
  type Workshop,
} from './workshops.ts'

/** The planned duration of a slide that doesn't state one. */
export const defaultMinutes = 1

export interface ShownSlide extends Pick<SlideOverrides, 'titleHtml' | 'subtitleHtml' | 'isCaptioned'> {
  /** Unique, and unaffected by adding or skipping other slides: `03-gossip/fanout`, or `03-gossip/fanout-2` for a repeat. */
  readonly id: string
  /** The ids of former slides that this one replaces, in the same form. */
  readonly aliases: readonly string[]
  /** Plain text. */
  readonly title: string
  /** The planned duration. For a lab or break, this is its whole length. */
  readonly minutes: number
  /** True if a presenter who is short of time can skip the slide. */
  readonly isOptional: boolean
  /** The plan's speaker notes, which replace the deck's. */
  readonly notesHtml?: string | undefined
  /** The slide to render. Labs, breaks, and the presenter's own slides are copies of a template in course.md. */
  readonly source: DeckSlide
  /** The index of the slide's step in the agenda. Undefined for the opening and closing slides. */
  readonly step?: number | undefined
  /** The round of that step. */
  readonly round?: number | undefined
  /** True for the module slide that was moved up to open the presentation. */
  readonly isHook?: boolean
  readonly own?: OwnSlide
  readonly changes?: SlideChanges | undefined
}

/** @param selection a workshop, a module's ID, or an empty string for the whole course */
export function assembleSlides(course: readonly DeckSlide[], selection: Workshop | string): readonly ShownSlide[] {
  if (typeof selection !== 'string') return assembleWorkshop(course, selection)
  if (selection !== '') return course.filter(({ module }) => module === selection).map(asWritten)
  const slides = course.filter(({ frontmatter }) => frontmatter['template'] === undefined).map(asWritten)
  return slides.length === 0 ? [] : openWithHook(slides[0]!, [], slides.slice(1))
}

function assembleWorkshop(course: readonly DeckSlide[], { title, agenda, overrides }: Workshop): readonly ShownSlide[] {
  const courseSlide = (id: string): ShownSlide => {
    const found = course.find((slide) => slide.module === '' && slide.id === id)
    if (found === undefined) throw new Error(`Workshops need the slide with the id "${id}" in slides/course.md.`)
    return { ...asWritten(found), ...overrides?.[id] }
  }
  const slidesOf = (step: Step, index: number): readonly ShownSlide[] => {
    if ('module' in step)
      return step.slideIds
        .flatMap((id) => course.find((slide) => slide.module === step.module && slide.id === id) ?? [])
        .map((slide) => ({
          ...asWritten(slide),
          ...step.overrides?.[slide.id],
          changes: step.changes?.[slide.id],
          round: step.round,
        }))
    if ('slides' in step)
      return step.slides.map((own) => ({
        ...courseSlide('own'),
        id: own.id,
        title: own.title,
        minutes: own.minutes,
        own,
        changes: own.clicks ? { clicks: own.clicks } : undefined,
      }))
    const { notesHtml } = step
    if ('lab' in step) {
      const isFirstLab = agenda.findIndex((each) => 'lab' in each) === index
      const title = labLabel(step)
      const lab = { ...courseSlide('timer'), id: `lab/${step.lab}`, title, minutes: step.minutes, notesHtml }
      return isFirstLab ? [courseSlide('setup'), lab] : [lab]
    }
    const id = `break/after-${nameOf(agenda.slice(0, index).findLast((each) => !('isQuestionTime' in each)))}`
    return [{ ...courseSlide('break'), id, title: step.title ?? 'Break', minutes: step.breakMinutes, notesHtml }]
  }
  const steps = agenda.flatMap((step, index) => slidesOf(step, index).map((slide) => ({ ...slide, step: index })))
  const slides = openWithHook(
    { ...courseSlide('cover'), title: overrides?.['cover']?.title ?? title },
    [courseSlide('agenda')],
    steps,
  )
  const uniqueId = uniqueIds(course.flatMap((slide) => [fullId(slide), ...fullAliases(slide)]))
  return [...slides, courseSlide('end')].map((slide) => ({ ...slide, id: uniqueId(slide.id) }))
}

/** Returns the slide that a reference on another slide leads to. A module that's repeated refers to its own round. */
export function inSameRound(
  target: ShownSlide,
  from: ShownSlide | undefined,
  slides: readonly ShownSlide[],
): ShownSlide {
  if (from?.round === undefined || from.source.module !== target.source.module || target.id !== fullId(target.source))
    return target
  return slides.find(({ source, round }) => source === target.source && round === from.round) ?? target
}

/** Moves a hook right behind the cover: the server failure of module 1 if it's shown, or else the first module's hook. */
function openWithHook(cover: ShownSlide, agenda: readonly ShownSlide[], rest: readonly ShownSlide[]): ShownSlide[] {
  const hooks = rest.filter(({ source }) => source.id === 'hook' && !isPostponed(source, rest))
  const firstModule = rest.find(({ source }) => source.module !== '')?.source.module
  const hook =
    hooks.find(({ source }) => source.module.startsWith('01-')) ??
    hooks.find(({ source }) => source.module === firstModule)
  const opening = hook === undefined ? [] : [{ ...hook, step: undefined, isHook: true }]
  return [cover, ...opening, ...agenda, ...rest.filter((slide) => slide !== hook)]
}

/** Whether a plan shows a slide after one that follows it in its deck. */
function isPostponed(slide: DeckSlide, shown: readonly ShownSlide[]): boolean {
  return shown.find(({ source }) => source.module === slide.module && source.index >= slide.index)?.source !== slide
}

function asWritten(source: DeckSlide): ShownSlide {
  const { title = '', frontmatter } = source
  return {
    id: fullId(source),
    aliases: fullAliases(source),
    title: plainText(title),
    minutes: Number(frontmatter['minutes'] ?? defaultMinutes) || 0,
    isOptional: frontmatter['tags'] === 'optional',
    source,
  }
}

const entities = new Map(Object.entries({ nbsp: ' ', shy: '', amp: '&', lt: '<', gt: '>', quot: '"' }))

/** Slidev takes a title from the heading's Markdown source. */
function plainText(title: string): string {
  return title
    .replace(/<br ?\/?>/g, ' ')
    .replace(/(`|\*\*)(.+?)\1/g, '$2')
    .replace(/&#(\d{1,5});/g, (_, code: string) => String.fromCodePoint(Number(code)))
    .replace(/&(\w+);/g, (entity, name: string) => entities.get(name) ?? entity)
}

function nameOf(step: Step | undefined): string {
  if (step === undefined) return 'opening'
  if ('module' in step) return step.module
  if ('lab' in step) return `lab-${step.lab}`
  return 'slides' in step ? step.slides[0]!.id.split('/')[0]! : 'break'
}

/**
 * Returns the front matter that a slide has in this presentation. A deck declares its module and parts only where they
 * begin, but a plan can skip those slides, so we repeat that information where it's needed.
 */
export function shownFrontmatter(slide: ShownSlide, slides: readonly ShownSlide[]): Frontmatter {
  const { source, step, round, isHook = false, own, minutes, isOptional, changes, titleHtml, subtitleHtml } = slide
  const { module: _module, part: _part, ...frontmatter } = source.frontmatter
  const isInModule = source.module !== '' && !isHook
  const opensModule =
    slide ===
    slides.find((each) => each.source.module === source.module && each.round === round && each.isHook !== true)
  const { answers } = frontmatter
  const deck = round === undefined ? source.module : `${source.module} ${round}`
  const labIds = idList(frontmatter['lab']).map((lab) => `lab/${lab}`)
  const followsLab = labIds.length > 0 && slides.slice(0, slides.indexOf(slide)).some(({ id }) => labIds.includes(id))
  return {
    ...frontmatter,
    minutes,
    tags: isOptional ? 'optional' : 'core',
    number: source.number,
    deck: isInModule ? deck : step === undefined ? '' : `step ${step}`,
    ...(isInModule && { part: source.part }),
    ...(isInModule && opensModule && { module: source.module }),
    ...((frontmatter['journey'] !== undefined || source.id === 'end') && { journeyStages: journeyStages(slides) }),
    ...(['timer', 'break'].includes(source.id) && source.module === '' && { agenda: step }),
    ...(round !== undefined && { round }),
    ...(typeof answers === 'string' && { answers: idInRound(answers, { round, ...changes }) }),
    ...(followsLab && { followsLab }),
    ...(own !== undefined && { own }),
    ...((titleHtml ?? subtitleHtml) !== undefined && { wording: { titleHtml, subtitleHtml } }),
    ...changes,
  }
}

/** Returns the stages of the "Your node" story that a presentation shows, so that its card lists only those jobs. */
function journeyStages(slides: readonly ShownSlide[]): readonly unknown[] {
  return slides.flatMap(({ source }) => source.frontmatter['journey'] ?? [])
}
