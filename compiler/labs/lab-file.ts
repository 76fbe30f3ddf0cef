import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs'
import { decodeLabFile } from '../../cli/migrations/labs/mixed-encodings.ts'
import type { FileKind } from '../../shared/file-limits.ts'
import { FileRefused } from '../../shared/file-refused.ts'
import { readBytes } from '../../shared/read-text.ts'
import { sizeProblem } from './source-rules.ts'

/** A problem with a submission that prevents grading. The message names the file and suggests a fix. */
export class LabProblem extends Error {
  override readonly name = 'LabProblem'
}

export interface LabFile {
  readonly text: string
  /** In bytes. */
  readonly size: number
  /** The modification time, as a Unix timestamp in ms. */
  readonly time: number
}

/** Reads a file in the user's own copy of a lab. Use {@link readLabFile} for a submission. */
export function readLabText(path: string, kind?: FileKind): string {
  return decodeLabFile(readBytes(path, kind), path).text
}

/** Like {@link readFileBytes}, but decodes the contents as text. */
export function readLabFile(path: string, name: string, maxBytes: number): LabFile {
  const { bytes, time } = readFileBytes(path, name, maxBytes)
  try {
    return { text: decodeLabFile(bytes, name).text, size: bytes.length, time }
  } catch (error) {
    throw error instanceof FileRefused ? new LabProblem(error.toClause(), { cause: error }) : error
  }
}

/**
 * Reads a regular file. Throws a {@link LabProblem} if it's larger than `maxBytes` or is another kind of file, such as
 * a pipe that would block forever.
 *
 * @param name The filename to show in error messages.
 */
export function readFileBytes(path: string, name: string, maxBytes: number): { bytes: Buffer; time: number } {
  const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = constants as Partial<typeof constants>
  const handle = openSync(path, O_RDONLY! | O_NOFOLLOW | O_NONBLOCK)
  try {
    const stats = fstatSync(handle)
    if (!stats.isFile()) throw new LabProblem(`${name} is not a file`)
    if (stats.size > maxBytes) throw tooLarge(name, stats.size, maxBytes)
    const buffer = Buffer.alloc(stats.size)
    let length = 0
    for (let read = -1; read !== 0 && length < buffer.length; length += read) {
      read = readSync(handle, buffer, length, buffer.length - length, null)
    }
    return { bytes: buffer.subarray(0, length), time: stats.mtimeMs }
  } finally {
    closeSync(handle)
  }
}

export function tooLarge(name: string, size: number, maxBytes: number): LabProblem {
  return new LabProblem(sizeProblem(name, size, maxBytes))
}
