import { fullId, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { ModuleStep, SlideOverrides } from '../../../course/decks/workshops.ts'
import { selectSlides, type Selection } from './select-slides.ts'
import type { OverrideFields } from './slide-overrides.ts'
import { warnAboutSlides } from './slide-warnings.ts'
import { trimSlides, type Showing } from './trim-slides.ts'
import type { YamlValue } from '../../shared/yaml-file.ts'

export interface WrittenModuleStep extends Selection {
  readonly module: string
  readonly title: string | undefined
  /** The step's `module` value, for messages. */
  readonly value: YamlValue
  /** The place in the presenter's file that includes this step from another plan. */
  readonly includedAt: YamlValue | undefined
  /** Whether the module opens with its cover even if `only` doesn't name it. */
  readonly hasCovers: boolean
}

export interface ModuleStepOptions {
  readonly course: readonly DeckSlide[]
  readonly warn: (value: YamlValue, message: string) => void
  readonly readOverrides: (fields: OverrideFields, slideId: string, includedAt: YamlValue | undefined) => SlideOverrides
}

/** Decides which slides each module step shows. The result omits a step that loses all of its slides unintentionally. */
export function resolveModuleSteps(
  written: readonly WrittenModuleStep[],
  { course, warn, readOverrides }: ModuleStepOptions,
): ReadonlyMap<YamlValue, ModuleStep> {
  const steps = written.map((step) => {
    const deck = course.filter(({ module }) => module === step.module)
    const cover = deck[0]!
    const selected = selectSlides(deck, step, warn)
    const omitsCover = !step.hasCovers && cover.frontmatter['layout'] === 'cover' && !selected.named.includes(cover)
    const slides = selected.slides.filter((slide) => !omitsCover || slide !== cover)
    const isAllOptional = slides.length === 0 && !step.hasOptionalSlides && selected.entries.size > 0
    return { ...step, ...selected, cover, slides, isAllOptional }
  })
  const merged = new Set(steps.flatMap(({ namedByAlias }) => namedByAlias))
  const showings: (Showing & { readonly step: (typeof steps)[number] })[] = []
  const rounds = steps.map((step) => {
    if (step.slides.length === 0 && !step.isAllOptional)
      throw placeOf(step).error(
        `This step leaves no slides of ${step.module}.`,
        'Skip fewer slides, or remove the step.',
      )
    const latest = showings.findLast(({ slide }) => slide.module === step.module)?.round ?? 1
    const isRepeat = (slide: DeckSlide): boolean =>
      showings.some((each) => each.slide === slide && each.round === latest)
    // A plan that names two former slides didn't ask to repeat the one that replaced both.
    const startsRound = step.slides.some((slide) => isRepeat(slide) && !merged.has(slide))
    const round = startsRound ? latest + 1 : latest
    for (const slide of step.slides)
      if (startsRound || !isRepeat(slide)) showings.push({ slide, step, round, isNamed: step.named.includes(slide) })
    return round
  })

  const { kept, warnings } = trimSlides(course, showings)
  warnAboutSlides(warnings, { course, shown: [...kept.keys()], warn })

  const resolved = new Map<YamlValue, ModuleStep>()
  for (const [index, step] of steps.entries()) {
    const { module, title, value, cover, hasCovers, skipsCover, entries, isAllOptional } = step
    const round = rounds[index]!
    const slides = [...kept].flatMap(([each, changes]) => (each.step === step ? [[each.slide, changes] as const] : []))
    // The cover divides a module from what came before. A lone hook needs none, because it opens the workshop.
    const showsCover = showings.some((each) => each.slide === cover && each.round <= round)
    const needsDivider = hasCovers && !skipsCover && !showsCover && slides.some(([{ id }]) => id !== 'hook')
    if (needsDivider && cover.frontmatter['layout'] === 'cover') {
      slides.unshift([cover, {}])
      showings.push({ slide: cover, step, round, isNamed: false })
    }
    const changed = slides.filter(([, changes]) => Object.keys(changes).length > 0)
    const changes = Object.fromEntries(changed.map(([{ id }, each]) => [id, each]))
    const overrides = Object.fromEntries(
      [...entries].map(([slide, entry]) => [slide.id, readOverrides(entry, fullId(slide), step.includedAt)]),
    )
    const slideIds = slides.map(([{ id }]) => id)
    if (slides.length > 0 || isAllOptional)
      resolved.set(value, { module, title, slideIds, changes, overrides, ...(round > 1 && { round }) })
    else warn(placeOf(step), `This step has no slides of ${module} left to show.\nAdd slides to it, or remove it.`)
  }
  return resolved
}

const placeOf = ({ includedAt, value }: WrittenModuleStep): YamlValue => includedAt ?? value
