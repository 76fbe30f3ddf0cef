import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { zipSync, type Zippable } from 'fflate'
import { namesIn } from '../../../shared/list-files.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { replaceEmptyDirectory } from '../../../shared/replace-path.ts'
import { explainSystemError } from '../../shared/system-failure.ts'
import type { PackageFile, PackageFiles } from './package-files.ts'

/** A fixed date makes archives reproducible. This is the earliest date that ZIP supports, and ZIP stores local time. */
const zipEpoch = new Date(1980, 0, 1)

function modeOf({ isExecutable, isPrivate = false }: PackageFile): number {
  if (isPrivate) return 0o600
  return isExecutable ? 0o755 : 0o644
}

/** Creates a ZIP archive that preserves the files' permissions. */
export function createZip(files: PackageFiles): Uint8Array {
  const entries: Zippable = {}
  for (const [path, file] of files) {
    const mode = 0o100000 | modeOf(file)
    // OS 3 is Unix, which stores the file mode in the upper 16 bits of the external attributes.
    entries[path] = [file.data, { os: 3, attrs: (mode << 16) >>> 0, mtime: zipEpoch, level: 9 }]
  }
  return zipSync(entries)
}

/** A directory that is written atomically. */
export class OutputFolder {
  readonly path: string

  constructor(path: string) {
    this.path = resolve(path)
  }

  /** Throws if the directory can't be written, so that we can fail before doing any work. */
  check(): void {
    if (!existsSync(dirname(this.path))) {
      throw new UsageError(
        `The parent directory of ${this.path} doesn't exist.`,
        'Create it first, or choose another directory with --out.',
      )
    }
    if (existsSync(this.path) && !isEmptyFolder(this.path)) {
      throw new UsageError(`${this.path} already exists.`, 'Rename it, or choose another directory with --out.')
    }
    this.#wrapErrors(() => rmdirSync(this.#createStagingDirectory()))
  }

  /** Throws on failure, without leaving any files behind. */
  write(files: PackageFiles): void {
    this.#wrapErrors(() => {
      const staging = this.#createStagingDirectory()
      try {
        for (const [path, file] of files) {
          mkdirSync(dirname(join(staging, path)), { recursive: true })
          writeFileSync(join(staging, path), file.data, { mode: modeOf(file) })
        }
        chmodSync(staging, 0o755) // By default, a temporary directory is accessible only to its owner.
        replaceEmptyDirectory(staging, this.path)
      } catch (error) {
        tryRemoveFolder(staging)
        throw error
      }
    })
  }

  /** Uses the destination's parent directory, because a rename can't cross file systems. */
  #createStagingDirectory(): string {
    return mkdtempSync(join(dirname(this.path), `.${basename(this.path)}.part-`))
  }

  #wrapErrors(action: () => void): void {
    try {
      action()
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      const reason = explainSystemError(message)?.reason ?? message.replace(/, \w+ '.*/, '')
      throw new ExecutionError(
        `Couldn't write ${this.path}: ${reason}.`,
        'Free up disk space, or choose another directory with --out.',
        error,
      )
    }
  }
}

function isEmptyFolder(path: string): boolean {
  try {
    return namesIn(path).length === 0
  } catch {
    return false // The path isn't a directory.
  }
}
