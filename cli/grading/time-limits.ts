/** The CPU budget for the sandbox or the grader thread, which take turns running. */
export interface CpuBudget {
  /** The CPU time allowed per turn. */
  readonly limitMs: number
  /** Returns the total CPU time used so far. */
  readonly cpuTimeMs: () => number
  /** The wall-clock time allowed per turn. Default: no limit. */
  readonly wallLimitMs?: number
}

interface CpuBudgets {
  readonly sandbox: CpuBudget
  /** Default: no limit. */
  readonly judge?: CpuBudget
}

/** The default limit for one sandbox call. The step limit catches loops first, so this covers work that we can't count. */
export const cpuLimitPerCallMs = 10_000

/** How often to call {@link TimeLimits.check}. */
export const timeoutPollIntervalMs = 50

/** Identifies the side that exceeded its CPU limit. `both` means that the overall deadline has passed. */
export type TimeoutKind = 'sandbox' | 'judge' | 'both'

/**
 * The fraction of the limit at which we declare a timeout. We don't measure the first tenth of a turn, and the OS adds
 * overhead.
 */
const timeoutThreshold = 0.8

/** Reading CPU usage takes time, so we don't read it on every poll. */
const sampleIntervalMs = 250

/**
 * Detects timeouts in the grader and the arena. Turns are limited by CPU time, because correct code also responds
 * slowly on a busy machine.
 */
export class TimeLimits {
  readonly #budgets: CpuBudgets
  readonly #deadline: (turns: number) => number
  #turn = -1
  #turnStartedAt = 0
  #cpuBaselineMs: number | undefined
  #nextSampleAt = 0

  /** @param deadline Returns the overall deadline, given the number of turns so far. */
  constructor(budgets: CpuBudgets, deadline: (turns: number) => number = () => Infinity) {
    this.#budgets = budgets
    this.#deadline = deadline
  }

  /** @param turn Odd while the sandbox is running. */
  check(now: number, turn: number): TimeoutKind | undefined {
    if (now > this.#deadline(turn)) return 'both'
    if (turn !== this.#turn) {
      this.#turn = turn
      this.#turnStartedAt = now
      this.#cpuBaselineMs = undefined
      this.#nextSampleAt = now
    }
    const side = turn % 2 === 1 ? 'sandbox' : 'judge'
    const budget = this.#budgets[side]
    if (budget === undefined) return undefined
    const { limitMs, cpuTimeMs, wallLimitMs = Infinity } = budget
    const elapsedMs = now - this.#turnStartedAt
    if (elapsedMs >= wallLimitMs) return side
    if (elapsedMs < limitMs / 10 || now < this.#nextSampleAt) return undefined
    if (this.#cpuBaselineMs === undefined) {
      this.#cpuBaselineMs = cpuTimeMs()
      this.#nextSampleAt = this.#turnStartedAt + limitMs
      return undefined
    }
    this.#nextSampleAt = now + sampleIntervalMs
    return cpuTimeMs() - this.#cpuBaselineMs > timeoutThreshold * limitMs ? side : undefined
  }
}
