import { mkdtempSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { tryRemoveFolder } from '../../cli/shared/remove-folder.ts'

const created: string[] = []

/**
 * Creates a directory that's removed after the file's last test, or when a plain script exits. Returns its real path,
 * because the system's temporary directory is behind a symlink on macOS, and can have an 8.3 name on Windows.
 */
export function createTempDir(parent = tmpdir()): string {
  // Users' paths have spaces and accents, so the tests' do too.
  const dir = realpathSync.native(mkdtempSync(join(parent, 'peerlab tëst ')))
  created.push(dir)
  return dir
}

export function removeTempDirs(): void {
  for (const dir of created.splice(0)) tryRemoveFolder(dir)
}

process.once('exit', removeTempDirs)
