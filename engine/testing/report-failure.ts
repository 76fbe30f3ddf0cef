/** What `import.meta.vitest` returns in a worker. An import may find a second copy of Vitest, which runs no test. */
const runningVitest = Reflect.get(globalThis, '__vitest_index__') as typeof import('vitest') | undefined

/** Vitest is optional. Other test runners can print `network.diagram()` themselves. */
const vitest = runningVitest ?? (await import('vitest').catch(() => undefined))

interface DrawnNetwork {
  /** Higher for a network that ran more recently. */
  readonly lastRun: number
  diagram(): string
}

/** A test with more networks than this is probably looping over seeds, and only its last run failed. */
const maxDiagrams = 3

const networksByTest = new WeakMap<object, DrawnNetwork[]>()

/** If the current Vitest test fails, adds a diagram to its first error, so that every reporter and editor shows it. */
export function addToFailure(network: DrawnNetwork): void {
  try {
    // Vitest runs all of these hooks, newest first, before it runs the ones for a failure.
    vitest?.onTestFinished(({ task }) => void networksByTest.set(task, [network, ...(networksByTest.get(task) ?? [])]))
    vitest?.onTestFailed(({ task }) => {
      const error = task.result?.errors?.[0]
      const networks = networksByTest.get(task)
      networksByTest.delete(task)
      if (error !== undefined && networks !== undefined) setMessage(error, `${error.message}\n\n${drawAll(networks)}\n`)
    })
  } catch {
    // Vitest is installed, but none of its tests is running.
  }
}

/** Also updates the stack, which some reporters print instead of the message. */
export function setMessage(error: { message: string; stack?: string }, message: string): void {
  if (error.stack !== undefined) error.stack = error.stack.replace(error.message, () => message)
  error.message = message
}

/** Runs a check when the current Vitest test ends, unless that test has already failed or was skipped. */
export function checkAfterTest(check: () => void): void {
  try {
    vitest?.onTestFinished(({ task }) => {
      if (task.result?.state === 'pass') check()
    })
  } catch {
    // Vitest is installed, but none of its tests is running.
  }
}

function drawAll(networks: readonly DrawnNetwork[]): string {
  if (networks.length === 1) return networks[0]!.diagram()
  const label = (network: DrawnNetwork): string => `Network ${networks.indexOf(network) + 1} of ${networks.length}`
  if (networks.length <= maxDiagrams) return networks.map((each) => `${label(each)}. ${each.diagram()}`).join('\n\n')
  const last = networks.reduce((latest, each) => (each.lastRun >= latest.lastRun ? each : latest))
  return `${label(last)}, which ran last. ${last.diagram()}`
}
