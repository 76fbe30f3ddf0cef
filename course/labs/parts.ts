/** Carries a student's files from earlier labs into a later one. The CLI and the practice site share these rules. */
import type { Manifest } from './manifest.ts'

export interface PartSources {
  /** Whether one of the later lab's files still has its starter text. */
  isStarter(file: string): boolean
  /** Returns the student's main TypeScript file for a lab, if they've passed every task. */
  completedFile(lab: string): CompletedFile | undefined
}

export interface CompletedFile {
  readonly text: string
  /** Whether it imports any of the lab's other files. */
  readonly hasHelpers: boolean
  /** Whether the tasks passed on this very code. */
  readonly isConfirmed: boolean
}

export interface PartsPlan {
  /** The new text of each file to replace. */
  readonly files: { readonly [file: string]: string }
  /** Sentences that tell the student what was copied, and what couldn't be. */
  readonly notices: readonly string[]
  /** The labs that need another check before they can be copied. */
  readonly unchecked: readonly string[]
}

/** Only a starter is ever replaced, so the student's later changes to a copy are safe. */
export function planParts({ parts = {} }: Pick<Manifest, 'parts'>, sources: PartSources): PartsPlan {
  const files: Record<string, string> = {}
  const notices: string[] = []
  const unchecked: string[] = []
  for (const [file, lab] of Object.entries(parts)) {
    const completed = sources.isStarter(file) ? sources.completedFile(lab) : undefined
    if (completed === undefined) continue
    const { text, hasHelpers, isConfirmed } = completed
    if (hasHelpers) {
      notices.push(`Your ${lab} code imports other files, so it wasn't copied. To use it, merge them into ${file}.`)
    } else if (!isConfirmed) {
      unchecked.push(lab)
      notices.push(`Your ${lab} code needs another check before it can be copied to ${file}.`)
    } else {
      files[file] = text
      notices.push(`Copied your ${lab} code to ${file}.`)
    }
  }
  return { files, notices, unchecked }
}

/** Whether a file is named like a part. A part exports an earlier lab's class, but isn't a submission to that lab. */
export function isPartName(name: string): boolean {
  return /(?:^|_)from-lab\d/i.test(name)
}
