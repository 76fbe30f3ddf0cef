import { join } from 'node:path'
import { readText } from '../../shared/read-text.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import releasedFiles from './released-files.json' with { type: 'json' }
import { fileId, type FileHistory } from '../labs/workspace/sync-files.ts'

/**
 * Reconstructs the history of a directory whose files were written before Peerlab recorded them. The directory's copy
 * of each manifest identifies that lab's starters, and released-files.json lists the other files that Peerlab wrote
 * into such a directory.
 */
export function releasedHistory(dir: string, labs: readonly Manifest[]): FileHistory {
  const history = new Map<string, readonly string[]>()
  for (const [path, ids] of Object.entries(releasedFiles)) {
    const id = fileId(dir, path)
    if (id !== undefined && ids.includes(id)) history.set(path, [id])
  }
  for (const { id } of labs) {
    for (const [file, blob] of Object.entries(starterIds(dir, id))) history.set(`labs/${id}/${file}`, [blob])
  }
  return history
}

function starterIds(dir: string, lab: string): Manifest['starter'] {
  try {
    return (JSON.parse(readText(join(dir, 'labs', lab, 'manifest.json'))) as Partial<Manifest>).starter ?? {}
  } catch {
    // Without a readable manifest, every starter counts as modified, which is the safe assumption.
    return {}
  }
}
