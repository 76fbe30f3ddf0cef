/** Explains which slides have lost what they build on, in terms of the file that the presenter can edit. */
import { fullId, idList, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import type { YamlValue } from '../../shared/yaml-file.ts'
import type { Selection } from './select-slides.ts'
import { dependentsOf, type Showing, type SlideProblem } from './trim-slides.ts'

interface StepOrigin extends Pick<Selection, 'labs' | 'skippedIds'> {
  readonly value: YamlValue
  readonly includedAt: YamlValue | undefined
}

interface StepShowing extends Showing {
  readonly step: StepOrigin
}

export interface WarningOptions {
  readonly course: readonly DeckSlide[]
  readonly shown: readonly StepShowing[]
  readonly warn: (value: YamlValue, message: string) => void
}

/** A slide of an included plan, and the full ids of the slides or labs that it needs. */
interface Orphan {
  readonly showing: Showing
  readonly needs: readonly string[]
  readonly includedAt: YamlValue
}

export function warnAboutSlides(problems: ReadonlyMap<StepShowing, SlideProblem>, options: WarningOptions): void {
  const { course, shown, warn } = options
  const orphans = shown.flatMap((showing) => findOrphan(showing, problems.get(showing)))
  for (const [showing, problem] of problems) {
    if (orphans.some((orphan) => orphan.showing === showing)) continue
    const { slide, step } = showing
    warn(step.includedAt ?? step.value, `The slide ${fullId(slide)} ${describeProblem(slide, problem)}`)
  }
  // One skipped slide can orphan ten, which all have the same fix.
  for (const [includedAt, group] of Map.groupBy(orphans, (orphan) => orphan.includedAt)) {
    const needs = listOf(group.flatMap((orphan) => orphan.needs))
    const toSkip = group.flatMap(({ showing }) => [showing.slide, ...dependentsOf(showing, shown, course)])
    const subject =
      group.length === 1 ? `The slide ${fullId(group[0]!.showing.slide)} depends` : `${group.length} slides depend`
    warn(
      includedAt,
      `${subject} on what this step leaves out.\nKeep ${needs}, or also skip: ${listOf(toSkip.map(fullId))}`,
    )
  }
}

function findOrphan(showing: StepShowing, problem: SlideProblem | undefined): Orphan | [] {
  const { includedAt, labs, skippedIds = [] } = showing.step
  if (includedAt === undefined) return []
  const ownLabs = idList(showing.slide.frontmatter['lab'])
  if (ownLabs.length > 0 && !ownLabs.some((lab) => labs.includes(lab)))
    return { showing, includedAt, needs: ownLabs.map((lab) => `lab/${lab}`) }
  if (problem?.kind !== 'missing') return []
  // Several slides can answer one prediction, but the included plan may show only one of them.
  const needs = problem.needs.map(fullId)
  const skipped = needs.filter((id) => skippedIds.includes(id))
  return { showing, includedAt, needs: skipped.length > 0 ? skipped : needs }
}

function describeProblem(slide: DeckSlide, problem: SlideProblem): string {
  switch (problem.kind) {
    case 'untaught-quiz':
      return 'is left out, because no earlier slide teaches its answers.\nAdd more slides, or remove it.'
    case 'computed-quiz':
      return 'computes its questions, so it may ask about skipped slides.\nWrite them as a literal list.'
    case 'too-early':
      return `comes before ${listOf(problem.needs.map(fullId))}, which it depends on.\nChange their order.`
    case 'missing': {
      const needs = problem.needs.map((each) => (each.module === slide.module ? each.id : fullId(each)))
      return `depends on slides that the plan skips.\nRemove it, or add: ${listOf(needs)}`
    }
  }
}

const listOf = (ids: readonly string[]): string => [...new Set(ids)].join(', ')
