import type { ShownSlide } from './assemble-slides.ts'
import type { Step, Workshop } from './workshops.ts'

/** One row of a workshop's timetable. */
export interface TimetableEntry {
  /** The row's first step. Undefined for the opening and the closing. */
  readonly step: Step | undefined
  /** The start time, in whole minutes since the workshop began. */
  readonly from: number
  readonly minutes: number
  readonly slides: readonly ShownSlide[]
}

/** Adds up the slides' durations for the opening, each item of the agenda, and the closing. */
export function timetable({ agenda }: Workshop, slides: readonly ShownSlide[]): readonly TimetableEntry[] {
  const groups = [
    { step: undefined, slides: slides.slice(0, -1).filter(({ step }) => step === undefined) },
    ...agendaItems(agenda, slides),
    { step: undefined, slides: slides.slice(-1) },
  ]
  let elapsed = 0
  return groups
    .filter((group) => group.slides.length > 0)
    .map((group) => {
      // Rounding the running total, rather than each row, keeps the errors from adding up.
      const from = Math.round(elapsed)
      for (const { minutes } of group.slides) elapsed += minutes
      return { ...group, from, minutes: Math.round(elapsed) - from }
    })
}

/** Consecutive module steps with the same title are one item, so that a topic can draw on several modules. */
function agendaItems(agenda: readonly Step[], slides: readonly ShownSlide[]): { step: Step; slides: ShownSlide[] }[] {
  const items: { step: Step; slides: ShownSlide[] }[] = []
  for (const [index, step] of agenda.entries()) {
    const stepSlides = slides.filter((slide) => slide.step === index)
    const previous = items.at(-1)
    if (previous !== undefined && isSameTopic(previous.step, step)) previous.slides.push(...stepSlides)
    else items.push({ step, slides: stepSlides })
  }
  return items
}

function isSameTopic(first: Step, second: Step): boolean {
  return 'module' in first && 'module' in second && first.title !== undefined && first.title === second.title
}

/** Formats minutes since the start as `h:mm`, or as the time of day if the plan says when it starts. */
export function formatStart({ starts }: Workshop, minutes: number): string {
  return formatClock(starts === undefined ? minutes : (starts + minutes) % (24 * 60))
}

/** Formats minutes as `h:mm` or seconds as `m:ss`. For example, 65 becomes `1:05`. */
export function formatClock(time: number): string {
  return `${Math.floor(time / 60)}:${String(time % 60).padStart(2, '0')}`
}
