import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { ExecutionError } from '../../shared/failure.ts'
import { fileId } from '../../labs/workspace/sync-files.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'

/** Matches Peerlab's own files in a lab's directory, and files that npm never packs. */
const allowedName = /^(?:README\.md|tasks\.md|manifest\.json|contract|node_modules|\.DS_Store)$/

/** Throws if a lab directory contains the presenter's own work, because npm would include that work in the package. */
export function checkStarters(root: string, manifests: readonly Manifest[]): void {
  for (const manifest of manifests) {
    const { id, files, starter } = manifest
    const dir = join(root, 'labs', id)
    if (!existsSync(dir)) continue // the lab belongs to an installed module
    const names = starterNames(manifest)
    const modified = names.find((name) => fileId(dir, name) !== starter[name])
    if (modified !== undefined) {
      const path = `labs/${id}/${modified}`
      const restore = files.includes(modified) ? `npx peerlab lab reset ${id}` : `git stash push ${path}`
      throw new ExecutionError(
        `${path} differs from its starter, so the package would publish your work.`,
        `Pack a clean clone, or set your changes aside with: ${restore}`,
      )
    }
    const extra = readdirSync(dir).find((name) => !allowedName.test(name) && !names.includes(name))
    if (extra !== undefined) {
      throw new ExecutionError(
        `labs/${id}/${extra} isn't part of the lab, but the package would publish it.`,
        'Pack a clean clone, or move it out of the labs directory.',
      )
    }
  }
}
