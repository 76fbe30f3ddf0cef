import type { Finding } from '../contract.ts'
import { asSentence } from '../format.ts'
import type { FailureDiagram } from './failure-diagram.ts'

/** Returns the text above a figure. A finding without a headline shows its `expected` and `happened` as written. */
export function writeHeadline(finding: Finding): Pick<FailureDiagram, 'sentence' | 'headline' | 'note'> {
  const { expected, happened, focus, cause } = finding
  const sentence = focus?.sentence
  const notes = [sentence && finding.note, cause].flatMap((text) => (text ? asSentence(text) : []))
  const note = notes.length > 0 && { note: notes.join(' ') }
  if (sentence !== undefined) return { sentence, ...note }
  return {
    sentence: { should: `Expected ${expected}`, but: happened },
    headline: `Expected: ${expected}\nHappened: ${happened}`,
    ...note,
  }
}
