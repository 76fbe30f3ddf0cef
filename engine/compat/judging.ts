/** Compatibility wrappers for labs that use names from earlier releases. */
import { judgeCalls as judgeCallsNow, type Call } from '../judging/calls.ts'
import type { Contract, Outcome, SubjectFactory } from '../judging/contract.ts'
import type { Evidence } from '../judging/evidence.ts'
import { fuzz, type FuzzTarget } from '../judging/fuzz.ts'
import { judgeCases as judgeCasesNow, type Case, type Harness } from '../judging/judge.ts'

/** @deprecated Use {@link Harness}; `witness` is now `interpret`. */
export interface Bench<E extends Evidence = Evidence> extends Omit<Harness<E>, 'interpret'> {
  readonly witness: Harness<E>['interpret']
}

/** In earlier releases, `problemIn` was named `judge`. */
type LegacyCall = Omit<Call, 'problemIn'> & { readonly judge: Call['problemIn'] }

function toHarness<E extends Evidence>(input: Harness<E> | Bench<E>): Harness<E> {
  return 'witness' in input ? { ...input, interpret: input.witness } : input
}

/** Runs the test cases in order, and shrinks the first failure to a small reproduction. */
export function judgeCases<E extends Evidence>(
  cases: readonly Case<E>[],
  harness: Harness<E> | Bench<E>,
): Promise<Outcome> {
  return judgeCasesNow(cases, toHarness(harness))
}

/** Makes the calls in order and reports the first incorrect result. */
export function judgeCalls(
  property: string,
  calls: readonly (Call | LegacyCall)[],
  spec: Parameters<typeof judgeCallsNow>[2],
  subject: SubjectFactory,
): Promise<Outcome> {
  const upgraded = calls.map((call) => ('judge' in call ? { ...call, problemIn: call.judge } : call))
  return judgeCallsNow(property, upgraded, spec, subject)
}

/** @deprecated Use {@link fuzz}. */
export function meetStranger<E extends Evidence>(
  seed: number,
  exposure: FuzzTarget<E>,
  bench: Harness<E> | Bench<E>,
): Promise<Outcome> {
  return fuzz(seed, exposure, toHarness(bench))
}

/** Returns a lab's fuzzer under its current or deprecated name, or undefined if the lab has none. */
export function fuzzerOf({ fuzzer, stranger }: Contract): Contract['fuzzer'] {
  return fuzzer ?? stranger
}

export { /** @deprecated Use `runMatch`. */ runMatch as playTogether } from '../judging/arena/run-match.ts'
export { /** @deprecated Use `describeCallError`. */ describeCallError as whatBroke } from '../judging/calls.ts'
export {
  /** @deprecated Use `CapturedMessage`. */ type CapturedMessage as Overheard,
  /** @deprecated Use `captureMessages`. */ captureMessages as overhearAll,
  /** @deprecated Use `FuzzTarget`. */ type FuzzTarget as Exposure,
} from '../judging/fuzz.ts'
export {
  /** @deprecated Use `describeCausalChain`. */ describeCausalChain as chainInWords,
} from '../judging/questions.ts'
