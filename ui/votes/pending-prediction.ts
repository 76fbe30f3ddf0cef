/** Tracks a prediction from its vote to the slide that answers it, and then tells the phones and the server. */
import { idInRound } from '../../course/decks/workshops.ts'
import { addressEntry, outcomeEntry, pendingPredictionEntry, type Question } from '../../stage/protocol/messages.ts'
import type { Slide } from '../page/host.ts'
import { room } from '../room/room-state.ts'
import type { Prediction } from './prediction.ts'
import { votes } from '../room/votes.ts'
import { optionsOf, type QuestionContent } from '../../stage/protocol/question-kinds.ts'

type Asked = QuestionContent & { readonly title?: string }

/** An estimate has its own ID, so that its numbers never mix with the options that a saved session counted. */
const estimateId = (id: string): string => `${id} estimate`

/** Returns the question that the audience votes on, including its answer. Only a shared session collects estimates. */
export function questionOf(prediction: Prediction, frontmatter: Slide['frontmatter']): Asked {
  const { question: text, options, order, answer, estimate } = prediction
  const id = idInRound(prediction.id, frontmatter)
  if (estimate === undefined || room.get(addressEntry) === undefined)
    return { id, text, kind: 'choice', options, ...(order && { order }), right: answer }
  return { id: estimateId(id), text, kind: 'number', unit: estimate.unit, result: estimate.result }
}

export const predictions = {
  pending: (): Question | undefined => room.get(pendingPredictionEntry),

  /** Makes this the pending prediction. A prediction from an earlier slide is resolved first. */
  open(question: Asked, slide: number): void {
    const previous = predictions.pending()
    if (previous?.id === question.id && previous.slide === slide) return
    if (previous !== undefined && previous.slide < slide) predictions.resolve(previous, slide)
    room.say(pendingPredictionEntry, { title: '', ...question, slide })
  },

  /**
   * Reveals the answer everywhere, which closes voting. A prediction without votes stays open, so that a presenter can
   * page through the deck before the audience arrives.
   *
   * @param slide the slide on which phones announce the outcome
   */
  resolve(question: Asked, slide: number): void {
    const { id } = question
    const options = optionsOf(question)
    const { counts, isRevealed } = votes.of(id, options.length)
    const pending = predictions.pending()?.id === id ? predictions.pending() : undefined
    if (pending !== undefined) room.say(pendingPredictionEntry, null)
    if (votes.answered(id) === 0 && counts.every((count) => count === 0)) return
    if (!isRevealed) votes.setRevealed(id, options.length, true)
    if (room.get(outcomeEntry)?.id !== id) room.say(outcomeEntry, { ...question, slide, title: pending?.title ?? '' })
  },
}

/**
 * Whether the deck has answered a prediction. That happens when the demo on a slide with `answers: <id>` reaches its
 * end, or the presenter leaves that slide. In case a plan skips the answer, the next quiz, module, lab, or break counts too.
 *
 * @param since the front matter of the slides after the prediction, up to and including the current slide
 */
export function isAnswered(
  id: string,
  since: readonly { readonly [name: string]: unknown }[],
  hasDemoEnded: boolean,
): boolean {
  return since.some(({ answers, layout, module, agenda }, i) => {
    if (typeof answers === 'string' && [answers, estimateId(answers)].includes(id))
      return hasDemoEnded || i < since.length - 1
    return layout === 'quiz' || module !== undefined || agenda !== undefined
  })
}
