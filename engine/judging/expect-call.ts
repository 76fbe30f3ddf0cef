import { firstDifference, type Data } from '../core/data.ts'
import { showResult, type Call } from './calls.ts'
import { violation, type ViolationFacts } from './violation.ts'

/** A call to one of the student's functions, and either its one correct `result` or a test for correct results. */
export type ExpectedCall = Pick<Call, 'name' | 'args' | 'returns' | 'bits' | 'format'> & {
  /** The first half of the headline: `peel() should return null for another relay's secret`. */
  readonly should: string
  /** Says more about a wrong result. By default, `but` quotes it. */
  readonly explain?: (actual: Data) => Partial<ViolationFacts> | undefined
} & (
    | { readonly result: Data }
    | {
        readonly accepts: (actual: Data) => boolean
        /** A few words for the table of calls, such as `a negative number`. */
        readonly described: string
      }
  )

/** A longer result is easier to read in the table of calls than in the headline. */
const maxQuotedLength = 48

/** Creates a test case for `judgeCalls`. `rule` is an ID such as `onion/wrong-secret`. */
export function expectCall(rule: string, call: ExpectedCall): Call {
  const { should, explain, format = showResult } = call
  const expected = 'result' in call ? format(call.result) : call.described
  return {
    ...call,
    expected,
    problemIn(actual) {
      const isCorrect = 'result' in call ? firstDifference(call.result, actual) === undefined : call.accepts(actual)
      if (isCorrect) return undefined
      const shown = format(actual)
      const but = `it returned ${shown.length > maxQuotedLength ? 'something else' : shown}`
      return violation(rule, { should, but, comparison: { expected, actual: shown }, ...explain?.(actual) })
    },
  }
}
