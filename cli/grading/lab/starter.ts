import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { starterNames, type Manifest } from '../../../course/labs/manifest.ts'
import { blobId, findStarter } from '../../../course/labs/starter.ts'
import { readText } from '../../../shared/read-text.ts'
import { CouldNotRun } from '../../shared/failure.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { foldersOf } from './lab-folders.ts'

export { blobId } from '../../../course/labs/starter.ts'

/** A lab's file as students begin with it, whatever was written into it since. */
export function starterText(manifest: Manifest, file: string): string {
  const { id } = manifest
  const { root, source } = foldersOf(id)
  // Nobody works in the files of a package.
  if (root !== projectRoot && root !== workspaceRoot) return readText(join(source, file))
  const text = findStarter(root, manifest, file) ?? keptStarter(manifest.starter[file])
  if (text !== undefined) return text
  const makeKnown = `npx peerlab course starter ${id}`
  if (root !== projectRoot)
    throw new CouldNotRun(
      `The starter of labs/${id}/${file} is lost.`,
      `Write the starter into this file again, and run: ${makeKnown}`,
    )
  throw new CouldNotRun(
    `git does not have the starter of labs/${id}/${file} in ${root}.`,
    'In a shallow clone run "git fetch --unshallow"; without git download Peerlab again and copy the file from there. ' +
      `If you have written a new starter, run "${makeKnown}".`,
  )
}

const keptStartersIn = (workspace: string): string => join(workspace, '.peerlab', 'starters')

/** Keeps a starter of one's own module for when somebody has worked in its file: not every folder is in git. */
export function keepStarter(text: string, workspace = workspaceRoot): void {
  mkdirSync(keptStartersIn(workspace), { recursive: true })
  writeFileSync(join(keptStartersIn(workspace), blobId(text)), text)
}

/** The same for all files of a lab that are still as students get them. */
export function keepStarters(manifest: Manifest): void {
  const { id, starter } = manifest
  const { root, source } = foldersOf(id)
  if (root === projectRoot || root !== workspaceRoot) return
  for (const path of starterNames(manifest)
    .map((file) => join(source, file))
    .filter(existsSync)) {
    const text = readText(path)
    if (Object.values(starter).includes(blobId(text))) keepStarter(text)
  }
}

function keptStarter(blob: string | undefined): string | undefined {
  const path = join(keptStartersIn(workspaceRoot), String(blob))
  return existsSync(path) ? readText(path) : undefined
}
