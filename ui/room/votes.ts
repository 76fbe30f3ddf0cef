/** Combines phone votes, which the server counts, with the counts of raised hands that the presenter enters. */
import {
  answeredEntry,
  countdownEntry,
  handsEntry,
  resultsEntry,
  turnoutEntry,
  votesEntry,
} from '../../stage/protocol/messages.ts'
import { totalVotes, type Hands } from '../../stage/protocol/votes.ts'
import { room } from './room-state.ts'

export const maxHandCount = 999
const countdownSeconds = 20

export const votes = {
  /** Returns a question's hand counts, which default to zero. */
  of(id: string, options: number): Hands {
    const hands = room.get(handsEntry(id))
    // The number of options can change while an author is editing the deck.
    if (hands?.counts.length === options) return hands
    return { counts: Array.from({ length: options }, () => 0), isRevealed: false }
  },

  /**
   * Returns the votes for each option, or an empty list while there are none to show. While phones can vote, the raised
   * hands wait for them, because they would look like the result, and sway the people who are still voting.
   */
  total(id: string, options: number): readonly number[] {
    const { counts: hands, isRevealed } = votes.of(id, options)
    const phones = room.get(votesEntry(id)) as readonly number[] | undefined
    if (phones !== undefined) return totalVotes(phones, hands)
    // The server sends the phones' votes a moment after the presenter shows them, and never without a session.
    const areHandsShown = votes.answered(id) === 0 && (isRevealed || !votes.areHidden(id))
    return areHandsShown && hasHands(id) ? hands : []
  },

  /** Whether there are votes that the presenter has yet to show. */
  areHidden(id: string): boolean {
    if (room.get(resultsEntry(id)) === true || votes.areShown(id)) return false
    return votes.answered(id) > 0 || (hasHands(id) && (room.get(turnoutEntry)?.phones ?? 0) > 0)
  },

  /** Returns the answers to a question that has no options, or an empty list until the presenter shows them. */
  answers: (id: string): readonly string[] => (room.get(votesEntry(id)) ?? []) as readonly string[],

  /** Whether the presenter has shown the phones' votes. */
  areShown: (id: string): boolean => room.get(votesEntry(id)) !== undefined,

  /** Returns the number of phones that have responded. */
  answered: (id: string): number => room.get(answeredEntry(id)) ?? 0,

  show: (id: string): void => room.say(resultsEntry(id), true),

  startCountdown: (id: string): void => room.say(countdownEntry, { question: id, left: countdownSeconds }),

  /** Returns undefined if this question has no countdown. Voting closes at 0. */
  secondsLeft(id: string): number | undefined {
    const countdown = room.get(countdownEntry)
    return countdown?.question === id ? countdown.left : undefined
  },

  /** `hands` is raw user input, so it's rounded and clamped to the range 0 to 999. */
  setHands(id: string, options: number, option: number, hands: number): void {
    const previous = votes.of(id, options)
    const count = Math.min(Math.max(Math.round(Number.isFinite(hands) ? hands : 0), 0), maxHandCount)
    room.save(handsEntry(id), {
      ...previous,
      counts: previous.counts.map((each, index) => (index === option ? count : each)),
    })
  },

  setRevealed(id: string, options: number, isRevealed: boolean): void {
    room.say(handsEntry(id), { ...votes.of(id, options), isRevealed })
  },
}

const hasHands = (id: string): boolean => room.get(handsEntry(id))?.counts.some((count) => count > 0) === true
