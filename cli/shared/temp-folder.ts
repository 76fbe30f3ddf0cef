import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { tryRemoveFolder } from './remove-folder.ts'

/**
 * Creates a temporary directory for a `using` declaration. Unlike with Node's `mkdtempDisposableSync()`, the removal is
 * retried on Windows, and never fails the command.
 */
export function createTempFolder(purpose: string): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(tmpdir(), `peerlab-${purpose}-`))
  return { path, [Symbol.dispose]: () => tryRemoveFolder(path) }
}
