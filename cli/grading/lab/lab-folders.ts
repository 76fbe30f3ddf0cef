import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { moduleRoots } from '../../shared/module-roots.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'

/** Where the things of a lab are. */
export interface LabFolders {
  /** The folder that has the lab's module: Peerlab's own, that of a package, or the one in which somebody works. */
  readonly root: string
  /** The student's files. */
  readonly work: string
  /** README, manifest, contract and starters, as the module has them. */
  readonly source: string
  /** The reference solution, and the known mistakes. Students may have none. */
  readonly solution: string
}

/** Where the labs are that somebody works on. */
export const labsFolder = join(workspaceRoot, 'labs')

/** Finds the folders of a lab, by its id. Where no module has the lab, they are those that it would have in Peerlab. */
export function foldersOf(lab: string): LabFolders {
  const root = moduleRoots().find((each) => hasContract(each, lab)) ?? projectRoot
  return {
    root,
    work: join(labsFolder, lab),
    source: join(root, 'labs', lab),
    solution: join(root, 'solutions', lab),
  }
}

/** The manifests of all labs, by id: those of Peerlab in the order of the course, then those of packages, then one's own. */
export function manifestFiles(): ReadonlyMap<string, string> {
  // In a clone the labs are edited where they are, manifests too. A package has its own: those of the folder may be older.
  const [peerlab, ...others] = moduleRoots()
  const places = isInstalled ? [peerlab!, ...others] : [workspaceRoot, ...others]
  const files = new Map<string, string>()
  for (const root of new Set(places)) {
    for (const lab of namesIn(join(root, 'labs'))) {
      const file = join(root, 'labs', lab, 'manifest.json')
      // Without a contract it is the student's copy of a lab.
      const isSource = !isInstalled || root === peerlab || hasContract(root, lab)
      if (isSource && !files.has(lab) && existsSync(file)) files.set(lab, file)
    }
  }
  return files
}

const hasContract = (root: string, lab: string): boolean => existsSync(join(root, 'labs', lab, 'contract', 'index.ts'))

function namesIn(folder: string): readonly string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : []
}
