import { decodeLabFile } from '../../../cli/migrations/labs/mixed-encodings.ts'
import type { DecodedText } from '../../../shared/decode-text.ts'
import { FileRefused } from '../../../shared/file-refused.ts'
import type { Entry } from './entry.ts'

/** A file or a program is unreadable or too large. The message is for the student. */
export class UnusableCode extends Error {}

export interface CodeText extends DecodedText {
  /** The modification time, in ms since 1970. */
  readonly time: number
  /** The file's size in bytes. */
  readonly length: number
}

/** A file in a submission. Its content is read lazily. */
export class CodeFile {
  /** The file's directory within the submission. It's either empty or ends with a slash. */
  readonly folder: string
  readonly entry: Entry
  readonly #maxBytes: number
  #content: CodeText | undefined

  constructor(folder: string, entry: Entry, maxBytes: number) {
    this.folder = folder
    this.entry = entry
    this.#maxBytes = maxBytes
  }

  get name(): string {
    return this.entry.name
  }

  get path(): string {
    return `${this.folder}${this.name}`
  }

  /** Throws {@link UnusableCode} if the file is unreadable or too large. */
  get content(): CodeText {
    return (this.#content ??= this.#read())
  }

  /** For searching, where an unreadable file may well be unrelated to the lab. */
  get textOrEmpty(): string {
    try {
      return this.content.text
    } catch {
      return ''
    }
  }

  #read(): CodeText {
    try {
      const { bytes, time } = this.entry.read(this.path, this.#maxBytes)
      return { ...decodeLabFile(bytes, this.path), time, length: bytes.length }
    } catch (error) {
      const message = error instanceof FileRefused ? error.toClause() : (error as Error).message
      const namesFile = message.startsWith(`${this.path} `)
      const problem = namesFile ? message : `couldn't read ${this.path}: ${messageWithoutPaths(error)}`
      throw new UnusableCode(problem, { cause: error })
    }
  }
}

/**
 * Strips directories from an error message, because students see it and the paths are from the instructor's machine.
 */
export function messageWithoutPaths(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  return message.replace(/'[^']*[\\/]([^'\\/]*)'/g, "'$1'")
}
