import { cpSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileKinds } from '../../../shared/file-limits.ts'
import { readBytes } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'

/**
 * Copies those of a lab's files that exist into a new backup directory, and returns its path. If the latest backup
 * already has them, it returns that one, so that retrying a failed save doesn't bury the backups that matter.
 *
 * @throws The file system's error, without leaving a partial backup.
 */
export function backUp(lab: string, files: readonly string[]): string {
  const dir = foldersOf(lab).work
  const existing = files.filter((name) => existsSync(join(dir, name)))
  const count = listBackups(lab).length
  const isBackedUp = (name: string): boolean => haveSameBytes(join(dir, name), join(backupDir(lab, count), name))
  if (existing.length > 0 && existing.every(isBackedUp)) return backupDir(lab, count)
  const backup = backupDir(lab, count + 1)
  try {
    // A copied link would point to the file that we overwrite.
    for (const name of existing) cpSync(join(dir, name), join(backup, name), { dereference: true })
  } catch (error) {
    tryRemoveFolder(backup)
    throw error
  }
  return backup
}

/** Returns a lab's backup directories, oldest first. */
export function listBackups(lab: string): string[] {
  const dirs: string[] = []
  while (existsSync(backupDir(lab, dirs.length + 1))) dirs.push(backupDir(lab, dirs.length + 1))
  return dirs
}

function backupDir(lab: string, number: number): string {
  return join(workspaceRoot, '.peerlab', 'backups', `${lab}-${number}`)
}

function haveSameBytes(original: string, copy: string): boolean {
  return existsSync(copy) && readFileSync(copy).equals(readBytes(original, fileKinds.asset))
}
