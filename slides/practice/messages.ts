/** What page and worker say to each other. */
import type { Question, Verdict } from '@peerlab/engine/judging'
import type { Files } from './labs.ts'

/** A student's code, ready to be loaded. */
export interface LabCode {
  readonly lab: string
  /** The compiled files; the first exports what the lab asks for. */
  readonly scripts: Files
  /** The name of the exported class. */
  readonly class: string
  /** The first file's text as the student wrote it. */
  readonly source: string
}

/** The first thing that a worker hears. For runs, a player's own messages come after it. */
export interface Order {
  readonly kind: 'runs' | 'judge' | 'questions'
  readonly code: LabCode
}

export type News =
  /** The code under judgement is at work, and comes back. */
  | { readonly kind: 'alive' }
  /** Judges this task next. */
  | { readonly kind: 'begin'; readonly task: string }
  | { readonly kind: 'verdict'; readonly verdict: Verdict }
  | { readonly kind: 'printed'; readonly text: string }
  /** Undefined where the lab has none. */
  | { readonly kind: 'questions'; readonly questions: readonly Question[] | undefined }
  /** Nothing can be judged: the file threw when it was loaded, or we made a mistake. */
  | { readonly kind: 'broken'; readonly message: string }
  | { readonly kind: 'done' }
