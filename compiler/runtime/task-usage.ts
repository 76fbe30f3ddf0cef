import { SubjectGone } from '@peerlab/engine/judging'

/** The limit on characters received from the sandbox. No reference solution needs more than 17 million. */
const maxResponseChars = 24e6

/**
 * A stored value no longer takes up memory once it's overwritten, so it then counts against this limit instead. That
 * leaves room for correct code that saves its whole state on every event of a soak test.
 */
const maxOverwrittenChars = 500e6

/** The limit on loop iterations and function calls. The reference solutions need less than 1% of it. */
const maxSteps = 30e9

/** Counts what the code uses in one task and test set (public or hidden), and throws `SubjectGone` at a limit. */
export class TaskUsage {
  #responseChars = 0
  #overwrittenChars = 0
  #steps = 0

  reset(): void {
    this.#responseChars = 0
    this.#overwrittenChars = 0
    this.#steps = 0
  }

  /** @param chars Negative for a part of a response that doesn't count. */
  addResponse(chars: number): void {
    this.#responseChars += chars
    if (this.#responseChars > maxResponseChars)
      throw new SubjectGone(`the nodes sent more than ${maxResponseChars / 1e6} MB in one task`)
  }

  addSteps(count: number): void {
    this.#steps += count
    if (this.#steps <= maxSteps) return
    throw new SubjectGone(
      `the nodes ran more than ${maxSteps / 1e9} billion steps (loop iterations and function calls) in one task`,
    )
  }

  /** @param chars The serialized length of a large stored value that a node has replaced or deleted. */
  addOverwrite(chars: number): void {
    this.#responseChars -= chars
    this.#overwrittenChars += chars
    if (this.#overwrittenChars <= maxOverwrittenChars) return
    throw new SubjectGone(
      `the nodes rewrote more than ${maxOverwrittenChars / 1e6} MB of host.storage in one task. ` +
        'Store each item under its own key, and write it only when it changes',
    )
  }
}
