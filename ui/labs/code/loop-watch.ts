export interface LoopPosition {
  readonly file: string
  readonly line: number
}

/** A call that has been looping for this long is probably about to time out. */
const suspiciousMs = 500

/** Works out which loop keeps a call to the student's code from returning. */
export class LoopWatch {
  readonly #now: () => number
  readonly #onSuspect: (loop: LoopPosition) => void
  #startedAt: number | undefined
  #mostIterations = 0
  #suspect: LoopPosition | undefined

  constructor(now: () => number, onSuspect: (loop: LoopPosition) => void) {
    this.#now = now
    this.#onSuspect = onSuspect
  }

  /** An infinite loop eventually has more iterations than any finite loop inside it. */
  onLoop(loop: LoopPosition, iterations: number): void {
    this.#startedAt ??= this.#now()
    if (iterations <= this.#mostIterations || this.#now() - this.#startedAt < suspiciousMs) return
    this.#mostIterations = iterations
    if (this.#suspect?.file === loop.file && this.#suspect.line === loop.line) return
    this.#suspect = loop
    this.#onSuspect(loop)
  }

  onReturn(): void {
    this.#startedAt = undefined
    this.#mostIterations = 0
    this.#suspect = undefined
  }
}
