/** The raised hands for a question that has options. */
export interface Hands {
  /** The number of raised hands for each option. */
  readonly counts: readonly number[]
  /** True once the presenter has revealed the outcome. */
  readonly isRevealed: boolean
}

/** The vote count for each option, or every response to a free-form question. */
export type Votes = readonly number[] | readonly string[]

/** Returns each option's votes from phones and raised hands. Every screen and the session report show this total. */
export function totalVotes(phones: readonly number[], hands: readonly number[]): readonly number[] {
  return phones.map((count, option) => count + (hands[option] ?? 0))
}

/** The time left to vote. A presenter window starts it, and the server updates it once per second. */
export interface Countdown {
  readonly question: string
  /** The remaining time in seconds. Voting closes at 0. */
  readonly left: number
}
