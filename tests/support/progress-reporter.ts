import type { Reporter, TestSpecification, Vitest } from 'vitest/node'

const steps = 10
/** A shorter run ends before anyone wonders whether it's stuck. */
const minFileCount = 50

/** Prints a line for each tenth of the test files, which works in a terminal and in a CI log alike. */
export class ProgressReporter implements Reporter {
  #vitest: Vitest | undefined
  #total = 0
  #finished = 0

  onInit(vitest: Vitest): void {
    this.#vitest = vitest
  }

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = files.length
    this.#finished = 0
  }

  onTestModuleEnd(): void {
    this.#finished++
    const isStep = this.#finished === 1 || this.#finished % Math.ceil(this.#total / steps) === 0
    if (isStep && this.#total >= minFileCount)
      this.#vitest?.logger.log(` Ran ${this.#finished} of ${this.#total} test files`)
  }
}
