import { defaultMinutes, assembleSlides } from '../../../course/decks/assemble-slides.ts'
import { fullId, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import { formatClock, formatStart, timetable, type TimetableEntry } from '../../../course/decks/timetable.ts'
import { labLabel } from '../../../course/decks/workshops.ts'
import { fullLine, safeLine } from '../../../shared/safe-text.ts'
import type { Context } from '../../shared/context.ts'
import { columns, formatCount } from '../../shared/format.ts'
import { resolveDeck } from '../start/decks.ts'
import type { HandoutResult } from '../start/hand-out-labs.ts'
import { builtInPlans, mainPlanIds } from './find-plan.ts'
import { labsOf, loadPresentation, type Presentation } from './presentation.ts'
import { readCourse } from './read-course.ts'
import { readPlan } from './read-plan.ts'
import { findUndefinedTerms } from './undefined-terms.ts'

const totalMinutes = (slides: readonly { readonly minutes: number }[]): number =>
  Math.round(slides.reduce((sum, { minutes }) => sum + minutes, 0))

/** `peerlab plan list` */
export function listPlans({ out }: Context): void {
  const course = readCourse()
  const rows = builtInPlans().map(({ id, path }) => {
    const { workshop } = readPlan(path, course)
    return [id, formatClock(totalMinutes(assembleSlides(course, workshop))), workshop.title]
  })
  const lines = columns([['Plan', 'Length', 'Title'], ...rows], '')
  const mainCount = rows.filter(([id]) => mainPlanIds.includes(id!)).length
  for (const line of lines.toSpliced(1 + mainCount, 0, '')) out.line(line)
}

/** `peerlab plan show`: validates a plan and prints its slides and its timetable. */
export async function showPlan(context: Context, name: string): Promise<void> {
  const { out } = context
  const presentation = await loadPresentation(undefined, name)
  const { slides, plan } = presentation
  const { workshop } = plan!
  const rows = timetable(workshop, slides).map((entry, index) => {
    const [first, last] = [entry.slides[0]!, entry.slides.at(-1)!].map((slide) => slides.indexOf(slide) + 1)
    const range = first === last ? String(first) : `${first}-${last}`
    return [formatStart(workshop, entry.from), String(entry.minutes), range, safeLine(activityOf(entry, index))]
  })
  out.line(out.bold(safeLine(workshop.title)))
  out.line('')
  const slideRows = slides.map(({ id, title, minutes, isOptional }, index) => [
    String(index + 1),
    String(minutes),
    id,
    `${safeLine(title)}${isOptional ? ' (optional)' : ''}`,
  ])
  for (const line of columns([['Slide', 'Minutes', 'Id', 'Title'], ...slideRows])) out.line(line)
  out.line('')
  for (const line of columns([['Start', 'Minutes', 'Slides', 'Activity'], ...rows])) out.line(line)
  out.line('')
  out.line(describeLength(slides))
  const core = slides.filter(({ isOptional }) => !isOptional)
  if (core.length < slides.length) out.line(`Without the optional slides: ${describeLength(core)}`)
  warnAboutTerms(context, presentation)
  warnAboutPresses(context, presentation)
  warnAboutPlan(context, presentation)
  const { added } = labsOf(presentation)
  if (added.length === 0) return
  const { handOutLabs } = await import('../start/hand-out-labs.ts')
  warnAboutHandout(context, handOutLabs(added, { answers: false }))
}

export function warnAboutHandout({ err }: Context, result: HandoutResult | undefined): void {
  if (result !== undefined && 'problem' in result)
    err.line(`Warning: Participants can't fetch your labs into a terminal. ${result.problem}`)
}

function describeLength(slides: Presentation['slides']): string {
  return `${formatCount(slides.length, 'slides')}, ${formatCount(totalMinutes(slides), 'minutes')}`
}

function warnAboutTerms({ err }: Context, { course, slides }: Presentation): void {
  const terms = findUndefinedTerms(course, slides)
  for (const { term, usedOn, introducedOn } of terms)
    err.line(safeLine(`Warning: ${fullId(usedOn)} uses "${term}", which the slide ${introducedOn.id} introduces.`))
  if (terms.length > 0)
    err.line('Show the introduction first, or define the term in **bold** in your notes for the slide.')
}

/** A deck's own notes say how many presses a slide takes, which spares us from running its code. */
function warnAboutPresses({ err }: Context, { slides }: Presentation): void {
  const countPresses = (notes = ''): number => notes.match(/(?:\*\*|<strong>)NEXT\b/g)?.length ?? 0
  const mismatches = slides.flatMap(({ id, source, notesHtml }) => {
    const cues = countPresses(notesHtml)
    const presses = countPresses(source.markdown?.notes)
    if (cues === 0 || presses === 0 || cues === presses) return []
    return `Warning: Your notes for ${id} have ${formatCount(cues, 'NEXT cues')}, but the slide takes ${presses}.`
  })
  for (const line of mismatches) err.line(fullLine(line))
  if (mismatches.length > 0) err.line('Write one **NEXT** for each press before the one that leaves the slide.')
}

function activityOf({ step }: TimetableEntry, index: number): string {
  if (step === undefined) return index === 0 ? 'Opening' : 'Closing'
  if ('module' in step) return step.title ?? `Module ${step.module}`
  return 'lab' in step ? labLabel(step) : (step.title ?? 'Break')
}

export function warnAboutPlan({ err }: Context, { plan, slides }: Presentation): void {
  for (const warning of plan?.warnings ?? [])
    for (const line of `Warning: ${warning}`.split('\n')) err.line(fullLine(line))
  const total = totalMinutes(slides)
  if (plan?.minutes === undefined || total <= plan.minutes) return
  const limit = plan.inheritsMinutes ? `the plan that ${plan.path} includes` : plan.path
  err.line(`Warning: The agenda takes ${total} minutes, but ${limit} allows ${plan.minutes}.`)
  err.line(`Skip some parts, shorten a lab, or set "minutes: ${total}" in your plan.`)
}

/** `peerlab plan slides`: lists the names that `skip` and `only` accept. */
export function listSlides({ out }: Context, module: string): void {
  const { id } = resolveDeck(module)
  const deck = readCourse().filter((slide) => slide.module === id)
  const minutesOf = ({ frontmatter }: DeckSlide): number => Number(frontmatter['minutes'] ?? defaultMinutes) || 0
  const lines = columns(
    deck.map((slide) => {
      const title = `${slide.title?.replaceAll('&nbsp;', ' ') ?? ''}${slide.frontmatter['tags'] === 'optional' ? ' (optional)' : ''}`
      return [slide.id, `${minutesOf(slide)} min`, title]
    }),
  )
  for (const part of new Set(deck.map((slide) => slide.part))) {
    const inPart = deck.filter((slide) => slide.part === part)
    out.line(out.bold(`${part || id} (${inPart.reduce((sum, slide) => sum + minutesOf(slide), 0)} min)`))
    for (const slide of inPart) out.line(lines[deck.indexOf(slide)]!)
  }
}
