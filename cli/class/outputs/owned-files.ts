import { hash } from 'node:crypto'
import { appendFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { isFile } from '../../../shared/list-files.ts'
import { replacePath } from '../../../shared/replace-path.ts'
import { nextBackupDirectory } from '../history/back-up-database.ts'
import type { ClassHistory } from '../history/history.ts'
import { formatNames } from '../../shared/format-names.ts'
import { note, type Message } from '../messages/message.ts'
import { removeAbandonedWrites, writeAtomically } from '../../../shared/write-atomically.ts'

type FileHashes = ClassHistory['fileHashes']

/** Has a line with the hash and the path of each file that we've written since the hashes were last saved. */
const journalFile = 'class.sqlite.written'

/**
 * Writes and removes files in a results directory without destroying anything that we didn't write. A file that is in
 * the way, or that the instructor has edited, moves to `backups/<number>/`.
 */
export class OwnedFiles {
  /** The files that an interrupted command wrote. */
  readonly unsaved: readonly string[]
  readonly #directory: string
  readonly #journal: string
  readonly #hashes: Map<string, string>
  readonly #movedAside: string[] = []
  #backupDirectory: string | undefined

  constructor(directory: string, hashes: FileHashes) {
    this.#directory = directory
    this.#journal = join(directory, journalFile)
    const lines = isFile(this.#journal) ? readFileSync(this.#journal, 'utf8').matchAll(/^(\w+) (.+)$/gm) : []
    const recovered = Array.from(lines, ([, digest, path]) => [path!, digest!] as const).filter(
      ([path, digest]) => this.#hashOnDisk(path) === digest,
    )
    this.unsaved = recovered.map(([path]) => path)
    this.#hashes = new Map([...Object.entries(hashes), ...recovered])
  }

  /** @param store saves the file hashes to pass to the constructor on the next run */
  save(store: (hashes: FileHashes) => void): void {
    store(Object.fromEntries(this.#hashes))
    rmSync(this.#journal, { force: true })
  }

  /** Says which files were backed up. */
  get notes(): Message[] {
    if (this.#backupDirectory === undefined) return []
    return [
      note(
        `Moved files that may contain your own changes to ${this.#backupDirectory}: ${formatNames(this.#movedAside)}. ` +
          'Peerlab doesn\'t read changes from its output files. To change a grade, use "npx peerlab class set".',
      ),
    ]
  }

  /** Whether the file is missing or exactly as we wrote it. */
  isOurs(path: string): boolean {
    const digest = this.#hashOnDisk(path)
    return digest === undefined || digest === this.#hashes.get(path)
  }

  /** Whether something that we never wrote is at this path. */
  isForeign(path: string): boolean {
    return !this.#hashes.has(path) && this.#hashOnDisk(path) !== undefined
  }

  write(path: string, content: string | Uint8Array): void {
    const digest = hash('sha256', content)
    if (this.#hashOnDisk(path) !== digest) {
      const obstacle = this.isOurs(path) ? parentsOf(path).find((parent) => this.#isFile(parent)) : path
      if (obstacle !== undefined) this.#moveAside(obstacle)
      appendFileSync(this.#journal, `${digest} ${path}\n`)
      // A class has thousands of single reports, and the next run replaces any that a power failure has damaged.
      const isReport = posix.basename(posix.dirname(path)) === 'reports'
      writeAtomically(join(this.#directory, path), content, { flush: !isReport })
    }
    this.#hashes.set(path, digest)
  }

  /** Removes what a killed run left of the files that it was writing. The caller must hold the class's lock. */
  removeAbandonedWrites(paths: readonly string[]): void {
    for (const [parent, own] of Map.groupBy(paths, (path) => posix.dirname(path))) {
      const directory = join(this.#directory, parent)
      if ([parent, ...parentsOf(parent)].some((each) => this.#isFile(each)) || !existsSync(directory)) continue
      removeAbandonedWrites(
        directory,
        own.map((path) => posix.basename(path)),
      )
    }
  }

  /** Also removes the directories that this leaves empty. */
  remove(path: string): void {
    if (!this.isOurs(path)) this.#moveAside(path)
    else if (this.#isFile(path)) rmSync(join(this.#directory, path))
    this.#hashes.delete(path)
    for (const parent of parentsOf(path).map((each) => join(this.#directory, each))) {
      if (existsSync(parent) && lstatSync(parent).isDirectory() && readdirSync(parent).length === 0) rmdirSync(parent)
    }
  }

  #isFile(path: string): boolean {
    return isFile(join(this.#directory, path))
  }

  #hashOnDisk(path: string): string | undefined {
    const file = join(this.#directory, path)
    const stats = parentsOf(path).some((parent) => this.#isFile(parent))
      ? undefined
      : lstatSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return undefined
    return stats.isFile() ? hash('sha256', readFileSync(file)) : 'not a file'
  }

  #moveAside(path: string): void {
    this.#backupDirectory ??= nextBackupDirectory(this.#directory)
    const backup = join(this.#backupDirectory, path)
    mkdirSync(dirname(backup), { recursive: true })
    replacePath(join(this.#directory, path), backup)
    this.#movedAside.push(path)
  }
}

/** Returns the directories that lead to a relative path, innermost first. */
function parentsOf(path: string): string[] {
  const parent = posix.dirname(path)
  return parent === '.' ? [] : [parent, ...parentsOf(parent)]
}
