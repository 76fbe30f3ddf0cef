/** A path is too large, isn't a file, or can't be decoded. The message is a sentence that names the path. */
export class FileRefused extends Error {
  override readonly name = 'FileRefused'
  /** The suggested fix. */
  readonly fix: string

  constructor(message: string, fix: string) {
    super(message)
    this.fix = fix
  }

  /** Returns the message and the fix as one clause, for use within a sentence. */
  toClause(): string {
    return `${this.message.slice(0, -1)} (${this.fix[0]!.toLowerCase()}${this.fix.slice(1, -1)})`
  }
}
