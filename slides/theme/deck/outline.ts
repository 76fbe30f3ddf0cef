import { html } from '../../../shared/html.ts'
import { deckOf, planAt, type CourseSlide } from './plan.ts'

/** Lists the slide numbers and duration of each part of a module, as HTML for the notes of its first slide. */
export function outlineOf(no: number, slides: readonly CourseSlide[]): string {
  const plans = deckOf(no, slides).map((slide) => ({ no: slide.no, ...planAt(slide.no, slides)! }))
  const total = plans[0]!.all.of
  const coreTotal = plans.find(({ core }) => core !== undefined)?.core!.of ?? 0
  const parts = [...new Set(plans.flatMap(({ part }) => part?.name ?? []))].map((name) => {
    const inPart = plans.filter(({ part }) => part?.name === name)
    const first = inPart[0]!
    const last = inPart.at(-1)!
    const range = first === last ? `slide ${first.no}` : `slides ${first.no} to ${last.no}`
    return html`<li>${name}, ${range}: ${duration(first.part!.all, first.part!.core)}</li>`.text
  })
  return `<p>This module takes ${duration(total, coreTotal)}.</p><ul>${parts.join('')}</ul>`
}

function duration(all: number, core: number): string {
  return all === core ? `${all} min` : `${all} min (${core} min without optional slides)`
}
