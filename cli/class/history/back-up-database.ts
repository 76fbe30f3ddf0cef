import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'

export type BackupReason = 'upgrade' | 'withdraw' | 'restore'

/** Copies a database into a new directory under `backups/`, and returns the copy's path. */
export function backUpDatabase(path: string, reason: BackupReason): string {
  for (let number = 1; ; number++) {
    const copy = join(dirname(path), 'backups', `before-${reason}-${number}`, basename(path))
    if (existsSync(dirname(copy))) continue
    writeAtomically(copy, readFileSync(path), { mode: statSync(path).mode })
    return copy
  }
}
