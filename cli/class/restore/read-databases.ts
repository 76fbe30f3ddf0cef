/** Reads both sides of a restore, with errors that suit a command without --out. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../shared/failure.ts'
import { findFreeName } from '../exam/frozen-sheets.ts'
import { restoreCommand } from '../history/backups.ts'
import { readSnapshot, stateFile, type ClassSnapshot } from '../history/state.ts'
import { quoteVerbatim } from '../shell-quote.ts'

const sqliteCorrupt = 11
/** SQLITE_PERM, SQLITE_BUSY, SQLITE_READONLY, and SQLITE_CANTOPEN, none of which means damage. */
const sqliteUnavailable = [3, 5, 8, 14]

/** Returns undefined if the directory has no class. */
export function readBackup(backup: string, folder: string): ClassSnapshot | undefined {
  const fix = `Nothing was changed. Choose another backup in ${join(folder, 'backups')}.`
  return readDatabase(join(backup, stateFile), folder, fix)
}

/** If the database is damaged or missing, the error says how to replace it with the backup's. */
export function readCurrentClass(backup: string, folder: string): ClassSnapshot {
  const path = join(folder, stateFile)
  const fix = describeRecovery(backup, path)
  const snapshot = readDatabase(path, folder, fix)
  if (snapshot !== undefined) return snapshot
  throw new UsageError(`The class's database, ${path}, ${existsSync(path) ? 'is empty' : "doesn't exist"}.`, fix)
}

/** Some damage only shows when we write. Returns any other error as it is. */
export function explainDamage(error: unknown, backup: string, folder: string): unknown {
  if (sqliteCodeOf(error) !== sqliteCorrupt) return error
  const path = join(folder, stateFile)
  return new UsageError(
    `Couldn't write to ${path}: ${(error as Error).message}.`,
    describeRecovery(backup, path),
    error,
  )
}

function readDatabase(path: string, folder: string, fixIfDamaged: string): ClassSnapshot | undefined {
  try {
    return readSnapshot(path, { directory: folder, fix: fixIfDamaged })
  } catch (error) {
    const { message, cause } = error as Error
    if (!sqliteUnavailable.includes(sqliteCodeOf(cause))) throw error
    throw new UsageError(
      message,
      'Close any program that has the file open, check its permissions, and try again.',
      cause,
    )
  }
}

/** Returns the primary result code, or 0 if the error isn't SQLite's. */
function sqliteCodeOf(error: unknown): number {
  return ((error as { readonly errcode?: number } | undefined)?.errcode ?? 0) & 0xff
}

function describeRecovery(backup: string, path: string): string {
  const kept = findFreeName(`${path}.damaged`, (name) => !existsSync(name))
  const firstSteps = existsSync(path)
    ? [
        "If the file is damaged, keep it under another name, copy the backup's database into its place, and restore again:",
        `  mv ${quoteVerbatim(path)} ${quoteVerbatim(kept)}`,
      ]
    : ["Copy the backup's database into its place, and restore again:"]
  return [
    ...firstSteps,
    `  cp ${quoteVerbatim(join(backup, stateFile))} ${quoteVerbatim(path)}`,
    `  ${restoreCommand(backup)}`,
    "Then grade again. Peerlab can't list what you changed after this backup, so check your manual grades and corrected times.",
    "Any grade that you've imported since will look like your own edit on the platform.",
  ].join('\n')
}
