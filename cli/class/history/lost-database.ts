/** Tells a class whose database was deleted or emptied from one that was never graded. Each `path` is a database's. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isFile } from '../../../shared/list-files.ts'
import { UsageError } from '../../shared/failure.ts'
import { isOurPage } from '../outputs/html-page.ts'
import { nextBackupDirectory } from '../outputs/owned-files.ts'
import { describeRecovery, listBackups } from './database-errors.ts'
import { locationsFile } from './stored-paths.ts'

/** Call this if there's no stored class. Throws a `UsageError` if there once was one. */
export function rejectLostDatabase(path: string): void {
  if (!hasEarlierOutput(path)) return
  throw new UsageError(
    `This class has been graded, but its database, ${path}, is missing or empty.`,
    describeRecovery(path),
  )
}

/**
 * Call this before a run that has no stored class. Deleting the database is a way to start over, so it's only a warning.
 *
 * @returns a function that gives the warning's lines once the run has ended, or undefined for a first run
 */
export function prepareLossWarning(path: string): (() => string[]) | undefined {
  if (!hasEarlierOutput(path)) return undefined
  const gradebook = join(dirname(path), 'gradebook.csv')
  const moved = join(nextBackupDirectory(dirname(path)), 'gradebook.csv')
  const hadGradebook = isFile(gradebook)
  const locateGradebook = (): string =>
    isFile(moved)
      ? `The earlier gradebook is now at ${moved}`
      : `The earlier gradebook is still at ${gradebook}, so copy it before you grade again.`
  return () => [
    '',
    `Warning: This class has been graded before, but its database, ${path}, was missing or empty.`,
    describeRecovery(path),
    "If you can't recover the class, enter the manual grades, times, and options again before you upload any grades.",
    ...(hadGradebook ? [locateGradebook()] : []),
  ]
}

/** A file's name isn't enough, because a first run may find the instructor's own gradebook or page. */
function hasEarlierOutput(path: string): boolean {
  const beside = (name: string): string => join(dirname(path), name)
  if (isFile(beside('gradebook.csv')) && isFile(beside(locationsFile))) return true
  try {
    const page = isFile(beside('index.html')) ? readFileSync(beside('index.html'), 'utf8') : ''
    return isOurPage(page) || listBackups(path).length > 0
  } catch {
    // Files that we may not read are unlikely to be ours.
    return false
  }
}
