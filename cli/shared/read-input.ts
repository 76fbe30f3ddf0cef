import { decodeText, type DecodedText } from '../../shared/decode-text.ts'
import type { FileKind } from '../../shared/file-limits.ts'
import { FileRefused } from '../../shared/file-refused.ts'
import { readBytes } from '../../shared/read-text.ts'
import { UsageError } from './failure.ts'

/**
 * Reads a file whose path the user gave us. Throws a UsageError if it's refused or unreadable.
 *
 * @param fix what to suggest if the file is missing or unreadable
 */
export function readInput(path: string, kind: FileKind, fix: string): Buffer {
  try {
    return readBytes(path, kind)
  } catch (error) {
    if (error instanceof FileRefused) throw new UsageError(error.message, error.fix, error)
    throw new UsageError(`Couldn't read the ${kind.noun} ${path}: ${(error as Error).message}`, fix, error)
  }
}

/** Like {@link decodeText}, but throws a UsageError. */
export function decodeInput(bytes: Uint8Array, path: string, codePage?: string): DecodedText {
  try {
    return decodeText(bytes, path, codePage)
  } catch (error) {
    throw error instanceof FileRefused ? new UsageError(error.message, error.fix, error) : error
  }
}
