import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { fetchedDir, moduleRoots } from '../../shared/module-roots.ts'
import { findInstalledPath, isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'

export interface LabFolders {
  /** The root of the module that defines the lab: Peerlab itself, an installed package, or the author's workspace. */
  readonly root: string
  /** Contains the student's files. */
  readonly work: string
  /** Contains the module's original README, manifest, checks, and starter files. */
  readonly source: string
  /** Contains the reference solution and the known-wrong solutions. Students may not have this directory. */
  readonly solution: string
}

/** The directory that contains the user's working copies of the labs. */
export const labsFolder = join(workspaceRoot, 'labs')

/** In a student repository, starter code in this directory stands in for the solutions that other files import. */
export const placeholderDir = 'placeholders'

/** Resolves a lab's directories. If no module defines the lab, the paths are relative to Peerlab's own root. */
export function foldersOf(lab: string): LabFolders {
  const root = moduleRoots().find((each) => hasContract(each, lab)) ?? projectRoot
  return {
    root,
    work: join(labsFolder, lab),
    source: join(root, 'labs', lab),
    solution: join(root, 'solutions', lab),
  }
}

/**
 * Maps lab IDs to manifest paths. Peerlab's labs come first in course order, then labs from packages, then the user's
 * own.
 *
 * @param only the labs to look for. Default: all.
 */
export function manifestFiles(only?: readonly string[]): ReadonlyMap<string, string> {
  // In a clone, labs and their manifests are edited in place. An installed or linked package uses its own
  // manifests, because the workspace's copies may be outdated or missing.
  const isPackage = isInstalled || findInstalledPath(workspaceRoot) !== undefined
  const [peerlab, ...others] = moduleRoots()
  const roots = isPackage ? [peerlab!, ...others] : [workspaceRoot, ...others]
  const files = new Map<string, string>()
  for (const root of new Set(roots)) {
    for (const lab of namesIn(join(root, 'labs'))) {
      if (only !== undefined && !only.includes(lab)) continue
      const file = join(root, 'labs', lab, 'manifest.json')
      // A lab directory without checks is just a student's working copy, not the lab's source.
      const isSource = !isPackage || root === peerlab || hasContract(root, lab)
      if (isSource && !files.has(lab) && existsSync(file)) files.set(lab, file)
    }
  }
  return files
}

/** Whether the lab's checks came from a presenter's session. */
export const isFetchedLab = (lab: string): boolean => dirname(foldersOf(lab).root) === fetchedDir

const hasContract = (root: string, lab: string): boolean => existsSync(join(root, 'labs', lab, 'contract', 'index.ts'))
