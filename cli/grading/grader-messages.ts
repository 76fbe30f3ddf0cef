/** The messages between the main thread and the grader thread. */
import type { SourceMapPayload } from 'node:module'
import type { Postmortem } from '@peerlab/engine'
import type { FailingRun, Measurement, SearchProgress, SearchRun, SourceFiles } from '@peerlab/engine/judging'
import type { LabQuestions, QuestionRequest } from '../../course/labs/exam/write-questions.ts'
import type { PredictionValues } from '../../course/labs/guesses.ts'
import type { Prediction } from '../../course/labs/guesses.ts'
import type { QuizQuestion } from '../../course/labs/quiz.ts'
import type { HiddenFacts } from './hidden-failure.ts'
import type { TaskVerdict } from './report.ts'
import type { Connection } from './sandbox/connection.ts'
import type { EndlessLoop } from '../../compiler/runtime/endless-loop.ts'

/** Each request gets exactly one response. A submission must be loaded before it can be graded. */
export type GraderRequest =
  | ({ readonly kind: 'load' } & LoadRequest)
  /** With `sources`, a failure gets a diagram. */
  | {
      readonly kind: 'judge'
      readonly task: string
      readonly withRun?: boolean
      readonly sources?: SourceFiles | undefined
      readonly replay?: SearchRun | undefined
    }
  /** Generates questions about a run with this seed. */
  | { readonly kind: 'question'; readonly seed: number }
  | { readonly kind: 'predictions'; readonly className: string; readonly predictions: readonly Prediction[] }
  | ({ readonly kind: 'exam' } & QuestionRequest)
  /** Collects the reference solution's metrics for these tasks. */
  | { readonly kind: 'measure'; readonly lab: string; readonly contract: string; readonly tasks: readonly string[] }

export interface LoadRequest {
  readonly lab: string
  /** The URL of the module that contains the lab's checks. */
  readonly contract: string
  readonly key: Uint8Array | undefined
  readonly assignedSeeds?: readonly number[] | undefined
  readonly revision?: number | undefined
  /** Lowers the limit on steps per call, for a script. */
  readonly stepLimit?: number
  readonly sourceMap: SourceMapPayload | undefined
  readonly connection: Connection
}

export type GraderResponse =
  | { readonly kind: 'loaded' }
  /** The submission threw an error while loading. */
  | { readonly kind: 'unloadable'; readonly message: string }
  | { readonly kind: 'verdict'; readonly verdict: ThreadVerdict; readonly run?: FailingRun }
  | { readonly kind: 'questions'; readonly questions: readonly QuizQuestion[] }
  | { readonly kind: 'predictions'; readonly outcomes: PredictionValues }
  | { readonly kind: 'exam'; readonly exam: LabQuestions }
  | { readonly kind: 'reference'; readonly reference: ReferenceResult }
  /** The sandbox has exited, or must be killed because it violated a limit or the protocol. */
  | {
      readonly kind: 'lost'
      readonly why: string | undefined
      readonly place: string | undefined
      /** Whether a hidden test was running. If so, no other field says anything about that test. */
      readonly isHidden?: boolean
      readonly isInfiniteLoop?: boolean
      readonly position?: EndlessLoop['position']
      /** The function call that was running. */
      readonly call?: string | undefined
      readonly run?: FailingRun
    }

/** A hidden test's failure has only the facts from which the main thread writes its message. */
export type ThreadVerdict = TaskVerdict & { readonly hidden?: HiddenFacts }

/** Untrusted console output, which is sent before the response. */
export interface OutputMessage {
  readonly kind: 'printed'
  readonly text: string
}

/** Sent after each run of a search, before the response. */
export interface ProgressMessage {
  readonly kind: 'progress'
  readonly progress: SearchProgress
}

/** The reference solution's metrics, which we show for comparison once a student passes every task. */
export interface ReferenceResult {
  readonly measured: readonly Measurement[]
  readonly hasFuzzer: boolean
  readonly hasQuiz: boolean
  /** Only incident labs have one. */
  readonly postmortem?: Postmortem
}
