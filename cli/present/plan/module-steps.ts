import { fullId, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { ModuleStep, SlideOverrides } from '../../../course/decks/workshops.ts'
import { selectSlides, type Selection } from './select-slides.ts'
import type { OverrideFields } from './slide-overrides.ts'
import { trimSlides } from './trim-slides.ts'
import type { YamlValue } from '../../shared/yaml-file.ts'

export interface WrittenModuleStep extends Selection {
  readonly module: string
  readonly title: string | undefined
  /** The step's `module` value, for messages. */
  readonly value: YamlValue
}

export interface ModuleStepOptions {
  readonly course: readonly DeckSlide[]
  /** Whether a module opens with its cover even if `only` doesn't name it. */
  readonly hasCovers: boolean
  readonly warn: (value: YamlValue, message: string) => void
  readonly readOverrides: (fields: OverrideFields, module: string) => SlideOverrides
}

/** Decides which slides each module step shows. The result omits a step that loses all of its slides unintentionally. */
export function resolveModuleSteps(
  written: readonly WrittenModuleStep[],
  { course, hasCovers, warn, readOverrides }: ModuleStepOptions,
): ReadonlyMap<YamlValue, ModuleStep> {
  const steps = written.map((step) => {
    const deck = course.filter(({ module }) => module === step.module)
    const cover = deck[0]!
    const selected = selectSlides(deck, step, warn)
    const omitsCover = !hasCovers && cover.frontmatter['layout'] === 'cover' && !selected.named.includes(cover)
    const slides = selected.slides.filter((slide) => !omitsCover || slide !== cover)
    const isAllOptional = slides.length === 0 && !step.hasOptionalSlides && selected.entries.size > 0
    return { ...step, ...selected, cover, slides, isAllOptional }
  })
  const merged = new Set(steps.flatMap(({ namedByAlias }) => namedByAlias))
  const stepOf = new Map<DeckSlide, YamlValue>()
  for (const { module, value, slides, isAllOptional } of steps) {
    if (slides.length === 0 && !isAllOptional)
      throw value.error(`This step leaves no slides of ${module}.`, 'Skip fewer slides, or remove the step.')
    for (const slide of slides) {
      if (!stepOf.has(slide)) stepOf.set(slide, value)
      else if (!merged.has(slide))
        throw value.error(
          `The step on line ${stepOf.get(slide)!.line} already shows the slide "${slide.id}" of ${module}.`,
          'To split a module, give each step different parts with "only" or "skip".',
        )
    }
  }

  const { kept, warnings } = trimSlides(course, [...stepOf.keys()], new Set(steps.flatMap(({ named }) => named)))
  for (const [slide, warning] of warnings) warn(stepOf.get(slide)!, `The slide ${fullId(slide)} ${warning}`)

  const resolved = new Map<YamlValue, ModuleStep>()
  for (const { module, title, value, cover, skipsCover, entries, isAllOptional } of steps) {
    const slides = [...kept].filter(([slide]) => stepOf.get(slide) === value)
    // The cover divides a module from what came before. A lone hook needs none, because it opens the workshop.
    const needsDivider = hasCovers && !skipsCover && !stepOf.has(cover) && slides.some(([{ id }]) => id !== 'hook')
    if (needsDivider && cover.frontmatter['layout'] === 'cover') {
      slides.unshift([cover, {}])
      stepOf.set(cover, value)
    }
    const changed = slides.filter(([, changes]) => Object.keys(changes).length > 0)
    const changes = Object.fromEntries(changed.map(([{ id }, each]) => [id, each]))
    const overrides = Object.fromEntries([...entries].map(([{ id }, entry]) => [id, readOverrides(entry, module)]))
    const slideIds = slides.map(([{ id }]) => id)
    if (slides.length > 0 || isAllOptional) resolved.set(value, { module, title, slideIds, changes, overrides })
    else warn(value, `This step has no slides of ${module} left to show.\nAdd slides to it, or remove it.`)
  }
  return resolved
}
