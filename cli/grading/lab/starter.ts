import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { starterNames, type Manifest } from '../../../course/labs/manifest.ts'
import { blobId, findStarter, readSavedStarter, savedStarterPath } from '../../../course/labs/starter.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { foldersOf } from './lab-folders.ts'

export { blobId } from '../../../course/labs/starter.ts'

/** Returns the original contents of a starter file, even if the student has edited it. */
export function starterText(manifest: Manifest, file: string): string {
  const { id } = manifest
  const { root, source } = foldersOf(id)
  // Files in an installed package are never edited.
  if (root !== projectRoot && root !== workspaceRoot) return readText(join(source, file))
  const text = findStarter(root, manifest, file) ?? readSavedStarter(workspaceRoot, manifest.starter[file])
  if (text !== undefined) return text
  const recordCommand = `npx peerlab module starter ${id}`
  if (root !== projectRoot)
    throw new ExecutionError(
      `Couldn't find the original starter for labs/${id}/${file}.`,
      `Back up that file, replace its code with the starter, and then run: ${recordCommand}`,
    )
  throw new ExecutionError(
    `Couldn't find the starter for labs/${id}/${file} in the git history of ${root}.`,
    'If this is a shallow clone, run "git fetch --unshallow". ' +
      "If you don't use git, back up your file, and replace it with the one from a fresh download of Peerlab. " +
      `If you've written a new starter, run "${recordCommand}".`,
  )
}

/** Saves a copy of a starter file so that we can restore it later, even if it isn't in git. */
export function saveStarter(text: string, workspace = workspaceRoot): void {
  const blob = blobId(text)
  if (readSavedStarter(workspace, blob) === undefined) writeAtomically(savedStarterPath(workspace, blob), text)
}

/**
 * Saves a lab's unmodified starter files if they may be the only copies, as in an author's own lab or in a ZIP download
 * of Peerlab. It never throws.
 */
export function saveStarters(manifest: Manifest): void {
  const { id, starter } = manifest
  const { root, source } = foldersOf(id)
  const isInGit = root === projectRoot && existsSync(join(root, '.git'))
  if (root !== workspaceRoot || isInGit) return
  for (const file of starterNames(manifest)) {
    try {
      const text = readText(join(source, file))
      if (Object.values(starter).includes(blobId(text))) saveStarter(text)
    } catch {
      // A missing file or a read-only directory mustn't keep the student from checking or saving their code.
    }
  }
}
