/** Reads a backup, and replaces a database that can't be read. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { replacePath } from '../../../shared/replace-path.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { UsageError } from '../../shared/failure.ts'
import { findFreeName } from '../exam/frozen-sheets.ts'
import { DamagedDatabase } from '../history/database-errors.ts'
import { readSnapshot, stateFile, type ClassSnapshot } from '../history/state.ts'

/** The database and its companion files. SQLite would replay a journal that's left behind into the backup's copy. */
const suffixes = ['-journal', '-wal', '-shm', '']

/** Returns undefined if the directory has no class. */
export function readBackup(backup: string, folder: string): ClassSnapshot | undefined {
  try {
    return readSnapshot(join(backup, stateFile), { directory: folder })
  } catch (error) {
    if (!(error instanceof DamagedDatabase)) throw error
    const fix = `Nothing was changed. Choose another backup in ${join(folder, 'backups')}.`
    throw new UsageError(error.message, fix, error.cause)
  }
}

/** Puts the backup's database in place of a lost one. Returns the new path of whatever was left of that, if anything. */
export function replaceLostDatabase(backup: string, folder: string): string | undefined {
  const path = join(folder, stateFile)
  const findSuffixes = (name: string): string[] => suffixes.filter((suffix) => existsSync(name + suffix))
  const kept = findFreeName(`${path}.damaged`, (name) => findSuffixes(name).length === 0)
  const left = findSuffixes(path)
  for (const suffix of left) replacePath(path + suffix, kept + suffix)
  writeAtomically(path, readFileSync(join(backup, stateFile)), { mode: statSync(join(backup, stateFile)).mode })
  return left.length === 0 ? undefined : kept
}
