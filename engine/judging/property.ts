import type { Measurement } from './contract.ts'
import type { Evidence } from './evidence.ts'
import type { Violation } from './violation.ts'

/** An assertion that must hold in every run of a task. */
export interface Property<E extends Evidence = Evidence> {
  readonly title: string
  check(evidence: E): Violation | undefined
  /** Points out something odd in the run, which becomes the `cause` of another property's violation that has none. */
  suspect?(evidence: E): string | undefined
  /** Measures efficiency, for tasks that grade it. If the property fails, a value over the limit is charted. */
  measure?(evidence: E): Measurement
}
