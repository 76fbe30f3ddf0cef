/** Tells whether a participant has the same checks for a lab as the presenter. */
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { codeFile } from '../../compiler/labs/source-rules.ts'
import { practicePath } from '../../stage/protocol/messages.ts'
import { foldersOf, isFetchedLab } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { projectRoot } from '../shared/project.ts'
import type { LabSession } from './room.ts'
import { addCheckFiles, filesIn, type ModuleFiles } from './workspace/module-files.ts'
import { contentId } from './workspace/sync-files.ts'

/** The digest is the same for an author's lab and for its handout. It's undefined if a file is unreadable. */
export function digestOfChecks(manifest: Manifest): string | undefined {
  const { id, revision = 1, exports, starter, tasks } = manifest
  const isBuiltIn = foldersOf(id).root === projectRoot
  try {
    const files = isBuiltIn
      ? readContract(id)
      : addCheckFiles(new Map(), [manifest], { includesSlides: false, includesSolutions: false, omitsNotes: true })
    const contents = [...files]
      .filter(([path]) => codeFile.test(path))
      .map(([path, content]) => `${path} ${contentId(content)}`)
      .sort()
    // An author's checks may import the starter's files.
    const lab = [revision, exports, isBuiltIn ? {} : starter, tasks.map((task) => [task.id, task.points, task.tier])]
    return `${isBuiltIn ? 'built-in' : 'module'}:${hash('sha256', JSON.stringify([lab, contents])).slice(0, 16)}`
  } catch {
    return undefined
  }
}

function readContract(lab: string): ModuleFiles {
  const paths = filesIn(projectRoot, `labs/${lab}/contract`).filter((path) => path.endsWith('.ts'))
  return new Map(paths.map((path) => [path, readFileSync(join(projectRoot, path))]))
}

/**
 * Returns a function that takes the presenter's digest, and returns a notice if this workspace's checks differ. Call
 * this before the checks load, because they may be fetched again while the command runs.
 */
export function trackChecks(manifest: Manifest, { address }: LabSession): (theirs?: string) => string | undefined {
  const ours = digestOfChecks(manifest)
  const notice = isFetchedLab(manifest.id)
    ? `The presenter has changed the checks of ${manifest.id}. To get them, run: npx peerlab lab fetch`
    : `Your checks for ${manifest.id} differ from the presenter's. To use theirs, open ${address}${practicePath(manifest.id)}`
  // A student repository from a clone has an author's lab built in, as one bundled file, which we can't compare.
  const isComparable = (theirs?: string): boolean => ours !== undefined && theirs?.split(':')[0] === ours.split(':')[0]
  return (theirs) => (theirs !== ours && isComparable(theirs) ? notice : undefined)
}
