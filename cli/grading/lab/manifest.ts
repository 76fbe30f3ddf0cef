import { existsSync } from 'node:fs'
import type { Manifest } from '../../../course/labs/manifest.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { FileRefused } from '../../../shared/file-refused.ts'
import { readText } from '../../../shared/read-text.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { isInstalled } from '../../shared/project.ts'
import { labsFolder, manifestFiles } from './lab-folders.ts'
import { matchLabs } from './match-names.ts'

export { isExtra, maxPoints, starterNames, type Manifest, type ManifestTask } from '../../../course/labs/manifest.ts'

/** Returns the manifests in course order. */
export function readManifests(): Manifest[] {
  if (!existsSync(labsFolder))
    throw new ExecutionError(`The labs directory is missing: ${labsFolder}`, restoreAdvice('labs'))
  return readPackagedManifests()
}

/** Like {@link readManifests}, but also works before `peerlab init` has created the labs directory. */
export function readPackagedManifests(): Manifest[] {
  return Array.from(manifestFiles(), ([lab, file]) => readManifest(lab, file))
}

/** Returns every lab's ID in course order, without parsing the manifests. */
export function listLabIds(): string[] {
  return [...manifestFiles().keys()]
}

/** Returns the manifests of these labs in course order, without parsing the others. Skips unknown IDs. */
export function readManifestsFor(labs: readonly string[]): Manifest[] {
  return Array.from(manifestFiles(labs), ([lab, file]) => readManifest(lab, file))
}

function readManifest(lab: string, path: string): Manifest {
  try {
    return JSON.parse(readText(path, fileKinds.manifest)) as Manifest
  } catch (error) {
    if (error instanceof FileRefused) throw error
    const reason = error instanceof Error ? error.message : String(error)
    const fix = restoreAdvice(`labs/${lab}/manifest.json`)
    const warning = isInstalled ? '' : '\nThat discards your edits to the file. To keep them, correct it instead.'
    throw new ExecutionError(`Couldn't read ${path}: ${reason}`, fix + warning, error)
  }
}

function restoreAdvice(path: string): string {
  return isInstalled ? 'To restore it, run: npx peerlab init' : `To restore it, run: git checkout ${path}`
}

/** Throws a `RangeError` unless the name selects one lab. For a user's input, `requireLab()` has better errors. */
export function findManifest(name: string): Manifest {
  // Grading a class looks up IDs for every submission, so avoid parsing the other manifests.
  const file = existsSync(labsFolder) ? manifestFiles([name]).get(name) : undefined
  if (file !== undefined) return readManifest(name, file)
  const manifests = readManifests()
  const manifest = matchLab(manifests, name)
  if (manifest !== undefined) return manifest
  throw new RangeError(`unknown lab "${name}" (available labs: ${manifests.map(({ id }) => id).join(', ')})`)
}

/** Returns undefined if no lab fits the name, or if several do. */
export function matchLab(manifests: readonly Manifest[], text: string): Manifest | undefined {
  const [only, other] = matchLabs(manifests, text)
  return other === undefined ? only : undefined
}

/** Expands a lab's name to its ID, and returns any other text unchanged. */
export const toLabId = (name: string): string => matchLab(readManifests(), name)?.id ?? name
