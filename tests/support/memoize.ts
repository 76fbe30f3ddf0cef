import { expect } from 'vitest'

/**
 * Calls `make` once for each list of arguments, which are plain data. Results are kept until the next test file begins, or until
 * the mutation tester tries its next change. Whoever gets one must leave it as it is.
 */
export function memoize<Args extends readonly unknown[], Result>(
  make: (...args: Args) => Result,
): (...args: Args) => Result {
  const results = new Map<string, Result>()
  let owner = ''
  return (...args) => {
    const { __stryker__: switches } = globalThis as { __stryker__?: { readonly activeMutant?: string } }
    const asker = `${expect.getState().testPath} ${switches?.activeMutant}`
    if (asker !== owner) results.clear()
    owner = asker
    const key = JSON.stringify(args)
    if (!results.has(key)) results.set(key, make(...args))
    return results.get(key)!
  }
}
