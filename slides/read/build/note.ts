/**
 * Speaker notes (see `docs/writing-decks.md`): three lines (SAY, CLICK, SEE), a paragraph that begins with the minutes, then
 * remarks and likely questions. What only a leader needs stands in the paragraph with the minutes, and in a CLICK of "nothing" or
 * of a button for leaders. All else is for readers as well.
 */
export interface Note {
  readonly say: string
  /** Undefined where there is nothing to click. */
  readonly click: string | undefined
  readonly see: string
  /** Markdown: what explains the slide further. */
  readonly more: string
  readonly questions: readonly { readonly question: string; readonly answer: string }[]
}

const lines = /^- \*\*SAY\*\* (.*)\n- \*\*CLICK\*\* (.*)\n- \*\*SEE\*\* (.*)$/
const likelyQuestion = /^Likely question: ["“](.*?)["”] Answer: ([\s\S]*)$/

/** Throws for a note that does not have this form. */
export function readNote(note: string): Note {
  const [first = '', minutes = '', ...blocks] = note.trim().split(/\n\s*\n/)
  const [, say, click, see] = lines.exec(first) ?? []
  if (say === undefined || click === undefined || see === undefined)
    throw new Error(`a note must begin with SAY, CLICK and SEE, each on a line of its own, and not with "${first}"`)
  if (!/^[^.]*\bminutes?\b/i.test(minutes))
    throw new Error(`after the three lines of a note come its minutes, such as "One minute.", and not "${minutes}"`)
  const questions = blocks.map((block) => likelyQuestion.exec(block))
  return {
    say: say.replace(/^["“]([^"”]*)["”]$/, '$1'),
    // A page has a button for the finding.
    click: /^(?:nothing\b|“Show what happened”)/i.test(click)
      ? undefined
      : click.replace(' The right arrow shows the finding.', ''),
    see,
    more: blocks.filter((_, index) => questions[index] === null).join('\n\n'),
    questions: questions.flatMap((found) => (found === null ? [] : [{ question: found[1]!, answer: found[2]! }])),
  }
}
