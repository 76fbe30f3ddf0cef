/** The messages exchanged between the practice page and its workers. */
import type { Measurement, Reply, SearchProgress, Verdict } from '@peerlab/engine/judging'
import type { LabCode as BundledCode } from '../../../compiler/labs/lab-code.ts'
import type { LabScript } from '../../../compiler/labs/lab-script.ts'
import type { EndlessLoop } from '../../../compiler/runtime/endless-loop.ts'
import type { PredictionValues } from '../../../course/labs/guesses.ts'
import type { QuizQuestion } from '../../../course/labs/quiz.ts'
import type { PictureData, PictureRequest } from '../../../recording/record-picture.ts'
import type { Files } from './labs.ts'

/** What the browser's compiler produces from a student's files. */
export interface Scripts extends Required<Pick<RunnableCode, 'code' | 'map' | 'debugCode' | 'debugMap'>> {
  /** The copy that the checks run, which counts its steps. */
  readonly counted: LabScript
  /** The sources, starting with the main file. */
  readonly files: Files
}

/** The code in the editor. */
export interface LabCode extends Scripts, Pick<RunnableCode, 'name' | 'className'> {
  readonly lab: string
  readonly source: string
  /** Identifies the files that were compiled, for code whose passes are recorded. */
  readonly digest?: string
}

/** The code in the editor, or the code that `peerlab lab watch` built from the files on disk. */
export type RunnableCode = BundledCode

/** The first message that a worker receives. The player's requests follow 'runs', and orders follow 'pictures'. */
export type WorkerRequest =
  | GradingRequest
  | { readonly kind: 'node'; readonly code: LabCode }
  /** Built-in protocols run without any code. */
  | { readonly kind: 'runs'; readonly code: RunnableCode | undefined }
  | { readonly kind: 'pictures'; readonly code: RunnableCode }

export interface GradingRequest {
  readonly kind: 'judge' | 'search' | WorkerAnswer['kind']
  readonly code: LabCode
  /** The IDs of the tasks to check, in order. Defaults to all of them. */
  readonly tasks?: readonly string[] | undefined
  /** The search's seed. Default: 1. */
  readonly seed?: number
}

export interface PictureOrder {
  readonly code: RunnableCode
  readonly request: PictureRequest
}

/** If there's a problem, `data` has the run up to that point, provided that it started. */
export interface PictureResult {
  readonly data?: PictureData
  readonly problem: string | undefined
}

export type PictureMessage = { readonly kind: 'alive' } | ({ readonly kind: 'picture' } & PictureResult)

/** Sent by a worker of the kind 'node', which replies once to each `NodeInput`. */
export type NodeMessage =
  | { readonly kind: 'reply'; readonly reply: Reply }
  | { readonly kind: 'printed'; readonly text: string }

/** The last message for a request of the same kind. */
export type WorkerAnswer =
  /** `questions` is undefined if the lab has no quiz. */
  | { readonly kind: 'questions'; readonly questions: readonly QuizQuestion[] | undefined }
  | { readonly kind: 'predictions'; readonly outcomes: PredictionValues }
  /** What the lab offers besides its tasks. */
  | { readonly kind: 'extras'; readonly hasSearch: boolean; readonly hasQuiz: boolean }
  /** The metrics of the design for the request's first task. */
  | { readonly kind: 'design'; readonly measured: readonly Measurement[]; readonly problem?: string }

export type WorkerMessage =
  /** A heartbeat, which shows that the student's code isn't stuck in an infinite loop. */
  | { readonly kind: 'alive' }
  /** The code exceeded a limit, or made a check throw. That fails the current task, and ends the request. */
  | { readonly kind: 'stopped'; readonly message: string; readonly loop?: EndlessLoop['position'] }
  /** The worker is about to grade this task. */
  | { readonly kind: 'begin'; readonly task: string }
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  | { readonly kind: 'verdict'; readonly verdict: Verdict }
  | { readonly kind: 'printed'; readonly text: string }
  | WorkerAnswer
  /** The code threw while loading, so it can't pass any task. */
  | { readonly kind: 'unloadable'; readonly message: string }
  /** An internal error, which says nothing about the code. */
  | { readonly kind: 'broken'; readonly message: string }
  | { readonly kind: 'done' }
