/** Backs up what a withdrawal or a restore can delete. A backup has the same layout as its results directory. */
import { hash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { isFile, namesIn } from '../../../shared/list-files.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { oralSheets } from '../exam/oral-exams.ts'
import { backUpDatabase, type BackupReason } from './back-up-database.ts'
import { stateFile } from './state.ts'

/** Has the hashes of a backup's database, and of the class's database after its latest withdrawal. */
const markerFile = 'last-withdrawal.txt'

/** Returns the new backup's directory. Throws an `ExecutionError` if it can't be written. */
export function backUpClass(folder: string, reason: BackupReason): string {
  try {
    const backup = dirname(backUpDatabase(join(folder, stateFile), reason))
    copyOralSheets(folder, backup)
    return backup
  } catch (error) {
    throw new ExecutionError(
      `Couldn't write a backup, so nothing was changed: ${(error as Error).message}`,
      `Check that ${join(folder, 'backups')} is a writable directory and that the disk has space, and try again.`,
      error,
    )
  }
}

export function copyOralSheets(from: string, to: string): void {
  const { directory } = oralSheets(from)
  if (existsSync(directory)) copyDirectory(directory, oralSheets(to).directory)
}

/** Returns the last withdrawal's backup if neither it nor the class has changed since, so it still has everything. */
export function findReusableBackup(folder: string): string | undefined {
  const parent = join(folder, 'backups')
  if (isFile(parent)) return undefined
  const current = hashDatabase(folder)
  return namesIn(parent)
    .map((name) => join(parent, name))
    .filter((backup) => isFile(join(backup, markerFile)) && isFile(join(backup, stateFile)))
    .find((backup) => {
      const [before, after] = readFileSync(join(backup, markerFile), 'utf8').split('\n')
      return after === current && before === hashDatabase(backup)
    })
}

/** Call this after a withdrawal's last write. */
export function markReusable(backup: string, folder: string): void {
  try {
    writeFileSync(join(backup, markerFile), `${hashDatabase(backup)}\n${hashDatabase(folder)}\n`)
  } catch {
    // Without the marker, the next withdrawal makes a backup of its own.
  }
}

function hashDatabase(folder: string): string {
  return hash('sha256', readFileSync(join(folder, stateFile)))
}
