import { LabProblem } from '../../../course/labs/lab-file.ts'
import { decodeText } from '../../../shared/decode-text.ts'
import type { Entry } from './entries.ts'

export interface CodeText {
  readonly text: string
  /** Where it was not UTF-8. */
  readonly encoding?: string
  /** When it was written, in ms since 1970. */
  readonly time: number
  /** In bytes. */
  readonly length: number
}

/** A file of a submission, which is read when somebody asks what is in it. */
export class CodeFile {
  /** Where in the submission it lies: empty, or with a / at its end. */
  readonly folder: string
  readonly entry: Entry
  readonly #most: number
  #content: CodeText | undefined

  /** @param most how many bytes it may have */
  constructor(folder: string, entry: Entry, most: number) {
    this.folder = folder
    this.entry = entry
    this.#most = most
  }

  get name(): string {
    return this.entry.name
  }

  get path(): string {
    return `${this.folder}${this.name}`
  }

  /** Throws a LabProblem for what cannot be read. */
  get content(): CodeText {
    return (this.#content ??= this.#read())
  }

  #read(): CodeText {
    try {
      const { bytes, time } = this.entry.read(this.path, this.#most)
      return { ...decodeText(bytes), time, length: bytes.length }
    } catch (error) {
      if (error instanceof LabProblem) throw error
      throw new LabProblem(`${this.path} cannot be read: ${pathless(error)}`, { cause: error })
    }
  }
}

/** The system's words, without where the instructor keeps the submissions: students read this. */
export function pathless(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  return message.replace(/'[^']*[\\/]([^'\\/]*)'/g, "'$1'")
}
