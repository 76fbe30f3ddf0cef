import { createHash } from 'node:crypto'

/** When a submission was made, and where we got that time from. */
export interface HandInTime {
  /** In ms since 1970; null where it is not known. */
  readonly at: number | null
  readonly from: 'roster' | 'platform' | 'files' | ''
}

/** A file of a hand-in. */
export interface HandInFile {
  /** From the lab's folder on, with / between folders. */
  readonly path: string
  readonly text: string
}

/** What one submission has for one lab, copied: nothing that happens to the folder afterwards changes it. */
export interface HandIn {
  readonly submission: string
  readonly lab: string
  /** Sorted by path. Empty where nothing can be judged. */
  readonly files: readonly HandInFile[]
  /** Why nothing can be judged: a sentence without its full stop. */
  readonly trouble?: string
  /**
   * Set where no work was found: there is no file for the lab (`absent`), only its starter (`untouched`), or something that
   * only a person can sort out (`unclear`). Not set for work that breaks a limit, which gets 0 points.
   */
  readonly missing?: 'absent' | 'untouched' | 'unclear'
  /** What was made of it that its owner might not expect, in the same form. */
  readonly remarks?: readonly string[]
  /** When the newest of its files was written, as ISO 8601 in UTC. */
  readonly writtenAt?: string
  /** When it was handed in, in the platform's words, as ISO 8601 in UTC. */
  readonly handedInAt?: string
  /** When an earlier run found this same code to be submitted. It overrides every other time. */
  readonly firstSubmitted?: HandInTime
  /** Identifies the earlier versions that this one has replaced in the results directory. */
  readonly replaces?: readonly string[]
}

/** Tells two hand-ins apart by their files: 64 hexadecimal digits. */
export function hashOf({ files, trouble = '' }: HandIn): string {
  const text = JSON.stringify([trouble, files.map(({ path, text }) => [path, text])])
  return createHash('sha256').update(text).digest('hex')
}
