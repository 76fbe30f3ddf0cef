import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { replacePath } from './replace-path.ts'

export interface WriteOptions {
  /** The file's permissions. Defaults to 0o666, less the umask. */
  readonly mode?: number
  /** Whether to wait until the data is on disk, so that it survives a power failure. Defaults to true. */
  readonly flush?: boolean
}

/**
 * Writes a file, creating its directory if necessary. Readers see either the old content or all of the new content, even
 * if the process is killed or the disk fills up.
 *
 * @throws The file system's error. The old file is then unchanged.
 */
export function writeAtomically(path: string, content: string | Uint8Array, options: WriteOptions = {}): void {
  mkdirSync(dirname(path), { recursive: true })
  const temporary = temporaryPathFor(path)
  try {
    writeFileSync(temporary, content, { flush: true, ...options })
    replacePath(temporary, path)
  } catch (error) {
    rmSync(temporary, { force: true })
    throw error
  }
}

/** The temporary file is in the same directory, because a rename can't cross file systems. */
export function temporaryPathFor(path: string): string {
  return join(dirname(path), `.${basename(path)}.${process.pid}.part`)
}
