/** Reads `course-slides`, where a plan changes slides that it didn't write. */
import { quote, type YamlValue } from '../../shared/yaml-file.ts'
import type { PlanStep, SourceContext, StepFields } from './plan-step.ts'
import { overrideKeys, readSlideEntry, type OverrideFields } from './slide-overrides.ts'
import { findSlideName, framingSlides, nameOf, slidesNamed, slidesWithCover, suggestName } from './step-slides.ts'

/** An item of `course-slides`, with the full id of the slide that it changes. */
export interface CourseSlideEntry {
  readonly id: string
  readonly fields: OverrideFields
  /** The steps of the entry's plan. A plan that includes it may show the slide again, without these changes. */
  readonly steps: readonly StepFields[]
}

export function readCourseSlides(
  list: YamlValue | undefined,
  steps: readonly PlanStep[],
  { course, warnings }: SourceContext,
): readonly CourseSlideEntry[] {
  return (list?.list() ?? []).flatMap((item) => {
    const { slide: value } = readSlideEntry(item, overrideKeys)
    const name = value.text()
    const shown = steps
      .filter(({ fields }) => fields.slides === undefined)
      .flatMap((step) => slidesWithCover(step, course).filter(({ id }) => !step.skippedIds.includes(id)))
    const slide = findSlideName(name, value, framingSlides) ?? findSlideName(name, value, shown)
    if (slide !== undefined)
      return { id: slide.id, fields: readSlideEntry(item, keysFor(slide.id)), steps: steps.map(({ fields }) => fields) }
    if (slidesNamed(name, course.map(nameOf)).length === 0)
      throw value.error(
        `Unknown course slide ${quote(name)}.${suggestName(name, [...framingSlides, ...shown])}`,
        'Use an id from "npx peerlab plan show". To change one of your own slides, edit its Markdown file.',
      )
    warnings.push(
      value.warning(`The plan doesn't show the slide ${quote(name)}.\nAdd that slide, or remove this entry.`),
    )
    return []
  })
}

function keysFor(id: string): readonly (keyof OverrideFields)[] {
  if (id.startsWith('lab/')) return ['minutes', 'notes']
  return id.startsWith('course/') ? overrideKeys.filter((key) => key !== 'optional') : overrideKeys
}

/** Merges the entries for one slide, key by key. The last one wins. */
export function fieldsFor(
  id: string,
  entries: readonly CourseSlideEntry[],
  step?: StepFields,
): OverrideFields | undefined {
  const found = entries
    .filter((entry) => entry.id === id && (step === undefined || entry.steps.includes(step)))
    .map(({ fields }) => fields)
  return found.length === 0 ? undefined : (Object.assign({}, ...found) as OverrideFields)
}
