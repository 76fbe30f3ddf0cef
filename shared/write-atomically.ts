import { chmodSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { replacePath } from './replace-path.ts'

export interface WriteOptions {
  /** The file's permissions. By default, an existing file keeps its own, and a new one gets 0o666, less the umask. */
  readonly mode?: number
  /** Whether to sync the data first, so that even a power failure leaves the old or the new content. Defaults to true. */
  readonly flush?: boolean
}

/**
 * Writes a file, creating its directory if necessary. Readers see either the old content or all of the new content, even
 * if the process is killed or the disk fills up.
 *
 * We don't use `atomically` or `write-file-atomic`, because after a short write they rename a truncated file into place.
 *
 * @throws The file system's error. The old file is then unchanged.
 */
export function writeAtomically(path: string, content: string | Uint8Array, options: WriteOptions = {}): void {
  mkdirSync(dirname(path), { recursive: true })
  const temporary = temporaryPathFor(path)
  try {
    const keptMode = options.mode === undefined ? permissions(path) : undefined
    writeFileSync(temporary, content, { flush: options.flush ?? true, mode: options.mode ?? keptMode })
    // The umask may have removed some bits, such as the group's write permission.
    if (keptMode !== undefined && keptMode !== permissions(temporary)) chmodSync(temporary, keptMode)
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

/** Removes the temporary files that processes left when they were killed while writing these files of a directory. */
export function removeAbandonedWrites(directory: string, names: readonly string[]): void {
  for (const name of readdirSync(directory)) {
    const [, target] = /^\.(.+)\.\d+\.part$/.exec(name) ?? []
    if (target !== undefined && names.includes(target)) rmSync(join(directory, name), { force: true })
  }
}

function permissions(path: string): number | undefined {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats === undefined ? undefined : stats.mode & 0o777
}
