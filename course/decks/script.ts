/**
 * Reads the script in a slide's speaker notes: list items that start with a cue in bold. SAY and ASK are spoken, NEXT is
 * one press of the clicker, and DO and SEE are directions. A beat is what happens between two presses.
 */

/** How far the clicker has moved within a slide. */
export interface Progress {
  readonly pressed: number
  /** The presses that the slide takes before the one that leaves it. Infinity if that isn't known yet. */
  readonly total: number
}

export interface SpokenLine {
  readonly html: string
  readonly isQuestion: boolean
  /** The number of presses before this line. */
  readonly beat: number
}

/** Matches the opening tag of a cue's list item or paragraph, up to the end of the cue. */
const cuePattern = /<(li|p)\b([^>]*)>((?:\s*<p\b[^>]*>)?<strong>(SAY|ASK|NEXT|DO|SEE)<\/strong>)/g

/**
 * Adds `data-cue` and `data-state` to each line of the script. The state is `done`, `current`, `pending` for the press
 * that comes next, or `later`.
 */
export function markScript(notesHtml: string, progress: Progress): string {
  const lines = readLines(notesHtml, progress.total)
  const current = Math.min(progress.pressed, lines.at(-1)?.beat ?? 0)
  let index = 0
  return notesHtml.replace(cuePattern, (_, tag: string, attributes: string, opening: string, cue: string) => {
    const { beat, isPress } = lines[index++]!
    const ahead = isPress && beat === current + 1 ? 'pending' : 'later'
    const state = beat < current ? 'done' : beat === current ? 'current' : ahead
    return `<${tag}${attributes} data-cue="${cue}" data-state="${state}">${opening}`
  })
}

/** Returns the SAY and ASK lines of a slide that takes `presses` presses. */
export function spokenLines(notesHtml: string, presses: number): readonly SpokenLine[] {
  return readLines(notesHtml, presses)
    .filter(({ cue }) => isSpoken(cue))
    .map(({ cue, html, beat }) => ({ html, isQuestion: cue === 'ASK', beat }))
}

/** Returns notes that have nothing but the spoken lines, and a bare NEXT for each press. */
export function keepSpokenLines(notesHtml: string): string {
  const items = readLines(notesHtml, Infinity).flatMap(({ cue, html, isPress }) => {
    if (isPress) return '<li><strong>NEXT</strong></li>'
    return isSpoken(cue) ? `<li><strong>${cue}</strong> ${html}</li>` : []
  })
  return items.length === 0 ? '' : `<ul>${items.join('')}</ul>`
}

const isSpoken = (cue: string): boolean => cue === 'SAY' || cue === 'ASK'

interface Line {
  readonly cue: string
  readonly html: string
  readonly isPress: boolean
  readonly beat: number
}

/** If the notes have more presses than the slide, the last beat gets the remaining lines, so that none is skipped. */
function readLines(notesHtml: string, presses: number): readonly Line[] {
  const matches = [...notesHtml.matchAll(cuePattern)]
  let beat = 0
  return matches.map(({ 0: opening, 1: tag, 4: cue = '', index }) => {
    const start = index + opening.length
    const html = notesHtml.slice(start, notesHtml.indexOf(`</${tag}>`, start)).replace(/<\/?p\b[^>]*>/g, '')
    const isPress = cue === 'NEXT' && beat < presses
    if (isPress) beat++
    return { cue, html: html.trim(), isPress, beat }
  })
}
