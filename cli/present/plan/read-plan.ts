import { fullAliases, fullId, uniqueIds, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { SlideOverrides, Step, Workshop } from '../../../course/decks/workshops.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { closestNumbered } from '../../shared/suggest.ts'
import { checkReferences, type PlanNotes } from './check-references.ts'
import { resolveModuleSteps } from './module-steps.ts'
import { readOwnSlides } from './own-slides.ts'
import { pathFrom, PlanFiles } from './plan-files.ts'
import { readPlanSource, type StepFields } from './plan-source.ts'
import { notesExcerpt, readOverrides, readSlideEntry, type OverrideFields } from './slide-overrides.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'

export interface Plan {
  readonly workshop: Workshop
  /** The length of the time slot, if the plan states it. */
  readonly minutes: number | undefined
  readonly files: PlanFiles
  /** Each one names the file and line, and has its fix on a second line. */
  readonly warnings: readonly string[]
}

/** The slides of course.md that Peerlab adds to a workshop. */
const courseSlideIds = ['cover', 'agenda', 'setup', 'end']

/** Reads and validates a plan file. Throws a `UsageError` that names the file and line of the first problem. */
export function readPlan(path: string, course: readonly DeckSlide[]): Plan {
  const files = new PlanFiles()
  const { fields, steps, courseSlides } = readPlanSource(path, files, (problem, fix) => new UsageError(problem, fix))
  const { title, name, logo, starts, minutes } = withoutEmpty(fields)
  const context: PlanContext = {
    course,
    files,
    hasOptionalSlides: fields['optional-slides']?.boolean() ?? true,
    hasCovers: fields['module-covers']?.boolean() ?? true,
    warnings: [],
    notes: [],
  }
  const workshop = {
    title: title?.text() ?? 'Peerlab',
    name: name?.text(),
    logo: logo && readLogo(logo, path, files),
    starts: starts?.timeOfDay(),
    agenda: readAgenda(steps, context),
    overrides: readCourseSlides(courseSlides, context),
  }
  const warnings = [...context.warnings, ...checkNotes(workshop, context)]
  return { workshop, minutes: minutes?.minutes(7 * 24 * 60), files, warnings }
}

function readLogo(logo: YamlValue, planPath: string, files: PlanFiles): string {
  if (/^https?:/i.test(logo.text()))
    throw logo.error(
      `The logo ${quote(logo.text())} is a URL, but slides have to work offline.`,
      'Download it, and name the file instead.',
    )
  return files.image(pathFrom(planPath, logo.text()), logo.error.bind(logo))
}

/** A key without a value, such as a `logo:` that's still to be filled in, counts as absent. */
function withoutEmpty<Fields extends Partial<Record<string, YamlValue>>>(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !value!.isEmpty)) as Fields
}

interface PlanContext {
  readonly course: readonly DeckSlide[]
  readonly files: PlanFiles
  readonly hasOptionalSlides: boolean
  readonly hasCovers: boolean
  readonly warnings: string[]
  /** The notes that have been read so far. Their references can only be checked once every slide is known. */
  readonly notes: PlanNotes[]
}

function collectOverrides(fields: OverrideFields, deck: string, { files, notes }: PlanContext): SlideOverrides {
  if (fields.notes !== undefined) notes.push({ ...notesExcerpt(fields.notes), deck })
  return readOverrides(fields, files)
}

function readCourseSlides(items: readonly YamlValue[], context: PlanContext): Record<string, SlideOverrides> {
  const entries = new Map<string, OverrideFields>()
  for (const item of items) {
    const entry = readSlideEntry(item, ['minutes', 'notes'])
    const id = findId('course slide', entry.slide, courseSlideIds)
    entries.set(id, { ...entries.get(id), ...entry })
  }
  return Object.fromEntries([...entries].map(([id, entry]) => [id, collectOverrides(entry, 'course', context)]))
}

function readAgenda(steps: readonly StepFields[], context: PlanContext): Step[] {
  const { course, files, hasOptionalSlides, hasCovers, warnings, notes } = context
  const manifests = readPackagedManifests()
  const modules = [...new Set(course.map(({ module }) => module))].filter((id) => id !== '')
  const labs = steps.flatMap(({ lab }) => (lab === undefined ? [] : findLab(lab, manifests).id))
  const uniqueName = uniqueIds()
  for (const reserved of ['course', 'lab', 'break', ...modules]) uniqueName(reserved)

  const moduleSteps = resolveModuleSteps(
    steps.flatMap(({ module: value, title, only, skip }) =>
      value === undefined
        ? []
        : {
            module: findId('module', value, modules),
            value,
            title: title?.text(),
            only,
            skip,
            hasOptionalSlides,
            labs,
          },
    ),
    {
      course,
      hasCovers,
      warn: (value, message) => warnings.push(value.warning(message)),
      readOverrides: (fields, module) => collectOverrides(fields, module, context),
    },
  )

  return steps.flatMap((step): Step | [] => {
    if (step.module !== undefined) return moduleSteps.get(step.module) ?? []
    const overrides = collectOverrides({ notes: step.notes }, step.lab === undefined ? 'break' : 'lab', context)
    if (step.break !== undefined) return { ...overrides, breakMinutes: step.break.minutes(), title: step.title?.text() }
    if (step.lab !== undefined) {
      const { id, minutes } = findLab(step.lab, manifests)
      return { ...overrides, lab: id, minutes: step.minutes?.minutes() ?? minutes }
    }
    const file = step.slides!
    const deck = readOwnSlides(pathFrom(file.path, file.text()), files, uniqueName, file.error.bind(file))
    notes.push(...deck.notes)
    return { title: step.title?.text() ?? deck.slides[0]!.title, slides: deck.slides }
  })
}

function checkNotes({ agenda }: Workshop, { course, notes }: PlanContext): readonly string[] {
  const allIds = (slide: DeckSlide): string[] => [fullId(slide), ...fullAliases(slide)]
  // A plan that marks a slide as optional expects to lose it, along with the sentences about it.
  const isPlanned = ({ module, id }: DeckSlide): boolean =>
    agenda.some(
      (step) =>
        'module' in step && step.module === module && (step.slideIds.includes(id) || step.overrides?.[id]?.isOptional),
    )
  const ownIds = agenda.flatMap((step) => ('slides' in step ? step.slides.map(({ id }) => id) : []))
  const ids = [...course.flatMap(allIds), ...ownIds]
  const skippedIds = course.filter((slide) => slide.module !== '' && !isPlanned(slide)).flatMap(allIds)
  return notes.flatMap((each) => checkReferences(each, ids, skippedIds))
}

function findLab(value: YamlValue, manifests: readonly Manifest[]): Manifest {
  const id = findId(
    'lab',
    value,
    manifests.map((manifest) => manifest.id),
  )
  return manifests.find((manifest) => manifest.id === id)!
}

/** Accepts `03-gossip`, `gossip`, and `3`, as long as only one ID matches. */
function findId(kind: string, value: YamlValue, ids: readonly string[]): string {
  const text = value.text().toLowerCase()
  if (ids.includes(text)) return text
  const matches = ids.filter((id) => {
    const [, number, name] = /^(\d\w*)-(.*)$/.exec(id) ?? []
    return [id.toLowerCase(), name, number, number?.replace(/^0/, '')].includes(text)
  })
  if (matches.length === 1) return matches[0]!
  const suggestion = matches[0] ?? closestNumbered(text, ids)
  throw value.error(
    `Unknown ${kind} ${quote(value.text())}.${suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`}`,
    `Available ${kind}s: ${ids.join(', ')}.`,
  )
}
