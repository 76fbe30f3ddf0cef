import { replaceSlideReferences } from '../../../course/decks/slide-references.ts'

/**
 * Adapts speaker notes to the slides that are being presented: slide references become the numbers on screen, and
 * sentences that mention a skipped slide or module are dropped.
 *
 * @param html the notes as rendered by Slidev
 * @param numberOf maps a slide's id to its number in the presentation, or to undefined if it's skipped
 * @param hasModule returns true if the module with this number is being presented
 */
export function fitNotes(
  html: string,
  numberOf: (id: string) => number | undefined,
  hasModule: (number: number) => boolean,
): string {
  const fitSentence = (sentence: string): string => {
    let isShown = [...sentence.matchAll(/\bmodule (\d+)/gi)].every(([, number]) => hasModule(Number(number)))
    const renumbered = replaceSlideReferences(sentence, (target) => {
      isShown &&= numberOf(target) !== undefined
      return String(numberOf(target))
    })
    return isShown ? renumbered : ''
  }
  return html.replace(block, (_, tag: string, attributes: string, cue: string | undefined, text: string) => {
    const kept = text.split(sentenceEnd).map(fitSentence).join('')
    const isHalfAnExchange = ['Likely question:', 'Answer:'].some((half) => text.includes(half) && !kept.includes(half))
    // Without its NEXT, every later line would be one press early.
    const isPress = cue?.includes('NEXT') === true
    return (kept === '' && !isPress) || isHalfAnExchange ? '' : `<${tag}${attributes}>${cue ?? ''}${kept}</${tag}>`
  })
}

/** A quiz's notes have a numbered list with one item per question. This removes the items at the given indexes. */
export function omitQuestionNotes(html: string, omitted: readonly number[] = []): string {
  let index = 0
  return html.replace(/<ol>.*?<\/ol>/s, (list) =>
    list.replace(/<li>.*?<\/li>/gs, (item) => (omitted.includes(index++) ? '' : item)),
  )
}

/** Matches a paragraph or list item, and its cue, such as SAY. */
const block = /<(p|li)((?: dir="rtl")?)>(<strong>[A-Z]+<\/strong> )?((?:(?!<\/?(?:p|li)>).)*)<\/\1>/gs
/**
 * Matches just before a new sentence, which starts with a capital letter, a digit, a quotation mark, or an HTML tag.
 */
const sentenceEnd = /(?<=[.!?]["”’]?\s)(?=["“<\dA-Z])/
