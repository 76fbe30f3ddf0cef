import { NodeStack } from '../../../../../cli/simulate/live/interop/interop-context.ts'

/** Runs an interop test on a lab's code, and returns which checks passed and what it printed. */
export async function runChecks(runTest, substitute, limits = {}) {
  const stack = new NodeStack()
  const lines: string[] = []
  try {
    const failure = Promise.withResolvers<never>()
    const checks = await runTest({ substitute, stack, onLine: (line) => lines.push(line), failure, ...limits })
    return { passed: checks.map(({ passed }) => passed), lines }
  } finally {
    await stack.stop()
  }
}
