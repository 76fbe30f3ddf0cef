import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs'
import { decodeText } from '../../shared/decode-text.ts'

/** What was handed in cannot be judged as it is. The message names the file and the way out. */
export class LabProblem extends Error {
  override readonly name = 'LabProblem'
}

export interface LabFile {
  readonly text: string
  /** In bytes. */
  readonly size: number
  /** When it was written, in ms since 1970. */
  readonly time: number
}

/** As {@link readFileBytes}, as text. */
export function readLabFile(path: string, name: string, most: number): LabFile {
  const { bytes, time } = readFileBytes(path, name, most)
  return { text: decodeText(bytes).text, size: bytes.length, time }
}

/**
 * Opens what is a file and nothing else: a pipe in its place would keep whoever reads it waiting. Throws a
 * {@link LabProblem} for all else, and for more than `most` bytes.
 *
 * @param name how the student knows it
 */
export function readFileBytes(path: string, name: string, most: number): { bytes: Buffer; time: number } {
  const { O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0 } = constants as Partial<typeof constants>
  const handle = openSync(path, O_RDONLY! | O_NOFOLLOW | O_NONBLOCK)
  try {
    const stats = fstatSync(handle)
    if (!stats.isFile()) throw new LabProblem(`${name} is not a file`)
    if (stats.size > most) throw tooLarge(name, stats.size, most)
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

export function tooLarge(name: string, size: number, most: number): LabProblem {
  return new LabProblem(
    `${name} is too large: it has ${size.toLocaleString('en-US')} bytes, but at most ${most.toLocaleString('en-US')} are allowed`,
  )
}
