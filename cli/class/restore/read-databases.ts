/** Reads both sides of a restore, with errors that suit a command without --out. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument, hasWindowsShell } from '../../shared/format.ts'
import { findFreeName } from '../exam/frozen-sheets.ts'
import { DamagedDatabase, restoreCommand } from '../history/database-errors.ts'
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

export function readCurrentClass(folder: string): ClassSnapshot {
  const path = join(folder, stateFile)
  const snapshot = readSnapshot(path, { directory: folder })
  if (snapshot !== undefined) return snapshot
  throw new DamagedDatabase(`The class's database, ${path}, ${existsSync(path) ? 'is empty' : "doesn't exist"}.`, path)
}

/**
 * Says how to replace a damaged or missing database, and returns any other error as it is. Close the database first,
 * because that can remove its companion files.
 */
export function explainDamage(error: unknown, backup: string, folder: string): unknown {
  if (!(error instanceof DamagedDatabase)) return error
  return new UsageError(error.message, describeReplacement(backup, join(folder, stateFile)), error.cause)
}

function describeReplacement(backup: string, path: string): string {
  const findSuffixes = (name: string): string[] => suffixes.filter((suffix) => existsSync(name + suffix))
  const kept = findFreeName(`${path}.damaged`, (name) => findSuffixes(name).length === 0)
  const moves = findSuffixes(path).map((each) => fileCommand('mv', path + each, kept + each))
  return [
    moves.length > 0
      ? "Keep what's left of it under another name, copy the backup's database into its place, and restore again:"
      : "Copy the backup's database into its place, and restore again:",
    ...moves,
    fileCommand('cp', join(backup, stateFile), path),
    `  ${restoreCommand(backup)}`,
    "Then grade again. Peerlab can't list what you changed after this backup, " +
      'so check your manual grades and corrected times, and repeat any later withdrawal.',
    "Any grade that you've imported since will look like your own edit on the platform.",
  ].join('\n')
}

/** PowerShell would take the brackets in a path for a wildcard. */
function fileCommand(name: 'mv' | 'cp', from: string, to: string): string {
  const option = hasWindowsShell() && /[[\]]/.test(from) ? ' -LiteralPath' : ''
  return `  ${name}${option} ${formatArgument(from)} ${formatArgument(to)}`
}
