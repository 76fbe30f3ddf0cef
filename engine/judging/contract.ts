import type { Step } from '../measures/why.ts'
import type { Postmortem } from '../scenarios/incidents/incident.ts'
import type { RunSpec } from '../scenarios/run.ts'
import type { LogExcerpt } from './debug/log-lines.ts'
import type { FailureDiagram } from './diagram/failure-diagram.ts'
import type { Focus } from './diagram/focus.ts'
import type { Draw } from './draw.ts'
import type { Syllabus } from './exam/topic.ts'
import type { Question } from './questions.ts'
import type { SearchOptions, SearchSummary } from './search/progress.ts'
import type { Subject } from './subject/subject.ts'

/** Creates a fresh instance of the code under test, with no state from earlier runs. */
export interface SubjectFactory {
  (options?: SubjectOptions): Promise<Subject>
  /** Set by a wrapper that only observes another factory, so that tasks can tell that they're checking the same code. */
  readonly source?: SubjectFactory
}

export interface SubjectOptions {
  /** Runs all nodes in one realm, which exposes accidentally shared state. Default: false. */
  readonly together?: boolean
  /** The titles of the properties that the run checks. A hidden test's failure can only show one that a public test lists. */
  readonly properties?: readonly string[]
}

/**
 * A lab's checks, grouped into tasks. They don't depend on a test runner and never hold an object created by student
 * code.
 */
export interface Contract {
  /** The lab's ID, which matches its directory name. */
  readonly lab: string
  /** Returns the tasks in manifest order. `draw` may change a task's parameters, but not the list of tasks. */
  tasks(draw: Draw): readonly ContractTask[]
  /**
   * Runs the student's code and generates questions about that run. Returns no questions if the code can't complete the
   * run.
   */
  questions?(subject: SubjectFactory, seed: number): Promise<readonly Question[]>
  /** The topics of the lab's exam. If they're present, they also supply its quiz, in place of `questions`. */
  readonly syllabus?: Syllabus
  /**
   * Searches for a run that breaks the student's code. The search is ungraded, and labs whose code receives no
   * messages omit it.
   */
  fuzzer?(subject: SubjectFactory, seed: number, options?: SearchOptions): Promise<Outcome>
  /** The built-in implementation that the checks compare the student's code with. */
  readonly reference?: SubjectFactory
  /** For an incident lab, returns the account of the real event. It gives away the cause. */
  postmortem?(): Postmortem
  /** For `peerlab module check`. Describes what's wrong with the lab's starter, or returns undefined if nothing is. */
  readonly findStarterProblem?: (starter: SubjectFactory) => Promise<string | undefined>
}

export interface ContractTask {
  /** Matches a task in the lab's manifest, which defines the title, points, and hints. */
  readonly id: string
  /** Set if the task ends with soak tests, which a caller may want to postpone because they're slow. */
  readonly hasSoak?: boolean
  /** @param stage runs only the short tests or only the soak tests. The task passes if both stages do. */
  check(subject: SubjectFactory, stage?: 'short' | 'soak'): Promise<Outcome>
  /** Checks only the task's invariants, which `check` includes. */
  checkInvariants?(subject: SubjectFactory): Promise<Outcome>
}

/** The result of checking a task. The task passes if there's no finding. */
export interface Outcome {
  readonly finding?: Finding
  /** The efficiency metrics of a passing task, averaged over its runs. */
  readonly measured?: readonly Measurement[]
  /** What a search tried. */
  readonly search?: SearchSummary
}

/** An efficiency metric. Lower is better. */
export interface Measurement {
  /** A capitalized name that includes the unit, such as `Packets per delivery`. */
  readonly name: string
  readonly value: number
  /** The highest value that passes. */
  readonly limit: number
}

/** A failure, with the context that a student needs to debug it. */
export interface Finding {
  /** `failed` means incorrect behavior, `crashed` an exception, and `missing` a missing export. */
  readonly kind: 'failed' | 'crashed' | 'missing'
  /** The broken rule's stable ID, such as `gossip/no-echo`. A finding in plain text has none. */
  readonly rule?: string | undefined
  /** The type of the exception that the code threw, such as `TypeError`. */
  readonly errorName?: string
  /** The message of a handler's exception, and where it was thrown. */
  readonly thrown?: { readonly message: string; readonly file: string; readonly line: number }
  /** The title of the violated property. */
  readonly property: string
  /** The faults that a search added, as in `If the ping from node 0 to node 1 is 400 ms late`. */
  readonly condition?: string
  readonly expected: string
  /** The actual behavior. */
  readonly happened: string
  /** Facts that don't fit in the headline, as complete sentences. */
  readonly note?: string | undefined
  /** A clue to the mistake, such as a pattern in the run. */
  readonly cause?: string | undefined
  /** The chain of events that led to the failure, oldest first. */
  readonly why: readonly Step[]
  /** The position in the trace of the event that shows the failure, if there is such an event. */
  readonly event?: number
  /** The smallest failing run that we found. For a failed function call, it's a run that uses the function. */
  readonly spec: RunSpec
  /** Set if the student's code only chose the run's parameters and doesn't execute during the run. */
  readonly isChoice?: true
  /** Set if the student hasn't started the task, and no later task depends on it. */
  readonly isUnstarted?: true
  /** Set if `spec` is smaller than the run that failed first. */
  readonly isShrunk?: true
  /** Set if the run's zero-delay timers were merged into the events that set them. */
  readonly hasMergedTimers?: true
  /** Set if the run's nodes shared one realm. A `TaskRecorder` adds it. */
  readonly together?: true
  /** The failing function call, formatted as source code. */
  readonly call?: string
  /** The console output near the failure. A `TaskRecorder` adds it if the code printed anything in that run. */
  readonly logs?: LogExcerpt
  /** What the diagram should mark. */
  readonly focus?: Focus
  /** The failure as a picture. A `TaskRecorder` adds it on request. */
  readonly diagram?: FailureDiagram
}

/** The result of one task. */
export type Verdict = Pick<Outcome, 'search'> &
  (
    | { readonly task: string; readonly status: 'passed'; readonly measured: readonly Measurement[] }
    | { readonly task: string; readonly status: Finding['kind']; readonly finding: Finding }
  )
