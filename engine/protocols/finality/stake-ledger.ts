/** Mainnet constants from github.com/ethereum/consensus-specs (presets/mainnet and configs/mainnet.yaml, 2026). */
export const ethereum = {
  slotsPerEpoch: 32,
  /** The slot duration in milliseconds. */
  slot: 12_000,
  /** The inactivity leak starts after this many epochs without finality. */
  epochsToLeak: 4,
  /** Added to a validator's inactivity score for each missed vote. */
  scoreBias: 4,
  /** Subtracted from the inactivity score in each epoch without a leak. */
  scoreRecovery: 16,
  inactivityQuotient: 2 ** 24,
} as const

/** One ETH in gwei, the unit of all balances. */
const ether = 1e9
export const deposit = 32 * ether

/**
 * A chain's validator state: balances, recent votes, justified and finalized checkpoints, and inactivity penalties.
 * Epoch processing follows the consensus specs (phase 0 through Electra).
 *
 * We omit rewards and the penalties outside a leak, which are thousands of times smaller. We also omit slashing and the
 * ejection of validators below 16 ETH, whose exit queue releases 256 ETH per epoch.
 */
export class StakeLedger {
  readonly balances: Float64Array
  /** Effective balances, which weight the votes. They track the real balances in steps of 1 ETH, with hysteresis. */
  readonly effective: Float64Array
  readonly #inactivityScores: Float64Array
  #previousVotes: Uint8Array
  #currentVotes: Uint8Array
  #epoch = 0
  /** The justification bits for the last three epochs, newest first. */
  #justified: readonly [boolean, boolean, boolean] = [false, false, false]
  #lastJustified = 0
  #previousJustified = 0
  #final = 0

  constructor(size: number) {
    this.balances = new Float64Array(size).fill(deposit)
    this.effective = new Float64Array(size).fill(deposit)
    this.#inactivityScores = new Float64Array(size)
    this.#previousVotes = new Uint8Array(size)
    this.#currentVotes = new Uint8Array(size)
  }

  get epoch(): number {
    return this.#epoch
  }

  /** The epoch of the latest justified checkpoint. */
  get justified(): number {
    return this.#lastJustified
  }

  /** The epoch of the latest finalized checkpoint. */
  get final(): number {
    return this.#final
  }

  get isLeaking(): boolean {
    return this.#epoch - 1 - this.#final > ethereum.epochsToLeak
  }

  /** Whether a block has included the validator's vote for the given epoch. */
  hasVoted(validator: number, epoch: number): boolean {
    return (epoch === this.#epoch ? this.#currentVotes : this.#previousVotes)[validator] === 1
  }

  /** Records a vote for the current or previous epoch's checkpoint. */
  vote(validator: number, epoch: number): void {
    if (epoch === this.#epoch) this.#currentVotes[validator] = 1
    else if (epoch === this.#epoch - 1) this.#previousVotes[validator] = 1
  }

  endEpoch(): void {
    if (this.#epoch > 1) this.#justify()
    if (this.#epoch > 0) this.#applyInactivityPenalties()
    this.#epoch++
    this.#previousVotes = this.#currentVotes
    this.#currentVotes = new Uint8Array(this.balances.length)
  }

  /**
   * Implements `weigh_justification_and_finalization`. Votes from two-thirds of the stake justify a checkpoint, which
   * is finalized once the next checkpoint is justified.
   */
  #justify(): void {
    const total = this.#stakeOf()
    const hasSupermajority = (voters: Uint8Array): boolean => 3 * this.#stakeOf(voters) >= 2 * total
    const before = this.#previousJustified
    const last = this.#lastJustified
    const epoch = this.#epoch
    this.#previousJustified = last
    const isCurrent = hasSupermajority(this.#currentVotes)
    const isPrevious = hasSupermajority(this.#previousVotes)
    if (isPrevious) this.#lastJustified = epoch - 1
    if (isCurrent) this.#lastJustified = epoch
    const first = isCurrent
    const second = isPrevious || this.#justified[0]
    const third = this.#justified[1]
    if (second && third && this.#justified[2] && before + 3 === epoch) this.#final = before
    if (second && third && before + 2 === epoch) this.#final = before
    if (first && second && third && last + 2 === epoch) this.#final = last
    if (first && second && last + 1 === epoch) this.#final = last
    this.#justified = [first, second, third]
  }

  /**
   * Implements `process_inactivity_updates`, `get_inactivity_penalty_deltas`, and `process_effective_balance_updates`.
   */
  #applyInactivityPenalties(): void {
    const { scoreBias, scoreRecovery, inactivityQuotient } = ethereum
    const { isLeaking, balances, effective } = this
    for (let i = 0; i < balances.length; i++) {
      const hasVoted = this.#previousVotes[i] === 1
      let score = this.#inactivityScores[i]! + (hasVoted ? -1 : scoreBias)
      if (!isLeaking) score -= scoreRecovery
      score = Math.max(score, 0)
      this.#inactivityScores[i] = score
      if (!hasVoted) balances[i]! -= Math.floor((effective[i]! * score) / (scoreBias * inactivityQuotient))
      if (balances[i]! + ether / 4 < effective[i]!) effective[i] = Math.floor(balances[i]! / ether) * ether
    }
  }

  #stakeOf(voters?: Uint8Array): number {
    let sum = 0
    for (let i = 0; i < this.effective.length; i++)
      if (voters === undefined || voters[i] === 1) sum += this.effective[i]!
    return sum
  }
}
