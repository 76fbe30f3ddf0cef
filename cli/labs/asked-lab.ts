import { realpathSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { WrongUse } from '../shared/failure.ts'
import { closestNumbered } from '../shared/suggest.ts'
import { labsFolder } from '../grading/lab/lab-folders.ts'
import { findManifest, readManifests, UnknownLab, type Manifest } from '../grading/lab/manifest.ts'
import { isComplete, nextLab } from './next-step.ts'
import type { ProgressFile } from './progress.ts'

/**
 * The lab that a command was given. Without one it is that of the folder one stands in, the one that was worked on last,
 * or the next that is not complete.
 */
export function askedLab(text: string | undefined, progress: ProgressFile): Manifest {
  if (text !== undefined) return namedLab(text)
  const manifests = readManifests()
  const [folder] = relative(realpathSync(labsFolder), process.cwd()).split(sep)
  const here = manifests.find(({ id }) => id === folder)
  if (here !== undefined) return here
  const last = manifests.find(({ id }) => id === progress.last)
  if (last !== undefined && !isComplete(last, progress.of(last.id))) return last
  return nextLab(manifests, progress) ?? manifests.at(-1)!
}

/** The lab with this name. Complains in the command's own words about one that is not there. */
export function namedLab(text: string): Manifest {
  try {
    return findManifest(text)
  } catch (error) {
    if (!(error instanceof UnknownLab)) throw error
    const guess = closestNumbered(text, error.known)
    const hint = guess === undefined ? '' : ` Did you mean "${guess}"?`
    throw new WrongUse(`There is no lab "${text}".${hint}`, `The labs are ${error.known.join(', ')}.`, error)
  }
}
