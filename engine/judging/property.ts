import type { Millis } from '../core/time.ts'
import type { Measurement } from './contract.ts'
import type { Evidence } from './evidence.ts'
import type { Violation } from './violation.ts'

/** An assertion that must hold in every run of a task. */
export interface Property<E extends Evidence = Evidence> {
  readonly title: string
  check(evidence: E): Violation | undefined
  /**
   * For a goal that a slow or unlucky design may reach only after the run has ended. If the property fails, the run is
   * repeated with this `duration`, and it's enough that the property holds then. Soak tests and searches ignore it.
   */
  readonly deadline?: Millis
  /** Points out something odd in the run, which becomes the `cause` of another property's violation that has none. */
  suspect?(evidence: E): string | undefined
  /** Measures efficiency, for tasks that grade it. If the property fails, a value over the limit is charted. */
  measure?(evidence: E): Measurement
}
