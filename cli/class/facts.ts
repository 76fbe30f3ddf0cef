import type { ClassTerms } from './marks/class-terms.ts'
import type { CountedLabs } from './counted-labs.ts'
import type { Marks } from './marks/marks.ts'
import type { HandIn } from './submissions/hand-in.ts'

/** What is known of a class's terms once its submissions are read. */
export type GatheredTerms = Omit<ClassTerms, 'shard' | 'judgedBy' | 'account' | 'asked' | 'anyway'>

/** What is known of a class before anything is judged. */
export interface Facts extends GatheredTerms {
  /** Only those in this download. */
  readonly handIns: readonly HandIn[]
  readonly marks: Marks
  readonly counted: CountedLabs
  readonly isNamed: boolean
  /** Files that lie beside the submissions and are none. */
  readonly notRead: readonly string[]
  /** Microsoft Teams' drafts, which aren't graded. */
  readonly drafts?: readonly string[]
  /** Submissions that the platform flags as late. */
  readonly flaggedLate?: readonly string[]
  /** Submissions of teachers and test accounts. */
  readonly notStudents: readonly string[]
  /** How the roster was read. */
  readonly remarks: readonly string[]
  /** How many moments in the roster say no time zone. */
  readonly withoutZone: number
  /** The platform says when work was handed in, and nobody in which time zone. */
  readonly lacksZone: boolean
}
