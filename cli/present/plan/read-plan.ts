import { assembleSlides } from '../../../course/decks/assemble-slides.ts'
import { fullAliases, fullId, uniqueIds, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { SlideOverrides, Step, Workshop } from '../../../course/decks/workshops.ts'
import { UsageError } from '../../shared/failure.ts'
import { checkReferences, type PlanNotes } from './check-references.ts'
import { fieldsFor, type CourseSlideEntry } from './course-slides.ts'
import { findLab, findModule, moduleIds } from './find-id.ts'
import { scenarioFilesFor, type OwnDemo } from './module-demos.ts'
import { resolveModuleSteps } from './module-steps.ts'
import { readOwnSlides } from './own-slides.ts'
import { pathFrom, PlanFiles } from './plan-files.ts'
import { checkLinks } from './plan-links.ts'
import { readPlanSource } from './plan-source.ts'
import type { PlanStep, SourceContext } from './plan-step.ts'
import { readQuestionsStep } from './questions-step.ts'
import { excerptOf, readOverrides, type OverrideFields } from './slide-overrides.ts'
import { framingSlides } from './step-slides.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'

export interface Plan {
  readonly workshop: Workshop
  /** The length of the time slot, if the plan states it. */
  readonly minutes: number | undefined
  /** True if the time slot is that of an included plan. */
  readonly inheritsMinutes: boolean
  readonly files: PlanFiles
  /** The modules' scenarios that the plan's own demos play, but that aren't loaded, so those demos are unchecked. */
  readonly scenarioFiles: readonly string[]
  /** Each one names the file and line, and has its fix on a second line. */
  readonly warnings: readonly string[]
}

/** Reads and validates a plan file. Throws a `UsageError` that names the file and line of the first problem. */
export function readPlan(path: string, course: readonly DeckSlide[]): Plan {
  const files = new PlanFiles()
  const reading: SourceContext = { course, files, warnings: [] }
  const { fields, steps, courseSlides } = readPlanSource(path, reading, (problem, fix) => new UsageError(problem, fix))
  const { title, name, logo, starts, minutes } = fields
  const context: PlanContext = { ...reading, path, courseSlides, notes: [], demos: [] }
  const workshop = {
    title: title?.text() ?? 'Peerlab',
    name: name?.text(),
    logo: logo && readLogo(logo, files),
    starts: starts?.timeOfDay(),
    agenda: readAgenda(steps, context),
    overrides: readFramingSlides(context),
  }
  const warnings = [...context.warnings, ...checkNotes(workshop, context), ...checkPlanLinks(workshop, context)]
  const inheritsMinutes = minutes !== undefined && minutes.path !== path
  const scenarioFiles = scenarioFilesFor(context.demos, workshop.agenda)
  return { workshop, minutes: minutes?.minutes(7 * 24 * 60), inheritsMinutes, files, scenarioFiles, warnings }
}

function readLogo(logo: YamlValue, files: PlanFiles): string {
  if (/^https?:/i.test(logo.text()))
    throw logo.error(
      `The logo ${quote(logo.text())} is a URL, but slides have to work offline.`,
      'Download it, and name the file instead.',
    )
  return files.image(pathFrom(logo.path, logo.text()), logo.error.bind(logo))
}

interface PlanContext extends SourceContext {
  /** The presenter's own plan, as opposed to those that it includes. */
  readonly path: string
  readonly courseSlides: readonly CourseSlideEntry[]
  /** The notes that have been read so far. Their references can only be checked once every slide is known. */
  readonly notes: PlanNotes[]
  readonly demos: OwnDemo[]
}

function collectOverrides(
  fields: OverrideFields,
  slideId: string,
  includedAt: YamlValue | undefined,
  { path, files, notes }: PlanContext,
): SlideOverrides {
  if (fields.notes !== undefined) {
    const included = includedAt && fields.notes.path !== path ? { slideId, at: includedAt } : undefined
    notes.push({ ...excerptOf(fields.notes), deck: slideId.split('/')[0]!, included })
  }
  return readOverrides(fields, files)
}

function readFramingSlides(context: PlanContext): Record<string, SlideOverrides> {
  const entries = framingSlides.flatMap(({ id }) => {
    const fields = fieldsFor(id, context.courseSlides)
    return fields === undefined ? [] : [[id.split('/')[1]!, collectOverrides(fields, id, undefined, context)] as const]
  })
  return Object.fromEntries(entries)
}

function readAgenda(steps: readonly PlanStep[], context: PlanContext): Step[] {
  const { course, files, courseSlides, warnings, notes } = context
  const labs = steps.flatMap(({ fields: { lab } }) => (lab === undefined ? [] : findLab(lab).id))
  const uniqueName = uniqueIds()
  for (const reserved of ['course', 'lab', 'break', ...moduleIds(course)]) uniqueName(reserved)

  const moduleSteps = resolveModuleSteps(
    steps.flatMap(({ fields, hasCovers = true, hasOptionalSlides = true, skippedIds, includedAt }) => {
      const { module: value, title, only, skip } = fields
      if (value === undefined) return []
      const changesTo = (id: string): OverrideFields | undefined => fieldsFor(id, courseSlides, fields)
      const selection = { only, skip, hasOptionalSlides, labs, skippedIds, changesTo }
      return { ...selection, module: findModule(value, course), title: title?.text(), value, includedAt, hasCovers }
    }),
    {
      course,
      warn: (value, message) => warnings.push(value.warning(message)),
      readOverrides: (fields, slideId, includedAt) => collectOverrides(fields, slideId, includedAt, context),
    },
  )

  return steps.flatMap(({ fields: step, skippedIds, includedAt }): Step | [] => {
    if (step.module !== undefined) return moduleSteps.get(step.module) ?? []
    if (step.break !== undefined) {
      const overrides = collectOverrides({ notes: step.notes }, 'break', includedAt, context)
      return { ...overrides, breakMinutes: step.break.minutes(), title: step.title?.text() }
    }
    if (step.lab !== undefined) {
      const { id, title, minutes } = findLab(step.lab)
      const fields = { notes: step.notes, minutes: step.minutes, ...fieldsFor(`lab/${id}`, courseSlides, step) }
      return { lab: id, title, minutes, ...collectOverrides(fields, `lab/${id}`, includedAt, context) }
    }
    if (step.questions !== undefined) {
      const deck = uniqueName('questions')
      if (step.notes !== undefined) notes.push({ ...excerptOf(step.notes), deck })
      return readQuestionsStep(step, deck, files)
    }
    const file = step.slides!
    const fail = file.error.bind(file)
    const deck = readOwnSlides(pathFrom(file.path, file.text()), { files, fail, uniqueName, skippedIds })
    notes.push(...deck.notes)
    context.demos.push(...deck.demos)
    return { title: step.title?.text() ?? deck.slides[0]!.title, slides: deck.slides }
  })
}

function checkNotes(workshop: Workshop, { course, notes }: PlanContext): readonly string[] {
  if (notes.length === 0) return []
  const { agenda } = workshop
  const allIds = (slide: DeckSlide): string[] => [fullId(slide), ...fullAliases(slide)]
  // A plan that marks a slide as optional expects to lose it, along with the sentences about it.
  const isPlanned = ({ module, id }: DeckSlide): boolean =>
    agenda.some(
      (step) =>
        'module' in step && step.module === module && (step.slideIds.includes(id) || step.overrides?.[id]?.isOptional),
    )
  const ids = [...course.flatMap(allIds), ...assembleSlides(course, workshop).map(({ id }) => id)]
  const skippedIds = course.filter((slide) => slide.module !== '' && !isPlanned(slide)).flatMap(allIds)
  return notes.flatMap((each) => checkReferences(each, ids, skippedIds))
}

function checkPlanLinks(workshop: Workshop, { course, files }: PlanContext): readonly string[] {
  if (files.unresolvedLinks.length === 0) return []
  const slides = assembleSlides(course, workshop)
  const addresses = slides.flatMap(({ id, aliases, source }, i) => [id, ...aliases, source.module, String(i + 1)])
  return checkLinks(files.unresolvedLinks, addresses)
}
