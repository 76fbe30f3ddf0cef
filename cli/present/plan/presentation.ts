import { hash } from 'node:crypto'
import { assembleSlides, type ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { keepSpokenLines } from '../../../course/decks/script.ts'
import type { DeckSlide } from '../../../course/decks/slide-ids.ts'
import { hasLab, workshopElementId, type SlideOverrides, type Workshop } from '../../../course/decks/workshops.ts'
import { planFilesPath, type PresentationPage } from '../../../stage/protocol/presentation.ts'
import type { Branding } from '../../../stage/protocol/summary.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { courseContents, isAdded } from '../../shared/course-contents.ts'
import { UsageError } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { hasBuildTools } from '../course-tree/build-tools.ts'
import { readDecks, resolveDeck, type Deck } from '../start/decks.ts'
import { findPlan, type PlanLocation } from './find-plan.ts'
import { readCourse } from './read-course.ts'
import { readPlan, type Plan } from './read-plan.ts'

/** What a command presents: the whole course, one module, or a plan. */
export interface Presentation {
  readonly deck: Deck
  readonly plan: (Plan & PlanLocation) | undefined
  /** Names the module or plan, for example in session files. Undefined for the whole course. */
  readonly shows: string | undefined
  /** All slides that the presentation was selected from. */
  readonly course: readonly DeckSlide[]
  readonly slides: readonly ShownSlide[]
  readonly page: PresentationPage
  /** The IDs of the modules and labs in it that aren't part of Peerlab, and that therefore have to be built. */
  readonly added: readonly string[]
}

export interface SharedLabs {
  /** The IDs of the labs in the slides. */
  readonly all: readonly string[]
  /** Those of them that don't come with Peerlab. */
  readonly added: readonly string[]
}

/** Resolves a command's module argument and `--plan`. Call it before any slow work, so that errors appear at once. */
export async function loadPresentation(
  module: string | undefined,
  planName: string | undefined,
): Promise<Presentation> {
  const presentation = resolvePresentation(module, planName)
  const files = presentation.plan?.scenarioFiles ?? []
  if (files.length === 0) return presentation
  const { loadScenarioIfNeeded } = await import('../../simulate/scenarios/custom-scenario.ts')
  for (const file of files) await loadScenarioIfNeeded(file)
  return resolvePresentation(module, planName)
}

/** Like {@link loadPresentation}, but runs no module's code, so it can't check a demo of a module's scenario. */
export function resolvePresentation(module: string | undefined, planName: string | undefined): Presentation {
  const deck = resolveDeck(module)
  const location = planName === undefined ? undefined : findPlan(planName)
  if (location !== undefined && module !== undefined) {
    throw new UsageError(
      `The plan ${location.id} spans the whole course, so it can't be combined with the module "${module}".`,
      `Run the command again without "${module}", or without --plan.`,
    )
  }
  // Without the build tools, the whole course is the prebuilt one. A mistake in one deck shouldn't affect another.
  const isNeeded = (each: Deck): boolean =>
    module === undefined ? (location === undefined ? hasBuildTools() : !location.isBuiltIn) : each.id === deck.id
  const course = readCourse(undefined, readDecks().filter(isNeeded))
  const plan = location && withCaptions({ ...location, ...readPlan(location.path, course) }, course)
  const moduleId = module === undefined ? undefined : deck.id
  const slides = assembleSlides(course, plan?.workshop ?? moduleId ?? '')
  const page: PresentationPage = {
    version: hash('sha256', JSON.stringify([slides.map(({ id }) => id), plan?.workshop])).slice(0, 16),
    head: (withNotes) => (plan === undefined ? '' : workshopElement(plan.workshop, withNotes)),
    files: plan?.files.published ?? new Map(),
  }
  const planId = plan === undefined || plan.isBuiltIn ? plan?.id : `plan-${plan.id}`
  return { deck, plan, shows: planId ?? moduleId, course, slides, page, added: addedIn(slides, plan?.workshop) }
}

/** Returns the IDs of a plan's labs, or else of the modules' labs, with their challenges. */
export function labsOf({ plan, slides, shows }: Presentation): SharedLabs {
  const isShown = ({ id, module, challengeOf = id }: Manifest): boolean =>
    plan === undefined
      ? shows === undefined || slides.some(({ source }) => source.module === module)
      : hasLab(plan.workshop, id) || hasLab(plan.workshop, challengeOf)
  const all = readPackagedManifests()
    .filter(isShown)
    .map(({ id }) => id)
  return { all, added: all.filter((id) => foldersOf(id).root !== projectRoot) }
}

export function brandingOf({ workshop: { title, name, logo }, files }: Plan): Branding {
  const image = files.published.get(logo?.slice(planFilesPath.length) ?? '')
  return { title, name, logo: image && `data:${image.type};base64,${image.bytes.toBase64()}` }
}

function withCaptions(plan: Plan & PlanLocation, course: readonly DeckSlide[]): Plan & PlanLocation {
  const hasCaptions = assembleSlides(course, plan.workshop).some(({ isCaptioned }) => isCaptioned)
  return hasCaptions ? { ...plan, workshop: { ...plan.workshop, hasCaptions } } : plan
}

function addedIn(slides: readonly ShownSlide[], workshop: Workshop | undefined): readonly string[] {
  const { modules, labs } = courseContents()
  const shown = [
    ...modules.filter(({ id }) => slides.some(({ source }) => source.module === id)),
    ...labs.filter(({ id }) => workshop !== undefined && hasLab(workshop, id)),
  ]
  return [...new Set(shown.filter(isAdded).map(({ id }) => id))]
}

/** Returns the HTML element from which the slides read a plan. */
export function workshopElement(workshop: Workshop, withNotes: boolean, id = workshopElementId): string {
  const json = JSON.stringify(workshop, function (this: SlideOverrides, key, value: unknown) {
    if (key !== 'notesHtml' || withNotes) return value
    return this.isCaptioned ? keepSpokenLines(String(value)) : ''
  })
  // With "<" escaped, no title can close the element.
  return `<script type="application/json" id="${id}">${json.replaceAll('<', '\\u003c')}</script>`
}
