import { join } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'
import { readText } from '../../shared/read-text.ts'
import type { Manifest } from './manifest.ts'
import { blobId } from './starter.ts'
import { isReleasedStarter } from './released-starters.ts'

const rustOrGoWork = /^(?:rust|go|src)$|\.(?:rs|go)$/

/**
 * Whether a workspace's copy of a lab is still a starter. Such a lab has passed nothing, whatever the progress
 * file says. Returns false if the lab can't be read.
 */
export function isUntouchedLab(workspace: string, lab: string): boolean {
  const dir = join(workspace, 'labs', lab)
  try {
    if (namesIn(dir).some((name) => rustOrGoWork.test(name))) return false
    const { files, starter } = JSON.parse(readText(join(dir, 'manifest.json'))) as Manifest
    return files.every((file) => {
      const text = readText(join(dir, file))
      return blobId(text) === starter[file] || isReleasedStarter(file, text)
    })
  } catch {
    return false
  }
}
