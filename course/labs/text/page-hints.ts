/**
 * The practice page carries its hints as JSON, outside its script. That lets us remove the answers from a page that's
 * already built, since an installed package may have no build tools.
 */
import { givesAnswer, type Hint } from './hint.ts'

export interface TaskHints {
  readonly lab: string
  readonly task: string
  readonly hints: readonly Hint[]
}

export const hintsElementId = 'peerlab-hints'

const hintsJson = new RegExp(`(?<=<script type="application/json" id="${hintsElementId}">)[^<]*`)

/** Escapes `<`, so that no hint can close the element. */
export function serializeHints(tasks: readonly TaskHints[]): string {
  return JSON.stringify(tasks).replaceAll('<', '\\u003c')
}

/** Throws if the HTML isn't the practice page. */
export function pageWithoutAnswers(html: string): string {
  if (!hintsJson.test(html)) throw new Error("Couldn't find the hints in the practice page.")
  return html.replace(hintsJson, (json) => {
    const tasks = JSON.parse(json) as TaskHints[]
    return serializeHints(tasks.map((task) => ({ ...task, hints: task.hints.filter((hint) => !givesAnswer(hint)) })))
  })
}
